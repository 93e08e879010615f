// The addresses at which senders reach a cluster, at all gateways, with a request and an exporter to copy.
import { address, listing } from '../format.js';
import { html, nothing } from '../lit.js';
import { commandBlock } from '../ui/copy.js';
import { muted, notice, table } from '../ui/elements.js';

/**
 * @typedef {import('./listener.js').Listener} Listener
 * @typedef {import('./listener.js').WrittenRoute} Route
 * @typedef {import('../views/gateways.js').Gateway} Gateway
 * @typedef {object} Cluster
 * @property {string} name
 * @property {{tokens: {enabled: boolean}}} access
 * @property {{service: string}} health
 * @property {{services: Record<string, number>}[]} directors
 * @typedef {{id: string, gateways: string[], listener: Listener, route: Route, url: string, token: boolean}} Destination
 */

/** @type {import('../ui/elements.js').Columns<Destination>} */
const COLUMNS = [
  ['Listener', ({ listener, gateways }) => html`${listener.name} <p class="hint">at ${listing(gateways)}</p>`, 'wraps'],
  ['Address', ({ url }) => html`<code>${url}</code>`, 'grow'],
  ['A sender needs', needs, 'grow labelled'],
];

/**
 * @param {Cluster} cluster
 * @param {Gateway[]} gateways
 */
export function whereToSend(cluster, gateways) {
  const all = destinations(cluster, gateways);
  if (!all.length) return lineForTheFile(cluster);
  const example = exampleAmong(all);
  const noToken = html`This cluster has no token yet. <a href="/clusters/${cluster.name}/access">Create one</a>.`;
  return html`
    ${table('Where to send', all, COLUMNS)}
    ${example?.token && !cluster.access.tokens.enabled ? notice('warn', noToken) : nothing}
    ${example ? examples(example) : nothing}
  `;
}

/**
 * The destination for which a request is offered.
 * @param {Destination[]} all
 * @returns {Destination | undefined}
 */
function exampleAmong(all) {
  const posts = all.filter(({ route }) => route.example_path).sort((a, b) => Number(hasTls(b)) - Number(hasTls(a)));
  return posts.find(({ route }) => takesAnySource(route)) ?? posts[0];
}

/** @param {Route} route */
const takesAnySource = (route) => !route.conditions.length && route.cluster_of !== 'device';

/**
 * One for each listener that reaches the cluster, those of this gateway first.
 * @param {Cluster} cluster
 * @param {Gateway[]} gateways
 */
function destinations(cluster, gateways) {
  /** @type {Map<string, Destination>} */
  const found = new Map();
  const running = gateways.filter(({ state }) => state === 'running');
  for (const gateway of running.sort((a, b) => Number(b.self) - Number(a.self))) {
    for (const listener of gateway.listeners ?? []) {
      const route = simplestRoute(cluster, listener);
      if (!route) continue;
      const url = urlOf(gateway, listener, route);
      const id = `${listener.name} ${url}`;
      const names = new Set(found.get(id)?.gateways).add(gateway.name);
      found.set(id, { id, listener, route, url, token: needsToken(cluster, route), ...found.get(id), gateways: [...names] });
    }
  }
  return [...found.values()];
}

/** @type {(cluster: Cluster, route: Route) => boolean} */
const needsToken = ({ access }, { token }) =>
  token === 'as_cluster' ? access.tokens.enabled : ['required', 'first_line'].includes(token);

/**
 * The route to the cluster that asks least of a sender.
 * @param {Cluster} cluster
 * @param {Listener} listener
 * @returns {Route | undefined}
 */
function simplestRoute(cluster, listener) {
  const { name, directors } = cluster;
  const effort = (/** @type {Route} */ route) =>
    4 * Number(!route.example_path) + 2 * Number(!takesAnySource(route)) + Number(needsToken(cluster, route));
  return (listener.written_routes ?? [])
    .filter((route) => route.cluster_of || route.cluster === name)
    .filter(({ service }) => !directors.length || directors.some(({ services }) => Object.hasOwn(services, service)))
    .sort((a, b) => effort(a) - effort(b))[0];
}

/**
 * A gateway does not know its public name. The route's host comes closest, and then a name of its certificate.
 * @param {Gateway} gateway
 * @param {Listener} listener
 * @param {Route} route
 */
function urlOf(gateway, { protocol, address: bound, certificates }, route) {
  const [, boundHost = '', port] = bound.match(/^\[?(.*?)\]?:(\d+)$/) ?? [];
  const machine = gateway.self ? location.hostname.replace(/[[\]]/g, '') : gateway.name;
  const direct = /^[0.:]*$/.test(boundHost) ? machine : boundHost;
  const certified = certificates.flatMap(({ names }) => names).filter((name) => !name.startsWith('*'));
  const aliases = ['127.0.0.1', '::1'].includes(direct) ? [direct, 'localhost'] : [direct];
  const named = aliases.find((name) => certified.includes(name)) ?? certified[0];
  const host = route.host?.replace('*', 'NAME') ?? named ?? direct;
  const secure = protocol === 'http' ? 'https' : 'tls';
  return `${certificates.length ? secure : protocol}://${address({ address: host, port })}`;
}

/** @param {Destination} destination */
function needs({ route, token }) {
  const all = [
    token && 'A token of this cluster',
    route.token === 'client_certificate' && 'A client certificate',
    route.cluster_of === 'device' && html`A <a href="/devices">Device</a> with its address, assigned to this cluster`,
    ...route.conditions,
  ].filter(Boolean);
  return all.length ? all.map((need) => html`<p>${need}</p>`) : muted('No token');
}

/** @param {Destination} destination */
function examples(destination) {
  const settings = exporter(destination);
  return html`
    <p class="muted">
      Try it. ${destination.token ? html`Set <code>USHER_TOKEN</code> to the token.` : nothing}
      ${hasTls(destination) ? html`<code>ca.crt</code> is your private authority; leave it out for a public one.` : nothing}
      Behind a load balancer, use its address.
    </p>
    ${commandBlock(curl(destination), 'Copy request')}
    ${settings ? html`<p class="muted">For an OpenTelemetry Collector:</p>` : nothing}
    ${settings ? commandBlock(settings, 'Copy exporter') : nothing}
  `;
}

/** @param {Destination} destination */
const hasTls = ({ listener }) => listener.certificates.length > 0;

/** @param {Destination} destination */
const isGrpc = ({ route }) => route.example_path?.endsWith('Service/Export');

/** @param {string} word */
const shellWord = (word) => (/^[\w:/.-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * Sends an export without records.
 * @param {Destination} destination
 */
function curl(destination) {
  const { url, route, token } = destination;
  const grpc = isGrpc(destination);
  return [
    grpc ? "printf '\\0\\0\\0\\0\\0' | curl -sSo /dev/null -D - --http2-prior-knowledge" : 'curl -i',
    hasTls(destination) && '--cacert ca.crt',
    route.token === 'client_certificate' && '--cert client.crt --key client.key',
    token && '-H "Authorization: Bearer $USHER_TOKEN"',
    grpc ? "-H 'Content-Type: application/grpc' --data-binary @-" : "-H 'Content-Type: application/json' -d '{}'",
    shellWord(url + route.example_path),
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * Null if the route is for another protocol than OTLP.
 * @param {Destination} destination
 */
function exporter(destination) {
  const { url, route, token } = destination;
  const base = isGrpc(destination) ? '' : route.example_path?.match(/^(.*)\/v1\/(?:logs|metrics|traces)$/)?.[1];
  if (base === undefined) return null;
  const client = route.token === 'client_certificate' ? ', cert_file: client.crt, key_file: client.key' : '';
  return [
    'exporters:',
    `  otlp_${isGrpc(destination) ? 'grpc' : 'http'}:`,
    `    endpoint: ${url}${base}`,
    token && '    headers: {Authorization: "Bearer ${env:USHER_TOKEN}"}',
    hasTls(destination) ? `    tls: {ca_file: ca.crt${client}}` : isGrpc(destination) && '    tls: {insecure: true}',
  ]
    .filter(Boolean)
    .join('\n');
}

/** The ingest protocols that can only send. */
const SEND_ONLY = 'otlp_http, otlp_grpc, otel_arrow, remote_write, loki_push, splunk_hec, influx_write';

/** @param {Cluster} cluster */
function lineForTheFile({ name, access, health, directors }) {
  const services = Object.keys(directors[0]?.services ?? {});
  const service = services.find((each) => each.includes('http')) ?? health.service;
  const choice = access.tokens.enabled ? 'cluster_of: token' : `cluster: ${name}`;
  return html`
    <p class="muted">
      No listener reaches ${name} yet. In each gateway's file, add this to the <code>routes</code> of a listener, before
      any route that would take its senders. This page notices it.
      ${access.tokens.enabled ? 'The route also serves all later clusters.' : 'Narrow its match if the listener has other senders.'}
    </p>
    ${commandBlock(`- match: {ingest: [${SEND_ONLY}]}\n  target: {${choice}, service: ${service}}`, 'Copy route')}
  `;
}

/**
 * One command that sends something to the cluster, or else the route that the cluster still needs.
 * @param {Cluster} cluster
 * @param {Gateway[]} gateways
 * @param {unknown} invitation the sentence before the command
 */
export function firstRequest(cluster, gateways, invitation) {
  const all = destinations(cluster, gateways);
  if (!all.length) return lineForTheFile(cluster);
  const example = exampleAmong(all);
  if (example) {
    const tokens = html`<a href="/clusters/${cluster.name}/access">a token of the cluster</a>`;
    return html`
      <p class="muted">
        ${invitation} ${example.token ? html`Set <code>USHER_TOKEN</code> to ${tokens}.` : nothing}
        ${hasTls(example) ? html`<code>ca.crt</code> is your private authority; leave it out for a public one.` : nothing}
      </p>
      ${commandBlock(curl(example), 'Copy request')}
    `;
  }
  const plain = all.find((each) => each.listener.protocol !== 'http' && !hasTls(each) && !each.token && takesAnySource(each.route));
  return plain
    ? html`<p class="muted">${invitation}</p>${commandBlock(logger(plain), 'Copy command')}`
    : table('Where to send', all, COLUMNS);
}

/**
 * Sends one syslog message.
 * @param {Destination} destination
 */
function logger({ url, listener }) {
  const [, host = '', port] = url.match(/\/\/\[?(.*?)\]?:(\d+)$/) ?? [];
  return `logger --${listener.protocol === 'udp' ? 'udp' : 'tcp'} --server ${shellWord(host)} --port ${port} 'Hello, Usher'`;
}
