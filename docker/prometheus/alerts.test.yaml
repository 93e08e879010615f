# Unit tests of alerts.yaml: promtool test rules alerts.test.yaml
# One value a minute; `1x9` is ten times 1. The gateways are a and b.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: five minutes of errors fire although causes and gateways take turns, and one gateway stops
    interval: 1m
    input_series:
      - {series: 'usher_findings{instance="a", listener="agents", state="losing", severity="error"}', values: '1 stale'}
      - {series: 'usher_findings{instance="b", listener="syslog", state="holding", severity="error"}', values: '_ _ 1 stale 1 stale'}
      - {series: 'usher_findings{instance="b", listener="agents", state="refusing", severity="error"}', values: '_ _ _ 1 stale'}
    alert_rule_test:
      - {eval_time: 3m, alertname: UsherNotDelivering, exp_alerts: []}
      - eval_time: 4m
        alertname: UsherNotDelivering
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Data is lost, senders are refused, or no room is left: holding at syslog."
              runbook_url: docs/operate/runbooks.md#ushernotdelivering
      - {eval_time: 9m, alertname: UsherNotDelivering, exp_alerts: []}

  - name: a partial loss that lasts is a warning, and a single loss is nothing
    interval: 1m
    input_series:
      - {series: 'usher_findings{instance="a", listener="syslog", state="losing", severity="warning"}', values: '1x6'}
      - {series: 'usher_findings{instance="a", listener="agents", state="losing", severity="error"}', values: '1 1 stale'}
    alert_rule_test:
      - {eval_time: 3m, alertname: UsherListenerLosing, exp_alerts: []}
      - eval_time: 4m
        alertname: UsherListenerLosing
        exp_alerts:
          - exp_labels: {severity: warning, listener: syslog}
            exp_annotations:
              summary: "The listener syslog keeps losing data."
              runbook_url: docs/operate/runbooks.md#usherlistenerlosing
      - {eval_time: 4m, alertname: UsherNotDelivering, exp_alerts: []}

  - name: a fallback fires if it lasts or keeps returning
    interval: 1m
    input_series:
      - {series: 'usher_fallback_active{instance="a", cluster="west", fallback="north"}', values: '1 1 0 1 0 1 0x5'}
      - {series: 'usher_fallback_active{instance="a", cluster="east", fallback="north"}', values: '1 1 0x9'}
    alert_rule_test:
      - eval_time: 5m
        alertname: UsherOnFallback
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west, fallback: north}
            exp_annotations:
              summary: "Traffic for west goes to its fallback north."
              runbook_url: docs/operate/runbooks.md#usheronfallback
      - {eval_time: 10m, alertname: UsherOnFallback, exp_alerts: []}

  - name: a loss at two gateways is one alert, which ends
    interval: 1m
    input_series:
      - {series: 'usher_frames_total{instance="a", listener="syslog", outcome="dropped"}', values: 0x14 9x30}
      - {series: 'usher_frames_total{instance="b", listener="syslog", outcome="dropped"}', values: 0x14 9x30}
      - {series: 'process_uptime_seconds{instance="a"}', values: 1000+60x45}
      - {series: 'process_uptime_seconds{instance="b"}', values: 1000+60x45}
    alert_rule_test:
      - {eval_time: 14m, alertname: UsherMessagesLost, exp_alerts: []}
      - eval_time: 16m
        alertname: UsherMessagesLost
        exp_alerts:
          - exp_labels: {severity: critical, listener: syslog, outcome: dropped}
            exp_annotations:
              summary: "About 18 messages of the listener syslog were lost in 10 minutes."
              runbook_url: docs/operate/runbooks.md#ushermessageslost
      - {eval_time: 30m, alertname: UsherMessagesLost, exp_alerts: []}

  - name: a spool ages, fills and fails, and an orphaned one is neither stale nor full
    interval: 1m
    input_series:
      - {series: 'usher_spool_oldest_message_age_seconds{instance="a", listener="syslog"}', values: 0+60x30}
      - {series: 'usher_spool_used_bytes{instance="a", listener="syslog"}', values: 90x14 91x15}
      - {series: 'usher_spool_aside_bytes{instance="a", listener="syslog"}', values: 0x30}
      - {series: 'usher_spool_limit_bytes{instance="a", listener="syslog"}', values: 100x30}
      - {series: 'usher_spool_faulty{instance="a", listener="syslog"}', values: 0x14 1x15}
      - {series: 'usher_spool_orphaned{instance="a", listener="syslog"}', values: 0x30}
      - {series: 'usher_spool_oldest_message_age_seconds{instance="a", listener="gone"}', values: 0+60x30}
      - {series: 'usher_spool_used_bytes{instance="a", listener="gone"}', values: 5x30}
      - {series: 'usher_spool_aside_bytes{instance="a", listener="gone"}', values: 0x30}
      - {series: 'usher_spool_limit_bytes{instance="a", listener="gone"}', values: 100x9 0x20}
      - {series: 'usher_spool_orphaned{instance="a", listener="gone"}', values: 0x9 1x20}
    alert_rule_test:
      - {eval_time: 14m, alertname: UsherSpoolStale, exp_alerts: []}
      - eval_time: 20m
        alertname: UsherSpoolStale
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, listener: syslog}
            exp_annotations:
              summary: "The spool of syslog at a has messages that are older than 15 minutes."
              runbook_url: docs/operate/runbooks.md#usherspoolstale
      - {eval_time: 14m, alertname: UsherSpoolFull, exp_alerts: []}
      - eval_time: 20m
        alertname: UsherSpoolFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, listener: syslog}
            exp_annotations:
              summary: "The spool of syslog at a is more than 90% full."
              runbook_url: docs/operate/runbooks.md#usherspoolfull
      - {eval_time: 14m, alertname: UsherSpoolFaulty, exp_alerts: []}
      - eval_time: 20m
        alertname: UsherSpoolFaulty
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, listener: syslog}
            exp_annotations:
              summary: "The spool of syslog at a cannot use its disk."
              runbook_url: docs/operate/runbooks.md#usherspoolfaulty
      - {eval_time: 14m, alertname: UsherSpoolOrphaned, exp_alerts: []}
      - eval_time: 20m
        alertname: UsherSpoolOrphaned
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, listener: gone}
            exp_annotations:
              summary: "The spool of gone at a has messages that no listener replays."
              runbook_url: docs/operate/runbooks.md#usherspoolorphaned

  - name: messages that are set aside alert for a while, and fill no spool
    interval: 1m
    input_series:
      - {series: 'usher_spool_setting_aside{instance="a", listener="syslog"}', values: 0x4 stale 0x24}
      - series: 'usher_spool_setting_aside{instance="a", listener="syslog", device="fw-1", director="loki", answer="403"}'
        values: _x5 1 stale
      - {series: 'usher_spool_used_bytes{instance="a", listener="syslog"}', values: 95x30}
      - {series: 'usher_spool_aside_bytes{instance="a", listener="syslog"}', values: 90x30}
      - {series: 'usher_spool_limit_bytes{instance="a", listener="syslog"}', values: 100x30}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherMessagesSetAside, exp_alerts: []}
      - eval_time: 6m
        alertname: UsherMessagesSetAside
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, listener: syslog, device: fw-1, director: loki, answer: "403"}
            exp_annotations:
              summary: "loki answers 403 to messages of fw-1, which syslog at a sets aside."
              runbook_url: docs/operate/runbooks.md#ushermessagessetaside
      - {eval_time: 20m, alertname: UsherMessagesSetAside, exp_alerts: []}
      - {eval_time: 20m, alertname: UsherSpoolFull, exp_alerts: []}

  - name: a loss names the clusters that have it, also after their findings have ended, and none of their neighbours
    interval: 1m
    input_series:
      - {series: 'usher_frames_total{instance="a", listener="syslog", outcome="dropped"}', values: 0x14 9x30}
      - {series: 'usher_frames_total{instance="a", listener="syslog", outcome="truncated"}', values: 0x14 9x30}
      - {series: 'process_uptime_seconds{instance="a"}', values: 1000+60x45}
      - series: 'usher_findings{instance="a", listener="syslog", cluster="north", state="losing", severity="error", code="given_up"}'
        values: _x15 1 stale
      - series: 'usher_findings{instance="b", listener="syslog", cluster="north", state="losing", severity="error", code="given_up"}'
        values: _x15 1 stale
      - series: 'usher_findings{instance="a", listener="syslog", cluster="east", state="losing", severity="error", code="overloaded"}'
        values: _x15 1 stale
      - series: 'usher_findings{instance="a", listener="syslog", state="losing", severity="error", code="receive_buffer"}'
        values: _x15 1 stale
      - series: 'usher_findings{instance="a", listener="syslog", cluster="wordy", state="losing", severity="warning", code="truncated"}'
        values: _x15 1 stale
      - series: 'usher_findings{instance="a", listener="syslog", cluster="archive", state="losing", severity="warning", code="copy_dropped"}'
        values: _x15 1 stale
      - series: 'usher_findings{instance="a", listener="syslog", cluster="late", state="spooling", severity="warning"}'
        values: 1x30
      - series: 'usher_findings{instance="a", listener="syslog", cluster="earlier", state="losing", severity="error", code="given_up"}'
        values: 1 stale
      - series: 'usher_findings{instance="a", listener="flows", cluster="elsewhere", state="losing", severity="error", code="given_up"}'
        values: _x15 1 stale
    alert_rule_test:
      - eval_time: 20m
        alertname: UsherMessagesLost
        exp_alerts:
          - exp_labels: {severity: critical, listener: syslog, outcome: dropped}
            exp_annotations:
              summary: "About 9 messages of the listener syslog were lost in 10 minutes. Clusters with losses: east, north."
              runbook_url: docs/operate/runbooks.md#ushermessageslost
      - eval_time: 20m
        alertname: UsherMessagesTruncated
        exp_alerts:
          - exp_labels: {severity: warning, listener: syslog}
            exp_annotations:
              summary: "About 9 messages of the listener syslog lost their end in 10 minutes. Clusters with cut messages: wordy."
              runbook_url: docs/operate/runbooks.md#ushermessagestruncated

  - name: a lasting loss names its cluster
    interval: 1m
    input_series:
      - series: 'usher_findings{instance="a", listener="syslog", cluster="north", state="losing", severity="error", code="given_up"}'
        values: 1x6
      - series: 'usher_findings{instance="a", listener="syslog", cluster="late", state="spooling", severity="warning"}'
        values: 1x6
    alert_rule_test:
      - eval_time: 5m
        alertname: UsherListenerLosing
        exp_alerts:
          - exp_labels: {severity: warning, listener: syslog}
            exp_annotations:
              summary: "The listener syslog keeps losing data. Clusters with losses: north."
              runbook_url: docs/operate/runbooks.md#usherlistenerlosing
      - eval_time: 5m
        alertname: UsherNotDelivering
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Data is lost, senders are refused, or no room is left: losing at syslog for north (given_up)."
              runbook_url: docs/operate/runbooks.md#ushernotdelivering

  - name: a full spool names the clusters that wait in it, and a stale one only those that have waited long
    interval: 1m
    input_series:
      - {series: 'usher_spool_oldest_message_age_seconds{instance="a", listener="syslog"}', values: 0+60x30}
      - {series: 'usher_spool_used_bytes{instance="a", listener="syslog"}', values: 91x30}
      - {series: 'usher_spool_aside_bytes{instance="a", listener="syslog"}', values: 0x30}
      - {series: 'usher_spool_limit_bytes{instance="a", listener="syslog"}', values: 100x30}
      - {series: 'usher_spool_orphaned{instance="a", listener="syslog"}', values: 0x30}
      - {series: 'usher_spool_setting_aside{instance="a", listener="syslog", director="loki", answer="403"}', values: 1x30}
      - {series: 'usher_director_state{instance="a", cluster="picky", director="loki", state="healthy"}', values: 1x30}
      - {series: 'usher_director_state{instance="a", cluster="south", director="south-1", state="healthy"}', values: 1x30}
      - series: 'usher_findings{instance="a", listener="syslog", cluster="north", state="spooling", severity="warning"}'
        values: 1x17 stale
      - series: 'usher_findings{instance="a", listener="syslog", cluster="north", state="spooling", severity="active"}'
        values: _x18 1x12
      - series: 'usher_findings{instance="a", listener="syslog", cluster="brief", state="spooling", severity="warning"}'
        values: _x19 1x11
      - series: 'usher_findings{instance="a", listener="syslog", cluster="recovered", state="spooling", severity="warning"}'
        values: 1x9 stale
      - series: 'usher_findings{instance="a", listener="syslog", cluster="picky", state="spooling", severity="active", code="set_aside"}'
        values: 1x30
      - series: 'usher_findings{instance="a", listener="syslog", cluster="picky", state="spooling", severity="warning", code="aside_status_403"}'
        values: 1x30
      - series: 'usher_findings{instance="b", listener="syslog", cluster="remote", state="spooling", severity="warning"}'
        values: 1x30
      - series: 'usher_findings{instance="a", listener="flows", cluster="elsewhere", state="spooling", severity="warning"}'
        values: 1x30
    alert_rule_test:
      - eval_time: 20m
        alertname: UsherSpoolStale
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, listener: syslog}
            exp_annotations:
              summary: "The spool of syslog at a has messages that are older than 15 minutes. Clusters with a backlog for that long: north."
              runbook_url: docs/operate/runbooks.md#usherspoolstale
      - eval_time: 20m
        alertname: UsherSpoolFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, listener: syslog}
            exp_annotations:
              summary: "The spool of syslog at a is more than 90% full. Clusters with a backlog in it: brief, north."
              runbook_url: docs/operate/runbooks.md#usherspoolfull
      - eval_time: 20m
        alertname: UsherMessagesSetAside
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, listener: syslog, director: loki, answer: "403"}
            exp_annotations:
              summary: "loki of picky answers 403 to messages of an unregistered Device, which syslog at a sets aside."
              runbook_url: docs/operate/runbooks.md#ushermessagessetaside

  - name: a loss before the first scrape of a gateway counts
    interval: 1m
    input_series:
      - {series: 'usher_frames_total{instance="a", listener="syslog", outcome="possibly_lost"}', values: '_x15 7x30'}
      - {series: 'usher_udp_drops_total{instance="a", listener="syslog"}', values: '_x15 5x30'}
      - {series: 'usher_frames_total{instance="a", listener="syslog", outcome="truncated"}', values: '_x15 3x30'}
      - {series: 'usher_access_log_dropped_total{instance="a"}', values: '_x15 2x30'}
      - {series: 'process_uptime_seconds{instance="a"}', values: '_x15 10+60x30'}
    alert_rule_test:
      - eval_time: 16m
        alertname: UsherMessagesLost
        exp_alerts:
          - exp_labels: {severity: critical, listener: syslog, outcome: possibly_lost}
            exp_annotations:
              summary: "About 7 messages of the listener syslog were possibly lost in 10 minutes."
              runbook_url: docs/operate/runbooks.md#ushermessageslost
      - eval_time: 16m
        alertname: UsherDatagramsDropped
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, listener: syslog}
            exp_annotations:
              summary: "The kernel of a dropped about 5 datagrams of the listener syslog in 10 minutes."
              runbook_url: docs/operate/runbooks.md#usherdatagramsdropped
      - eval_time: 16m
        alertname: UsherMessagesTruncated
        exp_alerts:
          - exp_labels: {severity: warning, listener: syslog}
            exp_annotations:
              summary: "About 3 messages of the listener syslog lost their end in 10 minutes."
              runbook_url: docs/operate/runbooks.md#ushermessagestruncated
      - eval_time: 16m
        alertname: UsherAccessLogIncomplete
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a dropped about 2 lines of its access log in 10 minutes."
              runbook_url: docs/operate/runbooks.md#usheraccesslogincomplete
      - {eval_time: 30m, alertname: UsherMessagesLost, exp_alerts: []}
      - {eval_time: 30m, alertname: UsherDatagramsDropped, exp_alerts: []}
      - {eval_time: 30m, alertname: UsherMessagesTruncated, exp_alerts: []}
      - {eval_time: 30m, alertname: UsherAccessLogIncomplete, exp_alerts: []}

  - name: look-ups that keep failing are one alert, and a short failure is none
    interval: 1m
    input_series:
      - {series: 'usher_director_lookup_failing{instance="a", cluster="west", director="d1"}', values: 1x10 0x10}
      - {series: 'usher_director_lookup_failing{instance="a", cluster="west", director="d2"}', values: 1x10 0x10}
      - {series: 'usher_director_lookup_failing{instance="b", cluster="west", director="d1"}', values: 0x5 1x2 0x12}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherDirectorLookupFailing, exp_alerts: []}
      - eval_time: 8m
        alertname: UsherDirectorLookupFailing
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, cluster: west}
            exp_annotations:
              summary: "a cannot resolve 2 of the Directors of west."
              runbook_url: docs/operate/runbooks.md#usherdirectorlookupfailing
      - {eval_time: 18m, alertname: UsherDirectorLookupFailing, exp_alerts: []}

  - name: discovery that keeps failing is an alert, and a short failure is none
    interval: 1m
    input_series:
      - {series: 'usher_discovery_failing{instance="a", cluster="edge"}', values: 1x10 0x10}
      - {series: 'usher_discovery_failing{instance="b", cluster="edge"}', values: 0x5 1x2 0x12}
    alert_rule_test:
      - eval_time: 8m
        alertname: UsherDiscoveryFailing
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, cluster: edge}
            exp_annotations:
              summary: "a cannot discover the Directors of edge."
              runbook_url: docs/operate/runbooks.md#usherdiscoveryfailing
      - {eval_time: 18m, alertname: UsherDiscoveryFailing, exp_alerts: []}

  - name: one slow Director is named, and a slow cluster is one alert
    interval: 1m
    input_series:
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="slow"}', values: 1x20}
      - {series: 'usher_cluster_panic{instance="a", cluster="west"}', values: 0x9 1x10}
    alert_rule_test:
      - {eval_time: 8m, alertname: UsherClusterSlow, exp_alerts: []}
      - eval_time: 8m
        alertname: UsherDirectorSlow
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west, director: d1}
            exp_annotations:
              summary: "d1 of west is slow, and gets no new traffic."
              runbook_url: docs/operate/runbooks.md#usherdirectorslow
      - {eval_time: 18m, alertname: UsherDirectorSlow, exp_alerts: []}
      - eval_time: 18m
        alertname: UsherClusterSlow
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west}
            exp_annotations:
              summary: "So many Directors of west are slow that the slow ones get traffic too."
              runbook_url: docs/operate/runbooks.md#usherclusterslow

  - name: old losses and the reset of their counters are quiet
    interval: 1m
    input_series:
      - {series: 'usher_frames_total{instance="a", listener="syslog", outcome="dropped"}', values: 40x14 0x20}
      - {series: 'usher_udp_drops_total{instance="a", listener="syslog"}', values: 40x14 0x20}
      - {series: 'process_uptime_seconds{instance="a"}', values: 9000+60x14 10+60x20}
      - {series: 'usher_ready{instance="a"}', values: 1x35}
    promql_expr_test:
      - {eval_time: 35m, expr: 'count_over_time(ALERTS{alertstate="firing"}[35m])', exp_samples: []}

  - name: lost, refused and redirected requests add up, and those of strangers start nothing
    interval: 1m
    input_series:
      - {series: 'usher_request_outcomes_total{instance="a", listener="agents", cluster="west", outcome="delivered"}', values: 0+810x40}
      - {series: 'usher_request_outcomes_total{instance="a", listener="agents", cluster="west", outcome="lost"}', values: 0+30x15 450x25}
      - {series: 'usher_request_outcomes_total{instance="b", listener="agents", cluster="west", outcome="refused"}', values: 0+30x15 450x25}
      - {series: 'usher_request_outcomes_total{instance="b", listener="agents", cluster="west", outcome="redirected"}', values: 0+30x15 450x25}
      - {series: 'usher_findings{instance="a", listener="agents", cluster="west", state="refusing", severity="warning", code="status_429"}', values: 1x15}
      - {series: 'usher_request_outcomes_total{instance="a", listener="agents", cluster="east", outcome="refused"}', values: 0+9000x40}
      - {series: 'usher_findings{instance="a", listener="agents", cluster="east", state="refusing", severity="warning", code="token_unknown"}', values: 1x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherRequestsFailing, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherRequestsFailing
        exp_alerts:
          - exp_labels: {severity: critical, listener: agents, cluster: west}
            exp_annotations:
              summary: "10% of the requests for west at the listener agents fail."
              runbook_url: docs/operate/runbooks.md#usherrequestsfailing
      - {eval_time: 25m, alertname: UsherRequestsFailing, exp_alerts: []}

  - name: expired tokens are refused for long, port scanners do not count
    interval: 1m
    input_series:
      - {series: 'usher_refused_total{instance="a", listener="agents", reason="token_expired"}', values: 0+5x30}
      - {series: 'usher_refused_total{instance="b", listener="agents", reason="token_expired"}', values: 0+5x30}
      - {series: 'usher_refused_total{instance="a", listener="agents", reason="token_unknown"}', values: 0+500x30}
      - {series: 'usher_refused_total{instance="a", listener="agents", reason="overloaded"}', values: 0x5 80x25}
    alert_rule_test:
      - {eval_time: 9m, alertname: UsherSendersRefused, exp_alerts: []}
      - eval_time: 12m
        alertname: UsherSendersRefused
        exp_alerts:
          - exp_labels: {severity: warning, listener: agents, reason: token_expired}
            exp_annotations:
              summary: "The listener agents keeps refusing senders with token_expired."
              runbook_url: docs/operate/runbooks.md#ushersendersrefused

  - name: a route leads nowhere
    interval: 1m
    input_series:
      - {series: 'usher_route_unknown_cluster{instance="a", listener="agents", cluster="wets"}', values: 1x9 stale}
      - {series: 'usher_route_unknown_cluster{instance="b", listener="agents", cluster="wets"}', values: 1x9 stale}
      - {series: 'usher_cluster_condition{instance="a", cluster="west", condition="service_missing", severity="error"}', values: '_x20 1x10'}
      - {series: 'usher_cluster_condition{instance="a", cluster="east", condition="service_missing", severity="warning"}', values: 1x30}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherRouteBroken, exp_alerts: []}
      - eval_time: 6m
        alertname: UsherRouteBroken
        exp_alerts:
          - exp_labels: {severity: critical, cluster: wets}
            exp_annotations:
              summary: "A route leads to the cluster wets, which does not exist or lacks the service."
              runbook_url: docs/operate/runbooks.md#usherroutebroken
      - {eval_time: 15m, alertname: UsherRouteBroken, exp_alerts: []}
      - eval_time: 26m
        alertname: UsherRouteBroken
        exp_alerts:
          - exp_labels: {severity: critical, cluster: west}
            exp_annotations:
              summary: "A route leads to the cluster west, which does not exist or lacks the service."
              runbook_url: docs/operate/runbooks.md#usherroutebroken

  - name: one gateway is gone, then the other is not ready
    interval: 1m
    input_series:
      - {series: 'up{instance="a", job="usher"}', values: 1x4 0x30}
      - {series: 'usher_ready{instance="a", job="usher"}', values: 1x4 stale}
      - {series: 'up{instance="b", job="usher"}', values: 1x35}
      - {series: 'usher_ready{instance="b", job="usher"}', values: 1x19 0x15}
    alert_rule_test:
      - {eval_time: 9m, alertname: UsherGatewayDown, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherGatewayDown
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The gateway a does not answer or is not ready; another one serves."
              runbook_url: docs/operate/runbooks.md#ushergatewaydown
      - {eval_time: 21m, alertname: UsherNoGateway, exp_alerts: []}
      - eval_time: 22m
        alertname: UsherNoGateway
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "No gateway is ready, or Prometheus reaches none."
              runbook_url: docs/operate/runbooks.md#ushernogateway
      - {eval_time: 30m, alertname: UsherGatewayDown, exp_alerts: []}

  - name: a gateway answers and is not ready
    interval: 1m
    input_series:
      - {series: 'usher_ready{instance="a"}', values: 0x10}
      - {series: 'usher_ready{instance="b"}', values: 1x10}
    alert_rule_test:
      - eval_time: 6m
        alertname: UsherGatewayDown
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The gateway a does not answer or is not ready; another one serves."
              runbook_url: docs/operate/runbooks.md#ushergatewaydown

  - name: a cluster is down at one gateway, then at both
    interval: 1m
    input_series:
      - {series: 'usher_cluster_condition{instance="a", cluster="west", condition="down", severity="error"}', values: 1x20}
      - {series: 'usher_cluster_condition{instance="b", cluster="west", condition="down", severity="error"}', values: '_x10 1x10'}
      - {series: 'usher_director_state{instance="a", cluster="west", director="d1", state="healthy"}', values: 0x20}
      - {series: 'usher_director_state{instance="b", cluster="west", director="d1", state="healthy"}', values: 1x9 0x10}
    alert_rule_test:
      - {eval_time: 9m, alertname: UsherClusterDown, exp_alerts: []}
      - eval_time: 12m
        alertname: UsherClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, cluster: west}
            exp_annotations:
              summary: "No Director of west takes traffic from any gateway."
              runbook_url: docs/operate/runbooks.md#usherclusterdown

  - name: a Director that is down is one alert, with its cause
    interval: 1m
    input_series:
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="down", cause="refused"}', values: 1x10}
      - {series: 'usher_director_condition{instance="b", cluster="west", director="d1", condition="down", cause="refused"}', values: 1x10}
    alert_rule_test:
      - {eval_time: 1m, alertname: UsherDirectorDown, exp_alerts: []}
      - eval_time: 3m
        alertname: UsherDirectorDown
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west, director: d1}
            exp_annotations:
              summary: "d1 of west is down: refused."
              runbook_url: docs/operate/runbooks.md#usherdirectordown
      - {eval_time: 9m, alertname: UsherDirectorUnreachable, exp_alerts: []}

  - name: the alert outlasts a restart of the only gateway
    interval: 1m
    input_series:
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="down", cause="timeout"}', values: 1x5 stale _ 1x4 stale}
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="starting"}', values: '_x7 1 stale'}
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="healthy"}', values: '_x13 1x10'}
    alert_rule_test:
      - eval_time: 7m
        alertname: UsherDirectorDown
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west, director: d1}
            exp_annotations:
              summary: "d1 of west is down: timeout."
              runbook_url: docs/operate/runbooks.md#usherdirectordown
      - eval_time: 8m
        alertname: UsherDirectorDown
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west, director: d1}
            exp_annotations:
              summary: "d1 of west is down: timeout."
              runbook_url: docs/operate/runbooks.md#usherdirectordown
      - {eval_time: 18m, alertname: UsherDirectorDown, exp_alerts: []}

  - name: only one gateway cannot reach a Director
    interval: 1m
    input_series:
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="down", cause="timeout"}', values: 1x10}
      - {series: 'usher_director_condition{instance="b", cluster="west", director="d1", condition="healthy"}', values: 1x10}
    alert_rule_test:
      - {eval_time: 9m, alertname: UsherDirectorDown, exp_alerts: []}
      - eval_time: 9m
        alertname: UsherDirectorUnreachable
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, cluster: west}
            exp_annotations:
              summary: "a cannot use 1 of the Directors of west that another gateway finds healthy."
              runbook_url: docs/operate/runbooks.md#usherdirectorunreachable

  - name: a drain is forgotten
    interval: 1m
    input_series:
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="drained"}', values: 1x1445}
    alert_rule_test:
      - {eval_time: 23h, alertname: UsherDirectorLeftDrained, exp_alerts: []}
      - eval_time: 24h1m
        alertname: UsherDirectorLeftDrained
        exp_alerts:
          - exp_labels: {severity: info, cluster: west, director: d1}
            exp_annotations:
              summary: "d1 of west has been drained for more than a day."
              runbook_url: docs/operate/runbooks.md#usherdirectorleftdrained

  - name: a rollout fails, and another waits for too long
    interval: 1m
    input_series:
      - {series: 'usher_cluster_condition{instance="a", cluster="west", condition="degraded", severity="warning"}', values: 1x5 stale}
      - {series: 'usher_rollout_condition{instance="a", cluster="west", condition="update_failed", severity="warning"}', values: 1x5 stale}
      - {series: 'usher_rollout_condition{instance="b", cluster="west", condition="update_failed", severity="warning"}', values: 1x5 stale}
      - {series: 'usher_rollout_condition{instance="a", cluster="east", condition="update_waiting", severity="active"}', values: 1x14 stale}
      - {series: 'usher_rollout_condition{instance="a", cluster="east", condition="update_waiting", severity="warning"}', values: '_x15 1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: UsherRolloutStopped
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west, condition: update_failed}
            exp_annotations:
              summary: "The rollout of west needs you: update_failed."
              runbook_url: docs/operate/runbooks.md#usherrolloutstopped
      - {eval_time: 14m, alertname: UsherRolloutStopped, exp_alerts: []}
      - eval_time: 18m
        alertname: UsherRolloutStopped
        exp_alerts:
          - exp_labels: {severity: warning, cluster: east, condition: update_waiting}
            exp_annotations:
              summary: "The rollout of east needs you: update_waiting."
              runbook_url: docs/operate/runbooks.md#usherrolloutstopped

  - name: an expired certificate is refused, then replaced
    interval: 1m
    input_series:
      - {series: 'usher_tls_certificate_refused{instance="a", certificate="a.crt", not_before="2020", not_after="2021"}', values: 1x4 stale}
      - {series: 'usher_tls_certificate_refused{instance="a", certificate="a.crt", not_before="2020", not_after="2100"}', values: 0x9}
    alert_rule_test:
      - eval_time: 3m
        alertname: UsherCertificateRefused
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, certificate: a.crt, not_before: "2020", not_after: "2021"}
            exp_annotations:
              summary: "a keeps its old certificate, as a.crt is valid only from 2020 to 2021."
              runbook_url: docs/operate/runbooks.md#ushercertificaterefused
      - {eval_time: 7m, alertname: UsherCertificateRefused, exp_alerts: []}

  - name: a file is refused, then corrected
    interval: 1m
    input_series:
      - {series: 'usher_config_last_reload_successful{instance="a"}', values: 1 0x9 1x5}
      - {series: 'usher_config_last_reload_successful{instance="b"}', values: 1x15}
    alert_rule_test:
      - eval_time: 7m
        alertname: UsherConfigurationRefused
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a has refused a changed file, and runs with the old configuration."
              runbook_url: docs/operate/runbooks.md#usherconfigurationrefused
      - {eval_time: 12m, alertname: UsherConfigurationRefused, exp_alerts: []}

  - name: a sidecar leaves, then the quorum is lost
    interval: 1m
    input_series:
      - {series: 'usher_cluster_quorum_state{instance="a", cluster="west", state="lost"}', values: 1x30}
      - {series: 'usher_cluster_quorum_state{instance="b", cluster="west", state="reached"}', values: 1x9 stale}
      - {series: 'usher_cluster_quorum_state{instance="b", cluster="west", state="lost"}', values: '_x10 1x20'}
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="not_connected"}', values: 1x30}
      - {series: 'usher_director_condition{instance="b", cluster="west", director="d1", condition="not_connected"}', values: 1x30}
    alert_rule_test:
      - {eval_time: 9m, alertname: UsherQuorumLost, exp_alerts: []}
      - eval_time: 9m
        alertname: UsherSidecarDisconnected
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west, director: d1}
            exp_annotations:
              summary: "The sidecar of d1 in west is not connected to 2 of the gateways."
              runbook_url: docs/operate/runbooks.md#ushersidecardisconnected
      - eval_time: 14m
        alertname: UsherQuorumLost
        exp_alerts:
          - exp_labels: {severity: critical, cluster: west}
            exp_annotations:
              summary: "No gateway sees a majority of the sidecars of west."
              runbook_url: docs/operate/runbooks.md#usherquorumlost
      - {eval_time: 14m, alertname: UsherSidecarDisconnected, exp_alerts: []}

  - name: a machine is cloned, and the clone is stopped
    interval: 1m
    input_series:
      - {series: 'usher_sidecar_duplicated{instance="a", director="d1", addresses="10.0.0.1 and 10.0.0.2"}', values: 1x5 stale}
      - {series: 'usher_sidecar_duplicated{instance="a"}', values: '_x6 0x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: UsherSidecarDuplicated
        exp_alerts:
          - exp_labels: {severity: warning, director: d1, addresses: 10.0.0.1 and 10.0.0.2}
            exp_annotations:
              summary: "The sidecars at 10.0.0.1 and 10.0.0.2 share the key of d1."
              runbook_url: docs/operate/runbooks.md#ushersidecarduplicated
      - {eval_time: 14m, alertname: UsherSidecarDuplicated, exp_alerts: []}

  - name: the store restarts, and later stays away
    interval: 1m
    input_series:
      - {series: 'usher_store_reachable{instance="a"}', values: 1 0 0 1x6 0x10}
      - {series: 'usher_store_reachable{instance="b"}', values: 1 0 0 1x6 0x10}
    alert_rule_test:
      - {eval_time: 3m, alertname: UsherStoreUnreachable, exp_alerts: []}
      - eval_time: 14m
        alertname: UsherStoreUnreachable
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "2 of the gateways cannot reach or write the store, and serve what they last read."
              runbook_url: docs/operate/runbooks.md#usherstoreunreachable

  - name: an older gateway is started beside a newer one
    interval: 1m
    input_series:
      - {series: 'usher_store_rows_not_understood{instance="a"}', values: 0x2 3x10}
      - {series: 'usher_store_rows_not_understood{instance="b"}', values: 0x13}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherStoreRowsNotUnderstood, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherStoreRowsNotUnderstood
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "1 of the gateways do not understand settings that a newer version has stored."
              runbook_url: docs/operate/runbooks.md#usherstorerowsnotunderstood

  - name: a certificate nears its end at one of two gateways
    interval: 1m
    input_series:
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="/etc/usher/a.crt"}', values: 2592000x9 1728000x9 86400x9 31536000x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="/etc/usher/a.crt"}', values: -31536000x39}
      - {series: 'usher_tls_certificate_not_after_seconds{instance="b", certificate="/etc/usher/a.crt"}', values: 31536000x39}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="b", certificate="/etc/usher/a.crt"}', values: 0x39}
    alert_rule_test:
      - {eval_time: 9m, alertname: UsherCertificateExpiring, exp_alerts: []}
      - eval_time: 19m
        alertname: UsherCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, certificate: /etc/usher/a.crt}
            exp_annotations:
              summary: "The certificate /etc/usher/a.crt expires in 20 days."
              runbook_url: docs/operate/runbooks.md#ushercertificateexpiring
      - {eval_time: 19m, alertname: UsherCertificateAboutToExpire, exp_alerts: []}
      - eval_time: 29m
        alertname: UsherCertificateAboutToExpire
        exp_alerts:
          - exp_labels: {severity: critical, certificate: /etc/usher/a.crt}
            exp_annotations:
              summary: "The certificate /etc/usher/a.crt has 1.0 days left."
              runbook_url: docs/operate/runbooks.md#ushercertificateabouttoexpire
      - {eval_time: 29m, alertname: UsherCertificateExpiring, exp_alerts: []}
      - {eval_time: 39m, alertname: UsherCertificateAboutToExpire, exp_alerts: []}

  - name: certificates with just over a quarter of their lifetime or three weeks left are quiet
    interval: 1m
    input_series:
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="6-days"}', values: 138240x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="6-days"}', values: -380160x9}
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="45-days"}', values: 993600x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="45-days"}', values: -2894400x9}
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="10-years"}', values: 1900800x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="10-years"}', values: -313632000x9}
    alert_rule_test:
      - {eval_time: 9m, alertname: UsherCertificateExpiring, exp_alerts: []}
      - {eval_time: 9m, alertname: UsherCertificateAboutToExpire, exp_alerts: []}

  - name: certificates with just under a quarter of their lifetime or three weeks left warn
    interval: 1m
    input_series:
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="6-days"}', values: 120960x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="6-days"}', values: -397440x9}
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="45-days"}', values: 950400x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="45-days"}', values: -2937600x9}
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="10-years"}', values: 1728000x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="10-years"}', values: -313804800x9}
    alert_rule_test:
      - eval_time: 9m
        alertname: UsherCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, certificate: 6-days}
            exp_annotations:
              summary: "The certificate 6-days expires in 1.4 days."
              runbook_url: docs/operate/runbooks.md#ushercertificateexpiring
          - exp_labels: {severity: warning, certificate: 45-days}
            exp_annotations:
              summary: "The certificate 45-days expires in 11 days."
              runbook_url: docs/operate/runbooks.md#ushercertificateexpiring
          - exp_labels: {severity: warning, certificate: 10-years}
            exp_annotations:
              summary: "The certificate 10-years expires in 20 days."
              runbook_url: docs/operate/runbooks.md#ushercertificateexpiring
      - {eval_time: 9m, alertname: UsherCertificateAboutToExpire, exp_alerts: []}

  - name: certificates with under a tenth of their lifetime or three days left are critical
    interval: 1m
    input_series:
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="6-days"}', values: 43200x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="6-days"}', values: -475200x9}
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="45-days"}', values: 250560x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="45-days"}', values: -3637440x9}
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="10-years"}', values: -86400x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="10-years"}', values: -315619200x9}
    alert_rule_test:
      - {eval_time: 9m, alertname: UsherCertificateExpiring, exp_alerts: []}
      - eval_time: 9m
        alertname: UsherCertificateAboutToExpire
        exp_alerts:
          - exp_labels: {severity: critical, certificate: 6-days}
            exp_annotations:
              summary: "The certificate 6-days has 0.5 days left."
              runbook_url: docs/operate/runbooks.md#ushercertificateabouttoexpire
          - exp_labels: {severity: critical, certificate: 45-days}
            exp_annotations:
              summary: "The certificate 45-days has 2.9 days left."
              runbook_url: docs/operate/runbooks.md#ushercertificateabouttoexpire
          - exp_labels: {severity: critical, certificate: 10-years}
            exp_annotations:
              summary: "The certificate 10-years has -1.0 days left."
              runbook_url: docs/operate/runbooks.md#ushercertificateabouttoexpire

  - name: each gateway is judged by its own certificate
    interval: 1m
    input_series:
      - {series: 'usher_tls_certificate_not_after_seconds{instance="a", certificate="mixed"}', values: 172800x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="a", certificate="mixed"}', values: -345600x9}
      - {series: 'usher_tls_certificate_not_after_seconds{instance="b", certificate="mixed"}', values: 1728000x9}
      - {series: 'usher_tls_certificate_not_before_seconds{instance="b", certificate="mixed"}', values: -29808000x9}
    alert_rule_test:
      - eval_time: 9m
        alertname: UsherCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, certificate: mixed}
            exp_annotations:
              summary: "The certificate mixed expires in 20 days."
              runbook_url: docs/operate/runbooks.md#ushercertificateexpiring
      - {eval_time: 9m, alertname: UsherCertificateAboutToExpire, exp_alerts: []}

  - name: a sidecar renews late, at one gateway
    interval: 1m
    input_series:
      - {series: 'usher_sidecar_certificate_not_after_seconds{instance="a", director="d1"}', values: 4320000x80}
      - {series: 'usher_sidecar_certificate_not_after_seconds{instance="b", director="d1"}', values: 4320000x69 31536000x10}
    alert_rule_test:
      - eval_time: 65m
        alertname: UsherSidecarCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, director: d1}
            exp_annotations:
              summary: "The sidecar of d1 has not renewed its certificate, which has 50 days left."
              runbook_url: docs/operate/runbooks.md#ushersidecarcertificateexpiring
      - {eval_time: 80m, alertname: UsherSidecarCertificateExpiring, exp_alerts: []}

  - name: tokens near their end, until none is valid
    interval: 1m
    input_series:
      - {series: 'usher_tokens{instance="a", cluster="west", state="expiring"}', values: 0x4 2x9 0x30}
      - {series: 'usher_tokens{instance="b", cluster="west", state="expiring"}', values: 0x4 2x9 0x30}
      - {series: 'usher_cluster_condition{instance="a", cluster="west", condition="no_valid_token", severity="error"}', values: '_x15 1x30'}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherTokenExpiring, exp_alerts: []}
      - eval_time: 12m
        alertname: UsherTokenExpiring
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west}
            exp_annotations:
              summary: "2 of the tokens of west will expire within 7 days. Extend or replace them."
              runbook_url: docs/operate/runbooks.md#ushertokenexpiring
      - {eval_time: 20m, alertname: UsherTokenExpiring, exp_alerts: []}
      - {eval_time: 25m, alertname: UsherNoValidToken, exp_alerts: []}
      - eval_time: 31m
        alertname: UsherNoValidToken
        exp_alerts:
          - exp_labels: {severity: critical, cluster: west}
            exp_annotations:
              summary: "west requires a token, and none is valid."
              runbook_url: docs/operate/runbooks.md#ushernovalidtoken

  - name: a token is silent across a restart until it is revoked; one that moved or was never used is not
    interval: 1m
    input_series:
      - {series: 'usher_token_last_used_seconds{instance="a", cluster="west", token="silent"}', values: 1x79 0x19 stale}
      - {series: 'usher_token_last_used_seconds{instance="a", cluster="west", token="moved"}', values: 1x110}
      - {series: 'usher_token_last_used_seconds{instance="b", cluster="west", token="moved"}', values: 1+60x110}
      - {series: 'usher_token_last_used_seconds{instance="a", cluster="west", token="new"}', values: 0x110}
    alert_rule_test:
      - {eval_time: 60m, alertname: UsherTokenSilent, exp_alerts: []}
      - eval_time: 75m
        alertname: UsherTokenSilent
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west}
            exp_annotations:
              summary: "At least 1 of the tokens of west had no use at any gateway for an hour."
              runbook_url: docs/operate/runbooks.md#ushertokensilent
      - eval_time: 95m
        alertname: UsherTokenSilent
        exp_alerts:
          - exp_labels: {severity: warning, cluster: west}
            exp_annotations:
              summary: "At least 1 of the tokens of west had no use at any gateway for an hour."
              runbook_url: docs/operate/runbooks.md#ushertokensilent
      - {eval_time: 110m, alertname: UsherTokenSilent, exp_alerts: []}

  - name: a Device moves to another gateway, and later stops
    interval: 1m
    input_series:
      - {series: 'usher_device_silent{instance="a", device="fw-1"}', values: 0 1x60}
      - {series: 'usher_device_silent{instance="b", device="fw-1"}', values: '_ 0x28 1x30'}
      - {series: 'usher_devices_seen{instance="a", listener="syslog"}', values: 4x60}
      - {series: 'usher_devices_silent{instance="a", listener="syslog"}', values: 0 4x60}
      - {series: 'usher_devices_seen{instance="b", listener="syslog"}', values: 0 4x60}
      - {series: 'usher_devices_silent{instance="b", listener="syslog"}', values: 0x29 1x30}
    alert_rule_test:
      - {eval_time: 29m, alertname: UsherDeviceSilent, exp_alerts: []}
      - {eval_time: 29m, alertname: UsherSourcesSilent, exp_alerts: []}
      - eval_time: 50m
        alertname: UsherDeviceSilent
        exp_alerts:
          - exp_labels: {severity: warning, device: fw-1}
            exp_annotations:
              summary: "The Device fw-1 is silent at every gateway that knows it."
              runbook_url: docs/operate/runbooks.md#usherdevicesilent
      - eval_time: 50m
        alertname: UsherSourcesSilent
        exp_alerts:
          - exp_labels: {severity: info, listener: syslog}
            exp_annotations:
              summary: "At least 1 of the sources of the listener syslog sent nothing for much longer than usual."
              runbook_url: docs/operate/runbooks.md#ushersourcessilent

  - name: a rollout with a canary, a drain and the restart of a gateway fire nothing
    interval: 1m
    input_series:
      - {series: 'up{instance="a", job="usher"}', values: 1x19 0 0 1x40}
      - {series: 'usher_ready{instance="a"}', values: 1x18 0 stale _ 0 1x40}
      - {series: 'usher_ready{instance="b"}', values: 1x60}
      - {series: 'usher_cluster_condition{instance="b", cluster="west", condition="updating", severity="active"}', values: 1x14 stale}
      - {series: 'usher_rollout_condition{instance="b", cluster="west", condition="update_paused", severity="warning"}', values: '_x15 1x45'}
      - {series: 'usher_director_condition{instance="b", cluster="west", director="d1", condition="updating"}', values: 1x14 stale}
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="down", cause="refused"}', values: '_x5 1x5 stale'}
      - {series: 'usher_director_condition{instance="b", cluster="west", director="d1", condition="drained"}', values: '_x15 1x45'}
      - {series: 'usher_cluster_quorum_state{instance="a", cluster="west", state="forming"}', values: '_x22 1 stale'}
      - {series: 'usher_cluster_quorum_state{instance="b", cluster="west", state="reached"}', values: 1x60}
      - {series: 'usher_request_outcomes_total{instance="b", listener="agents", cluster="west", outcome="refused"}', values: 0+20x60}
      - {series: 'usher_refused_total{instance="b", listener="agents", reason="director_drained"}', values: 0+15x60}
      - {series: 'usher_refused_total{instance="b", listener="agents", reason="rebalanced"}', values: 0+5x60}
      - {series: 'usher_frames_total{instance="b", listener="syslog", outcome="possibly_duplicated"}', values: 0+9x60}
    promql_expr_test:
      - {eval_time: 60m, expr: 'count_over_time(ALERTS{alertstate="firing"}[60m])', exp_samples: []}

  - name: a cluster that is disabled or has no sidecars fires nothing
    interval: 1m
    input_series:
      - {series: 'usher_ready{instance="a"}', values: 1x30}
      - {series: 'usher_cluster_condition{instance="a", cluster="west", condition="disabled", severity="inactive"}', values: 1x30}
      - {series: 'usher_director_condition{instance="a", cluster="west", director="d1", condition="down", cause="refused"}', values: 1x30}
      - {series: 'usher_cluster_quorum_state{instance="a", cluster="west", state="lost"}', values: 1x30}
      - {series: 'usher_request_outcomes_total{instance="a", listener="agents", cluster="west", outcome="refused"}', values: 0+60x30}
      - {series: 'usher_findings{instance="a", listener="agents", cluster="west", state="refusing", severity="warning", code="cluster_disabled"}', values: 1x30}
      - {series: 'usher_tokens{instance="a", cluster="west", state="expiring"}', values: 1x30}
      - {series: 'usher_cluster_quorum_state{instance="a", cluster="east", state="unused"}', values: 1x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count_over_time(ALERTS{alertstate="firing"}[30m])', exp_samples: []}
