# Takes the Services and the StatefulSet of a release, and its values as $values. Prints each mistake in their ports.
($values.services // {}) as $services
| (.items[] | select(.kind == "StatefulSet") | .spec.template.spec.containers[0]) as $pod
| [
    (.items[] | select(.kind == "Service") | .metadata.name as $service | .spec.ports[]
      | "\($service) \(.port)/\(.protocol) to \(.targetPort)"),
    "probe to \($pod.readinessProbe.httpGet.port)"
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
