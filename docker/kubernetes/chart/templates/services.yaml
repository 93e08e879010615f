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
{{- $wanted := list }}
{{- range $target := include "usher.ports" $ | fromJsonArray }}
{{- $separate := and $.Values.services.separateUdp (eq .protocol "UDP") }}
{{- if and .listener (eq $name (ternary "usher-udp" "usher" $separate)) }}
{{- $port := get $ports .listener | default .port | toString | atoi }}
{{- $key := printf "%d/%s" $port .protocol }}
{{- with get $taken $key }}
{{- fail (printf "services.ports: %s and %s both have %s (expected: a port for each)" . $target.listener $key) }}
{{- end }}
{{- $_ := set $taken $key .listener }}
{{- $wanted = append $wanted (dict "name" .name "port" $port "targetPort" .port "protocol" .protocol) }}
{{- end }}
{{- end }}
{{- if $wanted }}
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
    {{- range include "usher.servicePorts" (dict "root" $ "name" $name "wanted" $wanted) | fromJsonArray }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
