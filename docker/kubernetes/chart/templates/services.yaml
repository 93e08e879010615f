{{- /* The addresses for Agents and Devices. A Service without a listener is left out. */}}
{{- $ports := .Values.services.ports | default dict }}
{{- $config := include "usher.gatewayFile" . | fromYaml }}
{{- $hasStore := include "usher.hasStore" . }}
{{- $names := list }}
{{- range $config.listeners }}
{{- $names = append $names (toString .name) }}
{{- end }}
{{- range $name, $_ := $ports }}
{{- if not (has $name $names) }}
{{- fail (printf "services.ports.%s: no such listener (expected: one of %s)" $name (join ", " $names)) }}
{{- end }}
{{- end }}
{{- $taken := dict }}
{{- range $protocol, $suffix := dict "tcp" "" "udp" "-udp" }}
{{- $name := print (include "usher.name" $) $suffix }}
{{- $service := get $.Values.services $protocol }}
{{- $type := ($service | default dict).type | default (empty $hasStore | ternary "ClusterIP" "LoadBalancer") }}
{{- $wanted := list }}
{{- range $target := include "usher.ports" $ | fromJsonArray }}
{{- $separate := and $.Values.services.separateUdp (eq .protocol "UDP") }}
{{- if and .listener (eq $protocol (ternary "udp" "tcp" $separate)) }}
{{- if and (not $hasStore) (ne $type "ClusterIP") }}
{{- include "usher.checkAccess" (dict "config" $config "listener" .listener "value" (printf "services.%s.type: %s" $protocol $type)) }}
{{- end }}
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
  type: {{ $type }}
  {{- with $service.loadBalancerClass }}
  loadBalancerClass: {{ quote . }}
  {{- end }}
  {{- if ne $type "ClusterIP" }}
  # Keeps the source address, which allow-lists, limits and the accounts of Devices need.
  externalTrafficPolicy: Local
  {{- end }}
  selector: { {{- include "usher.gatewayLabels" $ }}}
  ports:
    {{- range include "usher.servicePorts" (dict "root" $ "name" $name "wanted" $wanted) | fromJsonArray }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
