{{- if (.Values.serviceMonitor).enabled }}
{{- $name := print (include "usher.name" .) "-metrics" }}
{{- $labels := include "usher.gatewayLabels" . }}
{{- $port := include "usher.port" (include "usher.gatewayFile" . | fromYaml).metrics }}
# Lists every gateway for Prometheus, also one that is not ready. The Service for senders has no port for the metrics.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: { {{- $labels }}, app.kubernetes.io/component: metrics}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { {{- $labels }}}
  ports:
    - {name: metrics, port: {{ $port }}, targetPort: {{ $port }}}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "usher.name" . }}
  {{- with .Values.serviceMonitor.labels }}
  labels:
    {{- range $key, $value := . }}
    {{ quote $key }}: {{ quote $value }}
    {{- end }}
  {{- end }}
spec:
  selector:
    matchLabels: { {{- $labels }}, app.kubernetes.io/component: metrics}
  endpoints:
    - port: metrics
      interval: {{ .Values.serviceMonitor.interval | default "30s" }}
      {{- with include "usher.metricsSecret" . }}
      authorization:
        credentials: {name: {{ . }}, key: metrics-token}
      {{- end }}
      # Usher's alerts expect this job name.
      relabelings:
        - {action: replace, targetLabel: job, replacement: usher}
{{- end }}
