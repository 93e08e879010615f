{{- define "usher.gatewayDomain" -}}
gateway.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Returns the settings that the chart puts beneath gateway.config. */}}
{{- define "usher.gatewayDefaults" -}}
version: 1
gateway:
  name: ${env:POD_NAME}
  data_dir: /var/lib/usher/gateway
  {{- /* During ready_delay, each response tells its sender to reconnect, so no busy connection is closed between two requests. */}}
  shutdown: {ready_delay: {{ empty (include "usher.hasStore" .) | ternary "5s" "0s" }}, drain_timeout: {{ .Values.gateway.drainSeconds }}s}
metrics:
  address: 0.0.0.0:9464
{{- if include "usher.hasStore" . }}
admin:
  address: 0.0.0.0:8480
  tls: {cert_file: tls.crt, key_file: tls.key}
control:
  address: 0.0.0.0:8482
  advertise: ${env:POD_HOST}
  tls: {cert_file: tls.crt, key_file: tls.key}
store:
  url: ${file:store-url}
  secret_key: ${file:store-key}
{{- else }}
admin:
  # Any address other than loopback needs a certificate.
  address: {{ if (.Values.gateway.config.admin).tls }}0.0.0.0{{ else }}127.0.0.1{{ end }}:8480
{{- end }}
{{- end }}

{{/* Returns the listeners of the values, or else those of the chart, as a JSON list. */}}
{{- define "usher.listeners" -}}
{{- $listeners := .Values.gateway.config.listeners }}
{{- if not (kindIs "invalid" $listeners) }}
{{- else if include "usher.hasStore" . }}
  {{- $listeners = .Files.Get "listeners/with-store.yaml" | fromYamlArray }}
{{- else }}
  {{- $listeners = list }}
  {{- range .Files.Get "listeners/without-store.yaml" | fromYamlArray }}
    {{- if include "usher.tlsSecret" $ }}
      {{- $_ := set . "tls" (dict "certificates" (list (dict "cert_file" "tls.crt" "key_file" "tls.key"))) }}
    {{- end }}
    {{- if hasKey (include "usher.poolServices" $ | fromJson) .name }}{{ $listeners = append $listeners . }}{{ end }}
  {{- end }}
{{- end }}
{{- toJson $listeners }}
{{- end }}

{{/* Returns the gateways' configuration file. */}}
{{- define "usher.gatewayFile" -}}
{{- if dig "gateway" "shutdown" "" .Values.gateway.config }}
{{- fail "gateway.config.gateway.shutdown: set (expected: gateway.preStopSeconds and gateway.drainSeconds, which the grace period follows)" }}
{{- end }}
{{- $config := mergeOverwrite (include "usher.gatewayDefaults" . | fromYaml) .Values.gateway.config }}
{{- $_ := set $config "listeners" (include "usher.listeners" . | fromJsonArray) }}
{{- with include "usher.pool" . }}
{{- $_ := set $config "clusters" (prepend ($config.clusters | default list) (fromJson .)) }}
{{- end }}
{{- toYaml $config }}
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

{{/* Takes a section with an address, and returns the address's port. */}}
{{- define "usher.port" -}}
{{ toString .address | trim | regexFind "[0-9]+$" | required (printf "address: %v (expected: a port number at its end)" .address) }}
{{- end }}

{{/* Takes a listener, and returns TCP or UDP. */}}
{{- define "usher.protocol" -}}
{{ has (toString .protocol | lower) (list "udp" "flow") | ternary "UDP" "TCP" }}
{{- end }}
