{{- /* The addresses for Agents and Devices. A Service without a listener is left out. */}}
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
    {{- range $listeners }}
    - {name: {{ quote .name }}, port: {{ include "usher.port" . }}, targetPort: {{ quote .name }}, protocol: {{ include "usher.protocol" . }} }
    {{- end }}
{{- end }}
{{- end }}
