introduction: |
  # Access log

  The gateway writes one line when an HTTP request, gRPC call, WebSocket, TCP connection or UDP session has ended, and one for each connection that it refuses.
  [`log.access`](gateway-config.md#logaccess) chooses the format, `text` or `json`, and the file. The default is text on standard output.

  In JSON, a field without a value is left out. The text format begins with seven columns, separated by spaces, with `-` where there is no value; the other fields follow as `key=value`.
  Later versions may add fields; they do not rename or remove any, or change their types.
fields:
  time: The time at which the exchange began, in UTC with milliseconds. Lines are written when exchanges end, so their times are not in order.
  listener: The name of the listener that accepted the connection.
  source: The client address that the allow-lists checked. Behind a trusted proxy, it is the address that the proxy forwarded.
  peer: The address at the other end of the socket. The text format has it only if it differs from `source`.
  protocol: The protocol of the client, such as `HTTP/1.1`, `HTTP/2`, `TCP`, `syslog` or `UDP`. It is followed by `TLS` if the gateway decrypted the connection or tried to.
  method: The method of the HTTP request.
  path: The path of the HTTP request. The query is left out, as it may hold secrets. A token of the request is replaced by asterisks, here and in `request_id`.
  director_path: The path that the Director got, if a `path_prefix` or `strip_prefix` has changed it.
  status: The HTTP status that the client was sent, by the Director or by the gateway. It is 0 if none was sent, as with TCP and UDP.
  grpc_status: The status of a gRPC call as a number; 0 means success. A gRPC call that fails usually has the HTTP status 200.
  cluster: The cluster that the route led to. The text format writes it together with the Director, as `cluster/director`.
  service: The service of the Directors that the route led to.
  director: The Director that got the exchange; after retries, the last one that was tried.
  token: The name of the access token that authorised the exchange. The value of a token is never logged.
  cause: The [cause code](causes.md) that says why the gateway refused the exchange or ended it early. It is absent if the exchange ended normally, even if the Director answered with an error.
  detail: A few words that explain the cause to a person. Their wording may change, so programs should read `cause`.
  bytes_in: The number of bytes received from the client. For HTTP it counts the request body, including the framing of chunks.
  bytes_out: The number of bytes sent to the client. For HTTP it counts the response body.
  messages: The number of syslog messages or datagrams that the connection or UDP session brought. It is absent for HTTP, and for TCP without framing.
  lost_messages: The number of those messages that may have reached no Director. The text format has it only if it is above 0.
  certificate: The subject of the certificate that the client presented.
  retries: The number of times that the exchange was tried again at another Director. For a UDP session, it is the number of moves to another Director.
  total_ms: The milliseconds from the first byte of the request to the last byte of the response, or the lifetime of the connection or session.
  judge_ms: The milliseconds from the complete head of the request to the decision on its route, allow-list and token.
  connect_ms: The milliseconds from that decision until the gateway had a connection to a Director, including retries.
  wait_ms: The milliseconds from having that connection to the first byte of the Director's response.
  request_id: The id of the HTTP request. The Director gets it as `X-Request-Id`, a refusal carries it in the same header, and `usher explain ID` looks it up.
  suppressed: The number of refused connections with this `cause` that got no line of their own. It appears only in a summary line, which has no other fields than `time` and `cause`.
examples: |
  The first line of each format is made up to show every field; a real line has only those that apply. The second one is a summary line.
end: |
  ## When lines are missing or shortened

  - Refused connections and datagrams get at most 100 lines a second for each cause. A summary line counts the others, and `usher_refused_total` counts all of them. Requests always get a line of their own.
  - Writing the log never holds up traffic. If the file cannot be written, or lines arrive faster than it takes them, the gateway drops lines and counts them in `usher_access_log_dropped_total`.
  - Text from clients is escaped, so that every line is printable ASCII. A path is cut after 2,048 characters, and other text after 256.
  - A timing is absent if the exchange did not reach that stage.
  - When log rotation has moved the file away, the gateway creates it again.
