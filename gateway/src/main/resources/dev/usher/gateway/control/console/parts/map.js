// The map of the traffic: senders, listeners, clusters and Directors, with what is refused, lost or kept on the way.
// The gateway ranks and folds the nodes. Two lists hold all the content, for phones and screen readers too; the curves
// between them only repeat it.
import { can, get, withQuery } from '../api.js';
import { count, listing, number, objectUrl, size, sum, words } from '../format.js';
import { html, nothing, repeat, svg } from '../lit.js';
import { query, redraw, setQuery } from '../page.js';
import { muted, status } from '../ui/elements.js';
import { filterSelect } from '../ui/list.js';
import { layOut } from './map-layout.js';

/**
 * @typedef {Record<'bytes' | 'requests' | 'messages' | 'connections', number>} Rate
 * @typedef {{kind: string, severity: string, listener: ?string, unit: string, per_second: number, amount: number,
 *   bytes: number, senders: {address: string, device: ?string}[], more_senders: boolean}} Branch
 * @typedef {{name: string, state: string, severity: string, reason: ?string}} Director
 * @typedef {{name: string, senders: number, sender_kind: ?string, per_second: Rate, branches: Branch[]}} Listener
 * @typedef {Director & {delivered: Rate, branches: Branch[], directors: Director[],
 *   director_states: Record<string, number>}} Cluster
 * @typedef {{count: number, idle: number, in_trouble: number, names: string[], per_second: Rate}} Rest
 * @typedef {{kind: string, listener: ?string, cluster: ?string, per_second: Rate, stands_in_for: string[]}} Link
 * @typedef {{listeners: Listener[], other_listeners: Rest, clusters: Cluster[], other_clusters: Rest, links: Link[],
 *   gateways: string[], problem?: string}} TrafficMap
 * @typedef {import('./map-layout.js').Row} Row
 * @typedef {(rate: Rate) => string} Stroke the style that gives a link its width
 */

const NODES = { folded: 5, unfolded: 30 };
const WIDTH = { least: 2, most: 12 };
const UNITS = /** @type {const} */ (['requests', 'messages', 'connections']);

/** @type {Record<string, string>} */
const LOOKS = { error: 'bad', warning: 'warn' };

/** @type {?{side: 'listener' | 'cluster', name: ?string}} the node under the pointer or with the focus */
let pointed = null;

/** Returns a function that loads the map. It tells the gateway what is shown, so that the nodes keep their places. */
export function mapLoader() {
  /** @type {?TrafficMap} */
  let shown = null;
  pointed = null;
  const names = (/** @type {{name: string}[]} */ nodes = []) => nodes.map(({ name }) => name).join();
  return async () => {
    const { gateway, map } = query();
    const parameters = {
      limit: map === 'all' ? NODES.unfolded : NODES.folded,
      idle: map === 'all' && 'shown',
      shown_listeners: names(shown?.listeners),
      shown_clusters: names(shown?.clusters),
    };
    /** @type {TrafficMap} */
    const loaded = await get('/map', { ...parameters, gateway }).catch(async (error) => {
      if (!gateway || error.status !== 400) throw error;
      return { ...(await get('/map', parameters)), problem: `${gateway} gives no current figures, so all gateways are shown.` };
    });
    shown = loaded;
    return loaded;
  };
}

/** @param {TrafficMap} map */
export function mapSection(map) {
  const { other_listeners: otherListeners, other_clusters: otherClusters, links } = map;
  const folded = (/** @type {Rest} */ rest) => (rest.count ? [{ name: null, branches: [] }] : []);
  const layout = layOut([...map.listeners, ...folded(otherListeners)], [...map.clusters, ...folded(otherClusters)], links);
  const stroke = strokeFor(map);
  const listeners = map.listeners.map((node, at) => listenerItem(node, layout.listeners[at], map, stroke));
  const clusters = map.clusters.map((node, at) => clusterItem(node, layout.clusters[at], stroke));
  const keyed = (/** @type {{name: string}[]} */ nodes, /** @type {unknown[]} */ items) =>
    repeat(nodes, (/** @type {{name: string}} */ { name }) => name, (/** @type {unknown} */ _, /** @type {number} */ at) => items[at]);
  return html`
    <section class="map" aria-label="Map of the traffic">
      ${mapHead(map)}
      <div class="columns">
        <div class="side">
          <h3><span class="wide-only">Senders</span><span>Listeners</span></h3>
          <ul aria-label="Listeners">
            ${keyed(map.listeners, listeners)}
            ${otherListeners.count ? otherListenersItem(map, layout.listeners[listeners.length], stroke) : nothing}
          </ul>
        </div>
        ${curves(layout, stroke)}
        <div class="side">
          <h3><span>Clusters</span><span class="wide-only">Directors</span></h3>
          <ul aria-label="Clusters">
            ${keyed(map.clusters, clusters)}
            ${otherClusters.count ? otherClustersItem(otherClusters, layout.clusters[clusters.length], stroke) : nothing}
            ${clusters.length ? nothing : html`<li class="muted">There is no cluster yet.</li>`}
          </ul>
        </div>
      </div>
    </section>
  `;
}

/** @param {TrafficMap} map */
function mapHead({ gateways, problem }) {
  const { gateway, map } = query();
  const choices = [...new Set([...gateways, ...(gateway ? [gateway] : [])])];
  return html`
    <div class="head">
      <h2 class="hidden">Where the traffic goes now</h2>
      ${muted(problem ?? '')}
      <div class="end">
        ${map === 'all' ? html`<button class="button quiet" @click=${() => unfold(null)}>Show less</button>` : nothing}
        ${choices.length > 1
          ? filterSelect('Gateway', 'gateway', { '': 'All gateways', ...Object.fromEntries(choices.map((name) => [name, name])) })
          : nothing}
      </div>
    </div>
  `;
}

/**
 * The button that was pressed disappears, so the focus moves to the one that undoes it, or to the first node.
 * @param {?string} map
 */
async function unfold(map) {
  await setQuery({ map });
  /** @type {?HTMLElement} */ (document.querySelector(map ? '.map .end button' : '.map .node'))?.focus();
}

/**
 * The width grows with the square root of the bytes, so that a small link stays visible beside a large one.
 * @type {(map: TrafficMap) => Stroke}
 */
function strokeFor({ listeners, other_listeners: otherListeners, clusters, other_clusters: otherClusters, links }) {
  const rates = [...listeners, otherListeners, otherClusters, ...links].map((each) => each.per_second);
  const most = Math.max(1, ...[...rates, ...clusters.map((each) => each.delivered)].map(({ bytes }) => bytes));
  return ({ bytes }) => `--width: ${Math.max(WIDTH.least, Math.round(WIDTH.most * Math.sqrt(Math.min(1, bytes / most))))}px`;
}

/** @param {Rate} rate */
const isMoving = (rate) => Object.values(rate).some(Boolean);

/** @param {number} value a rate that must not be rounded to nothing */
const rateNumber = (value) => (value < 0.05 ? '<0.1' : number(value));

/** @type {(value: number, unit: string) => string} */
const perSecond = (value, unit) => `${rateNumber(value)} ${rateNumber(value) === '1' ? unit.slice(0, -1) : unit}/s`;

/** @param {Rate} rate as in "30 messages/s"; a connection without framing may have only bytes */
function rateText(rate) {
  const counts = UNITS.filter((unit) => rate[unit]).map((unit) => perSecond(rate[unit], unit));
  return counts.join(', ') || (rate.bytes ? `${size(rate.bytes)}/s` : '');
}

/** @param {Rate} rate */
const bytesText = ({ bytes }) => (bytes ? `${size(bytes)}/s` : '');

/** @param {number} pixels so that the map grows with the size of the text */
const rem = (pixels) => `${pixels / 16}rem`;

/** @type {(side: 'listener' | 'cluster', name: ?string, row: Row, content: unknown) => unknown} */
function item(side, name, { box, height }, content) {
  const point = (/** @type {Event} */ { type }) => {
    pointed = type === 'pointerenter' || (type === 'focusin' && document.querySelector(':focus-visible')) ? { side, name } : null;
    // A node that is removed loses its focus in the middle of a drawing.
    requestAnimationFrame(redraw);
  };
  return html`
    <li .style=${`--box: ${rem(box)}; --height: ${rem(height)}`} @pointerenter=${point} @pointerleave=${point} @focusin=${point} @focusout=${point}>
      ${content}
    </li>
  `;
}

/** @type {(rate: Rate, stroke: Stroke, idleText?: string) => unknown} */
const straightLink = (rate, stroke, idleText = '') => html`
  <div class="wire ${isMoving(rate) ? '' : 'idle'}" .style=${stroke(rate)}>
    ${(rateText(rate) || idleText).split(', ').map((text) => html`<span>${text}</span> `)}
  </div>
`;

/** @type {(listener: Listener, row: Row, map: TrafficMap, stroke: Stroke) => unknown} */
function listenerItem({ name, senders, sender_kind: kind, per_second: rate, branches }, row, map, stroke) {
  const noun = kind === 'agents' ? 'Agent' : 'Device';
  const idle = !isMoving(rate) && !senders;
  const who = senders ? count(senders, noun) : idle ? 'No senders' : kind ? `${noun}s` : 'Senders';
  return item(
    'listener',
    name,
    row,
    html`
      ${can('DEVICE_READ') && !idle
        ? html`<a class="senders" href=${withQuery('/senders', { listener: name })}>${who}<span class="hidden"> at ${name}</span></a>`
        : html`<span class="senders muted">${who}</span>`}
      ${straightLink(rate, stroke)}
      <a class="node ${LOOKS[worstOf(branches)] ?? ''}" href="/listeners/${name}" title=${name}>
        ${nameText(name)} <span class="hint">${bytesText(rate) || (idle ? 'Idle' : '')}</span>
      </a>
      ${branchList(branches, null)} ${targetList(map.links, name)}
    `,
  );
}

/** @param {string} name a long one is cut in its middle, because names often differ only at their ends */
const nameText = (name) =>
  name.length > 16 ? html`<b class="long"><span>${name.slice(0, -6)}</span>${name.slice(-6)}</b>` : html`<b>${name}</b>`;

/** @param {Branch[]} branches */
const worstOf = (branches) => ['error', 'warning'].find((severity) => branches.some((each) => each.severity === severity)) ?? '';

/** @type {(rest: Rest, noun: string) => unknown} */
function restText({ count: all, idle, in_trouble: troubled, names }, noun) {
  return html`
    <b>${count(all, `${idle === all ? 'idle' : 'more'} ${noun}`)}</b>
    ${troubled
      ? status('warning', `${number(troubled)} in trouble`)
      : html`<span class="hint">${names.join(', ')}${all > names.length ? ', …' : ''}</span>`}
  `;
}

/** @type {(map: TrafficMap, row: Row, stroke: Stroke) => unknown} */
function otherListenersItem({ listeners, other_listeners: rest, links }, row, stroke) {
  const text = restText(rest, 'listener');
  return item(
    'listener',
    null,
    row,
    html`
      ${rest.idle < rest.count || !listeners.length
        ? html`<span class="senders muted">${rest.idle < rest.count ? 'Others' : 'No senders'}</span>${straightLink(rest.per_second, stroke)}`
        : nothing}
      ${query().map === 'all'
        ? html`<a class="node rest" href="/gateways">${text}</a>`
        : html`<button class="node rest" aria-expanded="false" @click=${() => unfold('all')}>${text}</button>`}
      ${targetList(links.filter((link) => isMoving(link.per_second)), null)}
    `,
  );
}

/** @type {(rest: Rest, row: Row, stroke: Stroke) => unknown} */
const otherClustersItem = (rest, row, stroke) =>
  item(
    'cluster',
    null,
    row,
    html`
      <a class="node rest" href="/clusters">${restText(rest, 'cluster')}</a>
      ${rest.idle < rest.count
        ? html`${straightLink(rest.per_second, stroke)}<span class="directors hint">Their Directors</span>`
        : nothing}
    `,
  );

/** @type {(cluster: Cluster, row: Row, stroke: Stroke) => unknown} */
function clusterItem(cluster, row, stroke) {
  const { name, state, severity, reason, delivered, branches } = cluster;
  // A disabled cluster is in trouble only if it still has senders, which its branches show.
  const look = LOOKS[severity] ?? LOOKS[worstOf(branches)] ?? '';
  return item(
    'cluster',
    name,
    row,
    html`
      <a class="node ${look}" href=${state === 'unknown' ? '/clusters' : objectUrl('clusters', name)} title="${name}${reason ? `: ${reason}` : ''}">
        ${nameText(name)} ${status(severity, words(state))}
      </a>
      ${straightLink(delivered, stroke, look && branches.length ? 'none delivered' : '')} ${directorMarks(cluster)}
      ${branchList(branches, name)}
    `,
  );
}

/** @param {Cluster} cluster */
function directorMarks({ name, directors, director_states: states }) {
  const unlisted = sum(Object.values(states)) - directors.length;
  const mark = (/** @type {Director} */ director) => {
    const label = `${director.name}: ${words(director.state)}`;
    const symbol = status(director.severity, html`<span class="hidden">${label}</span>`);
    const title = director.reason ? `${label}. ${director.reason}` : label;
    return can('DIRECTOR_READ')
      ? html`<li><a href=${objectUrl('directors', director.name)} title=${title}>${symbol}</a></li>`
      : html`<li title=${title}>${symbol}</li>`;
  };
  const summary = Object.entries(states).map(([state, times]) => {
    const only = times === 1 && directors.length > 1 && directors.find((each) => each.state === state && each.severity !== 'ok');
    // "3 requests failing" would read as a number of requests.
    return `${only ? only.name : number(times)} ${state === 'requests_failing' ? 'failing' : words(state).toLowerCase()}`;
  });
  return html`
    <div class="directors">
      <ul aria-label="Directors of ${name}">
        ${repeat(directors, (/** @type {Director} */ each) => each.name, mark)}
        ${unlisted ? html`<li class="hint">+${unlisted}</li>` : nothing}
      </ul>
      <span class="hint" title=${summary.join(', ')}>${summary.join(', ') || 'No Directors'}</span>
    </div>
  `;
}

/** @type {(branches: Branch[], cluster: ?string) => unknown} */
function branchList(branches, cluster) {
  const entry = (/** @type {Branch} */ branch) => {
    const who = sendersText(branch);
    const content = html`${status(LOOKS[branch.severity] ? branch.severity : 'inactive', branchText(branch))}
      ${who ? html`<span class="who" title=${who}>${who}</span>` : nothing}`;
    return html`<li class=${LOOKS[branch.severity] ?? ''}>
      ${can('DEVICE_READ') ? html`<a href=${sendersUrl(branch, cluster)}>${content}</a>` : html`<div>${content}</div>`}
    </li>`;
  };
  return branches.length
    ? html`<ul class="branches">${repeat(branches, (/** @type {Branch} */ { kind, unit }) => kind + unit, entry)}</ul>`
    : nothing;
}

/** @param {Branch} branch */
function branchText({ kind, unit, per_second: rate, amount, bytes }) {
  const total = count(amount, unit.slice(0, -1));
  if (kind === 'slowed') return 'Slowed by a rate limit';
  if (kind === 'waiting') return `Waiting: ${total}`;
  if (kind === 'spooled') return bytes ? `Spool: ${size(bytes)}, ${total}` : `Spool: ${total}`;
  return rate ? `${words(kind)}: ${perSecond(rate, unit)}` : `${words(kind)}: ${number(amount)} in the last minute`;
}

/** @param {Branch} branch */
function sendersText({ senders, more_senders: more }) {
  const names = senders.map(({ address, device }) => device ?? address);
  return names.length ? `from ${listing(more ? [...names, 'others'] : names)}` : '';
}

/**
 * Messages that are kept have met no refusal, so their senders are found among the Devices. That list knows the cluster
 * of a sender without a Director only if the sender is registered.
 * @type {(branch: Branch, cluster: ?string) => string}
 */
function sendersUrl({ kind, listener, unit, senders }, cluster) {
  if (cluster && unit === 'messages' && ['waiting', 'spooled'].includes(kind))
    return withQuery('/devices', { cluster: senders.every(({ device }) => device) && cluster, listener });
  return withQuery('/senders', { listener, sort: ['refused', 'lost'].includes(kind) && 'refused' });
}

/** @param {Link[]} links */
function totalOf(links) {
  const keys = /** @type {const} */ (['bytes', ...UNITS]);
  return /** @type {Rate} */ (Object.fromEntries(keys.map((key) => [key, sum(links.map((link) => link.per_second[key]))])));
}

/** @param {Link[]} links of one kind, which end at one port */
function linkText(links) {
  const [{ kind }] = links;
  const rate = rateText(totalOf(links));
  const replaced = [...new Set(links.flatMap((link) => link.stands_in_for))];
  if (kind === 'route') return rate;
  if (kind === 'copy') return rate ? `Copy: ${rate}` : 'Copy';
  return rate ? `Fallback for ${listing(replaced)}: ${rate}` : 'Fallback, not in use';
}

/**
 * What the curves show of one listener, as text.
 * @type {(links: Link[], listener: ?string) => unknown}
 */
function targetList(links, listener) {
  const own = links.filter((link) => link.listener === listener);
  const entry = (/** @type {Link} */ link) => html`<li>To ${link.cluster ?? 'other clusters'} ${muted(`– ${linkText([link]) || 'idle'}`)}</li>`;
  return own.length ? html`<ul class="targets">${own.map(entry)}</ul>` : nothing;
}

/** @type {(layout: import('./map-layout.js').Layout, stroke: Stroke) => unknown} */
function curves({ curves: all, ports, height }, stroke) {
  const isPointedAt = (/** @type {Link} */ link) => pointed && link[pointed.side] === pointed.name;
  const highlights = all.some(({ link }) => isPointedAt(link));
  const path = (/** @type {Link[]} */ links, /** @type {string} */ course) => {
    const rate = totalOf(links);
    const faded = highlights && !links.some(isPointedAt);
    const folded = links.every((link) => !link.cluster);
    return svg`<path class="${links[0].kind} ${folded ? 'folded' : ''} ${isMoving(rate) ? '' : 'idle'} ${faded ? 'faded' : ''}" .style=${stroke(rate)} d=${course}/>`;
  };
  // The links to the folded clusters cross the others, so they are drawn below them.
  const foldedFirst = [...all].sort((a, b) => Number(Boolean(a.link.cluster)) - Number(Boolean(b.link.cluster)));
  // Of several links at one port, the label tells only of those that are highlighted.
  const labelled = (/** @type {Link[]} */ links) => (highlights ? links.filter(isPointedAt) : links);
  return html`
    <div class="curves" aria-hidden="true" .style=${`height: ${rem(height)}`}>
      <svg viewBox="0 0 100 ${height}" preserveAspectRatio="none">
        ${foldedFirst.map(({ link, from, to }) => path([link], `M0 ${from}C26 ${from} 24 ${to} 50 ${to}h0.3`))}
        ${ports.map(({ y, links }) => path(links, `M50 ${y}H100`))}
      </svg>
      ${ports.map(({ y, links }) =>
        labelled(links).length ? html`<span .style=${`top: ${rem(y)}`}>${linkText(labelled(links))}</span>` : nothing,
      )}
    </div>
  `;
}
