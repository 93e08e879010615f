{{/*
Helm 3 merges a list of ports by their numbers alone, and so does Helm 4 for a release of Helm 3
(https://github.com/helm/helm/issues/12974). Where TCP and UDP share a number, it can leave that pair as it is or remove it whole.
Any other change loses a port or mixes the two. In a list of more than 12, where its sorting is not stable, so can a change of
the other numbers. These templates give it only lists that it merges correctly.
*/}}

{{/* Takes the context (root) and an installed object or none (object). Returns a text if Helm will merge its ports by number. */}}
{{- define "usher.mergesByNumber" -}}
{{- if .object }}
  {{- $operations := list }}
  {{- range list .object (lookup "apps/v1" (include "usher.workloadKind" .root) .root.Release.Namespace (include "usher.workloadName" .root)) }}
    {{- range dig "metadata" "managedFields" list . }}
      {{- if hasPrefix "helm" .manager }}{{ $operations = append $operations .operation }}{{ end }}
    {{- end }}
  {{- end }}
  {{- if or (hasPrefix "v3" .root.Capabilities.HelmVersion.Version) (ne (uniq $operations | join ",") "Apply") }}true{{ end }}
{{- end }}
{{- end }}

{{/* Takes two lists of ports (installed, wanted), and returns a JSON list that has these two lists for each wanted number. */}}
{{- define "usher.portsByNumber" -}}
{{- $groups := list }}
{{- range $port := .wanted }}
  {{- $group := dict "installed" list "wanted" list }}
  {{- range $side, $ports := $ }}
    {{- range $ports }}
      {{- if eq (int .port) (int $port.port) }}{{ $_ := set $group $side (append (get $group $side) .) }}{{ end }}
    {{- end }}
  {{- end }}
  {{- $groups = append $groups $group }}
{{- end }}
{{- uniq $groups | toJson }}
{{- end }}

{{/* Returns the ports that a gateway's pod declares, as a JSON list. A port works undeclared too, so this refuses nothing. */}}
{{- define "usher.podPorts" -}}
{{- $wanted := list }}
{{- $numbers := dict }}
{{- range include "usher.ports" . | fromJsonArray }}
  {{- $wanted = append $wanted (omit . "listener") }}
  {{- $_ := set $numbers .name .port }}
{{- end }}
{{- $object := lookup "apps/v1" (include "usher.workloadKind" .) .Release.Namespace (include "usher.workloadName" .) }}
{{- $installed := list }}
{{- range dig "spec" "template" "spec" "containers" list $object }}
  {{- range eq .name "gateway" | ternary .ports list }}
    {{- $installed = append $installed (dict "name" (.name | default "") "port" (float64 .containerPort) "protocol" .protocol) }}
  {{- end }}
{{- end }}

{{- $ports := list }}
{{- if not (include "usher.mergesByNumber" (dict "root" . "object" $object)) }}
  {{- $ports = $wanted }}
{{- else if and (eq (len $installed) (len $wanted)) (eq (len $wanted) (concat $installed $wanted | uniq | len)) }}
  {{- $ports = $installed }}
{{- else }}
  {{- $groups := include "usher.portsByNumber" (dict "installed" $installed "wanted" $wanted) | fromJsonArray }}
  {{- $length := 0 }}
  {{- range $groups }}{{ $length = add $length (max 1 (len .installed)) }}{{ end }}
  {{- range $groups }}
    {{- if lt (len .installed) 2 }}
      {{- $ports = append $ports (has (first .installed) .wanted | ternary .installed .wanted | first) }}
    {{- else }}
      {{- /* A pair stays, unless another number needs one of its names. */}}
      {{- $stays := le (max (len $installed) $length) 12 }}
      {{- range .installed }}
        {{- $stays = and $stays (eq .port (get $numbers .name | default .port)) }}
      {{- end }}
      {{- if $stays }}{{ $ports = concat $ports .installed }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toJson $ports }}
{{- end }}

{{/* Takes the context (root), a Service's name and its ports (wanted). Returns ports of the same effect as a JSON list, or refuses. */}}
{{- define "usher.servicePorts" -}}
{{- $object := lookup "v1" "Service" .root.Release.Namespace .name }}
{{- $installed := list }}
{{- range dig "spec" "ports" list $object }}
  {{- $installed = append $installed (pick . "name" "port" "protocol" "targetPort") }}
{{- end }}

{{- $ports := .wanted }}
{{- if include "usher.mergesByNumber" (dict "root" .root "object" $object) }}
  {{- $long := gt (max (len $installed) (len .wanted)) 12 }}
  {{- $groups := include "usher.portsByNumber" (dict "installed" $installed "wanted" .wanted) | fromJsonArray }}
  {{- $sameNumbers := eq (len $installed) (len .wanted) }}
  {{- range $groups }}{{ $sameNumbers = and $sameNumbers (eq (len .installed) (len .wanted)) }}{{ end }}

  {{- $ports = list }}
  {{- $singles := dict }}
  {{- range $group := $groups }}
    {{- $pair := gt (max (len .installed) (len .wanted)) 1 }}
    {{- $same := and (eq (len .installed) (len .wanted)) (or $sameNumbers (not $long)) }}
    {{- range .installed }}{{ $same = and $same (has . $group.wanted) }}{{ end }}
    {{- if and $pair (not $same) }}
      {{- fail (print
        (printf "Service %s: this upgrade affects port %v, which TCP and UDP share " $.name (first .wanted).port)
        "(expected: no such change, as Helm would lose one of them). Run this command, and then repeat the upgrade with --force:\n"
        (printf "kubectl -n %s patch service %s --type merge -p '{\"spec\":{\"ports\":%s}}'" $.root.Release.Namespace $.name (toJson $.wanted))) }}
    {{- end }}
    {{- $ports = concat $ports (ternary .installed .wanted $pair) }}
    {{- if not $pair }}{{ $_ := set $singles (toString (first .wanted).port) (first .wanted) }}{{ end }}
  {{- end }}

  {{- /* A long list keeps its order. */}}
  {{- if and $long $sameNumbers }}
    {{- $ports = list }}
    {{- range $installed }}{{ $ports = append $ports (get $singles (toString .port) | default .) }}{{ end }}
  {{- end }}
{{- end }}
{{- toJson $ports }}
{{- end }}
