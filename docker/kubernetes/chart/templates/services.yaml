{{- /* The addresses for Agents and Devices. A Service without a listener is left out. */}}
{{- $ports := .Values.services.ports | default dict }}
{{- $names := list }}
{{- range .Values.gateway.config.listeners }}
{{- $names = append $names (toString .name) }}
{{- end }}
{{- range $name, $_ := $ports }}
{{- if not (has $name $names) }}
{{- fail (printf "services.ports.%s: no such listener (expected: one of %s)" $name (join ", " $names)) }}
{{- end }}
{{- end }}
{{- $taken := dict }}
{{- range $name, $service := dict "usher" .Values.services.tcp "usher-udp" .Values.services.udp }}
{{- $listeners := list }}
{{- range $.Values.gateway.config.listeners }}
{{- $separate := and $.Values.services.separateUdp (eq (include "usher.protocol" .) "UDP") }}
{{- if eq $name (ternary "usher-udp" "usher" $separate) }}
{{- $listeners = append $listeners . }}
{{- end }}
{{- end }}
{{- if $listeners }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  annotations: {{ toJson $service.annotations }}
spec:
  type: {{ $service.type }}
  {{- with $service.loadBalancerClass }}
  loadBalancerClass: {{ quote . }}
  {{- end }}
  {{- if ne $service.type "ClusterIP" }}
  # Keeps the source address, which allow-lists, limits and the accounts of Devices need.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {app.kubernetes.io/name: usher-gateway}
  ports:
    {{- range $listener := $listeners }}
    {{- $port := get $ports (toString .name) | default (include "usher.port" .) | toString | atoi }}
    {{- $key := printf "%d/%s" $port (include "usher.protocol" .) }}
    {{- with get $taken $key }}
    {{- fail (printf "services.ports: %v and %v both have %s (expected: a port for each)" . $listener.name $key) }}
    {{- end }}
    {{- $_ := set $taken $key .name }}
    - {name: {{ quote .name }}, port: {{ $port }}, targetPort: {{ quote .name }}, protocol: {{ include "usher.protocol" . }} }
    {{- end }}
{{- end }}
{{- end }}
