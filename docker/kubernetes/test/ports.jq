# Takes the Services and the StatefulSet of a release, and its values as $values. Prints each mistake in their ports.
($values.services // {}) as $services
| (.items[] | select(.kind == "StatefulSet") | .spec.template.spec.containers[0]) as $pod
| def target($protocol):
    if type == "number" then . else . as $name | [$pod.ports[] | select(.name == $name and .protocol == $protocol)][0].containerPort end;
  [
    (.items[] | select(.kind == "Service") | .metadata.name as $service | .spec.ports[] | .protocol as $protocol
      | "\($service) \(.port)/\($protocol) to \(.targetPort | target($protocol))"),
    "probe to \($pod.readinessProbe.httpGet.port | target("TCP"))"
  ] as $found
| [
    ($values.gateway.config.listeners[] | .address[1:] as $port
      | (if .protocol == "udp" and $services.separateUdp != false then "usher-udp" else "usher" end) as $service
      | "\($service) \($services.ports[.name] // $port)/\(.protocol | ascii_upcase) to \($port)"),
    (8480, 8482, 9464 | "gateway \(.)/TCP to \(.)"),
    "gateway-ready 8480/TCP to 8480",
    "probe to 8480"
  ] as $expected
| "missing: \(($expected - $found)[])", "unexpected: \(($found - $expected)[])"
