{{/* Returns the ports of the pool's services as a JSON map. Some versions of Helm keep a key that the values set to null. */}}
{{- define "usher.poolServices" -}}
{{- $services := dict }}
{{- range $name, $port := (.Values.pool).services }}
  {{- if $port }}{{ $_ := set $services $name $port }}{{ end }}
{{- end }}
{{- toJson $services }}
{{- end }}

{{/* Returns the cluster that the values under `pool` describe, as JSON, or nothing without pool.discover. */}}
{{- define "usher.pool" -}}
{{- with (.Values.pool).discover | default "" | trim }}
  {{- $values := $.Values.pool }}
  {{- if not (regexMatch "^[-\\w]+(\\.[-\\w]+)*\\.?$" .) }}
    {{- fail (printf "pool.discover: %s (expected: one DNS name such as collectors.monitoring.svc; ports belong in pool.services)" .) }}
  {{- end }}
  {{- $services := include "usher.poolServices" $ | fromJson }}
  {{- if not $services }}
    {{- fail "pool.services: empty (expected: the collectors' ports, such as {otlp_grpc: 4317, otlp_http: 4318})" }}
  {{- end }}
  {{- $pool := dict "name" "main" "type" "pool" "discover" (dict "dns" . "services" $services) }}

  {{- $access := dict }}
  {{- /* `--set pool.allow=10.0.0.0/8` gives a text in place of a list. */}}
  {{- $sources := list }}
  {{- range $values.allow | default list | join "," | splitList "," }}
    {{- with trim . }}{{ $sources = append $sources . }}{{ end }}
  {{- end }}
  {{- /* Removing the last source or revoking the last token must not admit everybody. */}}
  {{- if and (not $sources) (not (kindIs "invalid" $values.allow)) }}
    {{- fail "pool.allow: empty (expected: at least one address, range or CIDR block, or null to admit every address)" }}
  {{- end }}
  {{- if and (not $values.tokens) (not (kindIs "invalid" $values.tokens)) }}
    {{- fail "pool.tokens: empty (expected: at least one token, such as a new one in place of a revoked one, or null to admit senders without a token)" }}
  {{- end }}
  {{- with $sources }}{{ $_ := set $access "restriction" (dict "enabled" true "sources" .) }}{{ end }}
  {{- range $index, $token := $values.tokens }}
    {{- if not (regexMatch "^(?i)sha256:[0-9a-f]{64}$" (toString .digest | trim)) }}
      {{- fail (printf "pool.tokens[%d].digest: not a digest, and not shown because it may be the token (expected: sha256: and 64 hex digits, as `usher token new` prints them)" $index) }}
    {{- end }}
  {{- end }}
  {{- with $values.tokens }}{{ $_ := set $access "tokens" (dict "enabled" true "list" .) }}{{ end }}
  {{- with $access }}{{ $_ := set $pool "access" . }}{{ end }}

  {{- mergeOverwrite $pool ($values.config | default dict) | toJson }}
{{- end }}
{{- end }}
