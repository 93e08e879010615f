// The gateways that share the store, and one of them with its listeners.
import { ApiError, get } from '../api.js';
import { listing, number, sentence, sum, time } from '../format.js';
import { html, nothing } from '../lit.js';
import { spoolCondition, spoolSection } from '../parts/backlog.js';
import { listenerSection } from '../parts/listener.js';
import { conditionCell, conditionNotice, conditionStatus, facts, link, muted, notice, table } from '../ui/elements.js';

/**
 * @typedef {import('../parts/listener.js').Listener} Listener
 * @typedef {{items: Gateway[], store_unavailable: boolean}} Gateways
 * @typedef {object} Gateway
 * @property {string} name
 * @property {boolean} self
 * @property {string} state
 * @property {string} last_seen_at
 * @property {string} [version]
 * @property {string} [started_at]
 * @property {string[]} [failed_checks]
 * @property {?string} [reload_problem]
 * @property {Listener[]} [listeners]
 * @property {import('../parts/backlog.js').Spool[]} [spools]
 * @property {{state: string, severity: string, text: string}} [verdict]
 */

const ONLY_THIS_ONE = 'Other gateways cannot be shown while the database does not answer.';

/** @type {(value: (listener: Listener) => number) => (gateway: Gateway) => string} */
const total = (value) => (gateway) => number(gateway.listeners && sum(gateway.listeners.map(value)));

/** @type {import('../ui/elements.js').Columns<Gateway>} */
const COLUMNS = [
  ['Name', ({ name, self }) => html`${link('gateways', name)} ${self ? muted('(this one)') : nothing}`],
  ['Health', (gateway) => conditionCell(condition(gateway)), 'grow'],
  ['Listeners', ({ listeners }) => listeners?.map(({ name }) => name).join(', ') ?? '–', 'grow'],
  ['Version', ({ version }) => version ?? '–', 'wide-only'],
  ['Started', started, 'wide-only'],
  ['Connections', total(({ connections }) => connections), 'number wide-only'],
  ['Refusals', total(({ refusals }) => sum(Object.values(refusals))), 'number labelled'],
];

/** @returns {Promise<Gateways>} */
const load = () => get('/gateways', { limit: 1000 });

export const gatewayList = () => ({
  title: 'Gateways',
  load,
  render: (/** @type {Gateways} */ result) => html`
    <div class="head"><h1>Gateways</h1></div>
    ${result.store_unavailable ? notice('off', ONLY_THIS_ONE) : nothing} ${table('Gateways', result.items, COLUMNS)}
  `,
});

/** @param {string} name of two processes during a takeover */
export const gatewayDetails = (name) => ({
  title: name,
  async load() {
    const { items, store_unavailable: unknown } = await load();
    const processes = items.filter((gateway) => gateway.name === name);
    if (processes.length) return processes;
    throw unknown
      ? new ApiError(503, { code: 'store_unreachable', detail: ONLY_THIS_ONE })
      : new ApiError(404, { code: 'not_found', detail: `There is no gateway called ${name}.` });
  },
  render: (/** @type {Gateway[]} */ processes) => processes.map(details),
});

/** @param {Gateway} gateway */
const details = (gateway) => html`
  <div class="head">
    <h1><a class="wide-only" href="/gateways">Gateways /</a> ${gateway.name}</h1>
    ${conditionStatus(condition(gateway))}
  </div>
  ${facts({ Version: gateway.version ?? '–', 'Running and counting since': started(gateway) })}
  ${conditionNotice(condition(gateway), gateway.self ? nothing : gateway.reload_problem)}
  ${gateway.spools?.length ? spoolSection(gateway.spools, gateway.last_seen_at) : nothing}
  ${gateway.listeners?.map((listener) => listenerSection(listener, gateway.self))}
`;

/** @param {Gateway} gateway */
function started(gateway) {
  return gateway.started_at ? time(gateway.started_at) : '–';
}

/** @param {Gateway} gateway */
function condition(gateway) {
  const { state, last_seen_at: since, listeners, spools, failed_checks: failed, reload_problem: rejected } = gateway;
  const verdict = gateway.verdict && { ...gateway.verdict, reason: sentence(gateway.verdict.text) };
  if (state === 'silent') {
    const reason = 'It has stopped, or cannot reach the database. This is what it last reported.';
    return { state: 'stale', severity: 'warning', since, reason };
  }
  if (!listeners) {
    return { state, severity: 'ok', reason: 'No report: the gateway is starting.' };
  }
  if (failed?.includes('not_isolated')) {
    return { state: 'not_ready', severity: 'error', reason: 'It reaches no Director, but another gateway does.' };
  }
  if (failed?.length) return { state: 'not_ready', severity: 'error', reason: `It fails ${listing(failed)}.` };
  if (verdict?.severity === 'error') return verdict;
  const certificates = listeners.flatMap((listener) => listener.certificates);
  if (certificates.some(({ expired }) => expired)) return { state: 'certificate_expired', severity: 'error' };
  const backlog = spoolCondition(spools ?? []);
  if (backlog?.severity === 'error') return backlog;
  if (verdict?.severity === 'warning') return verdict;
  if (rejected) return { state: 'file_rejected', severity: 'warning', reason: 'What it loaded before still applies.' };
  if (certificates.some(({ expiring }) => expiring)) return { state: 'certificate_expiring', severity: 'warning' };
  return backlog ?? { state, severity: 'ok' };
}
