{{- with include "usher.metricsSecret" . }}
{{- $installed := lookup "v1" "Secret" $.Release.Namespace . }}
# Scrapers send this token, because the metrics name tokens and tenants. An upgrade keeps it.
apiVersion: v1
kind: Secret
metadata:
  name: {{ . }}
data:
  metrics-token: {{ dig "data" "metrics-token" "" $installed | default (randAlphaNum 32 | b64enc) | quote }}
{{- end }}
