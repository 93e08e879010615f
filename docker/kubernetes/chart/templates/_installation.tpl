{{/*
These templates tell the two kinds of installation apart, and name their objects.
`helm upgrade --reuse-values` gives a new key no default, so every key that the first installed chart lacked may be missing.
*/}}

{{/* Returns a text if the gateways have a store, and otherwise nothing. */}}
{{- define "usher.hasStore" -}}
{{- if ne (toString (.Values.store).enabled) "false" }}true{{ end }}
{{- end }}

{{/*
Returns the name of the Service for senders, with which the names of the other objects begin.
Without a store the name follows the release, so that a namespace can hold several installations.
*/}}
{{- define "usher.name" -}}
{{- if include "usher.hasStore" . }}usher
{{- else }}
  {{- $release := replace "." "-" .Release.Name }}
  {{- $name := hasPrefix "usher" $release | ternary $release (print "usher-" $release) }}
  {{- /* Kubernetes appends up to 11 characters to a StatefulSet's name, in a label of at most 63. */}}
  {{- le (len $name) 52 | ternary $name (printf "%.43s-%.8s" $name (sha256sum .Release.Name)) }}
{{- end }}
{{- end }}

{{/* Returns the name of the gateways' StatefulSet or Deployment. */}}
{{- define "usher.workloadName" -}}
{{ if include "usher.hasStore" . }}gateway{{ else }}{{ include "usher.name" . }}{{ end }}
{{- end }}

{{/* Gateways with a volume run as a StatefulSet, so that each new pod gets the volume of its predecessor. */}}
{{- define "usher.workloadKind" -}}
{{ if include "usher.volumeSize" . }}StatefulSet{{ else }}Deployment{{ end }}
{{- end }}

{{/* Returns the labels of the gateways' pods, as the entries of a YAML map in braces. No installation selects the pods of another. */}}
{{- define "usher.gatewayLabels" -}}
{{- if include "usher.hasStore" . -}}
app.kubernetes.io/name: usher-gateway
{{- else -}}
app.kubernetes.io/name: usher, app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}
{{- end }}

{{/* Returns the name of the Secret with the gateways' certificate, or nothing if they have none. */}}
{{- define "usher.tlsSecret" -}}
{{ (.Values.tls).secretName | default "" | trim | default (include "usher.hasStore" . | empty | ternary "" "usher-tls") }}
{{- end }}
