{{- define "usher.gatewayDomain" -}}
gateway.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "usher.gatewayDefaults" -}}
version: 1
gateway:
  name: ${env:POD_NAME}
  data_dir: /var/lib/usher/gateway
  shutdown: {ready_delay: 0s, drain_timeout: {{ .Values.gateway.drainSeconds }}s}
admin:
  address: 0.0.0.0:8480
  tls: {cert_file: tls.crt, key_file: tls.key}
metrics:
  address: 0.0.0.0:9464
control:
  address: 0.0.0.0:8482
  advertise: ${env:POD_HOST}
  tls: {cert_file: tls.crt, key_file: tls.key}
store:
  url: ${file:store-url}
  secret_key: ${file:store-key}
{{- end }}

{{- define "usher.gatewayFile" -}}
{{- if dig "gateway" "shutdown" "" .Values.gateway.config }}
{{- fail "gateway.config.gateway.shutdown: set (expected: gateway.preStopSeconds and gateway.drainSeconds, which the grace period follows)" }}
{{- end }}
{{- mergeOverwrite (include "usher.gatewayDefaults" . | fromYaml) .Values.gateway.config | toYaml }}
{{- end }}

{{/* The gateways send sidecars the rest of their settings. */}}
{{- define "usher.sidecarFile" -}}
version: 1
data_dir: /var/lib/usher/sidecar
gateways:
  {{- $control := (include "usher.gatewayFile" . | fromYaml).control }}
  {{- range until (int .Values.gateway.replicas) }}
  - {address: "gateway-{{ . }}.{{ include "usher.gatewayDomain" $ }}:{{ include "usher.port" $control }}", ca_file: ca.crt}
  {{- end }}
enrolment_key: ${file:../usher-enrolment.key}
shutdown: {drain_timeout: {{ .Values.directors.drainSeconds }}s}
{{- end }}

{{/* Takes a section with an address. */}}
{{- define "usher.port" -}}
{{ toString .address | trim | regexFind "[0-9]+$" | required (printf "address: %v (expected: a port number at its end)" .address) }}
{{- end }}

{{/* Takes a listener. */}}
{{- define "usher.protocol" -}}
{{ has (toString .protocol | lower) (list "udp" "flow") | ternary "UDP" "TCP" }}
{{- end }}
