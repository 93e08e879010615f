{{/* What the pods of gateways and Directors share. Takes the label's value (name), their values (own) and all values (all). */}}
{{- define "usher.pod" -}}
imagePullSecrets: {{ toJson .all.imagePullSecrets }}
nodeSelector: {{ toJson .own.nodeSelector }}
tolerations: {{ toJson .own.tolerations }}
{{- /* Only for a configuration that names these files, as an issuer of JWTs does. */}}
automountServiceAccountToken: {{ contains "/run/secrets/kubernetes.io/serviceaccount/" (toJson .own) }}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
topologySpreadConstraints:
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: DoNotSchedule
    nodeTaintsPolicy: Honor
    labelSelector:
      matchLabels: {app.kubernetes.io/name: {{ .name }} }
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {app.kubernetes.io/name: {{ .name }} }
{{- end }}

{{- define "usher.image" -}}
{{ required "image: missing (expected: Usher's image, as in --set image=registry.example.com/usher:0.7.0)" .Values.image | quote }}
{{- end }}
