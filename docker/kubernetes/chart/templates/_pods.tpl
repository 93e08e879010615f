{{/* Returns the fields that the pods of gateways and Directors share. Takes their labels (labels), their values (own) and the context (root). */}}
{{- define "usher.pod" -}}
imagePullSecrets: {{ toJson .root.Values.imagePullSecrets }}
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
    {{- /* Gateways without a store scale freely, so one full node must not keep further pods from starting. */}}
    whenUnsatisfiable: {{ if include "usher.hasStore" .root }}DoNotSchedule{{ else }}ScheduleAnyway{{ end }}
    nodeTaintsPolicy: Honor
    labelSelector:
      matchLabels: { {{- .labels }} }
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: { {{- .labels }} }
{{- end }}

{{/*
Returns the action of a gateway's probe. Takes the section `admin` of the configuration (admin) and the path to request (path).
Without TLS the admin address is on loopback, which the kubelet cannot reach. Bash then makes the request inside the container.
*/}}
{{- define "usher.probe" -}}
{{- $port := include "usher.port" .admin }}
{{- if .admin.tls -}}
httpGet: {scheme: HTTPS, port: {{ $port }}, path: {{ .path }}}
{{- else -}}
exec:
  command:
    - bash
    - -ec
    - |
      exec 3<>/dev/tcp/127.0.0.1/{{ $port }}
      printf 'GET {{ .path }} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&3
      read -r _ status _ <&3
      echo "{{ .path }}: $status"
      [[ $status == 200 ]]
{{- end }}
{{- end }}

{{- define "usher.image" -}}
{{ required "image: missing (expected: Usher's image, as in --set image=registry.example.com/usher:0.8.0)" .Values.image | quote }}
{{- end }}
