# Alerts for Usher's gateways, scraped as the job `usher`. Needs Prometheus 2.42. See docs/operate/monitoring.md.
# alerts.test.yaml fires each alert. `critical`: data is being lost, or the next failure cannot be handled.
# `warning`: for the next working day. `info`: may be intended.
#
# A fact of a cluster gives one alert, however many gateways see it. `keep_firing_for` bridges the restart of a gateway.
#
# The alerts on a listener's losses and spool name the affected clusters in their summary, from `usher_findings`. The
# cluster is no label there, so that an alert stays the same one while clusters join it or recover.
groups:
  - name: usher-1-is-anything-lost
    rules:
      # The rule of `usher status`. It has no labels, so causes, listeners and gateways may take turns. The two minutes
      # cover the 75 s for which the status shows the losses of a gateway that has stopped.
      - alert: UsherNotDelivering
        expr: count(max_over_time(usher_findings{severity="error"}[2m]))
        for: 4m
        keep_firing_for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            Data is lost, senders are refused, or no room is left
            {{- with query "sort_desc(sum_over_time(usher_findings{severity='error'}[4m]))" }}{{ with (first .).Labels }}:
            {{ .state }}{{ with .listener }} at {{ . }}{{ end }}{{ with .cluster }} for {{ . }}{{ end }}
            {{- with .code }} ({{ . }}){{ end }}{{ end }}{{ end }}.
          runbook_url: docs/operate/runbooks.md#ushernotdelivering

      # Of any severity, so also cut messages, rejected records and lost copies.
      - alert: UsherListenerLosing
        expr: count by (listener) (max_over_time(usher_findings{state="losing"}[2m]))
        for: 4m
        keep_firing_for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            The listener {{ $labels.listener }} keeps losing data.
            {{- with printf `count by (cluster) (max_over_time(usher_findings{listener=%q, cluster!="", state="losing"}[2m]))`
            $labels.listener | query | sortByLabel "cluster" }}
            Clusters with losses:{{ range $i, $each := . }}{{ if $i }},{{ end }} {{ $each.Labels.cluster }}{{ end }}.{{ end }}
          runbook_url: docs/operate/runbooks.md#usherlistenerlosing

      # increase() misses what a gateway counted before its first scrape, so a young gateway's counter is taken whole.
      # The summary leaves out the findings whose losses this counter does not count.
      - alert: UsherMessagesLost
        expr: |
          sum by (listener, outcome) (
            usher_frames_total{outcome=~"dropped|possibly_lost"} and on (job, instance) process_uptime_seconds < 600
            or increase(usher_frames_total{outcome=~"dropped|possibly_lost"}[10m])
          ) > 0
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            About {{ $value | printf "%.0f" }} messages of the listener {{ $labels.listener }} were
            {{ if eq $labels.outcome "possibly_lost" }}possibly {{ end }}lost in 10 minutes.
            {{- with printf `count by (cluster) (max_over_time(usher_findings{listener=%q, cluster!="", state="losing",
            code!~"truncated|copy_dropped|binary_gelf|receive_buffer"}[10m]))` $labels.listener | query | sortByLabel "cluster" }}
            Clusters with losses:{{ range $i, $each := . }}{{ if $i }},{{ end }} {{ $each.Labels.cluster }}{{ end }}.{{ end }}
          runbook_url: docs/operate/runbooks.md#ushermessageslost

      - alert: UsherDatagramsDropped
        expr: |
          sum by (instance, listener) (
            usher_udp_drops_total and on (job, instance) process_uptime_seconds < 600
            or increase(usher_udp_drops_total[10m])
          ) > 0
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            The kernel of {{ $labels.instance }} dropped about {{ $value | printf "%.0f" }} datagrams of the listener
            {{ $labels.listener }} in 10 minutes.
          runbook_url: docs/operate/runbooks.md#usherdatagramsdropped

      - alert: UsherMessagesTruncated
        expr: |
          sum by (listener) (
            usher_frames_total{outcome="truncated"} and on (job, instance) process_uptime_seconds < 600
            or increase(usher_frames_total{outcome="truncated"}[10m])
          ) > 0
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            About {{ $value | printf "%.0f" }} messages of the listener {{ $labels.listener }} lost their end in 10 minutes.
            {{- with printf `count by (cluster) (max_over_time(usher_findings{listener=%q, cluster!="", state="losing",
            code="truncated"}[10m]))` $labels.listener | query | sortByLabel "cluster" }}
            Clusters with cut messages:{{ range $i, $each := . }}{{ if $i }},{{ end }} {{ $each.Labels.cluster }}{{ end }}.{{ end }}
          runbook_url: docs/operate/runbooks.md#ushermessagestruncated

      - alert: UsherMessagesSetAside
        expr: max_over_time(usher_spool_setting_aside[10m]) == 1
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.director }}
            {{- with printf "usher_director_state{director=%q}" $labels.director | query }} of
            {{ . | first | label "cluster" }}{{ end }} answers {{ $labels.answer }} to messages of
            {{ or $labels.device "an unregistered Device" }}, which {{ $labels.listener }} at {{ $labels.instance }}
            sets aside.
          runbook_url: docs/operate/runbooks.md#ushermessagessetaside

      - alert: UsherSpoolStale
        expr: usher_spool_oldest_message_age_seconds > 900 and usher_spool_orphaned == 0
        for: 1m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            The spool of {{ $labels.listener }} at {{ $labels.instance }} has messages that are older than 15 minutes.
            {{- $backlog := printf `usher_findings{instance=%q, listener=%q, cluster!="", state="spooling",
            code!~"set_aside|aside_.*"}` $labels.instance $labels.listener }}
            {{- with printf `count by (cluster) (%s) and count by (cluster) (%s offset 15m)`
            $backlog $backlog | query | sortByLabel "cluster" }}
            Clusters with a backlog for that long:{{ range $i, $each := . }}{{ if $i }},{{ end }} {{ $each.Labels.cluster }}{{ end }}.{{ end }}
          runbook_url: docs/operate/runbooks.md#usherspoolstale

      # What is aside gives way to waiting messages.
      - alert: UsherSpoolFull
        expr: (usher_spool_used_bytes - usher_spool_aside_bytes) / (usher_spool_limit_bytes > 0) > 0.9
        for: 1m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            The spool of {{ $labels.listener }} at {{ $labels.instance }} is more than 90% full.
            {{- with printf `count by (cluster) (usher_findings{instance=%q, listener=%q, cluster!="", state="spooling",
            code!~"set_aside|aside_.*"})` $labels.instance $labels.listener | query | sortByLabel "cluster" }}
            Clusters with a backlog in it:{{ range $i, $each := . }}{{ if $i }},{{ end }} {{ $each.Labels.cluster }}{{ end }}.{{ end }}
          runbook_url: docs/operate/runbooks.md#usherspoolfull

      - alert: UsherSpoolFaulty
        expr: usher_spool_faulty == 1
        for: 1m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: The spool of {{ $labels.listener }} at {{ $labels.instance }} cannot use its disk.
          runbook_url: docs/operate/runbooks.md#usherspoolfaulty

      - alert: UsherSpoolOrphaned
        expr: usher_spool_orphaned == 1
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: The spool of {{ $labels.listener }} at {{ $labels.instance }} has messages that no listener replays.
          runbook_url: docs/operate/runbooks.md#usherspoolorphaned

      # The findings tell failures from drains and port scans. Requests of strangers can neither start nor silence it.
      - alert: UsherRequestsFailing
        expr: |
          sum by (listener, cluster) (rate(usher_request_outcomes_total{outcome!="delivered"}[2m]))
          / sum by (listener, cluster) (rate(usher_request_outcomes_total[2m])) > 0.05
          and on (listener, cluster) max_over_time(usher_findings{severity=~"error|warning", code!~"|acl_denied|token_.*"}[2m])
          unless on (cluster) usher_cluster_condition{condition="disabled"}
        for: 5m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of the requests for {{ $labels.cluster }} at the listener
            {{ $labels.listener }} fail.
          runbook_url: docs/operate/runbooks.md#usherrequestsfailing

      # Without the reasons that any port scanner causes, such as acl_denied and token_unknown; the board shows those.
      - alert: UsherSendersRefused
        expr: |
          sum by (listener, reason) (
            rate(usher_refused_total{reason=~"token_expired|token_ambiguous|token_scope|token_attribute_missing|jwt_audience|jwt_subject|jwt_claim|jwt_not_yet_valid|jwt_keys_unavailable|body_too_large|connection_limit|source_limit|rate_limited|over_fair_share|overloaded|not_ready"}[5m])
          ) > 0
        for: 10m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            The listener {{ $labels.listener }} keeps refusing senders with {{ $labels.reason }}.
          runbook_url: docs/operate/runbooks.md#ushersendersrefused

      - alert: UsherRouteBroken
        expr: |
          count by (cluster) (
            usher_route_unknown_cluster == 1 or usher_cluster_condition{condition="service_missing", severity="error"}
          )
        for: 5m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            A route leads to the cluster {{ $labels.cluster }}, which does not exist or lacks the service.
          runbook_url: docs/operate/runbooks.md#usherroutebroken

      - alert: UsherAccessLogIncomplete
        expr: |
          sum by (instance) (
            usher_access_log_dropped_total and on (job, instance) process_uptime_seconds < 600
            or increase(usher_access_log_dropped_total[10m])
          ) > 0
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} dropped about {{ $value | printf "%.0f" }} lines of its access log in 10 minutes.
          runbook_url: docs/operate/runbooks.md#usheraccesslogincomplete

  - name: usher-2-who-is-out
    rules:
      - alert: UsherNoGateway
        expr: absent(usher_ready == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            No gateway is ready, or Prometheus reaches none.
          runbook_url: docs/operate/runbooks.md#ushernogateway

      - alert: UsherGatewayDown
        expr: |
          count by (instance) (up{job="usher"} == 0 or usher_ready == 0)
          and on () usher_ready == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            The gateway {{ $labels.instance }} does not answer or is not ready; another one serves.
          runbook_url: docs/operate/runbooks.md#ushergatewaydown

      - alert: UsherClusterDown
        expr: |
          count by (cluster) (usher_cluster_condition{condition="down"})
          unless on (cluster) usher_director_state{state=~"healthy|slow"} == 1
        for: 1m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            No Director of {{ $labels.cluster }} takes traffic from any gateway.
          runbook_url: docs/operate/runbooks.md#usherclusterdown

      - alert: UsherOnFallback
        expr: max by (cluster, fallback) (max_over_time(usher_fallback_active[2m])) == 1
        for: 5m
        keep_firing_for: 1m
        labels: {severity: warning}
        annotations:
          summary: Traffic for {{ $labels.cluster }} goes to its fallback {{ $labels.fallback }}.
          runbook_url: docs/operate/runbooks.md#usheronfallback

      # A Director that is drained, disabled or being updated never has the condition `down`. The cause is no label, so
      # that the alert stays the same one when the cause changes.
      - alert: UsherDirectorDown
        expr: |
          count by (cluster, director) (usher_director_condition{condition="down"})
          unless on (cluster, director) usher_director_condition{condition=~"healthy|updating|draining|drained"}
          unless on (cluster) usher_cluster_condition{condition="disabled"}
        for: 2m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.director }} of {{ $labels.cluster }} is down
            {{- with printf "usher_director_condition{director=%q,condition='down'}" $labels.director | query }}:
            {{ . | first | label "cause" }}{{ end }}.
          runbook_url: docs/operate/runbooks.md#usherdirectordown

      - alert: UsherDirectorUnreachable
        expr: |
          count by (instance, cluster) (
            usher_director_condition{condition="down"}
            and on (cluster, director) usher_director_condition{condition="healthy"}
          )
          unless on (cluster) usher_cluster_condition{condition="disabled"}
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} cannot use {{ $value }} of the Directors of {{ $labels.cluster }} that another gateway
            finds healthy.
          runbook_url: docs/operate/runbooks.md#usherdirectorunreachable

      - alert: UsherDirectorLookupFailing
        expr: count by (instance, cluster) (usher_director_lookup_failing == 1)
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} cannot resolve {{ $value }} of the Directors of {{ $labels.cluster }}.
          runbook_url: docs/operate/runbooks.md#usherdirectorlookupfailing

      - alert: UsherDiscoveryFailing
        expr: max by (instance, cluster) (usher_discovery_failing) == 1
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} cannot discover the Directors of {{ $labels.cluster }}.
          runbook_url: docs/operate/runbooks.md#usherdiscoveryfailing

      - alert: UsherClusterSlow
        expr: max by (cluster) (usher_cluster_panic) == 1
        for: 2m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            So many Directors of {{ $labels.cluster }} are slow that the slow ones get traffic too.
          runbook_url: docs/operate/runbooks.md#usherclusterslow

      - alert: UsherDirectorSlow
        expr: |
          count by (cluster, director) (usher_director_condition{condition="slow"})
          unless on (cluster) usher_cluster_panic == 1
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.director }} of {{ $labels.cluster }} is slow, and gets no new traffic.
          runbook_url: docs/operate/runbooks.md#usherdirectorslow

      - alert: UsherDirectorLeftDrained
        expr: count by (cluster, director) (usher_director_condition{condition=~"draining|drained"})
        for: 1d
        keep_firing_for: 3m
        labels: {severity: info}
        annotations:
          summary: >-
            {{ $labels.director }} of {{ $labels.cluster }} has been drained for more than a day.
          runbook_url: docs/operate/runbooks.md#usherdirectorleftdrained

      # A rollout that waits is a warning once no step has changed for 10 minutes. A pause is intended.
      - alert: UsherRolloutStopped
        expr: |
          count by (cluster, condition) (
            usher_rollout_condition{condition=~"update_failed|update_waiting", severity="warning"}
          )
        for: 2m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            The rollout of {{ $labels.cluster }} needs you: {{ $labels.condition }}.
          runbook_url: docs/operate/runbooks.md#usherrolloutstopped

      - alert: UsherConfigurationRefused
        expr: min by (instance) (usher_config_last_reload_successful) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} has refused a changed file, and runs with the old configuration.
          runbook_url: docs/operate/runbooks.md#usherconfigurationrefused

  - name: usher-3-is-there-quorum
    rules:
      # Not usher_cluster_quorum, which is also 0 for a cluster that is new or has no sidecars.
      - alert: UsherQuorumLost
        expr: |
          count by (cluster) (usher_cluster_quorum_state{state="lost"})
          unless on (cluster) usher_cluster_quorum_state{state="reached"}
          unless on (cluster) usher_cluster_condition{condition="disabled"}
        for: 3m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            No gateway sees a majority of the sidecars of {{ $labels.cluster }}.
          runbook_url: docs/operate/runbooks.md#usherquorumlost

      - alert: UsherSidecarDisconnected
        expr: |
          count by (cluster, director) (usher_director_condition{condition="not_connected"})
          unless on (cluster) (
            usher_cluster_quorum_state{state="lost"} unless on (cluster) usher_cluster_quorum_state{state="reached"}
          )
          unless on (cluster) usher_cluster_condition{condition="disabled"}
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            The sidecar of {{ $labels.director }} in {{ $labels.cluster }} is not connected to {{ $value }} of the gateways.
          runbook_url: docs/operate/runbooks.md#ushersidecardisconnected

      - alert: UsherSidecarDuplicated
        expr: count by (director, addresses) (usher_sidecar_duplicated == 1)
        for: 2m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            The sidecars at {{ $labels.addresses }} share the key of {{ $labels.director }}.
          runbook_url: docs/operate/runbooks.md#ushersidecarduplicated

      - alert: UsherStoreUnreachable
        expr: count(usher_store_reachable == 0)
        for: 3m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $value }} of the gateways cannot reach or write the store, and serve what they last read.
          runbook_url: docs/operate/runbooks.md#usherstoreunreachable

      - alert: UsherStoreRowsNotUnderstood
        expr: count(usher_store_rows_not_understood > 0)
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $value }} of the gateways do not understand settings that a newer version has stored.
          runbook_url: docs/operate/runbooks.md#usherstorerowsnotunderstood

  - name: usher-4-what-expires
    rules:
      - alert: UsherCertificateRefused
        expr: max by (instance, certificate, not_before, not_after) (usher_tls_certificate_refused) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} keeps its old certificate, as {{ $labels.certificate }} is valid only from
            {{ $labels.not_before }} to {{ $labels.not_after }}.
          runbook_url: docs/operate/runbooks.md#ushercertificaterefused

      # The last quarter of the lifetime, at most three weeks: ACME clients renew with a third or 30 days left.
      - alert: UsherCertificateExpiring
        expr: |
          min by (certificate) (
            (usher_tls_certificate_not_after_seconds - time()) / 86400 < 21
            and usher_tls_certificate_not_after_seconds - time()
              < (usher_tls_certificate_not_after_seconds - usher_tls_certificate_not_before_seconds) / 4
          )
          unless min by (certificate) (
            (usher_tls_certificate_not_after_seconds - time()) / 86400 < 3
            and usher_tls_certificate_not_after_seconds - time()
              < (usher_tls_certificate_not_after_seconds - usher_tls_certificate_not_before_seconds) / 10
          )
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            The certificate {{ $labels.certificate }} expires in {{ $value | printf "%.2g" }} days.
          runbook_url: docs/operate/runbooks.md#ushercertificateexpiring

      # The last tenth of the lifetime, at most three days.
      - alert: UsherCertificateAboutToExpire
        expr: |
          min by (certificate) (
            (usher_tls_certificate_not_after_seconds - time()) / 86400 < 3
            and usher_tls_certificate_not_after_seconds - time()
              < (usher_tls_certificate_not_after_seconds - usher_tls_certificate_not_before_seconds) / 10
          )
        for: 1m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            The certificate {{ $labels.certificate }} has {{ $value | printf "%.1f" }} days left.
          runbook_url: docs/operate/runbooks.md#ushercertificateabouttoexpire

      # These last a year. Sidecars renew with a third left, at one gateway; the others know only the old date.
      - alert: UsherSidecarCertificateExpiring
        expr: (max by (director) (usher_sidecar_certificate_not_after_seconds) - time()) / 86400 < 60
        for: 1h
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            The sidecar of {{ $labels.director }} has not renewed its certificate, which has
            {{ $value | printf "%.0f" }} days left.
          runbook_url: docs/operate/runbooks.md#ushersidecarcertificateexpiring

      - alert: UsherTokenExpiring
        expr: |
          max by (cluster) (usher_tokens{state="expiring"}) > 0
          unless on (cluster) usher_cluster_condition{condition="disabled"}
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $value }} of the tokens of {{ $labels.cluster }} will expire within 7 days. Extend or replace them.
          runbook_url: docs/operate/runbooks.md#ushertokenexpiring

      # Leaves time to create the first token of a new cluster.
      - alert: UsherNoValidToken
        expr: count by (cluster) (usher_cluster_condition{condition="no_valid_token"})
        for: 15m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.cluster }} requires a token, and none is valid.
          runbook_url: docs/operate/runbooks.md#ushernovalidtoken

  - name: usher-5-who-is-silent
    rules:
      # A restart forgets the uses of the tokens in a gateway's file; Prometheus remembers them for a day.
      - alert: UsherTokenSilent
        expr: |
          count by (cluster) (
            time() - (max by (cluster, token) (max_over_time(usher_token_last_used_seconds[1d])) > 0) > 3600
            and on (cluster, token) usher_token_last_used_seconds
          )
          unless on (cluster) usher_cluster_condition{condition="disabled"}
        for: 10m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            At least {{ $value }} of the tokens of {{ $labels.cluster }} had no use at any gateway for an hour.
          runbook_url: docs/operate/runbooks.md#ushertokensilent

      - alert: UsherDeviceSilent
        expr: min by (device) (usher_device_silent) == 1
        for: 15m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            The Device {{ $labels.device }} is silent at every gateway that knows it.
          runbook_url: docs/operate/runbooks.md#usherdevicesilent

      # A source that has moved to another gateway is silent at the old one. So this compares the sources that one
      # gateway has seen with those that are active at any.
      - alert: UsherSourcesSilent
        expr: max by (listener) (usher_devices_seen) - sum by (listener) (usher_devices_seen - usher_devices_silent) > 0
        for: 15m
        keep_firing_for: 3m
        labels: {severity: info}
        annotations:
          summary: >-
            At least {{ $value }} of the sources of the listener {{ $labels.listener }} sent nothing for much longer than usual.
          runbook_url: docs/operate/runbooks.md#ushersourcessilent
