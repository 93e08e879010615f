{{/* Takes a text, and returns it if a pod's port may have that name. */}}
{{- define "usher.validPortName" -}}
{{- if and (le (len .) 15) (regexMatch "^[a-z0-9]+(-[a-z0-9]+)*$" .) (regexMatch "[a-z]" .) }}{{ . }}{{ end }}
{{- end }}

{{/* Returns a gateway's ports as a JSON list, each with a name, a port and a protocol. That of a listener also has `listener`. */}}
{{- define "usher.ports" -}}
{{- $config := include "usher.gatewayFile" . | fromYaml }}
{{- $own := pick $config "admin" "control" "metrics" }}
{{- $listeners := list }}
{{- range $config.listeners }}
  {{- if has (toString .name) $listeners }}
    {{- fail (printf "gateway.config.listeners: two are named %v (expected: a name for each)" .name) }}
  {{- end }}
  {{- $listeners = append $listeners (toString .name) }}
{{- end }}

{{- $ports := list }}
{{- $taken := keys $own }}
{{- range $config.listeners }}
  {{- $listener := toString .name }}
  {{- $port := dict "listener" $listener "port" (include "usher.port" . | atoi) "protocol" (include "usher.protocol" .) }}
  {{- $plain := regexReplaceAll "[^a-z0-9]+" (lower $listener) "-" | trunc 15 | trimAll "-" }}
  {{- range list $plain (printf "%s-%d" (lower $port.protocol) $port.port) (sha256sum $listener | printf "port-%.10s") }}
    {{- if and (not $port.name) (include "usher.validPortName" .) (not (has . (concat $taken (without $listeners $listener)))) }}
      {{- $_ := set $port "name" . }}
      {{- $taken = append $taken . }}
    {{- end }}
  {{- end }}
  {{- $ports = append $ports $port }}
{{- end }}
{{- range $name, $section := $own }}
  {{- $ports = append $ports (dict "name" $name "port" (include "usher.port" $section | atoi) "protocol" "TCP") }}
{{- end }}

{{- $owners := dict }}
{{- range $ports }}
  {{- $owner := hasKey . "listener" | ternary (print "listener " .listener) (print .name ".address") }}
  {{- if or (lt .port 1) (gt .port 65535) }}
    {{- fail (printf "gateway.config: %s has port %d (expected: 1..65535)" $owner .port) }}
  {{- end }}
  {{- $key := printf "%d/%s" .port .protocol }}
  {{- with get $owners $key }}
    {{- fail (printf "gateway.config: %s and %s both have %s (expected: a port for each)" . $owner $key) }}
  {{- end }}
  {{- $_ := set $owners $key $owner }}
{{- end }}
{{- toJson $ports }}
{{- end }}
