{{- if (.Values.autoscaling).enabled }}
{{- $min := int .Values.autoscaling.minReplicas }}
{{- $max := int .Values.autoscaling.maxReplicas }}
{{- if gt $min $max }}
{{- fail (printf "autoscaling.maxReplicas: %d (expected: at least autoscaling.minReplicas, which is %d)" $max $min) }}
{{- end }}
{{- with include "usher.volumeSize" . }}
{{- fail (printf "gateway.volumeSize: %s (expected: no volume with autoscaling.enabled, as no other pod replays the spool of a removed pod)" .) }}
{{- end }}
{{- if not (or ((.Values.gateway.resources).requests).cpu ((.Values.gateway.resources).limits).cpu) }}
{{- fail "gateway.resources.requests.cpu: missing (expected: set with autoscaling.enabled, as the autoscaler's target is a percentage of it)" }}
{{- end }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ include "usher.workloadName" . }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ include "usher.workloadName" . }}}
  minReplicas: {{ $min }}
  maxReplicas: {{ $max }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: {{ .Values.autoscaling.targetCPUUtilizationPercentage }}}
  # Java compiles a new gateway's code for about a minute. That use of the processor must not start further pods.
  behavior:
    scaleUp: {stabilizationWindowSeconds: 90}
{{- end }}
