introduction: |
  # Management API

  This page lists every operation of the management API with its parameters, bodies and errors. All paths begin with `/api/v1` at the admin address, `http://127.0.0.1:8480` by default.
  [Using the API](../operate/command-line.md#the-api) shows how to get a token and make calls. A gateway serves the same description as OpenAPI 3.1 at `/api/v1/openapi.yaml`.

  Later versions may add operations, fields and values; they do not rename or remove any, or change their types.

  The admin address also answers these paths, outside `/api/v1` and without a login:

  | Path | Answer |
  | --- | --- |
  | `/livez` | 200 while the process works, otherwise 503. |
  | `/readyz` | 200 while the gateway can take traffic, otherwise 503. With `?verbose` it lists each check. |
  | `/metrics` | The [metrics](metrics.md), in Prometheus' text format. |
  | `/manual` | This manual, in the gateway's version. |
schemas: |
  In a request, a required field must be sent. In a response, it is always there, though it may be null.
error codes: |
  An error is a [Problem](#problem) document whose `code` is one of the following. If a body has several mistakes, `errors` lists each with its own code and a JSON pointer.
  A warning does not stop the change: it is listed in `warnings` of the successful response. Refused telemetry has [cause codes](causes.md) instead.
errors:
  address_missing: A Director of the cluster has no address.
  address_taken: Another Device has this address, or another Director has this coordination address.
  assigned_twice: The Device is assigned both to a Director and to a cluster.
  bad_if_match: The header `If-Match` is not an ETag of this API.
  bad_json: The body of a login or a drain is not a JSON object.
  bad_path: The path has a segment `.` or `..`.
  bad_query: A query parameter is unknown or has an invalid value.
  bad_request: The request is not valid HTTP.
  body_too_large: The body is larger than the API accepts.
  certificate_refused: A certificate or key in the cluster's `tls` cannot be used, or was given for a managed cluster.
  cluster_not_found: No cluster has the name in the path.
  cluster_unknown: The body names a cluster that does not exist.
  conflict: The request conflicts with the current state in several ways, which `errors` lists.
  csrf: A change within a login session lacks the session's `X-CSRF-Token`, or comes from another origin.
  declared_in_yaml: The object is declared in the configuration file, and has to be changed there.
  tap_not_found: This session has no such tap at the gateway that answered.
  taps_disabled: "`admin.taps` is `false`."
  too_many_taps: Four taps run at this gateway.
  device_not_found: No Device has the name in the path.
  devices_assigned: Devices are still assigned to the Director or the cluster.
  director_configured: A Director for the new cluster is already configured.
  devices_refused: The cluster requires tokens, and a listener whose Devices cannot send any has a route to it.
  director_count: The cluster does not have an odd number of Directors from 3 to 15.
  director_in_cluster: The Director belongs to a cluster, so the request has to address that cluster.
  director_not_connected: The sidecar of a Director for the new cluster is not connected.
  director_not_found: No Director has the name in the path; for a drain, no Director of a cluster has it.
  director_twice: The body lists a Director twice.
  director_type: The Director's type, `managed` or `self_managed`, differs from that of the cluster.
  director_unknown: The body names a Director that does not exist.
  enabled_elsewhere: The body changes `enabled`, which the operations `enable` and `disable` do.
  foreign_host: A login without TLS uses a host name other than `localhost`, and no IP address. Set `admin.tls`, or add the proxy to `admin.trusted_proxies`.
  growth_running: The cluster is growing. A rollout, another growth and a change of its sidecars' configuration must wait.
  if_match_missing: The change needs the header `If-Match` with the object's ETag.
  internal: The gateway met a bug of its own; its log has the details.
  invalid_body: The body has mistakes, which `errors` lists.
  invalid_value: A value in the body has the wrong type or is out of range.
  limit_reached: The store already has as many objects of this kind as it may.
  listener_unknown: The token names a listener that does not exist.
  no_oidc: The gateway's file has no `admin.oidc`.
  provider_unavailable: The OpenID provider cannot be reached, or its answer cannot be used. Local users can log in.
  heap_full: The heap has no room for this large request, or for so many at once. Try again after `Retry-After`, or give the gateway more memory.
  login_busy: The gateway is checking too many logins at once. Try again after `Retry-After`.
  login_refused: The e-mail address or the password is wrong, or a single sign-on was refused.
  majority_required: The drain would leave a pool without a Director, or a cluster with sidecars without a majority. `force` overrides this.
  members_fixed: The body adds a Director to a cluster or leaves one out; only a growth adds Directors, and only deleting the cluster releases them.
  method_not_allowed: The path does not take this method; the header `Allow` lists those that it takes.
  missing: A required key is missing from the body.
  name_fixed: The body changes the name of the object, which cannot be changed.
  name_taken: Another object already has this name.
  name_too_short: The name of a new Director or cluster has fewer than three characters.
  no_control_channel: The operation needs `control` in the gateway's configuration.
  no_growth: The cluster is not growing.
  no_rollout: The cluster has no rollout that this operation could apply to.
  no_store: The operation needs `store` in the gateway's configuration.
  no_update_driver: The sidecar of a Director has no `update` section, so it cannot install a version.
  nobody_admitted: The allow-list is enabled and empty, so the cluster refuses all clients.
  not_found: The API has no such path.
  not_json: The body is not JSON.
  not_self_managed: The operation is only for self-managed clusters.
  nothing_to_update: No Director would change its version.
  overloaded: The gateway is too busy to answer in time.
  permission_missing: The user or the API token lacks the permission for this operation.
  plaintext_not_accepted: "The cluster's sidecars would talk between machines without TLS, and the body does not say `plaintext: accepted`."
  readable_on_the_way: The cluster's sidecars talk without TLS, so anyone who reaches their ports can read and write the roster.
  rollout_running: This version is already being rolled out with other settings. Abort that rollout first.
  sender_not_served: The cluster lacks the service of every route that these Devices, tokens or JWTs can take.
  service_not_offered: A note. The cluster lacks the service of a route, and no known sender depends on that route alone.
  service_missing: The settings name a service that the cluster's Directors do not have.
  session_not_found: The request has no login session.
  session_unknown: The login session has ended. Log in again.
  shutting_down: The gateway is stopping, and opens no new event stream.
  doubtful_policy: A setting is legal, but probably does not do what was meant.
  stale: The object was changed since the ETag in `If-Match` was read. Read it again, and repeat the change.
  store_busy: The store is overloaded or does not answer in time.
  store_full: The disk of the store is full.
  store_unreachable: The gateway cannot reach the store, or the store is read-only.
  token_missing: The request has neither an API token nor a login session.
  token_not_found: The cluster has no access token with the id in the path.
  token_unknown: The API token is not in the gateway's configuration.
  too_many_attempts: Too many logins have failed. Try again after `Retry-After`.
  too_many_scrapes: One connection has too many requests for `/metrics` at once.
  too_many_streams: Too many event streams are open, in all or for this user.
  traffic_not_steered: No route matches `device_cluster` with the new cluster, so the Device's traffic stays where it is.
  type_fixed: The body changes the type of the Director or cluster, which cannot be changed.
  unknown_key: The body has a key that this operation does not know.
  unsupported_media_type: The `Content-Type` of the request is not `application/json`.
  version_not_adjacent: The new version is more than one minor version away from the current one. `allow_version_skip` overrides this.
  entry_not_found: The activity log has no entry with the id in the path.
  changed_since: A value that the revert would restore was changed again after its entry.
  not_revertible: The entry is no update or is from another release, its object is gone, or its revert needs a secret or could start a rollout.
  older_gateway: A running gateway of an older version cannot read the setting. Upgrade the gateway that the message names. As a warning, the cluster has such a setting already, and that gateway may not apply the change.
  written_by_newer_version: A newer gateway has stored settings that this gateway cannot read. Make the change through a gateway of the newer version.
