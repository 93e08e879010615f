// The verdict: each finding with its next step, and links to what it concerns.
import { can, withQuery } from '../api.js';
import { listing, objectUrl, words } from '../format.js';
import { html, nothing } from '../lit.js';
import { page } from '../page.js';
import { muted, notice } from '../ui/elements.js';

/**
 * @typedef {object} Finding
 * @property {string} state
 * @property {keyof typeof LOOKS} severity
 * @property {string} cause
 * @property {string} effect
 * @property {string} next_step
 * @property {?string} listener
 * @property {?string} sender
 * @property {?string} director
 * @property {string[]} clusters
 * @property {string[]} gateways
 */

const LOOKS = { error: 'bad', warning: 'warn', active: 'active', ok: 'ok' };
const OPEN_MAX = 5;

/** @type {(findings: Finding[], severalGateways: boolean) => unknown} */
export function findingList(findings, severalGateways) {
  const notices = findings.map((finding) => findingNotice(finding, severalGateways));
  const rest = notices.slice(OPEN_MAX);
  return html`
    <section class="findings" aria-label="Verdict">
      ${notices.slice(0, OPEN_MAX)}
      ${rest.length ? html`<details><summary>${rest.length} more</summary><div class="findings">${rest}</div></details>` : nothing}
    </section>
  `;
}

/** @type {(finding: Finding, severalGateways: boolean) => unknown} */
function findingNotice(finding, severalGateways) {
  const { state, severity, cause, effect, gateways } = finding;
  const others = gateways.length > 1 ? ` Also at ${listing(gateways.slice(1))}.` : '';
  const where = severalGateways && severity !== 'ok' && state !== 'stale' ? `At ${gateways[0]}.${others}` : '';
  const anchors = links(finding, page.status).map(([label, url]) => html` <a href=${url}>${label}</a>`);
  // A screen reader would otherwise read each new figure aloud.
  const text = html`<strong>${severity === 'active' ? 'Note' : words(state)}: ${cause}.</strong>
    <span aria-live="off">${effect[0].toUpperCase() + effect.slice(1)}.</span> ${muted(where)}`;
  return notice(LOOKS[severity], text, severity === 'ok' ? nothing : html`<p>${finding.next_step}${anchors}</p>`);
}

/** @type {(finding: Finding, status: ?{name: string}) => string[][]} */
function links({ state, listener, sender, director, clusters, gateways }, status) {
  const found = [];
  if (sender) {
    // Only the gateway that saw an exchange remembers it.
    const scope = gateways[0] === status?.name ? (director ? 'recent' : 'refused') : 'hypothetical';
    found.push([`Explain ${sender}`, withQuery('/explain', { scope, listener, source: sender })]);
  }
  if (listener && can('DEVICE_READ'))
    found.push([`Senders of ${listener}`, withQuery('/senders', { listener, sort: sender && 'refused' })]);
  if (director && can('DIRECTOR_READ')) found.push([`Director ${director}`, objectUrl('directors', director)]);
  if (clusters.length === 1) found.push([`Cluster ${clusters[0]}`, objectUrl('clusters', clusters[0])]);
  if (state === 'stale') found.push([`Gateway ${gateways[0]}`, objectUrl('gateways', gateways[0])]);
  return found;
}
