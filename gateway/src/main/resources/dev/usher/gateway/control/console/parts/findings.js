// The verdict: each cause with its effects, the buttons that mend it, and links to what it concerns.
import { can, withQuery } from '../api.js';
import { causeWords } from '../causes.js';
import { capitalised, listing, localTimes, objectUrl, words } from '../format.js';
import { html, nothing } from '../lit.js';
import { page } from '../page.js';
import { muted, notice } from '../ui/elements.js';
import { remedyButton } from './remedies.js';

/**
 * @typedef {object} Finding
 * @property {string} state
 * @property {keyof typeof LOOKS} severity
 * @property {string} cause
 * @property {string} effect
 * @property {string} next_step
 * @property {boolean} ended
 * @property {?string} effect_of
 * @property {?string} quote
 * @property {?string} code
 * @property {?string} listener
 * @property {?string} sender
 * @property {?string} director
 * @property {string[]} clusters
 * @property {string[]} gateways
 * @property {Guidance} guidance
 * @typedef {Record<'cause' | 'detail' | 'advice', string> & Record<'cluster' | 'runbook', ?string> &
 *   {actions: import('./remedies.js').Action[]}} Guidance
 */

const LOOKS = { error: 'bad', warning: 'warn', active: 'active', ok: 'ok' };
/** @type {Record<string, string>} */
const PAST = { losing: 'lost', refusing: 'refused' };
const OPEN_MAX = 5;

/** @type {(findings: Finding[], severalGateways: boolean) => unknown} */
export function findingList(findings, severalGateways) {
  const causeOf = (/** @type {Finding} */ finding) => finding.effect_of ?? finding.cause;
  const groups = [...new Set(findings.map(causeOf))].map((cause) => findings.filter((each) => causeOf(each) === cause));
  const notices = groups.filter(([first]) => !hasOwnBanner(first, page.status)).map((group) => causeNotice(group, severalGateways));
  const rest = notices.slice(OPEN_MAX);
  return html`
    <section class="findings" aria-label="Verdict">
      ${notices.slice(0, OPEN_MAX)}
      ${rest.length ? html`<details><summary>${rest.length} more</summary><div class="findings">${rest}</div></details>` : nothing}
    </section>
  `;
}

/**
 * @param {Finding[]} group the findings of one cause; the first is the most urgent
 * @param {boolean} severalGateways
 */
function causeNotice(group, severalGateways) {
  const [{ state, severity, ended }] = group;
  const origin = group.find((each) => !each.effect_of) ?? group[0];
  const where = (/** @type {Finding} */ each) => (severalGateways ? muted(place(each)) : nothing);
  const label = severity === 'active' ? 'Note' : words((ended && PAST[state]) || state);
  const { cause, detail, actions, cluster, runbook } = origin.guidance;
  // A screen reader would otherwise read each new figure aloud.
  const text = html`<strong>${label}: ${cause}.</strong>
    <span aria-live="off">${capitalised(localTimes(origin.effect))}.</span> ${where(origin)}`;
  if (severity === 'ok') return notice(LOOKS.ok, text);
  const effects = group
    .filter((each) => each !== origin)
    .map((each) => html`<li>${capitalised(each.cause)}: ${effectText(each)}. ${where(each)}</li>`);
  const quotes = group
    .filter((each) => each.quote)
    .map(({ director, quote }) => [director ?? 'A Director', quote])
    .map(([director, quote]) => html`<p aria-live="off">${director} said: <q><bdi>${quote}</bdi></q></p>`);
  const advised = [...new Set([origin, group[0]])];
  // Where a button mends the cause, the advice about its effects would only distract.
  const steps = [...new Set((actions.length ? [origin] : advised).map((each) => each.guidance.advice))];
  const said = localTimes([detail || group[0].guidance.detail, ...steps].join(' ')).trim();
  const targets = Object.fromEntries(advised.flatMap((each) => links(each, page.status)));
  const details = html`
    ${effects.length ? html`<ul aria-label="Effects" aria-live="off">${effects}</ul>` : nothing} ${quotes}
    ${said ? html`<p aria-live="off">${said}</p>` : nothing}
    <div class="row">
      ${actions.map((action) => remedyButton(action, cluster))}
      ${Object.entries(targets).map(([name, url]) => html`<a href=${url}>${name}</a>`)}
      ${runbook ? html`<a href=${runbook} target="_blank">Runbook</a>` : nothing}
    </div>
  `;
  return notice(LOOKS[state === 'upkeep' ? 'warning' : severity], text, details);
}

/**
 * The effect of a lockout on one sender is the code with which that sender is refused.
 * @param {Finding} finding
 */
const effectText = ({ code, effect, sender }) =>
  code === 'senders_locked_out' ? `${causeWords(effect)}${sender ? ` (${sender})` : ''}` : localTimes(effect);

/**
 * Every page tells of a reload that the console's own gateway has rejected.
 * @type {(finding: Finding, status: ?{name: string}) => boolean}
 */
const hasOwnBanner = ({ code, gateways }, status) =>
  code === 'reload_rejected' && gateways.every((name) => name === status?.name);

/** @param {Finding} finding */
function place({ state, severity, gateways }) {
  const others = gateways.length > 1 ? ` Also at ${listing(gateways.slice(1))}.` : '';
  return severity === 'ok' || state === 'stale' ? '' : `At ${gateways[0]}.${others}`;
}

/** @type {(finding: Finding, status: ?{name: string}) => string[][]} */
function links(finding, status) {
  const { state, code, listener, sender, director, gateways } = finding;
  const { cluster } = finding.guidance;
  const ofAccess = /^(acl|token|jwt|issuer)_/.test(code ?? '');
  const found = cluster && ofAccess ? [[`Access to ${cluster}`, `/clusters/${cluster}/access`]] : [];
  const slowed = state === 'slowed';
  if (sender && code !== 'given_up') {
    const ofAdmitted = ['no_separator', 'nul_replaced', 'truncated', 'binary_gelf', 'channel_moved', 'service_missing'];
    const admitted = director || slowed || ofAdmitted.some((each) => each === code);
    // Only the gateway that saw an exchange remembers it.
    const scope = gateways[0] === status?.name ? (admitted ? 'recent' : 'refused') : 'hypothetical';
    found.push([`Explain ${sender}`, withQuery('/explain', { scope, listener, source: sender })]);
  }
  if (listener && can('DEVICE_READ'))
    found.push([`Senders of ${listener}`, withQuery('/senders', { listener, sort: slowed ? null : sender && 'refused' })]);
  if (director && can('DIRECTOR_READ')) found.push([`Director ${director}`, objectUrl('directors', director)]);
  if (cluster && !ofAccess) found.push([`Cluster ${cluster}`, objectUrl('clusters', cluster)]);
  if (state === 'stale') found.push([`Gateway ${gateways[0]}`, objectUrl('gateways', gateways[0])]);
  return found;
}
