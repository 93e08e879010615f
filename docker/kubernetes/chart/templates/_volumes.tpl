{{/* Takes the size and all values (all). */}}
{{- define "usher.volumeClaim" -}}
- metadata: {name: data}
  spec:
    accessModes: [ReadWriteOnce]
    {{- with .all.storageClass }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources:
      requests: {storage: {{ .size }} }
{{- end }}

{{/*
Returns the size of each gateway's volume, or nothing if the gateways have no volume. Without a store, an upgrade adds or removes
volumes only if the values ask for that, because Helm would delete the running pods before any new pod is ready.
*/}}
{{- define "usher.volumeSize" -}}
{{- if .Values.gateway.volumeSize }}
  {{- if ne .Values.gateway.volumeSize "none" }}{{ .Values.gateway.volumeSize }}{{ end }}
{{- else if include "usher.hasStore" . }}1Gi
{{- else if (.Values.autoscaling).enabled }}
{{- else if .Release.IsUpgrade }}{{ include "usher.installedVolumeSize" . }}
{{- else if include "usher.hasSpools" . }}1Gi
{{- end }}
{{- end }}

{{/* Returns the size of the installed gateways' volumes, or nothing if Helm finds no such StatefulSet. */}}
{{- define "usher.installedVolumeSize" -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "usher.workloadName" .) }}
{{- (first .spec.volumeClaimTemplates).spec.resources.requests.storage }}
{{- end }}
{{- end }}

{{/* Takes a size as Kubernetes or Usher writes it. The gateway itself refuses a spool's size that is neither. */}}
{{- define "usher.bytes" -}}
{{- $text := toString . | lower }}
{{- $units := dict "ki" 1024 "mi" 1048576 "gi" 1073741824 "ti" 1099511627776 "m" 1e6 "g" 1e9 "t" 1e12 }}
{{- mulf (regexFind "[0-9.]+(e[+]?[0-9]+)?" $text | float64) (get $units (regexFind "[kmgt]i?" $text) | default 1) | int64 }}
{{- end }}

{{/* Takes a list of listeners, and returns the sum of the sizes of the spools that it describes. */}}
{{- define "usher.spoolBytes" -}}
{{- $sum := 0 }}
{{- range . }}
{{- if kindIs "map" .spool }}
{{- $sum = add $sum (include "usher.bytes" (.spool.size | default "1GiB")) }}
{{- end }}
{{- end }}
{{- $sum }}
{{- end }}

{{/* Says why the spools that the values describe do not fit into the gateways' volume, or nothing. */}}
{{- define "usher.spoolMistake" -}}
{{- $size := include "usher.volumeSize" . }}
{{- $listeners := include "usher.listeners" . | fromJsonArray }}
{{- $spools := include "usher.spoolBytes" $listeners | int64 }}
{{- /* The rest is for the file system, the store copy, and what a gateway writes beyond `spool.size`: at a stop, and into a reserve. */}}
{{- $needed := add $spools (max (div $spools 10) 536870912) }}
{{- if and $spools (gt $needed (include "usher.bytes" $size | int64)) }}
{{- $mebibytes := div (add $needed 1048575) 1048576 }}
{{- if $size }}
{{- printf "gateway.volumeSize: %s (expected: at least %dMi, or a smaller spool.size in gateway.config.listeners). " $size $mebibytes }}
{{- else }}
{{- printf "gateway.volumeSize: missing (expected: at least %dMi, as a spool without a volume is lost with its pod). " $mebibytes }}
{{- end }}
{{- end }}
{{- range $listeners }}
{{- if and (kindIs "map" .spool) (regexMatch "^/tmp(/|$)" (toString .spool.dir)) }}
{{- printf "spool.dir of %s: %s (expected: below /var/lib/usher, as /tmp has 64Mi and ends with the pod). " .name .spool.dir }}
{{- end }}
{{- end }}
{{- end }}

{{/* Refuses spools that do not fit into the gateways' volume, and a new size of that volume. */}}
{{- define "usher.checkVolume" -}}
{{- if .Release.IsUpgrade }}
{{- /* Kubernetes refuses this too, but only after Helm has given the running gateways their larger spools. */}}
{{- with $installed := and (include "usher.volumeSize" .) (include "usher.installedVolumeSize" .) }}
{{- $size := include "usher.volumeSize" $ }}
{{- if ne (include "usher.bytes" $size) (include "usher.bytes" $installed) }}
{{- fail (printf "gateway.volumeSize: %s (expected: %s, as a StatefulSet's volumes cannot change; see \"Enlarge the gateways' volumes\" in docs/install/kubernetes.md)" $size $installed) }}
{{- end }}
{{- end }}
{{- end }}
{{- with include "usher.spoolMistake" . }}
{{- fail (trim .) }}
{{- end }}
{{- end }}
