{{- define "usher.gatewayDomain" -}}
gateway.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* During ready_delay, each response tells its sender to reconnect, so no busy connection is closed between two requests. */}}
{{- define "usher.readyDelaySeconds" -}}
5
{{- end }}

{{/* Returns the name of the Secret with the token for scrapers, or nothing if the values have their own section `metrics`. */}}
{{- define "usher.metricsSecret" -}}
{{- if not .Values.gateway.config.metrics }}{{ include "usher.name" . }}-metrics{{ end }}
{{- end }}

{{/* Returns the settings that the chart puts beneath gateway.config. */}}
{{- define "usher.gatewayDefaults" -}}
version: 1
gateway:
  name: ${env:POD_NAME}
  data_dir: /var/lib/usher/gateway
  shutdown: {ready_delay: {{ include "usher.readyDelaySeconds" . }}s, drain_timeout: {{ .Values.gateway.drainSeconds }}s}
metrics:
  address: 0.0.0.0:9464
  {{- if include "usher.metricsSecret" . }}
  token_file: metrics-token
  {{- end }}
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

{{/*
Returns a text if the chart's listener syslog-udp must forward by UDP, because the installed gateways do so and their collectors
may lack the TCP port. An upgrade assumes that too if Helm cannot see the installed gateways.
*/}}
{{- define "usher.keepsSyslogByUdp" -}}
{{- if and .Release.IsUpgrade (include "usher.hasStore" .) (kindIs "invalid" .Values.gateway.config.listeners) }}
  {{- with lookup "v1" "ConfigMap" .Release.Namespace "usher-gateway" }}
    {{- range (get .data "gateway.yaml" | fromYaml).listeners }}
      {{- if and (eq (toString .name) "syslog-udp") (has (include "usher.keyword" .director_protocol) (list "" "udp")) }}true{{ end }}
    {{- end }}
  {{- else }}true
  {{- end }}
{{- end }}
{{- end }}

{{/* Returns the listeners of the values, or else those of the chart, as a JSON list. */}}
{{- define "usher.listeners" -}}
{{- $listeners := .Values.gateway.config.listeners }}
{{- if not (kindIs "invalid" $listeners) }}
{{- else if include "usher.hasStore" . }}
  {{- $listeners = .Files.Get "listeners/with-store.yaml" | fromYamlArray }}
  {{- range $listeners }}
    {{- if and (eq .name "syslog-udp") (include "usher.keepsSyslogByUdp" $) }}
      {{- $_ := unset . "director_protocol" }}
      {{- $_ = set .target "service" "syslog_udp" }}
    {{- end }}
  {{- end }}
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
{{- $_ := set $config "listeners" (include "usher.listenersWithSpools" . | fromJsonArray) }}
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
