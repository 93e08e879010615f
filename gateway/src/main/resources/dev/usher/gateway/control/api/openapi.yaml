# The management API of Usher. Tests compare it with the operations in the code, and send its examples.
openapi: 3.1.0
info:
  title: Usher management API
  version: "1"
  summary: Manages Directors, clusters, access to them, and Devices; shows the activity log.
  description: |
    Scripts send `Authorization: Bearer <API token>`. Operators log in (`POST /sessions`); then they send the session cookie,
    and with each change the CSRF token from the login response as `X-CSRF-Token`. `x-permissions` lists the permissions of
    which a request needs one; with an empty list every authenticated user may send it. A request with
    `X-Usher-Idle: true` does not keep its session alive.

    Bodies are JSON with the keys of the configuration file; unknown keys are errors. One response reports all errors of a
    body (RFC 9457), each with a JSON pointer. Objects that can be edited have a revision, which is their ETag: `PUT`,
    `PATCH` and `DELETE` of Directors, clusters and Devices require it as `If-Match`. With `dry_run=true` a request shows
    what would change, and changes nothing.

    While the store is unreachable, reads return the last known data with its age in seconds, as `Age` and `age_seconds`;
    changes get 503.

    With `Accept-Encoding: gzip`, responses to `GET` of 1 KiB or more are compressed, except sessions and events.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /api/v1
security:
  - token: []
  - session: []
tags:
  - {name: Directors, description: Collectors that receive telemetry}
  - {name: Clusters, description: Groups of Directors that share the traffic and replace each other}
  - {name: Access, description: Allow-lists and access tokens of clusters}
  - {name: Rollouts, description: "Rolling updates of a cluster, one Director at a time"}
  - {name: Devices, description: "Senders of telemetry: firewalls, switches, appliances"}
  - {name: Gateway, description: "This gateway, login sessions, events and the activity log"}
paths:
  /status:
    get:
      operationId: getStatus
      summary: Status of this gateway
      tags: [Gateway]
      x-permissions: []
      responses:
        "200":
          description: The current status
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Status"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
  /overview:
    get:
      operationId: getOverview
      summary: Whether anything is being lost, and where the traffic of each listener goes
      description: Findings cover the last minute, and rates the last 6 s. Figures are up to 2 s old, and those of other gateways about 4 s.
      tags: [Gateway]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/OverviewHistory"}
      responses:
        "200":
          description: The sum of all gateways on the store
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Overview"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /map:
    get:
      operationId: getMap
      summary: Who sends through which listener to which cluster, and where traffic is refused, lost or kept
      description: Rates cover the last 6 s. Listeners and clusters in trouble come first, and then those that were busiest in the last minute. The others are folded. The addresses of senders need DEVICE_READ too.
      tags: [Gateway]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/MapGateway"}
        - {$ref: "#/components/parameters/MapLimit"}
        - {$ref: "#/components/parameters/MapIdle"}
        - {$ref: "#/components/parameters/MapShownListeners"}
        - {$ref: "#/components/parameters/MapShownClusters"}
      responses:
        "200":
          description: The sum of all gateways on the store, or the traffic of one
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TrafficMap"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /senders:
    get:
      operationId: listSenders
      summary: The senders with the highest present rates, and those that have paused
      description: Tokens and tenants need CLUSTER_READ too. A rate is too low by at most 0.3 % of its listener's total. Each gateway reports the first 50 of a listener by each figure.
      tags: [Gateway]
      x-permissions: [DEVICE_READ]
      parameters:
        - {$ref: "#/components/parameters/SendersBy"}
        - {$ref: "#/components/parameters/SendersSort"}
        - {$ref: "#/components/parameters/AccountListener"}
        - {$ref: "#/components/parameters/SendersLimit"}
      responses:
        "200":
          description: The sum of all gateways on the store
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Senders"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /search:
    get:
      operationId: search
      summary: Find clusters, Directors, Devices, tokens and listeners by name, or what is known of an address
      description: Each kind of result needs the permission to read it. What an address has sent needs DEVICE_READ. At most 8 results of each kind are listed.
      tags: [Gateway]
      x-permissions: [CLUSTER_READ, DIRECTOR_READ, DEVICE_READ]
      parameters:
        - {$ref: "#/components/parameters/SearchText"}
      responses:
        "200":
          description: The results, those with exactly this name first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SearchResults"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /incidents:
    get:
      operationId: listIncidents
      summary: Episodes of loss, refusal, spooling or fallback, and unclean ends
      description: Lists those of all gateways on the store that overlap the given time. Senders need DEVICE_READ too.
      tags: [Gateway]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/Until"}
        - {$ref: "#/components/parameters/AccountListener"}
        - {$ref: "#/components/parameters/IncidentCluster"}
        - {$ref: "#/components/parameters/AffectedSender"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: One page, the latest start first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Incidents"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /gateways:
    get:
      operationId: listGateways
      summary: The gateways on the store, with their listeners
      description: What other gateways report is about 5 s old. A silent gateway is listed for 15 minutes, with its last report.
      tags: [Gateway]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: One page, sorted by name
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor, total, store_unavailable]
                properties:
                  items: {type: array, items: {$ref: "#/components/schemas/Gateway"}}
                  next_cursor: {type: [string, "null"]}
                  total: {type: integer}
                  store_unavailable: {type: boolean, description: Then only this gateway is listed}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /taps:
    post:
      operationId: openTap
      summary: Start a tap on the live traffic of this gateway
      tags: [Gateway]
      x-permissions: [TRAFFIC_TAP]
      description: Only the same session or API token can read it. It ends when it is not read for 10 s.
      parameters:
        - {$ref: "#/components/parameters/TapSource"}
        - {$ref: "#/components/parameters/TapDevice"}
        - {$ref: "#/components/parameters/TapListener"}
        - {$ref: "#/components/parameters/TapToken"}
        - {$ref: "#/components/parameters/TapRefused"}
        - {$ref: "#/components/parameters/TapContains"}
        - {$ref: "#/components/parameters/TapCount"}
        - {$ref: "#/components/parameters/TapSeconds"}
      responses:
        "201":
          description: The tap runs
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tap"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
  /taps/{id}/read:
    parameters:
      - {$ref: "#/components/parameters/TapId"}
    post:
      operationId: readTap
      summary: Take the events since the last read
      tags: [Gateway]
      x-permissions: [TRAFFIC_TAP]
      responses:
        "200":
          description: The events, oldest first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TapEvents"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
  /taps/{id}:
    parameters:
      - {$ref: "#/components/parameters/TapId"}
    delete:
      operationId: closeTap
      summary: End a tap
      tags: [Gateway]
      x-permissions: [TRAFFIC_TAP]
      responses:
        "204": {description: It has ended}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
  /explain:
    get:
      operationId: explain
      summary: Why exchanges are served or refused, and by which Director
      description: About this gateway only. With `source` and without `request_id`, the default is one hypothetical exchange, which is taken through the stages now; it counts against no limit. Otherwise the newest exchanges that match, as they happened; of ended ones the gateway keeps `gateway.explain_history`. `directors` is empty without DIRECTOR_READ. Without CLUSTER_READ, the parameter `token` is refused, `token` and `director_path` are null, and only the stages `connection`, `tls` and `allow_list` have a `detail`.
      tags: [Gateway]
      x-permissions: [DEVICE_READ]
      parameters:
        - {$ref: "#/components/parameters/ExplainScope"}
        - {$ref: "#/components/parameters/ExplainRequestId"}
        - {$ref: "#/components/parameters/ExplainListener"}
        - {$ref: "#/components/parameters/ExplainSource"}
        - {$ref: "#/components/parameters/ExplainHost"}
        - {$ref: "#/components/parameters/ExplainMethod"}
        - {$ref: "#/components/parameters/ExplainPath"}
        - {$ref: "#/components/parameters/ExplainHeaders"}
        - {$ref: "#/components/parameters/ExplainToken"}
        - {$ref: "#/components/parameters/ExplainTraceId"}
        - {$ref: "#/components/parameters/ExplainResource"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: The explanations, the newest first
          content:
            application/json:
              schema:
                type: object
                required: [gateway, items]
                properties:
                  gateway: {type: string}
                  age_seconds: {type: integer, description: Only while the store is unreachable}
                  items: {type: array, items: {$ref: "#/components/schemas/Explanation"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /openapi.yaml:
    get:
      operationId: getOpenApi
      summary: This document
      tags: [Gateway]
      x-permissions: []
      responses:
        "200":
          description: OpenAPI 3.1
          content:
            application/yaml:
              schema: {type: string}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
  /events:
    get:
      operationId: listen
      summary: Stream of changes
      description: Each event has an id, a type such as `cluster.changed`, and JSON data. `Last-Event-ID` resumes after that event; if it is too old, the first event is `reset`. Contains only events about objects that the caller may read.
      tags: [Gateway]
      x-permissions: []
      parameters:
        - {$ref: "#/components/parameters/Ticks"}
      responses:
        "200":
          description: Server-sent events; the stream does not end
          content:
            text/event-stream:
              schema: {type: string}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /sessions:
    post:
      operationId: login
      summary: Log in
      tags: [Gateway]
      security: []
      x-permissions: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Login"}
            example: {email: ada@example.com, password: correct horse battery}
      responses:
        "201":
          description: The session, with its cookie; send csrf as X-CSRF-Token with each change
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/Patience"}
  /sessions/oidc:
    get:
      operationId: getOidc
      summary: Whether there is single sign-on
      tags: [Gateway]
      security: []
      x-permissions: []
      responses:
        "200":
          description: The provider is not asked
          content:
            application/json:
              schema: {$ref: "#/components/schemas/OidcOffer"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /sessions/oidc/start:
    post:
      operationId: startOidcLogin
      summary: Start a login by OpenID Connect
      tags: [Gateway]
      security: []
      x-permissions: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/OidcStart"}
            example: {callback_port: 49152}
      responses:
        "200":
          description: Where to send the browser
          content:
            application/json:
              schema: {$ref: "#/components/schemas/OidcStarted"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /sessions/oidc/finish:
    post:
      operationId: finishOidcLogin
      summary: Finish a login by OpenID Connect, at any gateway
      tags: [Gateway]
      security: []
      x-permissions: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/OidcFinish"}
            example: {response: "code=SplxlOBe&state=af0ifjsl", verifier: dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk}
      responses:
        "201":
          description: The session, with its cookie
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "429": {$ref: "#/components/responses/Patience"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /sessions/link:
    get:
      operationId: getLinkOffer
      summary: Whether `usher console` gives links
      tags: [Gateway]
      security: []
      x-permissions: []
      responses:
        "200":
          description: The ways to log in
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LinkOffer"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
    post:
      operationId: loginByLink
      summary: Log in with a link of `usher console`
      tags: [Gateway]
      security: []
      x-permissions: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LinkLogin"}
            example: {code: dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk}
      responses:
        "201":
          description: A session at this gateway; the link is used up
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LinkSession"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
  /sessions/current:
    get:
      operationId: getSession
      summary: The current login session
      tags: [Gateway]
      x-permissions: []
      responses:
        "200":
          description: The session of this cookie
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "404": {$ref: "#/components/responses/NotFound"}
    delete:
      operationId: logout
      summary: Log out
      tags: [Gateway]
      x-permissions: []
      responses:
        "204": {description: The session has ended}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "404": {$ref: "#/components/responses/NotFound"}
  /sessions/end:
    post:
      operationId: endSessions
      summary: End all login sessions of one user
      description: Other gateways of the store refuse the sessions within 2 s. The activity log gets an entry of the object type `User`, unless there was no session. The user can log in again.
      tags: [Gateway]
      x-permissions: [CLUSTER_UPDATE]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SessionOwner"}
            example: {email: bob@example.com}
      responses:
        "200":
          description: The user has no session any more
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EndedSessions"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /activity/export:
    get:
      operationId: exportActivity
      summary: The activity log as a file
      tags: [Gateway]
      x-permissions: [CLUSTER_READ, DEVICE_READ, DIRECTOR_READ]
      parameters:
        - {$ref: "#/components/parameters/ExportFormat"}
        - {$ref: "#/components/parameters/User"}
        - {$ref: "#/components/parameters/Action"}
        - {$ref: "#/components/parameters/ObjectType"}
        - {$ref: "#/components/parameters/Object"}
        - {$ref: "#/components/parameters/Text"}
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/Until"}
      responses:
        "200":
          description: All entries that the list has, newest first. In CSV, an apostrophe precedes a cell that begins like a formula
          content:
            application/jsonl:
              schema: {type: string}
            text/csv:
              schema: {type: string}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /activity:
    get:
      operationId: listActivity
      summary: The activity log
      tags: [Gateway]
      x-permissions: [CLUSTER_READ, DEVICE_READ, DIRECTOR_READ]
      parameters:
        - {$ref: "#/components/parameters/User"}
        - {$ref: "#/components/parameters/Action"}
        - {$ref: "#/components/parameters/ObjectType"}
        - {$ref: "#/components/parameters/Object"}
        - {$ref: "#/components/parameters/Text"}
        - {$ref: "#/components/parameters/From"}
        - {$ref: "#/components/parameters/Until"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/ActivityLimit"}
      responses:
        "200":
          description: Newest first; only changes of objects that the caller may read
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Activities"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /activity/{id}/revert:
    parameters:
      - {$ref: "#/components/parameters/ActivityId"}
    post:
      operationId: revertActivity
      summary: Take back an update of a cluster, a token or a Device
      description: An ordinary change, which needs the permission to update that object. Later changes of other values stay.
      tags: [Gateway]
      x-permissions: [CLUSTER_UPDATE, DEVICE_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "200":
          description: What the revert changes
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Revert"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /directors:
    get:
      operationId: listDirectors
      summary: All Directors
      tags: [Directors]
      x-permissions: [DIRECTOR_READ]
      parameters:
        - {$ref: "#/components/parameters/ListType"}
        - {$ref: "#/components/parameters/ListSort"}
        - {$ref: "#/components/parameters/ConditionState"}
        - {$ref: "#/components/parameters/Attention"}
        - {$ref: "#/components/parameters/DirectorCluster"}
        - {$ref: "#/components/parameters/InstallationType"}
        - {$ref: "#/components/parameters/DirectorGateways"}
        - {$ref: "#/components/parameters/Search"}
        - {$ref: "#/components/parameters/Enabled"}
        - {$ref: "#/components/parameters/Connection"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Sorted by name unless sort says otherwise
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Directors"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
    post:
      operationId: createDirector
      summary: Create a Director
      tags: [Directors]
      x-permissions: [DIRECTOR_CREATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DirectorCreate"}
            example: {name: director-4, type: managed, address: 10.0.0.14, port: 8081, services: {http: 8080, otlp_grpc: 4317}}
      responses:
        "201":
          description: The new Director; its enrolment key is shown only now
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
            Location: {$ref: "#/components/headers/Location"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NewDirector"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /directors/{name}:
    parameters:
      - {$ref: "#/components/parameters/Director"}
    get:
      operationId: getDirector
      summary: One Director
      tags: [Directors]
      x-permissions: [DIRECTOR_READ]
      parameters:
        - {$ref: "#/components/parameters/DirectorGateways"}
      responses:
        "200":
          description: The Director
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Director"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
    patch:
      operationId: updateDirector
      summary: Change a Director
      description: Missing keys stay unchanged. A Director in a cluster cannot be changed.
      tags: [Directors]
      x-permissions: [DIRECTOR_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DirectorUpdate"}
            example: {address: 10.0.0.24, services: {http: 8080}}
      responses:
        "200":
          description: The Director after the change
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Director"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "428": {$ref: "#/components/responses/NoRevision"}
        "503": {$ref: "#/components/responses/Unavailable"}
    delete:
      operationId: deleteDirector
      summary: Delete a Director
      description: Rejected while it is in a cluster or Devices are assigned to it.
      tags: [Directors]
      x-permissions: [DIRECTOR_DELETE]
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "204": {description: Deleted}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "428": {$ref: "#/components/responses/NoRevision"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /directors/{name}/enable:
    parameters:
      - {$ref: "#/components/parameters/Director"}
    post:
      operationId: enableDirector
      summary: Enable a Director
      tags: [Directors]
      x-permissions: [DIRECTOR_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatchOptional"}
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "200":
          description: The Director after the change
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Director"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /directors/{name}/disable:
    parameters:
      - {$ref: "#/components/parameters/Director"}
    post:
      operationId: disableDirector
      summary: Disable a Director
      tags: [Directors]
      x-permissions: [DIRECTOR_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatchOptional"}
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "200":
          description: The Director after the change
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Director"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /directors/{name}/drain:
    parameters:
      - {$ref: "#/components/parameters/Member"}
    post:
      operationId: drainDirector
      summary: Drain a Director
      description: The Director gets no new requests. 409 if it is the last Director of a pool, or if fewer than a majority of a cluster with sidecars would remain, unless forced. The body may be left out.
      tags: [Directors]
      x-permissions: [DIRECTOR_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DrainOrder"}
            example: {timeout: 30s, force: true}
      responses:
        "202":
          description: Requests in flight may finish until the deadline
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Drained"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /directors/{name}/undrain:
    parameters:
      - {$ref: "#/components/parameters/Member"}
    post:
      operationId: undrainDirector
      summary: End the drain of a Director
      tags: [Directors]
      x-permissions: [DIRECTOR_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "200":
          description: The Director gets new requests again
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Drained"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /directors/{name}/enrolment-key:
    parameters:
      - {$ref: "#/components/parameters/Director"}
    post:
      operationId: newEnrolmentKey
      summary: Replace the enrolment key
      tags: [Directors]
      x-permissions: [DIRECTOR_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "201":
          description: The new key, shown only now; the previous one is no longer valid
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EnrolmentKey"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /director-candidates:
    get:
      operationId: listDirectorCandidates
      summary: Directors that a new cluster can have
      tags: [Directors]
      x-permissions: [CLUSTER_CREATE, DIRECTOR_READ]
      parameters:
        - {$ref: "#/components/parameters/Search"}
        - {$ref: "#/components/parameters/CandidateSort"}
        - {$ref: "#/components/parameters/OwnershipType"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Sorted by name unless sort says otherwise, each with every reason why it cannot be selected
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Candidates"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /clusters:
    get:
      operationId: listClusters
      summary: All clusters
      tags: [Clusters]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/ListType"}
        - {$ref: "#/components/parameters/ListSort"}
        - {$ref: "#/components/parameters/ConditionState"}
        - {$ref: "#/components/parameters/Attention"}
        - {$ref: "#/components/parameters/ClusterView"}
        - {$ref: "#/components/parameters/Search"}
        - {$ref: "#/components/parameters/Enabled"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Sorted by name unless sort says otherwise
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Clusters"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
    post:
      operationId: createCluster
      summary: Create a cluster
      description: Needs $CLUSTER_SIZE Directors of the type of the cluster, which are connected, in no other cluster and not configured yet. They cannot be changed while they are in the cluster. A pool takes 1 to 64 Directors, each a standalone one of any type, a new one with `address` and `services`, or `host:port`. A cluster that can accept the same JWTs as another also needs `CLUSTER_UPDATE`, to be created and to be deleted.
      tags: [Clusters]
      x-permissions: [CLUSTER_CREATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ClusterCreate"}
            example: {name: eu-north, type: self_managed, port: 8081, plaintext: accepted, directors: [{name: north-1}, {name: north-2}, {name: north-3, weight: 100}], access: {restriction: {enabled: true, sources: [10.0.0.0/8, 192.168.1.10-192.168.1.20]}, tokens: {enabled: true}}}
      responses:
        "201":
          description: The new cluster
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
            Location: {$ref: "#/components/headers/Location"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: getCluster
      summary: One cluster
      tags: [Clusters]
      x-permissions: [CLUSTER_READ]
      responses:
        "200":
          description: The cluster
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
    patch:
      operationId: updateCluster
      summary: Change a cluster
      description: Missing keys stay unchanged; the sections balancing, health, retry, services and update are replaced as a whole. `directors`, if present, must list all Directors of the cluster. Only in a pool can that list add or remove Directors; those that leave are drained. The name and the type cannot be changed.
      tags: [Clusters]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ClusterUpdate"}
            example: {retry: {budget_percent: 10}, services: {http: {protocol: h2, tls: {server_name: collectors.internal}}}, update: {mode: auto, method: schedule, version: "2.5.0", cron: "0 2 * * 0"}}
      responses:
        "200":
          description: The cluster after the change
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "428": {$ref: "#/components/responses/NoRevision"}
        "503": {$ref: "#/components/responses/Unavailable"}
    delete:
      operationId: deleteCluster
      summary: Delete a cluster
      description: Rejected while Devices are assigned to it; the error names them.
      tags: [Clusters]
      x-permissions: [CLUSTER_DELETE]
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "204": {description: Deleted; its Directors are standalone again}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "428": {$ref: "#/components/responses/NoRevision"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/enable:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: enableCluster
      summary: Enable a cluster
      description: Works for clusters declared in the configuration file too. Disabling a cluster disables its Directors; enabling it restores their previous state.
      tags: [Clusters]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatchOptional"}
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "200":
          description: The cluster after the change
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/growth:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: getGrowth
      summary: The latest growth of a cluster
      description: What it waits for is shown as this gateway sees it.
      tags: [Clusters]
      x-permissions: [CLUSTER_READ]
      responses:
        "200":
          description: The growth
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrowthStatus"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/growth/start:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: startGrowth
      summary: Grow a stored cluster by two Directors
      description: The newcomers must meet the rules for a new cluster. They become members once both have joined and are healthy. It is refused during a rollout, for a pool, and for a cluster of the configuration file.
      tags: [Clusters]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatchOptional"}
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/GrowthStart"}
            example: {directors: [{name: north-6}, {name: north-7}], timeout: 30m}
      responses:
        "202":
          description: Stored; the gateways carry it out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrowthStatus"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/growth/cancel:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: cancelGrowth
      summary: Cancel the growth of a cluster
      description: The cluster keeps its members, and the newcomers stay standalone.
      tags: [Clusters]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "200":
          description: The cancelled growth
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrowthStatus"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/disable:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: disableCluster
      summary: Disable a cluster
      description: Works for clusters declared in the configuration file too. Disabling a cluster disables its Directors; enabling it restores their previous state.
      tags: [Clusters]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatchOptional"}
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "200":
          description: The cluster after the change
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/traffic:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: getClusterTraffic
      summary: What this gateway relayed to a cluster in the last 15 minutes
      tags: [Clusters]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/TrafficGateways"}
        - {$ref: "#/components/parameters/ClusterHistory"}
      responses:
        "200":
          description: The total counts each authorised request once, also if it was retried or reached no Director
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Traffic"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
  /clusters/{name}/tenants:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: listClusterTenants
      summary: The present rates of a cluster's tenants, and who is held back
      description: Rates cover the last 6 s. Each gateway reports the first 20 tenants of a cluster, and 500 in all. A sender without a token is listed only while it is held back, and only with DEVICE_READ.
      tags: [Clusters]
      x-permissions: [CLUSTER_READ]
      responses:
        "200":
          description: The sum of all gateways on the store
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tenants"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
  /cluster-traffic:
    get:
      operationId: listClusterTraffic
      summary: Summaries of this gateway's traffic to several clusters
      tags: [Clusters]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/Names"}
        - {$ref: "#/components/parameters/TrafficGateways"}
      responses:
        "200":
          description: In the order of the names; unknown ones are left out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TrafficSummaries"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /directors/{name}/traffic:
    parameters:
      - {$ref: "#/components/parameters/Director"}
    get:
      operationId: getDirectorTraffic
      summary: What this gateway relayed to a Director in the last 15 minutes
      tags: [Directors]
      x-permissions: [DIRECTOR_READ]
      parameters:
        - {$ref: "#/components/parameters/TrafficGateways"}
      responses:
        "200":
          description: Every attempt counts, also if another Director then served the request. Nothing is measured outside a cluster
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Traffic"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
  /director-traffic:
    get:
      operationId: listDirectorTraffic
      summary: Summaries of this gateway's traffic to several Directors
      tags: [Directors]
      x-permissions: [DIRECTOR_READ]
      parameters:
        - {$ref: "#/components/parameters/Names"}
        - {$ref: "#/components/parameters/TrafficGateways"}
      responses:
        "200":
          description: In the order of the names; unknown ones are left out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TrafficSummaries"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
  /clusters/{name}/rebalance:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: rebalanceCluster
      summary: Spread long-lived streams evenly over the Directors
      description: Streams move at the pace of the cluster's `balancing.rebalance` (automatic, percent_per_second, delay, grace; shown only if it differs from the defaults), also if that is not automatic. While a Director drains, they wait. The metric usher_stream_imbalance_ratio shows the progress.
      tags: [Clusters]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "202":
          description: Requested at all gateways that share the store; without a store, at this one
          content:
            application/json:
              schema:
                type: object
                required: [cluster, gateways]
                properties:
                  cluster: {type: string}
                  gateways: {type: string, enum: [all, this]}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/config:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: getClusterConfig
      summary: Configuration file for the sidecars of a cluster
      tags: [Clusters]
      x-permissions: [CLUSTER_READ]
      responses:
        "200":
          description: One file for all Directors of a self-managed cluster, without secrets
          content:
            application/yaml:
              schema: {type: string}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /read-sources:
    post:
      operationId: readSources
      summary: Read a list of sources from a text
      description: Takes lines, comments and tables, as `usher sources -f` does, and changes nothing. An ambiguous table is refused with its line.
      tags: [Access]
      x-permissions: [CLUSTER_CREATE, CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/TargetList"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false, required: [text], properties: {text: {type: string}}}
            example: {text: "site,network,mask\nBerlin,10.1.0.0,255.255.255.0"}
      responses:
        "200":
          description: Each source once, in its clean form
          content:
            application/json:
              schema:
                type: object
                required: [sources, notes, warnings]
                properties:
                  sources: {type: array, items: {type: string}}
                  notes: {type: array, items: {type: string}, description: "Which columns gave the sources, and what was left out"}
                  warnings: {type: array, items: {type: string}, description: The lines that may not mean what they seem to}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/access-restriction:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: getRestriction
      summary: The allow-list of a cluster
      tags: [Access]
      x-permissions: [CLUSTER_READ]
      responses:
        "200":
          description: The allow-list
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Restriction"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
    put:
      operationId: putRestriction
      summary: Change the allow-list of a cluster
      description: Enabled without sources, it rejects every client. Open connections are checked again.
      tags: [Access]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Restriction"}
            example: {enabled: true, sources: [10.0.0.0/8, "2001:db8::/32"]}
      responses:
        "200":
          description: The allow-list after the change
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Restriction"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "428": {$ref: "#/components/responses/NoRevision"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/tokens:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: listTokens
      summary: Access tokens of a cluster
      tags: [Access]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/Search"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Includes revoked tokens, but only the latest if there are many; never the values
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tokens"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
    post:
      operationId: createToken
      summary: Create an access token
      tags: [Access]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TokenCreate"}
            example: {name: branch-offices, expires: 3_months, sources: [10.0.0.0/8]}
      responses:
        "201":
          description: The new token; its value is shown only now
          headers:
            Location: {$ref: "#/components/headers/Location"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NewToken"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/import-tokens:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: importTokens
      summary: Import access tokens by their digests
      description: Imports all or none. Tokens that the cluster has with the same settings are left alone. The digest of a revoked token is refused.
      tags: [Access]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TokenImport"}
            example: {tokens: [{name: hec-1, expires: unlimited, digest: "sha256:5e88c1f05e88c1f05e88c1f05e88c1f05e88c1f05e88c1f05e88c1f05e88c1f0"}]}
      responses:
        "200":
          description: How many were new
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TokensImported"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/tokens/{id}/rotate:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
      - {$ref: "#/components/parameters/TokenId"}
    post:
      operationId: rotateToken
      summary: Rotate an access token
      description: The new token takes the name and all settings. The old one is renamed, and expires after the overlap.
      tags: [Access]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TokenRotation"}
            example: {overlap: 24h}
      responses:
        "201":
          description: The new token; its value is shown only now
          headers:
            Location: {$ref: "#/components/headers/Location"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NewToken"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/tokens/{id}:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
      - {$ref: "#/components/parameters/TokenId"}
    get:
      operationId: getToken
      summary: One access token
      tags: [Access]
      x-permissions: [CLUSTER_READ]
      responses:
        "200":
          description: The token without its value
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Token"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
    patch:
      operationId: updateToken
      summary: Change or extend an access token
      description: "`attributes`, if present, replaces all attributes. `expires` counts from now; it is refused if it would shorten the token, or if the token has expired or was revoked. The value of the token stays."
      tags: [Access]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TokenChange"}
            example: {attributes: {tenant: acme}}
      responses:
        "200":
          description: The token after the change
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Token"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
    delete:
      operationId: revokeToken
      summary: Revoke an access token
      description: Works for tokens declared in the configuration file too.
      tags: [Access]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "200":
          description: Connections that used the token are closed within a second
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Revoked"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/rollout:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: getRollout
      summary: The latest rollout of a cluster
      description: While the store is unreachable, a rollout that has not ended is shown as it was last read, as waiting.
      tags: [Rollouts]
      x-permissions: [CLUSTER_READ]
      responses:
        "200":
          description: The rollout, and the version that comes next
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/rollouts:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    get:
      operationId: listRollouts
      summary: The rollouts of a cluster
      description: The last 50 are kept.
      tags: [Rollouts]
      x-permissions: [CLUSTER_READ]
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Newest first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollouts"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/rollout/start:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: startRollout
      summary: Start a rollout
      description: What the body leaves out comes from the cluster's update settings. During another rollout it is queued, in place of any that was queued. A version other than update.version stops automatic updates until update changes.
      tags: [Rollouts]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutStart"}
            example: {version: 2.5.0, canary: 1}
      responses:
        "202":
          description: Stored; the coordinator carries it out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/rollout/pause:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: pauseRollout
      summary: Pause the rollout
      description: A drain is cancelled; an installation and its soak finish.
      tags: [Rollouts]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "202":
          description: Stored; the coordinator carries it out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/rollout/resume:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: resumeRollout
      summary: Resume the rollout
      description: Also after the pause that follows the canaries.
      tags: [Rollouts]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "202":
          description: Stored; the coordinator carries it out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/rollout/skip:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: skipRollout
      summary: Leave a Director out of the rollout
      description: Its step is cancelled. If its sidecar does not answer, the rollout goes on without it after 15 s.
      tags: [Rollouts]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutSkip"}
            example: {director: north-3}
      responses:
        "202":
          description: Stored; the coordinator carries it out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/rollout/abort:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: abortRollout
      summary: Abort the rollout
      description: The current Director goes back; those that are done keep the new version. A queued rollout is dropped.
      tags: [Rollouts]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "202":
          description: Stored; the coordinator carries it out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /clusters/{name}/rollout/undo:
    parameters:
      - {$ref: "#/components/parameters/Cluster"}
    post:
      operationId: undoRollout
      summary: Undo the latest rollout
      description: All its Directors go back, one at a time; also after its end. A queued rollout is dropped.
      tags: [Rollouts]
      x-permissions: [CLUSTER_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "202":
          description: Stored; the coordinator carries it out
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /device-accounts:
    get:
      operationId: listDeviceAccounts
      summary: What each Device has sent
      description: |
        An item for each listener and source address, with the registered Device that has this `address`, if any; and one for each
        registered Device that has sent nothing. An account is that of the live gateway which hears the Device, or heard it last, since
        that gateway's start. Without the store, only the gateway that answers counts.
      tags: [Devices]
      x-permissions: [DEVICE_READ]
      parameters:
        - {$ref: "#/components/parameters/AccountSearch"}
        - {$ref: "#/components/parameters/AccountState"}
        - {$ref: "#/components/parameters/AccountDevice"}
        - {$ref: "#/components/parameters/AccountListener"}
        - {$ref: "#/components/parameters/AccountCluster"}
        - {$ref: "#/components/parameters/AccountDirector"}
        - {$ref: "#/components/parameters/AccountSort"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Silent ones first; then by name, and those without one by address
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeviceAccounts"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /read-devices:
    post:
      operationId: readDevices
      summary: Read a table of Devices from a text
      description: Takes CSV, as `usher import devices` does, and changes nothing. The import checks the values.
      tags: [Devices]
      x-permissions: [DEVICE_CREATE]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false, required: [text], properties: {text: {type: string}}}
            example: {text: "name,type,address\nswitch-1,switch,10.1.0.9"}
      responses:
        "200":
          description: The rows, and the lines that are none
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeviceTable"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /import-devices:
    post:
      operationId: importDevices
      summary: Create or update several Devices
      description: Imports all or none. A Device that exists with other values is updated, which needs DEVICE_UPDATE.
      tags: [Devices]
      x-permissions: [DEVICE_CREATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DeviceImport"}
            example: {devices: [{name: switch-1, type: switch, address: 10.1.0.9}]}
      responses:
        "200":
          description: How many were new, and how many had other values
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DevicesImported"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /devices:
    get:
      operationId: listDevices
      summary: All Devices
      tags: [Devices]
      x-permissions: [DEVICE_READ]
      parameters:
        - {$ref: "#/components/parameters/DeviceCluster"}
        - {$ref: "#/components/parameters/DeviceDirector"}
        - {$ref: "#/components/parameters/Search"}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/Limit"}
      responses:
        "200":
          description: Sorted by name
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Devices"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
    post:
      operationId: createDevice
      summary: Create a Device
      tags: [Devices]
      x-permissions: [DEVICE_CREATE]
      parameters:
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DeviceCreate"}
            example: {name: firewall-7, type: firewall, cluster: eu-north}
      responses:
        "201":
          description: The new Device
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
            Location: {$ref: "#/components/headers/Location"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Device"}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /devices/{name}:
    parameters:
      - {$ref: "#/components/parameters/Device"}
    get:
      operationId: getDevice
      summary: One Device
      tags: [Devices]
      x-permissions: [DEVICE_READ]
      responses:
        "200":
          description: The Device
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Device"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
    patch:
      operationId: updateDevice
      summary: Change a Device
      tags: [Devices]
      x-permissions: [DEVICE_UPDATE]
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/DryRun"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DeviceUpdate"}
            example: {type: router, cluster: null}
      responses:
        "200":
          description: The Device after the change
          headers:
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Device"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/MediaType"}
        "422": {$ref: "#/components/responses/Invalid"}
        "428": {$ref: "#/components/responses/NoRevision"}
        "503": {$ref: "#/components/responses/Unavailable"}
    delete:
      operationId: deleteDevice
      summary: Delete a Device
      tags: [Devices]
      x-permissions: [DEVICE_DELETE]
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/DryRun"}
      responses:
        "204": {description: Deleted}
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DryRun"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Stale"}
        "428": {$ref: "#/components/responses/NoRevision"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: An API token from the configuration file}
    session: {type: apiKey, in: cookie, name: usher_session, description: "With TLS the name of the cookie is __Host-usher_session"}
  headers:
    ETag: {description: "The revision, as in \"7\"", schema: {type: string}}
    Location: {description: Path of the new object, schema: {type: string}}
  parameters:
    TrafficGateways:
      name: gateways
      in: query
      description: "`all` gives the sum of all gateways on the store, which is about 10 s behind; its latencies are the highest of any gateway"
      schema: {enum: [this, all], default: this}
    TapId: {name: id, in: path, required: true, description: The id of a tap, schema: {type: string}}
    TapSource: {name: source, in: query, description: "An address, range or CIDR block", schema: {type: string}}
    TapDevice: {name: device, in: query, description: "The name of a Device, in place of source", schema: {type: string}}
    TapListener: {name: listener, in: query, description: "The name of a listener", schema: {type: string}}
    TapToken: {name: token, in: query, description: "A token's id or name", schema: {type: string}}
    TapRefused: {name: refused, in: query, description: "Only what was not accepted", schema: {type: boolean}}
    TapContains: {name: contains, in: query, description: "A plain substring of a message, or of a request's line", schema: {type: string, maxLength: 200}}
    TapCount: {name: count, in: query, description: "After how many events it ends", schema: {type: integer, minimum: 1, maximum: 1000000, default: 20}}
    TapSeconds: {name: seconds, in: query, description: "After how long it ends", schema: {type: integer, minimum: 1, maximum: 3600, default: 60}}
    ExplainScope: {name: scope, in: query, description: "recent is live and ended ones; refused is those that ended with a cause", schema: {enum: [hypothetical, live, recent, refused]}}
    ExplainRequestId: {name: request_id, in: query, description: As in X-Request-Id and the access log, schema: {type: string}}
    ExplainListener: {name: listener, in: query, description: Required for a hypothetical exchange if there are several, schema: {type: string}}
    ExplainSource: {name: source, in: query, description: The IP address of the client, schema: {type: string}}
    ExplainHost: {name: host, in: query, description: "Of a hypothetical exchange: its host, or its TLS server name", schema: {type: string}}
    ExplainMethod: {name: method, in: query, description: Of a hypothetical request, schema: {type: string, default: POST}}
    ExplainPath: {name: path, in: query, description: Of a hypothetical request, schema: {type: string, default: /}}
    ExplainHeaders: {name: headers, in: query, description: "Of a hypothetical request: one line `name: value` for each", schema: {type: string}}
    ExplainResource: {name: resource, in: query, description: "Of a hypothetical OTLP export: the attributes of one resource, one line `NAME=VALUE` for each. An array or a map is written in JSON. The default path is then the first of OTLP that has a route: traces, logs or metrics.", schema: {type: string}}
    ExplainTraceId: {name: trace_id, in: query, description: "Of a hypothetical trace export: the id of one trace, in hexadecimal. The default path is then /v1/traces.", schema: {type: string}}
    ExplainToken: {name: token, in: query, description: "The id or name of an access token, never its value", schema: {type: string}}
    Director: {name: name, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: director-4}
    Member: {name: name, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, description: A Director in a cluster, example: director-1}
    Cluster: {name: name, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: eu-north}
    Device: {name: name, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: firewall-7}
    Names: {name: names, in: query, schema: {type: string}, description: "At most 100 names, separated by commas"}
    ActivityId: {name: id, in: path, required: true, schema: {type: integer}}
    TokenId: {name: id, in: path, required: true, schema: {type: string}}
    IfMatch: {name: If-Match, in: header, required: true, schema: {type: string}, description: ETag of the object as it was last read}
    IfMatchOptional: {name: If-Match, in: header, schema: {type: string}, description: ETag that the object must still have}
    DryRun: {name: dry_run, in: query, schema: {type: boolean, default: false}, description: Only show what would change}
    Cursor: {name: cursor, in: query, schema: {type: string}, description: next_cursor of the previous page}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
    TargetList: {name: list, in: query, schema: {enum: [allow, deny]}, description: "The list that the sources are for. With allow, a column of denials is refused"}
    ExportFormat: {name: format, in: query, description: JSON Lines or CSV, schema: {enum: [jsonl, csv], default: jsonl}}
    ActivityLimit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
    Search: {name: search, in: query, schema: {type: string, maxLength: 64}, description: "Part of the name, in any case"}
    Enabled: {name: status, in: query, schema: {enum: [enabled, disabled]}}
    Connection: {name: connection, in: query, schema: {enum: [connected, not_connected]}}
    Ticks: {name: ticks, in: query, schema: {type: boolean, default: false}, description: "Also send the event tick, without an id, at once and every second"}
    User: {name: user, in: query, schema: {type: string}, description: "The whole e-mail address, in any case. A page may then have fewer entries than limit although more follow"}
    DirectorCluster: {name: cluster, in: query, schema: {type: string}, description: "Only the Directors of this cluster"}
    DirectorGateways: {name: gateways, in: query, schema: {enum: [this, all], default: this}, description: "`all` adds the fields of DirectorTotal to Directors in clusters"}
    InstallationType: {name: installation_type, in: query, schema: {enum: [standalone, cluster]}, description: "Only those outside or inside clusters"}
    CandidateSort: {name: sort, in: query, schema: {enum: [name, selectable], default: name}, description: "With selectable, those come first, and Directors in a cluster last"}
    ClusterView: {name: view, in: query, schema: {enum: [full, summary], default: full}, description: "With summary, each item is a ClusterSummary"}
    OverviewHistory: {name: history, in: query, description: Adds the history of each listener, schema: {enum: [15m, 1d]}}
    ClusterHistory: {name: history, in: query, description: "Adds `day`, the cluster's total in the last day", schema: {enum: [1d]}}
    MapGateway: {name: gateway, in: query, description: The name of the one running gateway whose traffic is shown, schema: {type: string}}
    MapLimit: {name: limit, in: query, description: "The most listeners, and the most clusters, that are not folded", schema: {type: integer, minimum: 1, maximum: 30, default: 30}}
    MapIdle: {name: idle, in: query, description: Whether listeners without traffic in the last minute are shown or folded, schema: {enum: [shown, folded], default: folded}}
    MapShownListeners: {name: shown_listeners, in: query, description: "The listeners of the previous answer, in order and with commas between them. One then passes another only if it is in worse trouble, or twice as busy", schema: {type: string}}
    MapShownClusters: {name: shown_clusters, in: query, description: "The clusters of the previous answer, in order and with commas between them", schema: {type: string}}
    SearchText: {name: text, in: query, schema: {type: string, maxLength: 64}, description: "Part of a name, or one IP address"}
    SendersBy: {name: by, in: query, schema: {enum: [address, token, tenant], default: address}}
    SendersSort: {name: sort, in: query, schema: {enum: [count, bytes, refused], default: count}}
    SendersLimit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 50, default: 50}}
    AccountSort: {name: sort, in: query, description: "The highest first; a row whose figure changes can be on two pages or on none", schema: {enum: [rate, byte_rate, messages, bytes, last_seen]}}
    AccountSearch: {name: search, in: query, schema: {type: string, maxLength: 64}, description: Part of the name or of the address}
    AccountState: {name: state, in: query, schema: {enum: [active, silent, not_seen]}}
    AccountDevice: {name: device, in: query, schema: {type: string}, description: Those of the registered Device with this name}
    AccountListener: {name: listener, in: query, schema: {type: string}, description: Those at this listener}
    AccountCluster: {name: cluster, in: query, schema: {type: string}, description: Those that send to this cluster or are assigned to it}
    AccountDirector: {name: director, in: query, schema: {type: string}, description: Those that send to this Director or are assigned to it}
    IncidentCluster: {name: cluster, in: query, schema: {type: string}, description: Those that concern this cluster}
    AffectedSender: {name: sender, in: query, schema: {type: string}, description: "Those that name this address, range, CIDR block or registered Device. Needs DEVICE_READ"}
    DeviceCluster: {name: cluster, in: query, schema: {type: string}, description: "Those assigned to this cluster or its Directors, which block its deletion"}
    DeviceDirector: {name: director, in: query, schema: {type: string}, description: "Those assigned to this Director"}
    ListType: {name: type, in: query, schema: {$ref: "#/components/schemas/Type"}}
    ListSort: {name: sort, in: query, schema: {enum: [name, attention], default: name}, description: "With attention by severity, then by name; an item whose severity changes between two pages may be missed or repeated"}
    ConditionState: {name: state, in: query, schema: {$ref: "#/components/schemas/ConditionState"}}
    Attention: {name: attention, in: query, schema: {type: boolean, default: false}, description: "Only those with the severity error or warning"}
    OwnershipType: {name: type, in: query, schema: {$ref: "#/components/schemas/Type"}, description: Type of the new cluster}
    Action: {name: action, in: query, schema: {type: string}, example: UpdatedCluster}
    ObjectType: {name: object_type, in: query, schema: {enum: [Cluster, Director, Device, User]}}
    Object: {name: object, in: query, schema: {type: string}, description: Name of the object}
    Text: {name: text, in: query, schema: {type: string}, description: "Part of the description, the object or the user, in any case. A page may then have fewer entries than limit although more follow"}
    From: {name: from, in: query, schema: {type: string, format: date-time}, description: Only entries from this time on}
    Until: {name: until, in: query, schema: {type: string, format: date-time}, description: Only entries before this time}
  responses:
    BadRequest: {description: "The request is malformed", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    Unauthorized: {description: "Authentication is missing or invalid", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    Forbidden: {description: "The caller lacks the permission, or the request may come from another site", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    NotFound: {description: "No object has that name", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    Conflict: {description: "The request conflicts with the current state", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    Stale: {description: "The object was changed in the meantime; the ETag header has its current revision", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    TooLarge: {description: "The body is too large", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    MediaType: {description: "The body is not JSON", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    Invalid: {description: "The body breaks a rule", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    NoRevision: {description: "If-Match is missing", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    Patience: {description: "Too many attempts; Retry-After says how long to wait", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
    Unavailable: {description: "The store is unreachable, or this gateway is overloaded", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
  # The gateway adds the keys of settings from their declarations when it serves this document.
  schemas:
    Name: {type: string, minLength: 1, maxLength: 64, pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"}
    NewName:
      type: string
      description: Name of a new Director or cluster; must differ from existing names by more than upper and lower case
      minLength: 3
      maxLength: 64
      pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"
    Type: {enum: [managed, self_managed, pool], description: "Whether the gateway (managed) or the operator (self_managed) configures the sidecars. A pool has none; a Director of that type exists only as a member of its pool"}
    Time: {type: string, format: date-time}
    Tap:
      type: object
      required: [id, gateway, watches, known]
      properties:
        id: {type: string}
        gateway: {type: string}
        watches: {type: string, description: The filter in words}
        known: {type: array, items: {type: string}, description: Sentences on what the selected senders did earlier}
    TapEvents:
      type: object
      required: [items, skipped, unsearched, ended]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/TapEvent"}}
        skipped: {type: integer, description: Events above the tap's rate or queue so far}
        unsearched: {type: integer, description: Events that were not searched for the substring so far}
        ended: {enum: [count, time, unread, turned_off, closed, null]}
    TapEvent:
      type: object
      required: [kind, seen_at, listener, source]
      properties:
        kind: {enum: [message, incomplete, discarded, request, connection]}
        seen_at: {$ref: "#/components/schemas/Time"}
        listener: {type: string}
        source: {type: string}
        token: {type: [string, "null"]}
        cluster: {type: [string, "null"]}
        service: {type: [string, "null"]}
        director: {type: [string, "null"]}
        cause: {type: [string, "null"]}
        detail: {type: [string, "null"]}
        framing: {type: [string, "null"]}
        content_type: {type: [string, "null"]}
        content_encoding: {type: [string, "null"]}
        director_error: {type: [string, "null"]}
        bytes: {type: integer}
        text: {type: [string, "null"], description: 'The first 2 KiB, with `\xNN` for a byte that is no character'}
        hex: {type: [string, "null"], description: The same of binary data}
        line: {type: string, description: The access log's line of a request or connection}
    OptionalTime: {type: [string, "null"], format: date-time}
    Port: {type: integer, minimum: 1, maximum: 65535}
    Services:
      type: object
      description: Data ports by name
      additionalProperties: {$ref: "#/components/schemas/Port"}
    Problem:
      type: object
      description: RFC 9457
      required: [type, title, status, code, detail]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        code: {type: string, description: For programs; stable}
        detail: {type: string, description: For people}
        errors: {type: array, items: {$ref: "#/components/schemas/Fault"}}
    Fault:
      type: object
      required: [pointer, code, detail]
      properties:
        pointer: {type: string, description: A JSON pointer into the body}
        code: {type: string}
        detail: {type: string}
    DryRun:
      type: object
      required: [dry_run, changed]
      properties:
        dry_run: {const: true}
        changed: {type: boolean}
        lockout: {$ref: "#/components/schemas/Lockout"}
    Lockout:
      description: Whom the change would lock out, at all gateways. Only a dry run of a change that can refuse senders has it
      type: object
      readOnly: true
      required: [count, recent_count, complete, since, gateways, unanswered_gateways, detail, notes]
      properties:
        count: {type: integer, description: "Remembered senders that are admitted now and would be refused. A sender is an address with a token, or none, at a listener"}
        recent_count: {type: integer, description: Those of them that were served in the last minute}
        complete: {type: boolean, description: "False if a gateway did not answer, or could not judge or remember some senders, or if a changed key is not judged. A count of 0 then means unknown"}
        senders_judged: {type: boolean, description: "As `complete`, apart from changed keys that are not judged. The first `notes` name those keys"}
        since: {type: [string, "null"], format: date-time, description: When the shortest memory of a gateway begins; null if all remember a whole day}
        gateways: {type: array, items: {type: string}, description: Those that answered}
        unanswered_gateways: {type: array, items: {type: string}}
        detail: {type: string}
        notes: {type: array, items: {type: string}, description: A sentence for each thing that is not known}
        senders:
          description: The 500 busiest; absent without DEVICE_READ
          type: array
          items:
            type: object
            required: [address, listener, token, rate, unit, idle_seconds, cause, device]
            properties:
              address: {type: string}
              listener: {type: string}
              token: {type: [string, "null"], description: Its name; null also without CLUSTER_READ}
              rate: {type: number, description: In its unit a second}
              unit: {enum: [requests, messages, bytes]}
              idle_seconds: {type: integer}
              cause: {type: string}
              missing_service: {type: [string, "null"], description: The service that the sender's cluster would lack}
              device: {type: [string, "null"]}
    Status:
      type: object
      required: [name, version, started_at, uptime_seconds, ready, checks, clusters, directors_up, directors_down]
      properties:
        name: {type: string}
        version: {type: string}
        started_at: {$ref: "#/components/schemas/Time"}
        uptime_seconds: {type: integer}
        ready: {type: boolean}
        checks: {type: object, additionalProperties: {type: boolean}}
        attention:
          description: How many have the severity error or warning; null without the permission to read them
          type: object
          required: [clusters, directors]
          properties: {clusters: {type: [integer, "null"]}, directors: {type: [integer, "null"]}}
        listeners:
          type: array
          items:
            type: object
            required: [name, protocol, host, port, tls, clusters]
            properties:
              name: {$ref: "#/components/schemas/Name"}
              protocol: {enum: [http, tcp, udp]}
              host: {type: string, description: "As configured, so it may be a wildcard address"}
              port: {type: integer}
              tls: {type: boolean}
              clusters: {type: array, items: {type: string}, description: Those that its routes name; empty without CLUSTER_READ}
        certificates:
          description: Those in this gateway's own files, the one that expires first at the top
          type: array
          items:
            type: object
            required: [file, not_after, expired]
            properties:
              file: {type: string}
              not_after: {$ref: "#/components/schemas/Time"}
              expired: {type: boolean}
        configuration:
          description: When the active configuration was loaded, and why a later reload failed
          type: object
          properties:
            loaded_at: {$ref: "#/components/schemas/Time"}
            reload_problem: {type: [string, "null"]}
        routes_to_unknown_clusters:
          description: Requests on these routes get 503 with the code unknown_cluster
          type: array
          items:
            type: object
            required: [listener, cluster]
            properties:
              listener: {$ref: "#/components/schemas/Name"}
              cluster: {$ref: "#/components/schemas/Name"}
        store:
          type: [object, "null"]
          properties:
            reachable: {type: boolean}
            since: {$ref: "#/components/schemas/Time", description: "Since when the store is reachable, or unreachable"}
            problem: {type: string}
            copy_age_seconds: {type: [integer, "null"]}
            rows_not_understood: {type: integer, description: Stored rows with values that this version cannot read; allow-lists and revocations apply all the same}
            not_understood: {type: array, items: {type: string}, description: "Table, key and problem of the first 20 that the caller may read"}
            restored_at:
              type: [string, "null"]
              format: date-time
              description: When this gateway last noticed that a backup was restored; null if it has not since its start
    ExclusionReason:
      description: Why a Director does not get an exchange; null if it can
      enum: [disabled, draining, withdrawn, not_checked, unhealthy, no_service, already_tried, ejected, no_http2, circuit_open, weight_zero, other_zone, rebalancing, hash_load_limit, slow, refusing, other_channel, other_trace, other_session, other_resource, null]
    Explanation:
      type: object
      description: Its other keys are those of the access log
      required: [kind, time, listener, source, protocol, cause, stages, directors]
      properties:
        kind: {enum: [hypothetical, live, ended]}
        time: {$ref: "#/components/schemas/Time"}
        cause: {type: [string, "null"], description: "The same code as in the response, the access log and usher_refused_total"}
        stages:
          type: array
          items:
            type: object
            required: [stage, verdict, cause, detail]
            properties:
              stage: {enum: [connection, tls, request, route, allow_list, token, rate_limit, director, relay]}
              verdict: {enum: [passed, refused, not_reached]}
              cause: {type: [string, "null"]}
              detail: {type: string}
        directors:
          type: array
          description: Those of its last choice; empty if there was none
          items:
            type: object
            required: [name, verdict, weight, reason, detail, until]
            properties:
              name: {$ref: "#/components/schemas/Name"}
              verdict: {enum: [chosen, candidate, excluded]}
              weight: {type: integer, description: The weight in force}
              reason: {$ref: "#/components/schemas/ExclusionReason"}
              detail: {type: string}
              until: {$ref: "#/components/schemas/OptionalTime"}
    LinkOffer:
      type: object
      additionalProperties: false
      required: [enabled, passwords]
      properties:
        enabled: {type: boolean}
        passwords: {type: boolean, description: Whether anybody can log in with a password}
    LinkLogin:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, writeOnly: true, description: What follows `link=` in the link}
    LinkSession:
      type: object
      additionalProperties: false
      required: [token]
      properties:
        token: {type: string, description: A bearer token that stands for the session's cookie}
    OidcOffer:
      type: object
      additionalProperties: false
      required: [enabled]
      properties:
        enabled: {type: boolean}
    OidcStart:
      type: object
      additionalProperties: false
      properties:
        callback_port: {type: integer, minimum: 1, maximum: 65535, description: The console passes the provider's response on to this port of 127.0.0.1}
    OidcStarted:
      type: object
      additionalProperties: false
      required: [url, state, verifier]
      properties:
        url: {type: string}
        state: {type: string, description: The provider's response repeats it}
        verifier: {type: string, description: The secret that finishes this login}
    OidcFinish:
      type: object
      additionalProperties: false
      required: [response, verifier]
      properties:
        response: {type: string, writeOnly: true, description: The query with which the provider sent the browser back}
        verifier: {type: string, writeOnly: true}
    Login:
      type: object
      additionalProperties: false
      required: [email, password]
      properties:
        email: {type: string, maxLength: 320}
        password: {type: string, maxLength: 1024, writeOnly: true}
    Session:
      type: object
      required: [email, permissions, csrf, expires_at]
      properties:
        email: {type: string}
        permissions: {type: array, items: {type: string}}
        csrf: {type: string, description: Send it with each change as X-CSRF-Token}
        expires_at: {$ref: "#/components/schemas/Time"}
    SessionOwner:
      type: object
      additionalProperties: false
      required: [email]
      properties:
        email: {type: string, maxLength: 320, description: "The user as the activity log names them, in any case"}
    EndedSessions:
      type: object
      required: [email, sessions, gateways, other_users, tokens, tokens_complete]
      properties:
        email: {type: string}
        sessions: {type: integer, description: How many were ended}
        gateways: {type: string, enum: [all, this], description: "All that share the store; without a store, this one"}
        other_users: {type: array, items: {type: string}, description: Up to 100 users who still have a session}
        tokens:
          type: array
          description: The valid access tokens that the user created, imported or rotated. They stay valid.
          items:
            type: object
            required: [cluster, name, id, created_at]
            properties:
              cluster: {type: string}
              name: {type: string}
              id: {type: string}
              created_at: {$ref: "#/components/schemas/Time"}
        tokens_complete: {type: boolean, description: "False without CLUSTER_READ, after an import of a list, and if the activity log is too long for one search"}
    ConditionState:
      anyOf:
        - {description: Of a Director, enum: [healthy, slow, connected, requests_failing, starting, down, not_connected, never_connected, draining, drained, updating, rolled_back, outdated_configuration, duplicate_sidecar, disabled]}
        - {description: Of a cluster, enum: [healthy, requests_failing, losing, refusing, holding, spooling, on_fallback, service_missing, forming, degraded, slow, no_quorum, down, updating, update_paused, update_waiting, update_failed, outdated_configuration, duplicate_sidecar, certificate_expiring, token_expiring, no_valid_token, disabled]}
    Condition:
      type: object
      description: Whether it needs an operator, as this gateway sees it
      required: [state, severity, reason, since]
      properties:
        state: {$ref: "#/components/schemas/ConditionState"}
        severity: {enum: [error, warning, active, ok, inactive], description: The first two need an operator}
        reason: {type: [string, "null"], description: For people; null if ok}
        since: {$ref: "#/components/schemas/OptionalTime", description: Null if this gateway does not know}
    ClusterSummary:
      type: object
      description: These fields of a Cluster and no others
      required: [name, type, enabled, source, revision, condition, directors_up, directors_down, cluster_update_status, directors]
      maxProperties: 11
      properties:
        discovery: {type: object, description: Only for a pool with `discover`}
        condition: {$ref: "#/components/schemas/Condition"}
        directors: {type: array, items: {type: object, required: [name, state, condition, version, scheduled_version]}}
    Item:
      type: object
      description: A Director as part of a cluster
      required: [name, connection, state, condition, enabled]
      properties:
        condition: {$ref: "#/components/schemas/Condition"}
        name: {$ref: "#/components/schemas/Name"}
        address: {type: [string, "null"]}
        port: {type: [integer, "null"]}
        weight: {type: [integer, "null"], description: As configured}
        enabled_itself: {type: boolean, description: Only in a disabled pool; whether it will be enabled with the pool}
        rotation:
          type: [object, "null"]
          description: Whether this gateway gives it new exchanges now; null for a standalone Director
          required: [weight, reason, detail, until]
          properties:
            weight: {type: integer, description: The weight in force; 0 while it gets none}
            reason: {$ref: "#/components/schemas/ExclusionReason", description: "With a weight above 0, it is about the one service that detail names"}
            detail: {type: string}
            until: {$ref: "#/components/schemas/OptionalTime", description: "When an ejection ends at the earliest, or a slow start ends"}
        services: {$ref: "#/components/schemas/Services"}
        connection: {enum: [connected, not_connected]}
        state: {type: string}
        enabled: {type: boolean}
        version: {type: [string, "null"]}
        scheduled_version: {type: [string, "null"], description: The version that a running or scheduled rollout is going to give it}
        config_revision: {type: [integer, "null"], description: Revision of the configuration that its sidecar runs}
        drift: {type: [boolean, "null"], description: Whether that differs from the revision it should run}
        in_flight: {type: integer}
        deadline: {$ref: "#/components/schemas/OptionalTime"}
        health: {type: [object, "null"], description: "By the checks of this gateway; `checks_passed` counts those since the last one that failed"}
        sidecar: {type: [object, "null"]}
        # keys of cluster.directors
    Director:
      allOf:
        - $ref: "#/components/schemas/Item"
        - $ref: "#/components/schemas/DirectorTotal"
        - type: object
          required: [type, installation_type, cluster, configured, source]
          properties:
            type: {$ref: "#/components/schemas/Type"}
            installation_type: {enum: [standalone, cluster]}
            cluster: {type: [string, "null"]}
            configured: {type: boolean}
            source: {enum: [api, yaml, discovery]}
            revision: {type: [integer, "null"]}
            created_at: {$ref: "#/components/schemas/OptionalTime"}
    NewDirector:
      allOf:
        - $ref: "#/components/schemas/Director"
        - type: object
          required: [enrolment_key, setup]
          properties:
            enrolment_key: {type: string}
            note: {type: string}
            setup: {$ref: "#/components/schemas/SidecarSetup"}
    EnrolmentKey:
      type: object
      required: [director, enrolment_key, setup]
      properties:
        director: {$ref: "#/components/schemas/Name"}
        enrolment_key: {type: string}
        note: {type: string}
        setup: {$ref: "#/components/schemas/SidecarSetup"}
    SidecarSetup:
      type: object
      required: [commands, gateways, ca, problem]
      properties:
        commands:
          type: [string, "null"]
          description: >-
            For a POSIX shell on the Director's machine, with `usher` on its path; as secret as the key in them. They
            write the folder `sidecars/NAME`, where an existing `sidecar.yaml` is kept, and start or restart the sidecar
            in the background.
        gateways: {type: array, items: {type: string}, description: "Where sidecars connect, as host:port."}
        ca: {type: [string, "null"], description: "PEM: the roots that `control.tls.cert_file` leads to."}
        problem: {type: [string, "null"], description: Why there are no commands.}
    DirectorUpdate:
      type: object
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Name"}
        type: {enum: [managed, self_managed], description: Who configures its sidecar}
        port: {$ref: "#/components/schemas/Port"}
        services: {$ref: "#/components/schemas/Services"}
        # keys of director
    DirectorCreate:
      allOf:
        - $ref: "#/components/schemas/DirectorUpdate"
        - {type: object, required: [name, type], properties: {name: {$ref: "#/components/schemas/NewName"}}}
    DrainOrder:
      type: object
      additionalProperties: false
      properties:
        timeout: {type: string, default: 60s, description: Requests still in flight after this time are cut; at most 24h}
        force: {type: boolean, default: false}
    Drained:
      allOf:
        - $ref: "#/components/schemas/DirectorTotal"
        - type: object
          required: [director, cluster, state, in_flight]
          properties:
            director: {$ref: "#/components/schemas/Name"}
            cluster: {$ref: "#/components/schemas/Name"}
            state: {type: string}
            in_flight: {type: integer}
            deadline: {$ref: "#/components/schemas/Time"}
            note: {type: string}
            already_drained: {type: boolean, description: Whether an operator had drained the Director before this drain}
            sidecar: {type: string}
    DirectorTotal:
      type: object
      description: A Director at all gateways, whereas `state` and `in_flight` are those of the process that answers. Present with `gateways=all`, and when one drained Director is asked for.
      properties:
        in_flight_total: {type: integer, description: "At all gateways that report, and at the processes that they replace. One that has not applied the drain yet counts as at least 1."}
        unreported_gateways: {type: array, items: {type: string}, description: "Those that are not in the total: starting, dead, or cut from the store"}
        shared_store: {type: boolean, description: Whether other gateways can use the store}
        store_unavailable: {type: boolean, description: Whether the reports of other gateways could not be read}
        gateways: {type: array, items: {$ref: "#/components/schemas/DirectorAtGateway"}, description: "Those that report, this one first"}
    DirectorAtGateway:
      type: object
      required: [id, name, age_ms, applied, in_flight, director]
      properties:
        id: {type: string, description: Differs for each process}
        name: {type: string}
        age_ms: {type: integer, description: The age of its report}
        applied: {type: boolean, description: "Whether it has the same operator's drain as this gateway, or none if this one has none"}
        in_flight: {type: integer}
        director:
          type: [object, "null"]
          description: Counted since the start of the process. Other gateways report this for an hour after a drain or undrain in the cluster, if they have the Director.
          required: [eligible, health, reason, requests, failures, faults, messages, carriers, answers]
          properties:
            eligible: {type: boolean, description: "Whether it is neither drained, disabled nor withdrawn by its sidecar"}
            health: {type: string, description: "healthy, slow, unhealthy, ejected or unknown"}
            reason: {type: string}
            requests: {type: integer}
            failures: {type: integer}
            faults: {type: integer, description: The failures that count against the Director}
            messages: {type: integer, description: "Syslog messages and datagrams that were written to the Director for the first time"}
            carriers: {type: integer, description: "How many of `requests` were connections, sessions and exports that carried those messages"}
            answers:
              type: object
              description: For each service
              additionalProperties:
                type: object
                required: [requests, unanswered, waiting, faults]
                properties:
                  requests: {type: integer}
                  unanswered: {type: integer}
                  waiting: {type: integer}
                  faults: {type: integer}
                  refusals: {type: integer, description: "How many of `faults` were answers that a full collector gives, such as 503"}
    Candidate:
      type: object
      required: [name, type, connection, selectable, reasons]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        type: {$ref: "#/components/schemas/Type"}
        connection: {enum: [connected, not_connected]}
        address: {type: [string, "null"]}
        port: {type: [integer, "null"]}
        version: {type: [string, "null"]}
        selectable: {type: boolean}
        reasons:
          type: array
          items: {type: object, required: [code, detail], properties: {code: {type: string}, detail: {type: string}}}
    Restriction:
      type: object
      additionalProperties: false
      properties:
        dry_run: {type: boolean, readOnly: true}
        changed: {type: boolean, readOnly: true}
        lockout: {$ref: "#/components/schemas/Lockout"}
        warnings: {type: array, items: {$ref: "#/components/schemas/Fault"}, readOnly: true}
        sources_file: {$ref: "#/components/schemas/SourceFile"}
        # keys of cluster.access.restriction
    SourceFile:
      type: object
      description: A file with further sources. Only a cluster of the gateway's own file can have one
      readOnly: true
      required: [path, count]
      properties:
        path: {type: string}
        count: {type: integer, description: How many of its sources are in force}
    Access:
      type: object
      additionalProperties: false
      properties:
        restriction: {$ref: "#/components/schemas/Restriction"}
        deny_file: {$ref: "#/components/schemas/SourceFile"}
        tokens:
          type: object
          additionalProperties: false
          properties:
            # keys of cluster.access.tokens
        # keys of cluster.access
    Balancing:
      type: object
      description: A response has every key with the value in force; a request replaces the whole section
      additionalProperties: false
      properties:
        # keys and defaults of cluster.balancing
    Health:
      type: object
      description: A response has every key with the value in force; a request replaces the whole section
      additionalProperties: false
      properties:
        # keys and defaults of cluster.health
    Retry:
      type: object
      description: A response has every key with the value in force; a request replaces the whole section
      additionalProperties: false
      properties:
        # keys and defaults of cluster.retry
    Discover:
      type: [object, "null"]
      description: How a pool finds its Directors in DNS, in place of `directors`; a request replaces the whole section
      additionalProperties: false
      properties:
        # keys and defaults of cluster.discover
    Update:
      type: [object, "null"]
      description: Rolling updates, which bring one Director at a time to `version`
      additionalProperties: false
      required: [mode, method, version]
      properties:
        # keys and defaults of cluster.update
    ServiceSettings:
      type: [object, "null"]
      description: How gateways speak to the services of the Directors, by the names of the services. The defaults apply to those that are not listed.
      additionalProperties:
        type: object
        additionalProperties: false
        properties:
          tls:
            type: object
            additionalProperties: false
            properties:
              # keys and defaults of cluster.services.tls
          # keys and defaults of cluster.services
    Cluster:
      type: object
      required: [name, type, port, enabled, source, revision, drift, directors, directors_up, directors_down, quorum, tls, access, services, update, condition]
      properties:
        condition: {$ref: "#/components/schemas/Condition"}
        name: {$ref: "#/components/schemas/Name"}
        type: {$ref: "#/components/schemas/Type"}
        port: {type: integer, minimum: 0, maximum: 65535, description: The coordination port; 0 for a pool}
        source: {enum: [api, yaml]}
        revision: {type: integer}
        config_revision: {type: [integer, "null"], description: Revision of the configuration that its sidecars should run}
        drift: {type: [boolean, "null"], description: Whether a sidecar runs another revision}
        directors: {type: array, items: {$ref: "#/components/schemas/Item"}}
        directors_up: {type: integer}
        directors_down: {type: integer}
        quorum:
          type: object
          required: [have, need, ok, forming]
          properties:
            have: {type: integer}
            need: {type: integer, description: 0 for a pool}
            ok: {type: boolean}
            forming: {type: boolean, description: Whether this gateway has not seen a majority yet}
        roster: {type: [object, "null"]}
        discover: {$ref: "#/components/schemas/Discover"}
        discovery:
          type: [object, "null"]
          description: What DNS last answered this gateway; null without `discover`
          required: [state, problem, name, answered_at, addresses, ignored]
          properties:
            state: {enum: [pending, ok, failing]}
            problem: {type: [string, "null"], description: Why the last look-up failed}
            name: {type: [string, "null"], description: The full name that had the last good answer}
            answered_at: {$ref: "#/components/schemas/OptionalTime"}
            addresses: {type: array, items: {type: string}, description: Those of that answer that are in use}
            ignored: {type: integer, description: How many further addresses it had}
        leaving:
          type: array
          description: Directors that were removed from the cluster, and that this gateway has not drained yet
          items:
            type: object
            required: [name, address, in_flight]
            properties:
              name: {$ref: "#/components/schemas/Name"}
              address: {type: string}
              in_flight: {type: integer}
        tls:
          type: object
          required: [enabled, certificate, not_after, private_key_set]
          properties:
            enabled: {type: boolean}
            certificate: {type: [string, "null"]}
            ca: {type: [string, "null"]}
            also_trusted: {type: [string, "null"]}
            not_after: {$ref: "#/components/schemas/OptionalTime"}
            private_key_set: {type: boolean}
        access: {$ref: "#/components/schemas/Access"}
        services: {$ref: "#/components/schemas/ServiceSettings"}
        update: {$ref: "#/components/schemas/Update"}
        planned_rollout: {$ref: "#/components/schemas/PlannedRollout"}
        cluster_update_status: {enum: [idle, scheduled, running, waiting, paused, rolling_back, completed, failed, aborted, undone], description: "The state of the latest rollout; scheduled if none runs and one is going to start"}
        created_at: {$ref: "#/components/schemas/OptionalTime"}
        balancing: {$ref: "#/components/schemas/Balancing"}
        health: {$ref: "#/components/schemas/Health"}
        retry: {$ref: "#/components/schemas/Retry"}
        # keys of cluster
    ClusterUpdate:
      type: object
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Name"}
        type: {$ref: "#/components/schemas/Type"}
        port: {$ref: "#/components/schemas/Port"}
        tls:
          type: object
          additionalProperties: false
          properties:
            also_trusted:
              type: [string, "null"]
              description: PEM of other certificates or CAs that peers may use too. To change a running cluster's key, trust the new one first, then use it and trust the old one, then trust only the new one; after each step wait until all Directors have the configuration.
            # keys of cluster.tls
        directors:
          type: array
          items:
            type: [object, string]
            description: In a pool with one service also `host:port`, or a URL, whose path becomes the service's `path_prefix`
            additionalProperties: false
            required: [name]
            properties:
              name: {$ref: "#/components/schemas/Name"}
              port: {$ref: "#/components/schemas/Port"}
              services: {$ref: "#/components/schemas/Services"}
              enabled: {type: boolean, description: "In a pool, whether it gets traffic. Otherwise only for an existing cluster: true enables a Director that was disabled when it joined"}
              # keys of cluster.directors
        access: {$ref: "#/components/schemas/Access"}
        services: {$ref: "#/components/schemas/ServiceSettings"}
        update: {$ref: "#/components/schemas/Update"}
        balancing: {$ref: "#/components/schemas/Balancing"}
        health: {$ref: "#/components/schemas/Health"}
        retry: {$ref: "#/components/schemas/Retry"}
        discover: {$ref: "#/components/schemas/Discover"}
        # keys of cluster
    ClusterCreate:
      allOf:
        - $ref: "#/components/schemas/ClusterUpdate"
        - {type: object, required: [name], properties: {name: {$ref: "#/components/schemas/NewName"}}}
    TokenCreate:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        # keys and defaults of token
    TokenChange:
      type: object
      additionalProperties: false
      properties:
        # keys of token_change
    TokenRotation:
      type: object
      additionalProperties: false
      properties:
        # keys and defaults of token_rotation
    TokenImport:
      type: object
      additionalProperties: false
      required: [tokens]
      properties:
        tokens: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/TokenCreate"}, description: Each needs a digest}
    TokensImported:
      type: object
      required: [imported, unchanged]
      properties:
        imported: {type: integer}
        unchanged: {type: integer}
        warnings: {type: array, items: {$ref: "#/components/schemas/Fault"}}
    Token:
      type: object
      required: [id, name, created_at, expires_at]
      properties:
        id: {type: string}
        name: {$ref: "#/components/schemas/Name"}
        created_at: {$ref: "#/components/schemas/OptionalTime"}
        expires_at: {$ref: "#/components/schemas/OptionalTime"}
        last_used_at: {$ref: "#/components/schemas/OptionalTime"}
        revoked_at: {$ref: "#/components/schemas/OptionalTime"}
        connections: {type: [integer, "null"], description: Open connections that use the token; for other gateways as reported within the last 15 s; null if unknown}
        listeners: {type: array, items: {type: string}}
        sources: {type: array, items: {type: string}}
        attributes: {type: object, additionalProperties: {type: string}}
        tenant_from: {type: string, description: The resource attribute that names the tenant; absent if there is none}
        tenants: {type: array, items: {type: string}, description: The tenants that it may name}
        also_in: {type: array, items: {type: string}, description: The further clusters that accept and list the token}
        cluster: {type: string, description: "Of a token with `also_in`: its own cluster"}
        bytes_per_second: {type: string, description: Absent if unlimited}
        requests: {type: [integer, "null"], description: "Requests, streams and TCP connections at all gateways; null if unknown"}
        bytes: {type: [integer, "null"], description: What they sent without headers; null if unknown}
        replaced_by: {type: string, description: "Of a rotated token: the id of its successor"}
        senders:
          type: array
          description: "Of a rotated token: up to 20 addresses that have used it, latest first"
          items: {type: object, properties: {address: {type: string}, last_seen_at: {$ref: "#/components/schemas/Time"}}}
        source: {enum: [api, yaml]}
    NewToken:
      allOf:
        - $ref: "#/components/schemas/Token"
        - type: object
          required: [value]
          properties:
            value: {type: string, description: Empty if the request had a digest}
            warnings: {type: array, items: {$ref: "#/components/schemas/Fault"}}
            replaces: {type: object, description: The rotated token, properties: {id: {type: string}, name: {type: string}, expires_at: {$ref: "#/components/schemas/Time"}}}
    Revoked:
      type: object
      required: [connections_closed, gateways_unreachable]
      properties:
        connections_closed: {type: integer}
        gateways_unreachable: {type: array, items: {type: string}}
    Gateway:
      type: object
      description: A gateway that is starting has only the required fields
      required: [id, name, self, state, last_seen_at]
      properties:
        id: {type: string, description: Tells two processes with one name apart}
        name: {type: string}
        self: {type: boolean, description: Whether it is the one that answers}
        state: {enum: [running, silent], description: "`silent`, which is shown as stale, after 10 s without a heartbeat in the store"}
        last_seen_at: {$ref: "#/components/schemas/Time"}
        version: {type: string}
        started_at: {$ref: "#/components/schemas/Time"}
        failed_checks: {type: array, items: {type: string}, description: The readiness checks that do not pass}
        reload_problem: {type: [string, "null"], description: Why a changed file is not in use}
        listeners: {type: array, items: {$ref: "#/components/schemas/GatewayListener"}}
        spools: {type: array, items: {$ref: "#/components/schemas/GatewaySpool"}, description: Also those whose listener is gone}
        verdict: {$ref: "#/components/schemas/GatewayVerdict"}
    GatewayVerdict:
      type: object
      required: [state, severity, text]
      properties:
        state: {$ref: "#/components/schemas/FindingState"}
        severity: {$ref: "#/components/schemas/FindingSeverity"}
        text: {type: string}
    FindingState: {enum: [losing, refusing, holding, spooling, on_fallback, directors_out, stale, upkeep, slowed, unchecked, all_delivered]}
    FindingSeverity: {enum: [error, warning, active, ok], description: "`active`: intended, over, or mending itself"}
    TrafficUnit: {enum: [requests, messages, connections]}
    Overview:
      type: object
      required: [state, severity, findings, listeners, gateways, stale_gateways, store_unavailable]
      properties:
        state: {$ref: "#/components/schemas/FindingState"}
        severity: {$ref: "#/components/schemas/FindingSeverity"}
        findings: {type: array, items: {$ref: "#/components/schemas/Finding"}, description: "1 to 100: those that go on, those that have ended, then notes. `state` and `severity` are those of the worst"}
        listeners: {type: array, items: {$ref: "#/components/schemas/OverviewListener"}}
        gateways: {type: array, items: {type: string}, description: "Those whose figures are included"}
        stale_gateways: {type: array, items: {type: string}}
        store_unavailable: {type: boolean, description: "Then only this gateway is included"}
    Finding:
      type: object
      required: [state, severity, text, cause, effect, next_step, rate, unit, seconds_until_full, listener, clusters, code, sender, director, ended, effect_of, quote, gateways, guidance]
      properties:
        state: {$ref: "#/components/schemas/FindingState"}
        severity: {$ref: "#/components/schemas/FindingSeverity"}
        text: {type: string, description: "Cause and effect, for people"}
        cause: {type: string}
        effect: {type: string}
        next_step: {type: string}
        rate: {type: number, description: "For one second"}
        unit: {$ref: "#/components/schemas/TrafficUnit"}
        seconds_until_full: {type: [integer, "null"]}
        listener: {type: [string, "null"]}
        clusters: {type: array, items: {type: string}}
        code: {type: [string, "null"], description: "A cause code; `status_` and a Director's status; or receive_buffer, possibly_lost, given_up, truncated, binary_gelf, channel_moved, copy_dropped, spans_rejected, records_rejected, not_split, abandoned, discarded, evicted, service_missing, spool_faulty or rollout_running; `aside_` and one of the first two while messages are being set aside, and set_aside while any are; for upkeep duplicate_sidecar, gateway_isolated, reload_rejected, list_ambiguous, senders_locked_out, certificate_changed, issuer_unavailable, token_expiring or certificate_expiring"}
        sender: {type: [string, "null"], description: "One that is affected; null without DEVICE_READ"}
        director: {type: [string, "null"]}
        ended: {type: boolean, description: "It happened in the last minute, and has stopped"}
        effect_of: {type: [string, "null"], description: "The `cause` of the finding that explains this one"}
        quote: {type: [string, "null"], description: "Up to 200 characters of an answer of `director`, or of any Director of a full cluster; untrusted text"}
        gateways: {type: array, items: {type: string}, description: "Those that find it; the figures of a problem are those of the first"}
        guidance: {$ref: "#/components/schemas/Guidance"}
    Guidance:
      type: object
      description: What the console shows of a finding. The gateway that answers adds it
      required: [cause, detail, advice, cluster, actions, runbook]
      properties:
        cause: {type: string, description: "The finding's cause, which is more exact where that is known"}
        detail: {type: string, description: "Who is affected, and by which list or change of the last day; may be empty"}
        advice: {type: string, description: "The next step for a user of the console; may be empty"}
        cluster: {type: [string, "null"], description: The cluster whose page helps}
        actions: {type: array, items: {$ref: "#/components/schemas/GuidanceAction"}, description: Those that mend the cause and that the user may take}
        runbook: {type: [string, "null"], description: "A path at the admin address, which leads into the gateway's manual"}
    GuidanceAction:
      type: object
      required: [kind, name]
      properties:
        kind: {enum: [revert, undrain, enable_director, enable_cluster, extend_token]}
        name: {type: string, description: The object that it changes}
        id: {type: string, description: "That of the activity entry, or of the token"}
    SearchResults:
      type: object
      required: [items, total, address]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/SearchResult"}}
        total: {type: integer, description: Also the results that are not listed}
        address: {type: [string, "null"], description: The text in its usual form if it is an address}
        age_seconds: {type: integer, description: The age of the store's copy while the store is unreachable}
    SearchResult:
      type: object
      required: [kind, name, detail, owner]
      properties:
        kind: {enum: [cluster, director, device, token, listener, list_entry, account, sender], description: "`list_entry` is the first entry of a list in force that contains the address. `account` is what it has sent as a Device, and `sender` its present rate of requests"}
        name: {type: string}
        detail: {type: string, description: For people}
        owner: {type: [string, "null"], description: "The cluster of a token or an entry, or the gateway of a listener"}
    Tenants:
      type: object
      required: [items, gateways, stale_gateways, store_unavailable]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/TenantRate"}, description: "Up to 20: those that are held back, then those with the most bytes"}
        gateways: {type: array, items: {type: string}, description: "Those whose figures are included"}
        stale_gateways: {type: array, items: {type: string}}
        store_unavailable: {type: boolean, description: "Then only this gateway is included"}
        age_seconds: {type: integer, description: The age of the store's copy while the store is unreachable}
    TenantRate:
      type: object
      required: [cluster, name, by_address, requests, bytes, refused, held_back]
      properties:
        cluster: {type: string}
        name: {type: string, description: "The attribute `tenant` of a token, or else its name; or an address"}
        by_address: {type: boolean, description: "It is a sender without a token, whose rates are not measured"}
        requests: {type: number, description: "In a second, with those that are refused"}
        bytes: {type: number, description: "In a second, for which a Director was chosen"}
        refused: {type: number, description: Requests in a second}
        held_back: {type: boolean, description: It exceeds its fair share of the full cluster}
    OverviewListener:
      type: object
      required: [name, unit, per_second, waiting, spooled]
      properties:
        name: {type: string}
        unit: {$ref: "#/components/schemas/TrafficUnit"}
        per_second: {$ref: "#/components/schemas/ListenerFlow"}
        waiting: {type: integer, description: "Held up in memory now; 0 while messages only await the next confirmation"}
        spooled: {type: integer, description: "On disk now"}
        history: {$ref: "#/components/schemas/ListenerHistory"}
    ListenerFlow:
      type: object
      required: [in, delivered, waiting, spooled, refused, lost]
      properties:
        in: {$ref: "#/components/schemas/FlowAmount"}
        delivered: {$ref: "#/components/schemas/FlowAmount"}
        waiting: {$ref: "#/components/schemas/FlowAmount"}
        spooled: {$ref: "#/components/schemas/FlowAmount"}
        refused: {$ref: "#/components/schemas/FlowAmount"}
        lost: {$ref: "#/components/schemas/FlowAmount"}
    FlowAmount:
      type: object
      required: [count, bytes]
      properties:
        count: {type: number}
        bytes: {type: number}
    ListenerHistory:
      type: object
      required: [end_at, step_seconds, total, per_second]
      properties:
        end_at: {$ref: "#/components/schemas/Time"}
        step_seconds: {type: integer}
        total: {$ref: "#/components/schemas/ListenerFlow"}
        per_second: {$ref: "#/components/schemas/ListenerFlowSeries"}
    ListenerFlowSeries:
      type: object
      required: [in, delivered, waiting, spooled, refused, lost]
      properties:
        in: {$ref: "#/components/schemas/FlowSeries"}
        delivered: {$ref: "#/components/schemas/FlowSeries"}
        waiting: {$ref: "#/components/schemas/FlowSeries"}
        spooled: {$ref: "#/components/schemas/FlowSeries"}
        refused: {$ref: "#/components/schemas/FlowSeries"}
        lost: {$ref: "#/components/schemas/FlowSeries"}
    FlowSeries:
      type: object
      required: [count, bytes]
      properties:
        count: {type: array, items: {type: number}, description: "The oldest step first"}
        bytes: {type: array, items: {type: number}}
    TrafficMap:
      type: object
      required: [listeners, other_listeners, clusters, other_clusters, links, gateways_without_links, gateways, stale_gateways, store_unavailable]
      properties:
        listeners: {type: array, items: {$ref: "#/components/schemas/MapListener"}}
        other_listeners: {$ref: "#/components/schemas/MapRest"}
        clusters: {type: array, items: {$ref: "#/components/schemas/MapCluster"}}
        other_clusters: {$ref: "#/components/schemas/MapRest"}
        links: {type: array, items: {$ref: "#/components/schemas/MapLink"}}
        gateways_without_links: {type: array, items: {type: string}, description: "Always empty. Only the console of 0.7.0 reads it, and the next release removes it"}
        gateways: {type: array, items: {type: string}, description: "Those that have current figures, also if the map shows only one"}
        stale_gateways: {type: array, items: {type: string}}
        store_unavailable: {type: boolean, description: "Then only this gateway is included"}
    MapListener:
      type: object
      required: [name, severity, senders, sender_kind, per_second, branches]
      properties:
        name: {type: string}
        severity: {$ref: "#/components/schemas/FindingSeverity"}
        senders: {type: integer, description: "The addresses from which it took data in the last minute, counted once at each gateway"}
        sender_kind: {enum: [agents, devices, null], description: "Null if no gateway has reported it"}
        per_second: {$ref: "#/components/schemas/MapRate"}
        branches: {type: array, items: {$ref: "#/components/schemas/MapBranch"}}
    MapCluster:
      type: object
      required: [name, state, severity, reason, delivered, branches, directors, director_states]
      properties:
        name: {type: string}
        state: {type: string, description: "That of its condition, or of a worse finding at a gateway on the map; `unknown` if this gateway has no such cluster"}
        severity: {enum: [error, warning, active, ok, inactive]}
        reason: {type: [string, "null"]}
        delivered: {$ref: "#/components/schemas/MapRate"}
        branches: {type: array, items: {$ref: "#/components/schemas/MapBranch"}}
        directors: {type: array, items: {$ref: "#/components/schemas/MapDirector"}, description: "Up to 6, the healthy ones last"}
        director_states: {type: object, additionalProperties: {type: integer}, description: "How many of all its Directors have each state"}
    MapDirector:
      type: object
      required: [name, state, severity, reason]
      properties:
        name: {type: string}
        state: {$ref: "#/components/schemas/ConditionState"}
        severity: {enum: [error, warning, active, ok, inactive]}
        reason: {type: [string, "null"]}
    MapRest:
      type: object
      description: The folded listeners or clusters
      required: [count, idle, in_trouble, names, per_second]
      properties:
        count: {type: integer}
        idle: {type: integer}
        in_trouble: {type: integer}
        names: {type: array, items: {type: string}, description: The first three}
        per_second: {$ref: "#/components/schemas/MapRate"}
    MapLink:
      type: object
      required: [kind, listener, cluster, per_second, stands_in_for]
      properties:
        kind: {enum: [route, fallback, copy]}
        listener: {type: [string, "null"], description: Null for the folded listeners}
        cluster: {type: [string, "null"], description: Null for the folded clusters}
        per_second: {$ref: "#/components/schemas/MapRate"}
        stands_in_for: {type: array, items: {type: string}, description: "Up to three clusters whose traffic a fallback takes now"}
    MapBranch:
      type: object
      description: Traffic that has left the way to the Directors at this listener or cluster
      required: [kind, severity, listener, unit, per_second, amount, bytes, senders, more_senders]
      properties:
        kind: {enum: [lost, refused, waiting, spooled, copies_lost, slowed]}
        severity: {$ref: "#/components/schemas/FindingSeverity"}
        listener: {type: [string, "null"], description: Null if the traffic of several listeners is concerned}
        unit: {$ref: "#/components/schemas/TrafficUnit"}
        per_second: {type: number, description: The present rate of a refusal or a loss}
        amount: {type: integer, description: "What was refused or lost in the last minute, or what waits or is spooled now"}
        bytes: {type: integer, description: What the spool holds}
        senders: {type: array, items: {$ref: "#/components/schemas/MapSender"}, description: "The two that it concerns most; none without DEVICE_READ"}
        more_senders: {type: boolean}
    MapSender:
      type: object
      required: [address, device]
      properties:
        address: {type: string}
        device: {type: [string, "null"], description: "The registered Device with this address"}
    MapRate:
      type: object
      description: The amounts of one second
      required: [bytes, requests, messages, connections]
      properties:
        bytes: {type: number}
        requests: {type: number}
        messages: {type: number}
        connections: {type: number, description: Those of TCP listeners without framing}
    Senders:
      type: object
      required: [items, silent, silent_total, gateways, stale_gateways, store_unavailable]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/SenderRate"}}
        silent: {type: array, items: {$ref: "#/components/schemas/SilentSender"}, description: "The senders that have paused, the latest first"}
        silent_total: {type: integer}
        gateways: {type: array, items: {type: string}, description: "Those whose figures are included"}
        stale_gateways: {type: array, items: {type: string}}
        store_unavailable: {type: boolean, description: "Then only this gateway is included"}
    SenderRate:
      type: object
      required: [by, name, listener, unit, count, bytes, refused, lost, slowed, cause, device]
      properties:
        by: {enum: [address, token, tenant]}
        name: {type: string}
        listener: {type: string}
        unit: {$ref: "#/components/schemas/TrafficUnit"}
        count: {type: number, description: "For one second, with what is refused"}
        bytes: {type: number}
        refused: {type: number, description: "Includes `lost`"}
        lost: {type: number, description: "What nobody will send again"}
        slowed: {type: boolean, description: "Whether a rate limit holds it back"}
        cause: {type: [string, "null"], description: "As the code of a finding"}
        device: {type: [string, "null"], description: "The registered Device with this address"}
    SilentSender:
      type: object
      required: [address, listener, last_seen_at, usual_gap_ms, gateway, device]
      properties:
        address: {type: string}
        listener: {type: string}
        last_seen_at: {$ref: "#/components/schemas/Time"}
        usual_gap_ms: {type: integer}
        gateway: {type: string}
        device: {type: [string, "null"]}
    Incidents:
      type: object
      required: [items, next_cursor, total, summary, kept_in, since, limit_reached, store_unavailable]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Incident"}}
        next_cursor: {type: [string, "null"]}
        total: {type: integer}
        summary: {type: string, description: "The total losses and the worst incident of all pages in one line; empty if there are none"}
        worst: {type: array, items: {$ref: "#/components/schemas/Incident"}, description: The three worst of all pages}
        kept_in: {enum: [store, folder, memory]}
        since: {type: string, format: date-time, description: Nothing is known of the time before}
        may_concern_sender: {type: integer, description: How many incidents `sender` has left out although they do not name all their senders}
        limit_reached: {type: boolean, description: Then only the largest of the older incidents are kept}
        store_unavailable: {type: boolean, description: Then incidents of other gateways and of earlier processes may be missing}
    Incident:
      type: object
      required: [id, gateway, kind, started_at, ended_at, ongoing, listener, clusters, director, quote, code, cause, effect, amount, unit, senders]
      properties:
        id: {type: string}
        gateway: {type: string}
        kind: {enum: [loss, unclean_end, refusal, spooling, fallback]}
        started_at: {$ref: "#/components/schemas/Time"}
        ended_at: {type: string, format: date-time, description: "When it last occurred, or when the process of an unclean end was last alive"}
        ongoing: {type: boolean, description: Whether it occurred in the last 10 s}
        listener: {type: [string, "null"], description: Null for an unclean end unless exactly one listener had messages in memory}
        clusters: {type: array, items: {type: string}}
        director: {type: [string, "null"], description: One that was at fault}
        quote: {type: [string, "null"], description: "The words of that Director, or of any Director of a full cluster"}
        code: {type: [string, "null"], description: "As the code of a finding, for a loss or refusal"}
        cause: {type: string}
        effect: {type: string, description: The amount in words}
        amount: {type: integer, description: "What was lost, refused, spooled or only in memory. For a fallback, all that the listener delivered meanwhile"}
        unit: {$ref: "#/components/schemas/TrafficUnit"}
        senders: {type: array, items: {$ref: "#/components/schemas/IncidentSender"}, description: "The ten most affected, beginning with those that `sender` selects"}
    IncidentSender:
      type: object
      required: [address, amount, device]
      properties:
        address: {type: string}
        amount: {type: integer, description: "For a loss or refusal a lower bound, and otherwise an estimate from the sender's rate"}
        device: {type: [string, "null"], description: The registered Device with this address}
    GatewaySpool:
      type: object
      required: [listener, protocol, folder, state, messages, bytes, size_bytes, oldest_arrival, seconds_to_empty, fault]
      properties:
        listener: {$ref: "#/components/schemas/Name"}
        protocol: {enum: [tcp, udp]}
        folder: {type: string}
        state: {enum: [orphaned, faulty, full, holding, empty], description: The first that applies; no listener replays an orphaned spool}
        messages: {type: integer, description: On disk and not confirmed}
        bytes: {type: integer, description: The disk space that it takes}
        size_bytes: {type: integer, description: "Its limit, without the reserve for other targets; 0 if its listener is gone"}
        oldest_arrival: {$ref: "#/components/schemas/OptionalTime"}
        seconds_to_empty: {type: [integer, "null"], description: By the last 15 s of replay; null unless the backlog shrinks}
        fault: {type: [string, "null"], description: Why its files cannot be written or read}
        aside: {type: integer, description: "The part of messages that is set aside, which oldest_arrival and seconds_to_empty leave out"}
        aside_bytes: {type: integer, description: Their part of bytes}
    GatewayListener:
      type: object
      description: Counts are since the start of its gateway
      required: [name, protocol, address, routes, route_count, certificates, connections, requests, messages, ledger, refusals]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        protocol: {enum: [http, tcp, udp]}
        address: {type: string, description: As configured}
        routes:
          description: The first 1000, in their order
          type: array
          items:
            type: object
            required: [match, target, fallback, copy_to, token_waived]
            properties:
              match: {type: array, items: {type: string}, description: "Its conditions for people, without the values of headers; empty if it matches everything"}
              target: {$ref: "#/components/schemas/GatewayRouteTarget"}
              fallback: {$ref: "#/components/schemas/GatewayRouteTarget"}
              copy_to: {$ref: "#/components/schemas/GatewayRouteTarget"}
              token_waived: {type: boolean, description: Whether its requests need no token}
        route_count: {type: integer}
        written_routes:
          description: What senders need for the first 1000 routes of the file that can match
          type: array
          items:
            type: object
            required: [cluster, cluster_of, service, host, example_path, conditions, token]
            properties:
              cluster: {type: [string, "null"], description: Null with cluster_of}
              cluster_of: {type: [string, "null"], description: token or device}
              service: {type: string}
              host: {type: [string, "null"], description: The name or pattern that it matches}
              example_path: {type: [string, "null"], description: Of a POST request that it matches}
              conditions: {type: array, items: {type: string}, description: "Its conditions on headers, sources and Devices, for people"}
              token: {enum: [as_cluster, required, not_required, first_line, client_certificate]}
        certificates:
          type: array
          items:
            type: object
            required: [file, names, not_after, expired]
            properties:
              file: {type: string}
              names: {type: array, items: {type: string}}
              not_after: {$ref: "#/components/schemas/Time"}
              expiring: {type: boolean, description: Less than three weeks and less than a quarter of its lifetime are left}
              expired: {type: boolean}
        connections: {type: integer, description: "Open connections, or UDP sessions"}
        requests: {type: [integer, "null"], description: Those that have ended; null unless the protocol is http}
        messages: {type: [integer, "null"], description: Syslog messages or datagrams received; null for other traffic}
        ledger:
          type: [object, "null"]
          description: In every response received = confirmed + waiting + spooled + dropped; null if messages is
          required: [received, confirmed, waiting, spooled, dropped, adopted, possibly_lost]
          properties:
            received: {type: integer}
            confirmed: {type: integer, description: "Where Directors cannot confirm, written to one that has not failed with them"}
            waiting: {type: integer, description: "The unconfirmed messages in memory, delivered or not"}
            spooled: {type: integer, description: On disk}
            dropped: {type: integer, description: Given up}
            adopted: {type: integer, description: The part of received that an earlier process had left in the spool}
            possibly_lost: {type: integer, description: The part of dropped that a Director may have read}
        copies:
          description: For each copy_to that has had traffic, offered = copied + waiting + dropped
          type: array
          items:
            type: object
            required: [cluster, service, offered, copied, waiting, dropped, refused, possibly_lost]
            properties:
              cluster: {type: string}
              service: {type: string}
              offered: {type: integer, description: "Messages, datagrams or requests"}
              copied: {type: integer}
              waiting: {type: integer}
              dropped: {type: integer}
              refused: {type: integer, description: The part of copied that was answered with an error}
              possibly_lost: {type: integer, description: The part of copied that a Director may not have read}
        refusals: {type: object, additionalProperties: {type: integer}, description: "What was refused or cut, by cause; the most frequent first"}
    GatewayRouteTarget:
      type: [object, "null"]
      description: Null only for a fallback or copy that the route does not have
      required: [cluster, service, cluster_exists]
      properties:
        cluster: {type: string}
        service: {type: string}
        cluster_exists: {type: boolean}
    TrafficValues: {type: array, minItems: 180, maxItems: 180, items: {type: [number, "null"]}, description: "One for each step, oldest first; null if not measured"}
    TrafficSeries:
      type: object
      required: [requests, failures, latency_p50_ms, latency_p99_ms, connections, in_flight]
      properties:
        name: {type: string, description: Only in directors}
        requests: {$ref: "#/components/schemas/TrafficValues", description: "Requests and streams that began, without the connections and exports that carry messages"}
        failures: {$ref: "#/components/schemas/TrafficValues", description: "Those that ended with an error of gateway or Director, whenever they began; for a Director, each attempt counts"}
        latency_p50_ms: {$ref: "#/components/schemas/TrafficValues", description: "How long a Director took from a complete request to the start of its response, within 7 %; null without responses"}
        latency_p99_ms: {$ref: "#/components/schemas/TrafficValues", description: "The 99th percentile of the same"}
        connections: {$ref: "#/components/schemas/TrafficValues", description: "Connections of HTTP listeners to Directors, at the step's end"}
        in_flight: {$ref: "#/components/schemas/TrafficValues", description: "Requests and streams at the end of the step"}
        messages: {$ref: "#/components/schemas/TrafficValues", description: "Syslog messages and datagrams that were written to a Director for the first time"}
    Traffic:
      type: object
      required: [gateway, step_seconds, end, total]
      properties:
        gateway: {type: string}
        gateways: {type: array, items: {type: string}, description: Those whose traffic is counted now}
        missing_gateways: {type: array, items: {type: string}, description: "With gateways=all, those that are stale or report no traffic"}
        store_unavailable: {type: boolean, description: Whether gateways=all could count only this gateway}
        step_seconds: {type: integer}
        end: {$ref: "#/components/schemas/Time", description: When the last step ended}
        total: {$ref: "#/components/schemas/TrafficSeries"}
        directors: {type: array, items: {$ref: "#/components/schemas/TrafficSeries"}, description: Only for a cluster}
        day: {$ref: "#/components/schemas/TrafficDay"}
    TrafficDay:
      type: object
      description: A cluster's last day. A step has the sums of the counts, and the highest latencies and gauges
      required: [step_seconds, last_step_seconds, end, total]
      properties:
        step_seconds: {type: integer}
        last_step_seconds: {type: number, description: "For how long the last step, which is still open, has lasted"}
        end: {$ref: "#/components/schemas/Time"}
        total: {$ref: "#/components/schemas/TrafficSeries"}
    TrafficSummaries:
      type: object
      required: [gateway, items]
      properties:
        gateway: {type: string}
        gateways: {type: array, items: {type: string}, description: Those whose traffic is counted now}
        missing_gateways: {type: array, items: {type: string}, description: "With gateways=all, those that are stale or report no traffic"}
        store_unavailable: {type: boolean, description: Whether gateways=all could count only this gateway}
        items:
          type: array
          items:
            type: object
            required: [name, requests_per_second, failures, trend]
            properties:
              name: {type: string}
              requests_per_second: {type: [number, "null"], description: In the last step; null if not measured}
              failures: {type: integer, description: "In 15 minutes; for a Director, each attempt counts"}
              trend: {type: array, minItems: 30, maxItems: 30, items: {type: [number, "null"]}, description: "Requests a second for each 30 s, oldest first; null if not measured"}
              messages_per_second: {type: [number, "null"], description: In the last step; null if not measured}
              message_trend: {type: array, minItems: 30, maxItems: 30, items: {type: [number, "null"]}, description: "As trend, for messages"}
    GrowthStart:
      type: object
      additionalProperties: false
      required: [directors]
      properties:
        directors:
          type: array
          minItems: 2
          maxItems: 2
          description: The newcomers. What an entry leaves out comes from its Director.
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              name: {$ref: "#/components/schemas/Name"}
              port: {$ref: "#/components/schemas/Port"}
              services: {$ref: "#/components/schemas/Services"}
              # keys of cluster.directors
        timeout: {type: string, description: "The growth fails after this time, 1s to 24h. The default is 10m, or 1h for a self-managed cluster."}
    GrowthStatus:
      type: object
      required: [cluster, growth]
      properties:
        cluster: {$ref: "#/components/schemas/Name"}
        growth:
          type: [object, "null"]
          description: Null if the cluster never had one
          required: [state, from, to, started_at, deadline, ended_at, reason, directors]
          properties:
            state: {enum: [preparing, joining, completed, cancelled, failed]}
            from: {type: integer, description: The number of Directors before}
            to: {type: integer, description: The number of Directors with the newcomers}
            started_at: {$ref: "#/components/schemas/Time"}
            deadline: {$ref: "#/components/schemas/Time"}
            ended_at: {$ref: "#/components/schemas/OptionalTime"}
            reason: {type: [string, "null"], description: "What it waits for, why it failed, or what is left for the operator"}
            directors:
              type: array
              description: The newcomers
              items:
                type: object
                required: [name, joined, healthy]
                properties:
                  name: {$ref: "#/components/schemas/Name"}
                  joined: {type: boolean, description: Its sidecar and those of all members see each other}
                  healthy: {type: boolean, description: "It passes its sidecar's checks, and this gateway can connect to it"}
    RolloutStart:
      type: object
      additionalProperties: false
      properties:
        # keys of rollout
    RolloutSkip:
      type: object
      additionalProperties: false
      required: [director]
      properties:
        director: {$ref: "#/components/schemas/Name"}
    Ledger:
      type: object
      description: The cluster's authorised traffic, summed over all gateways
      properties:
        requests_in: {type: integer, description: "Exchanges that began, other than streams"}
        streams_in: {type: integer, description: WebSockets and gRPC calls that began}
        handed_over: {type: integer, description: Exchanges that a Director served to their end}
        failed: {type: integer, description: "Exchanges that the gateway ended with an error, or that a Director answered with 5xx"}
        retried: {type: integer, description: Attempts at another Director}
        possibly_duplicated: {type: integer, description: Attempts that broke off after data was sent or whose refusal was followed by a further offer}
        longest_wait_ms: {type: integer, description: The longest time from a complete request to the start of its response}
        messages:
          type: object
          description: Syslog messages and datagrams; absent if there were none
          properties:
            received: {type: integer}
            handed_over: {type: integer, description: Written to a Director}
            failed: {type: integer, description: "Dropped, or written to a Director that may not have read them and not sent again"}
            possibly_duplicated: {type: integer, description: "Sent again, as a Director may not have read them"}
    RolloutStep:
      type: object
      required: [number, director, state, ledger]
      properties:
        number: {type: integer}
        director: {$ref: "#/components/schemas/Name"}
        rollback: {type: boolean, description: Whether it takes an earlier step back}
        from: {type: string}
        to: {type: string}
        state: {enum: [draining, installing, cancelling, soaking, done, cancelled, rolled_back, failed, skipped]}
        problem: {type: [string, "null"]}
        output: {type: [string, "null"], description: "What the update driver printed: start and end, 8 KiB at most"}
        unconfirmed_gateways: {type: array, items: {type: string}, description: Gateways that had not confirmed the drain by its timeout}
        checks_only: {type: boolean, description: "Whether only checks have judged the new version, as no gateway reported traffic during the soak"}
        started_at: {$ref: "#/components/schemas/Time"}
        ended_at: {$ref: "#/components/schemas/OptionalTime"}
        ledger: {$ref: "#/components/schemas/Ledger"}
    Rollout:
      type: object
      required: [id, state, reason, steps]
      properties:
        id: {type: [string, "null"], description: "Null, with the state idle, before the first rollout"}
        state: {enum: [idle, running, waiting, paused, rolling_back, completed, failed, aborted, undone]}
        reason: {type: [string, "null"], description: "What it waits for, why it is paused or has failed, and who was left out"}
        from: {type: [string, "null"]}
        to: {type: string}
        started_by: {type: string, description: An e-mail address; usher for the update settings}
        started_at: {$ref: "#/components/schemas/Time"}
        ended_at: {$ref: "#/components/schemas/OptionalTime"}
        settings: {$ref: "#/components/schemas/RolloutStart"}
        skipped: {type: array, items: {$ref: "#/components/schemas/Name"}}
        ledger: {$ref: "#/components/schemas/Ledger"}
        steps: {type: array, items: {$ref: "#/components/schemas/RolloutStep"}}
    PlannedRollout:
      type: object
      description: Only in a dry run that starts a rollout, or that changes `update` or a disabled cluster while a Director needs `update.version`
      required: [version, starts, downgrade, detail]
      properties:
        version: {type: string}
        starts: {type: boolean, description: "Whether the rollout starts without a further step, now or later"}
        downgrade: {type: boolean, description: Whether the change asks for a lower version than a Director has}
        detail: {type: string}
    RolloutStatus:
      allOf:
        - {$ref: "#/components/schemas/Rollout"}
        - type: object
          required: [cluster, coordinator, next, directors]
          properties:
            cluster: {$ref: "#/components/schemas/Name"}
            coordinator: {type: [string, "null"], description: The gateway that holds the lease}
            next:
              type: [object, "null"]
              description: A version that waits
              properties:
                version: {type: string}
                reason: {type: string}
                starts_at: {$ref: "#/components/schemas/OptionalTime"}
                queued: {type: boolean, description: Whether an operator asked for it during this rollout}
                suspended: {type: boolean, description: "Whether it will not start until the settings name another version, as after an update by hand"}
            planned_rollout: {$ref: "#/components/schemas/PlannedRollout"}
            version_mismatch:
              type: object
              description: Only while no rollout runs and a Director has another version than `update.version`
              properties:
                version: {type: string}
                detail: {type: string}
            directors:
              type: array
              items:
                type: object
                properties:
                  name: {$ref: "#/components/schemas/Name"}
                  version: {type: [string, "null"]}
                  scheduled_version: {type: [string, "null"]}
    DeviceUpdate:
      type: object
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Name"}
        # keys of device
    DeviceTable:
      type: object
      required: [batches, ignored_columns, mistakes, notes, warnings]
      properties:
        batches:
          description: Each has the rows for one import
          type: array
          items:
            type: array
            items:
              type: object
              required: [line, device]
              properties:
                line: {type: integer}
                device:
                  type: object
                  description: Without the keys of empty cells
                  properties:
                    attributes: {type: object, additionalProperties: {type: string}, description: From the columns tenant and attribute.NAME}
                  additionalProperties: {type: string}
        ignored_columns: {type: array, items: {type: string}}
        notes: {type: array, items: {type: string}, description: "Which columns gave the Devices, and which titles were left out"}
        warnings: {type: array, items: {type: string}, description: The rows and addresses that were left out}
        mistakes:
          description: The first 100
          type: array
          items: {type: object, required: [line, detail], properties: {line: {type: integer}, detail: {type: string}}}
    DeviceImport:
      type: object
      additionalProperties: false
      required: [devices]
      properties:
        devices: {type: array, minItems: 1, maxItems: 250, items: {$ref: "#/components/schemas/DeviceUpdate"}, description: "The `attributes` of an item are added to those that its Device has. Each needs a name, and a new one a type"}
    DevicesImported:
      type: object
      required: [imported, updated, unchanged]
      properties:
        imported: {type: integer}
        updated: {type: integer}
        unchanged: {type: integer}
        warnings: {type: array, items: {$ref: "#/components/schemas/Fault"}}
    DeviceCreate:
      allOf:
        - $ref: "#/components/schemas/DeviceUpdate"
        - {type: object, required: [name, type]}
    Device:
      type: object
      required: [name, type, director, cluster, revision, created_at]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        revision: {type: integer}
        created_at: {$ref: "#/components/schemas/Time"}
        warnings: {type: array, items: {$ref: "#/components/schemas/Fault"}, readOnly: true}
        # keys of device
    DeviceAccount:
      type: object
      description: The keys of a Device, which are null or absent for a source that is not registered, and its account at one listener
      required: [id, name, type, address, director, cluster, state, account]
      properties:
        id: {type: string, description: "Name or address, and listener; unique in the list"}
        name: {type: [string, "null"]}
        type: {type: [string, "null"]}
        address: {type: [string, "null"]}
        attributes: {type: object, additionalProperties: {type: string}}
        director: {type: [string, "null"], description: The Director that it is assigned to}
        cluster: {type: [string, "null"], description: The cluster that it is assigned to}
        revision: {type: integer}
        created_at: {$ref: "#/components/schemas/Time"}
        state:
          enum: [active, silent, not_seen]
          description: "`silent`: it has sent nothing for three times its usual gap, and for a minute. `not_seen`: it has no account"
        account:
          type: [object, "null"]
          required: [listener, cluster, director, bytes, messages, connections, last_seen_at, usual_gap_ms, messages_per_second, bytes_per_second]
          properties:
            listener: {type: string}
            cluster: {type: [string, "null"], description: Where its data went last}
            director: {type: [string, "null"], description: "The Director chosen last; null if its messages are dealt out to all"}
            bytes: {type: integer}
            messages: {type: integer, description: "Syslog messages and datagrams; 0 for TCP without framing"}
            connections: {type: integer, description: Open TCP connections or UDP sessions}
            last_seen_at: {$ref: "#/components/schemas/Time"}
            messages_per_second: {type: number, description: In the last 5 to 10 s}
            bytes_per_second: {type: number}
            framing: {enum: [lf, octet_counted, unterminated, datagram, tls, relp, null], description: The one that was detected last}
            gateway: {type: string, description: "The gateway that keeps it; absent while only the one that answers has accounts"}
            awaits_separator: {type: boolean, description: Whether bytes have waited 10 s for the end of their message}
            usual_gap_ms: {type: [integer, "null"], description: "Its second longest recent gap; null until it was seen in five different minutes"}
    Activity:
      type: object
      required: [id, user, user_ip, object_type, object, action, description, created_at]
      properties:
        id: {type: integer}
        user: {type: string}
        user_ip: {type: string}
        object_type: {type: string}
        object: {type: string}
        action: {type: string}
        description: {type: string}
        created_at: {$ref: "#/components/schemas/Time"}
        changes: {type: array, items: {$ref: "#/components/schemas/FieldChange"}, description: Absent in the entries of releases up to 0.5.0}
        revertible: {type: boolean, description: "Whether it is an update of a stored cluster, token or Device. A dry run of its revert says whether that is still possible"}
    FieldChange:
      type: object
      required: [field]
      properties:
        field: {type: string, description: "The key path, as in `directors.d-1.port`"}
        old: {type: [string, number, boolean, object, array, "null"], description: Null for no value}
        new: {type: [string, number, boolean, object, array, "null"]}
        added: {type: array, description: "A list has added, removed and moved in place of old and new"}
        removed: {type: array}
        moved: {type: array}
        secret: {enum: [set, replaced, removed], description: A secret has only this}
    Revert:
      type: object
      required: [object_type, object, description, changes]
      properties:
        object_type: {type: string}
        object: {type: string}
        description: {type: string}
        changes: {type: array, items: {$ref: "#/components/schemas/FieldChange"}}
        warnings: {type: array, items: {$ref: "#/components/schemas/Fault"}}
    Page:
      type: object
      required: [items, next_cursor]
      properties:
        items: {type: array}
        next_cursor: {type: [string, "null"]}
        total: {type: integer, description: "Clusters, Directors, candidates and Devices: how many match the filters, on all pages"}
        attention: {type: integer, description: "Clusters and Directors: how many of total have the severity error or warning"}
        total_unfiltered: {type: integer, description: "Clusters and Directors: how many there are"}
        age_seconds: {type: integer, description: Only while the store is unreachable}
    Directors:
      allOf:
        - $ref: "#/components/schemas/Page"
        - {type: object, properties: {items: {type: array, items: {$ref: "#/components/schemas/Director"}}}}
    Clusters:
      allOf:
        - $ref: "#/components/schemas/Page"
        - {type: object, properties: {items: {type: array, items: {anyOf: [{$ref: "#/components/schemas/Cluster"}, {$ref: "#/components/schemas/ClusterSummary"}]}}}}
    Candidates:
      allOf:
        - $ref: "#/components/schemas/Page"
        - {type: object, properties: {items: {type: array, items: {$ref: "#/components/schemas/Candidate"}}}}
    Tokens:
      allOf:
        - $ref: "#/components/schemas/Page"
        - {type: object, properties: {items: {type: array, items: {$ref: "#/components/schemas/Token"}}}}
    DeviceAccounts:
      allOf:
        - $ref: "#/components/schemas/Page"
        - type: object
          required: [gateway, silent, not_tracked, replaced]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/DeviceAccount"}}
            gateway: {type: string, description: "The gateway that answers, to which `not_tracked` and `replaced` belong"}
            silent: {type: integer, description: How many of those that match the filters are silent}
            not_tracked: {type: integer, description: "Connections and sessions that got no account, because of `gateway.device_accounts`"}
            replaced: {type: integer, description: "Accounts that were given up for new ones, because of `gateway.device_accounts`"}
    Devices:
      allOf:
        - $ref: "#/components/schemas/Page"
        - {type: object, properties: {items: {type: array, items: {$ref: "#/components/schemas/Device"}}}}
    Rollouts:
      allOf:
        - $ref: "#/components/schemas/Page"
        - {type: object, properties: {items: {type: array, items: {$ref: "#/components/schemas/Rollout"}}}}
    Activities:
      allOf:
        - $ref: "#/components/schemas/Page"
        - {type: object, properties: {items: {type: array, items: {$ref: "#/components/schemas/Activity"}}}}
