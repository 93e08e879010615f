{{/* Refuses values that would have no effect, or that do not work with or without a store. */}}
{{- define "usher.checkValues" -}}
{{- $pool := .Values.pool | default dict }}
{{- $poolKeys := list }}
{{- range list "discover" "allow" "tokens" "config" }}
  {{- if get $pool . }}{{ $poolKeys = append $poolKeys . }}{{ end }}
{{- end }}

{{- if include "usher.hasStore" . }}
  {{- with first $poolKeys }}
    {{- fail (printf "pool.%s: set (expected: only with store.enabled=false; with a store, run `usher create pool`)" .) }}
  {{- end }}
  {{- if not (include "usher.volumeSize" .) }}
    {{- fail "gateway.volumeSize: none (expected: a size, as gateways with a store keep a copy of it on their volumes)" }}
  {{- end }}
  {{- if (.Values.autoscaling).enabled }}
    {{- fail "autoscaling.enabled: true (expected: only with store.enabled=false, as the certificate of gateways with a store must name each pod)" }}
  {{- end }}
{{- else }}
  {{- if .Values.directors.enabled }}
    {{- fail "directors.enabled: true (expected: false with store.enabled=false, as the Directors' sidecars need a store)" }}
  {{- end }}
  {{- range list "store" "control" }}
    {{- if hasKey $.Values.gateway.config . }}
      {{- fail (printf "gateway.config.%s: set (expected: only with store.enabled=true)" .) }}
    {{- end }}
  {{- end }}
  {{- if and (not (include "usher.pool" .)) (or $poolKeys (not .Values.gateway.config.clusters)) }}
    {{- fail "pool.discover: missing (expected: the DNS name of your collectors' headless Service, as in --set pool.discover=collectors.monitoring.svc)" }}
  {{- end }}
  {{- $listeners := include "usher.listeners" . | fromJsonArray }}
  {{- if not $listeners }}
    {{- fail "gateway.config.listeners: none (expected: your own listeners, or otlp_grpc or otlp_http in pool.services)" }}
  {{- end }}
  {{- if kindIs "invalid" .Values.gateway.config.listeners }}
    {{- $used := list (((include "usher.pool" . | fromJson).health).service) }}
    {{- range $listeners }}{{ $used = append $used .name }}{{ end }}
    {{- range $name, $port := include "usher.poolServices" . | fromJson }}
      {{- if not (has $name $used) }}
        {{- fail (printf "pool.services.%s: %v, which no listener uses (expected: a listener for it in gateway.config.listeners, as the chart's own serve only otlp_grpc and otlp_http)" $name $port) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $secret := include "usher.tlsSecret" . }}
  {{- $certificates := list }}
  {{- range $listeners }}{{ $certificates = concat $certificates ((.tls).certificates | default list) }}{{ end }}
  {{- if and $certificates (not $secret) }}
    {{- fail "tls.secretName: missing (expected: the Secret with the certificate that gateway.config.listeners names)" }}
  {{- end }}
  {{- if and $secret (not $certificates) (not (.Values.gateway.config.admin).tls) }}
    {{- fail (printf "tls.secretName: %s, which no listener uses (expected: tls: {certificates: [{cert_file: tls.crt, key_file: tls.key}]} in gateway.config.listeners)" $secret) }}
  {{- end }}
{{- end }}

{{- /* The gateway refuses this too, but only after Kubernetes has begun to replace the pods. */}}
{{- range include "usher.listeners" . | fromJsonArray }}
  {{- $takesFlows := or (eq (include "usher.keyword" .protocol) "flow") (not (has (include "usher.keyword" .flow) (list "" "none"))) }}
  {{- if and $takesFlows (not .source_address) }}
    {{- fail (printf "source_address of the listener %v: missing (expected: proxy_v2 if your flow collectors read that header, or none for a single exporter, as collectors mix up exporters that have one address)" .name) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes the value of a setting that is one of several words. Returns the word as the gateway reads it, or nothing without a value. */}}
{{- define "usher.keyword" -}}
{{ . | default "" | toString | trim | lower | replace "-" "_" }}
{{- end }}

{{/* Takes the value of a setting, and returns a text if the gateway reads it as true. */}}
{{- define "usher.isTrue" -}}
{{- if has (toString . | trim | lower) (list "true" "yes" "on") }}true{{ end }}
{{- end }}

{{/* Takes the section restriction or tokens of a cluster, and returns a text if the gateway applies it. */}}
{{- define "usher.isInForce" -}}
{{- with . }}
  {{- if kindIs "invalid" .enabled }}
    {{- if or .sources .sources_file .list .issuers }}true{{ end }}
  {{- else }}
    {{- include "usher.isTrue" .enabled }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Refuses a listener of a LoadBalancer or NodePort through which anybody could reach a cluster. The chart can tell that only
without a store, where all clusters are in the file. Takes the configuration (config), the listener's name (listener), and the
Service's type with its path in the values (value).
*/}}
{{- define "usher.checkAccess" -}}
{{- range $listener := .config.listeners }}
  {{- $token := toString .token | trim | lower }}
  {{- $authenticates := or (has $token (list "required" "first_line")) (.tls).client_ca_file }}
  {{- if and (eq (toString .name) $.listener) (not $authenticates) }}
    {{- range $route := .routes | default (list (dict "target" .target)) }}
      {{- range $.config.clusters }}
        {{- $needsToken := and (include "usher.isInForce" (.access).tokens) (ne $token "not_required") }}
        {{- $hasAllowList := or (include "usher.isInForce" (.access).restriction) ($route.match).source }}
        {{- if and (eq (toString .name) (toString ($route.target).cluster)) (not (or $needsToken $hasAllowList)) }}
          {{- $remedy := eq $token "not_required" | ternary "an allow-list in pool.allow" "tokens in pool.tokens, an allow-list in pool.allow" }}
          {{- fail (printf "%s, and the listener %s admits everybody to the cluster %v (expected: %s, or the type ClusterIP)" $.value $.listener .name $remedy) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
