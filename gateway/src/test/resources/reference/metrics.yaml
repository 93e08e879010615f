introduction: |
  # Metrics

  A gateway serves these metrics in Prometheus' text format at `/metrics` of its admin address, and of [`metrics.address`](gateway-config.md#metrics) if that is set.
  Each gateway counts only its own traffic, so add up the gateways in queries. Sidecars serve no metrics; the gateways report on them.
  [Monitoring](../operate/monitoring.md) describes the alerts and the Grafana board.

  A metric has no series until its subject exists: those of UDP need a UDP listener, for example, and those of the store need a store.
  Later versions may add metrics and labels; they do not rename or remove any, or change their types.
# Each metric stands under the first topic whose pattern matches its name.
topics:
  Connections and requests: usher_(listener|connections|refused|tls_handshakes|requests?|grpc|bytes|retries)_.*
  Syslog, UDP and flows: usher_(frames|udp|flow)_.*
  Ledger and spool: usher_(ledger|spool)_.*
  Devices: usher_devices?_.*
  Directors: usher_(director|stream)_.*
  Clusters and rolling updates: usher_(cluster|roster|rollout|route)_.*
  Tokens and certificates: usher_(tokens?(_.*)?|.*_certificate_.*)
  The gateway: usher_.*
  The process and the JVM: .*
# A metric of the gateway that is not listed here gets its help text.
metrics:
  jvm_buffer_memory_used_bytes: The memory that a pool of Java's buffers uses outside the heap.
  jvm_buffer_total_capacity_bytes: The capacity of all buffers in that pool.
  jvm_memory_committed_bytes: The memory that the JVM has obtained from the system for a memory pool.
  jvm_memory_max_bytes: The size to which a memory pool may grow, or -1 if it has no limit.
  jvm_memory_used_after_last_gc_bytes: The memory that was in use in a memory pool after its last garbage collection.
  jvm_memory_used_bytes: The memory in use in a memory pool.
  jvm_threads_daemon_threads: The number of daemon threads that are running.
  jvm_threads_live_threads: The number of threads that are running, without virtual threads.
  jvm_threads_peak_threads: The highest number of threads since the start.
  jvm_threads_started_threads_total: The number of threads that were started.
  jvm_threads_states_threads: The number of threads in each of Java's thread states.
  process_cpu_usage: The share of the available processors that the gateway has used lately, from 0 to 1.
  process_files_max_files: The number of files and sockets that the process may have open.
  process_files_open_files: The number of files and sockets that the process has open.
  process_start_time_seconds: The time at which the process started, in seconds since the epoch.
  process_uptime_seconds: The time since the process started.
  system_cpu_usage: The share of the processors that all processes have used lately, from 0 to 1.
  system_load_average_1m: The load average of the machine over the last minute.
  usher_process_log_dropped_total: The number of process log lines that were dropped, because the queue was full or writing failed.
  usher_access_log_dropped_total: The number of access log lines that were dropped, because the queue was full or writing failed.
  usher_build_info: This gauge is always 1; its labels name the versions of the gateway and of Java.
  usher_bytes_total: The number of bytes received from clients and sent to them. For HTTP it counts the bodies.
  usher_cluster_condition: This gauge is 1 for the most severe finding about a cluster, which the console and `usher get clusters` show too.
  usher_cluster_panic: This gauge is 1 while slow Directors of a cluster get traffic because too few are well, and otherwise 0.
  usher_cluster_quorum: This gauge is 1 if the gateway sees the sidecars of a majority of a cluster's Directors, and otherwise 0.
  usher_cluster_quorum_state: This gauge is 1 for the state of a cluster's quorum, which is `reached`, `lost`, `forming`, `awaiting_configuration`, or `unused` in a cluster without sidecars.
  usher_cluster_sidecars_needed: The number of sidecars that make a majority of a cluster.
  usher_cluster_sidecars_present: The number of a cluster's sidecars that the gateway sees in the roster.
  usher_config_last_reload_successful: This gauge is 0 while the gateway runs without the last change of its file, because it refused that change, and otherwise 1.
  usher_config_reloads_total: The number of times that the gateway read its file again, by whether it applied it.
  usher_connections_total: The number of connections that a listener has accepted, including those that it refused afterwards.
  usher_device_silent: This gauge is 1 if a registered Device is silent at all listeners that have an account of it, and otherwise 0.
  usher_devices_not_listed: The number of registered Devices that get no series in `usher_device_silent`, which lists the first 1,000 that have an address.
  usher_devices_not_tracked_total: The number of connections and sessions whose sender got no account, because the listener had reached `gateway.device_accounts`. Their traffic was relayed.
  usher_devices_replaced_total: The number of accounts of senders that a listener gave up to make room for another sender.
  usher_devices_seen: The number of source addresses for which a TCP or UDP listener keeps an account of what they have sent.
  usher_devices_silent: The number of source addresses with an account that have sent nothing for much longer than usual.
  usher_director_condition: This gauge is 1 for the condition of a Director, which the console and `usher get directors` show too.
  usher_director_in_flight: The number of requests, streams and connections that this gateway has open at a Director.
  usher_director_lookup_failing: This gauge is 1 while the host name of a Director cannot be resolved, and otherwise 0. The last known address stays in use.
  usher_director_requests_total: The number of exchanges with a Director that have ended, by whether the Director failed, refused or rejected them.
  usher_director_state: This gauge is 1 for the current state of a Director, and 0 for the other states.
  usher_director_weight: The weight with which a Director is chosen now. It is lower during slow start, and 0 while the Director gets no new exchanges.
  usher_discovery_directors: The number of Directors that a pool has by the last good answer of DNS.
  usher_discovery_failing: This gauge is 1 while a pool's look-ups fail or are empty, and otherwise 0.
  usher_discovery_ignored_addresses: The number of addresses in a pool's last good answer that are not in use, such as those beyond 64.
  usher_findings: The number of this gateway's findings in `usher status`, which exits with 4 for the severity `error` and with 3 for `warning`. A finding about several clusters names none.
  usher_flow_malformed_datagrams_total: The number of flow datagrams that were relayed although their sets could not be read to the end.
  usher_flow_replays_abandoned_total: The number of times that the gateway forgot an exporter's templates, because two Directors failed soon after getting them.
  usher_flow_sets_without_template_total: The number of data sets that were relayed although their template was not in the cache.
  usher_flow_template_bytes: The memory that the cache of flow templates uses.
  usher_flow_templates: The number of flow templates and options templates in the cache.
  usher_flow_templates_refused_total: The number of templates and options data that were relayed, but did not fit into the cache.
  usher_flow_templates_replayed_total: The number of templates that were sent to a Director from the cache.
  usher_copies_total: The number of messages, datagrams and requests for a `copy_to`. Each `offered` one is later `copied` or `dropped`. `refused`, `possibly_lost` and `possibly_duplicated` ones are among the copied.
  usher_fallback_active: This gauge is 1 while the traffic for a service goes to its fallback, if only that of one sender, and otherwise 0.
  usher_service_failing: This gauge is 1 while a service [fails nearly every request](../traffic/fallback-and-copy.md#a-cluster-that-fails-its-requests), and otherwise 0. Only routes with a fallback have it.
  usher_fallback_switches_total: The number of times that the traffic for a service was switched to its fallback.
  usher_frames_discarded_bytes_total: The number of bytes of syslog over TCP that were read and are in no message, such as the ends of truncated messages and what follows a malformed length.
  usher_frames_throttled_seconds_total: The time for which syslog connections were not read because their source exceeded its rate. Its `rate()` is the number of such connections.
  usher_frames_total: The number of syslog messages and datagrams, by what happened to them. `relayed` ones were written to a Director for the first time, `possibly_duplicated` ones were written again, `possibly_lost` ones were written to a Director that may not have read them or belong to a Device that ignored a half-close, `next_possibly_lost` counts one for each quiet Device that did not close its half-closed connection, `dropped` ones were written to none, and `truncated` ones were relayed without their end.
  usher_grpc_calls_total: The number of gRPC calls that have ended, by their status, including those that the gateway refused.
  usher_hec_channel_moves_total: The number of times that a channel of Splunk's HTTP Event Collector has [moved to another Director](../traffic/balancing.md#load-and-refusals), which can falsely confirm open acknowledgements.
  usher_listener_connections: The number of connections that are open at a listener.
  usher_ready: This gauge is 1 if `/readyz` answers 200, and otherwise 0.
  usher_refused_total: The number of connections, requests and datagrams that the gateway refused or ended early. `reason` is the [cause code](causes.md).
  usher_request_duration_seconds: The time from the first byte of a request to the last byte of its response.
  usher_request_outcomes_total: "The number of HTTP requests that have ended, by [what became of their data](../traffic/balancing.md#what-an-answer-means). A request without a body counts as `delivered` after any answer of a Director. Other [failed health checks](../traffic/source-address.md#health-checks-at-a-listener) are left out."
  usher_requests_total: The number of HTTP requests that have ended, by the class of their status; `none` means that no status was sent.
  usher_trace_spans_total: "The number of spans in trace exports that were split by `hash_on: trace_id`. `delivered`: a Director has taken them. `rejected`: a Director has refused them for good, so they are lost. `undelivered`: the sender was asked to repeat them, or has left."
  usher_otlp_resources_total: "The number of resources in exports that were routed by `hash_on: resource`, or split by tenant. `delivered`: a Director has taken their part. `rejected`: a Director has refused their part for good, or they have no tenant, so they are lost. `undelivered`: the sender was asked to repeat them, or has left."
  usher_otlp_records_rejected_total: "The number of spans, log records and data points of Agents' exports that Directors have refused for good, by a partial success or with a whole part of a split export. It includes those of a relay's resources that have no tenant."
  usher_otlp_stray_resources_total: "The number of resources in exports of a token with `tenant_from` that named no tenant which the token allows. `own_tenant`: they went to the token's own tenant. `rejected`: the token has none, so they are lost."
  usher_otlp_parts_possibly_duplicated_total: "The number of times that the gateway or a sender had to send a part of an export again although a Director may have it, with `hash_on: resource` or `tenant_from`. The gateway leaves accepted parts out of a repeat, but another gateway would not. Delta metrics in such a part can count twice."
  usher_otlp_exports_not_split_total: The number of exports whose resources the gateway could not read, and that one Director took whole.
  usher_trace_exports_not_split_total: The number of trace exports that the gateway could not read, and that one Director took whole.
  usher_trace_spans_possibly_duplicated_total: The number of times that the gateway or a sender had to send a span again although a Director may have it.
  usher_retries_total: The number of times that a request was tried again at another Director, or offered again for a [fair share](../traffic/rate-limits.md#fair-shares).
  usher_rollout_condition: This gauge is 1 for the finding about a cluster's rolling update.
  usher_rollout_pending_directors: The number of a cluster's Directors that a running or scheduled rollout is going to give another version.
  usher_rollout_state: This gauge is 1 for the state of a cluster's latest rollout, and 0 for the other states.
  usher_rollout_step: The number of the latest step of a cluster's rollout, or 0 while none runs.
  usher_roster_age_seconds: The time since the gateway last read the roster of a cluster, which is the list of its sidecars and their reports.
  usher_roster_refused_total: The number of peers and roster entries that the gateway rejected while reading a cluster's roster. A reason has a series once it has occurred.
  usher_route_unknown_cluster: This gauge is 1 for each cluster that the routes of a listener name and that does not exist.
  usher_shedding_load: This gauge is 1 while the gateway is overloaded and refuses a part of its traffic, and otherwise 0.
  usher_sidecar_certificate_not_after_seconds: The time at which the certificate expires that a sidecar last showed to this gateway or got from it, in seconds since the epoch.
  usher_sidecar_duplicated: This gauge is 1 for each Director whose key several sidecars use at the same time. Without any, it is 0 and its labels are empty.
  usher_spans_total: The number of sampled spans of requests, by whether they were exported, could not be exported, or were dropped from a full queue.
  usher_store_copy_age_seconds: The time since the gateway last confirmed that the data it uses is that of the store. It grows while the store is unreachable.
  usher_store_reachable: This gauge is 1 if the store answers and takes writes, and otherwise 0.
  usher_stream_imbalance_ratio: The long-lived streams of the most loaded Director in rotation, divided by its fair share; 1 means that they are spread evenly.
  usher_tls_certificate_not_after_seconds: The time at which a certificate expires, in seconds since the epoch.
  usher_tls_certificate_not_before_seconds: The time from which a certificate is valid, in seconds since the epoch.
  usher_tls_certificate_refused: 1 for a certificate that does not replace a valid one because of its dates, and 0 for a file in use.
  usher_tls_handshakes_total: The number of TLS handshakes with clients that have ended, by their result.
  usher_tls_handshakes_wait_seconds_total: The time that new TLS connections have waited for their turn, added up.
  usher_tls_handshakes_waiting: The number of new TLS connections that wait for their turn.
  usher_tenant_bytes_total: "The number of bytes that a tenant has sent in request bodies, streams and TCP connections. Bytes count once a Director has been chosen for them, whatever that Director answers. Requests that the gateway refuses by itself add no bytes."
  usher_tenant_requests_total: "The number of a tenant's HTTP requests that have ended, by [what became of their data](../traffic/balancing.md#what-an-answer-means). Only requests with a valid token or JWT count."
  usher_tenants_held_back: "The number of tenants that were told to wait for their [fair share](../traffic/rate-limits.md#fair-shares) in the last 4 s. `usher status` names them and their clusters."
  usher_token_last_used_seconds: The time at which a valid token was last used, in seconds since the epoch, or 0 if it never was. At most 50 tokens of a cluster have a series.
  usher_token_not_after_seconds: The time at which a valid token expires, in seconds since the epoch. The 50 tokens of a cluster that expire first have a series.
  usher_tokens: The number of a cluster's tokens that are not revoked, by whether they have expired, expire within 7 days, or are valid for longer.
  usher_issuer_keys: The number of keys in use for an issuer of JWTs. With 0, its tokens get 503.
  usher_issuer_up: 1 if the last fetch of an issuer's keys has succeeded, and otherwise 0.
  usher_tokens_silent: The number of a cluster's valid tokens that have been used, but not within the last hour.
  usher_udp_drops_total: The number of datagrams that the kernel dropped before the gateway could read them.
  usher_udp_receive_buffer_asked_bytes: The size of the receive buffer that the listener asked of the kernel for each socket.
  usher_udp_receive_buffer_granted_bytes: The size of the receive buffer that the kernel granted each socket. If it is less than what was asked, raise `net.core.rmem_max`.
  usher_udp_replies_dropped_total: The number of replies from Directors that the listener does not relay, or could not send.
  usher_udp_replies_total: The number of replies from Directors that were sent on to Devices.
  usher_udp_session_moves_total: The number of times that a UDP session left its Director and continued at another one.
  usher_udp_sessionless_datagrams_total: The number of datagrams that were relayed without a session, because a limit of sessions was reached.
  usher_udp_sessions: The number of open UDP sessions.
  usher_unclean_end_messages: About how many messages the process before this one had only in memory, if it ended uncleanly, and otherwise 0.
  usher_unclean_end_timestamp_seconds: When the process before this one was last alive, in seconds since the epoch, if it ended uncleanly, and otherwise 0.
labels:
  addresses: The addresses from which sidecars with one key connect.
  answer: The status with which a Director has refused messages, or a [cause code](causes.md).
  area: Whether a memory pool belongs to the `heap` or is `nonheap`.
  cause: Why a Director is down, in one word such as `timeout`, `ejected` or `sidecar_check`. It is empty in other conditions.
  certificate: The file of a certificate, or its place in the store, such as `cluster/NAME/authority`.
  not_before: The time from which the certificate is valid, in UTC.
  not_after: The time at which the certificate expires, in UTC.
  cluster: The name of a cluster. It is empty for requests that were refused before they had a route.
  code: The cause of a finding, as `usher status -o json` has it.
  code_class: The class of an HTTP status, such as `2xx`.
  fallback: The cluster and service that get the traffic while the first target has no Director, or fails nearly every request.
  condition: One of the [states of a condition](api.md#conditionstate).
  device: The name of a registered Device.
  direction: Whether data came from clients (`in`) or went to them (`out`).
  director: The name of a Director.
  grpc_status: The name of a gRPC status, such as `OK` or `UNAVAILABLE`. A status has a series once it has occurred.
  issuer: The name of an issuer of JWTs.
  id: The name of a memory pool or buffer pool of the JVM.
  java: The version of the Java runtime.
  le: The upper bound of a bucket of a histogram, in seconds.
  listener: The name of a listener.
  folder: The folder of a spool.
  term: A term of the [ledger](../operate/monitoring.md#the-ledger).
  outcome: What became of the things that are counted; each metric lists its values.
  reason: In `usher_refused_total`, a [cause code](causes.md). In `usher_roster_refused_total`, why a peer or an entry was rejected, such as `untrusted`, `expired` or `wrong_name`.
  result: Whether the attempt succeeded; each metric lists its values.
  service: The name of a service of the Directors.
  severity: How urgent a condition is. `error` and `warning` need an operator; `active`, `ok` and `inactive` do not.
  state: The state that the series stands for; each metric says which states there are.
  tenant: The attribute `tenant` of a token or JWT, or else the name of the token. Tenants beyond [the first 1,000](built-in-limits.md#metric-series) are counted as `other`.
  token: The name of an access token.
  version: The version of the gateway.
