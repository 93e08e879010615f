{{/*
The gateway gives a spool of 1GiB to each listener that can have one. These templates size such default spools, so that they fit
beside the spools that the values describe. They refuse nothing, because values without any spool must always upgrade.
*/}}

{{/* Takes a listener, and returns a text if it has a spool that the values neither describe nor turn off. */}}
{{- define "usher.hasDefaultSpool" -}}
{{- $protocol := include "usher.keyword" .protocol }}
{{- $datagrams := and (has $protocol (list "udp" "flow")) (has (include "usher.keyword" .session) (list "" "none" "source")) }}
{{- $framed := and (eq $protocol "tcp") (has (include "usher.keyword" .framing) (list "auto" "lf" "octet_counted")) }}
{{- if and (or $datagrams $framed (eq $protocol "syslog")) (or (kindIs "invalid" .spool) (include "usher.isTrue" .spool)) }}true{{ end }}
{{- end }}

{{/* Returns a text if any listener has a spool. */}}
{{- define "usher.hasSpools" -}}
{{- range include "usher.listeners" . | fromJsonArray }}
  {{- if or (kindIs "map" .spool) (include "usher.hasDefaultSpool" .) }}true{{ end }}
{{- end }}
{{- end }}

{{/* Returns the limit of the emptyDir that a gateway without a volume has for its data. */}}
{{- define "usher.emptyDirSize" -}}
{{ if include "usher.hasSpools" . }}1Gi{{ else }}64Mi{{ end }}
{{- end }}

{{/*
Returns how many bytes a gateway may write into its data folder. A gateway sees how full its volume is, but it cannot see the
limit of an emptyDir or of the pod's ephemeral storage. The kubelet evicts a pod that exceeds either.
*/}}
{{- define "usher.dataBytes" -}}
{{- $volume := include "usher.volumeSize" . }}
{{- $dir := (.Values.gateway.config.gateway).data_dir | default "/var/lib/usher" | toString | clean }}
{{- $inTmp := regexMatch "^/tmp(/|$)" $dir }}
{{- $bytes := include "usher.bytes" (ternary "64Mi" ($volume | default (include "usher.emptyDirSize" .)) $inTmp) }}
{{- with and (or $inTmp (not $volume)) (get ((.Values.gateway.resources).limits | default dict) "ephemeral-storage") }}
  {{- /* /tmp and the container's logs count too, with up to 64Mi each. */}}
  {{- $bytes = min $bytes (sub (include "usher.bytes" .) 134217728) }}
{{- end }}
{{- $bytes }}
{{- end }}

{{/* Returns the listeners as a JSON list, in which the default spools have equal shares of the room that the others leave. */}}
{{- define "usher.listenersWithSpools" -}}
{{- $listeners := include "usher.listeners" . | fromJsonArray }}
{{- $defaults := list }}
{{- range $listeners }}
  {{- if include "usher.hasDefaultSpool" . }}{{ $defaults = append $defaults . }}{{ end }}
{{- end }}
{{- if $defaults }}
  {{- $bytes := include "usher.dataBytes" . | int64 }}
  {{- /* A twentieth is for the file system. 256Mi are for what a stop writes, and 128Mi for the store's copy and other files. */}}
  {{- $usable := sub $bytes (add (div $bytes 20) (min 402653184 (div $bytes 2))) }}
  {{- /* Each spool can exceed its size by a reserve of a tenth. */}}
  {{- $room := sub (div (mul $usable 10) 11) (include "usher.spoolBytes" $listeners) }}
  {{- $mebibytes := div $room (mul (len $defaults) 1048576) | max 1 | min 1048576 }}
  {{- range $defaults }}{{ $_ := set . "spool" (dict "size" (printf "%dMiB" $mebibytes)) }}{{ end }}
{{- end }}
{{- toJson $listeners }}
{{- end }}
