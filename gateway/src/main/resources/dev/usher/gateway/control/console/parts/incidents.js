// The Overview's line and list of past losses, refusals, spooling, fallbacks and unclean ends.
import { get, session } from '../api.js';
import { capitalised, duration, number, time, words } from '../format.js';
import { html, nothing } from '../lit.js';
import { query, setQuery } from '../page.js';
import { button, muted, notice, status, table } from '../ui/elements.js';
import { filterSelect } from '../ui/list.js';

/**
 * @typedef {{address: string, amount: number, device: ?string}} Sender
 * @typedef {Record<'id' | 'gateway' | 'kind' | 'started_at' | 'ended_at' | 'cause' | 'effect', string> &
 *   {ongoing: boolean, listener: ?string, senders: Sender[]}} Incident
 * @typedef {Record<'summary' | 'kept_in' | 'since', string> & Record<'limit_reached' | 'store_unavailable', boolean> &
 *   {items: Incident[], total: number}} Incidents
 */

const DAY_MS = 86_400_000;
const RELOAD_MS = 4000;
const FIRST_ROWS = 5;
const ROWS_MAX = 1000;
const SENDERS_MAX = 3;

/** @type {Record<string, number>} */
const DAYS = { '7d': 7, '30d': 30 };

/**
 * Returns a function that loads the incidents, less often than the Overview polls its rates.
 * @returns {() => Promise<?Incidents>} null from an older gateway behind the same address
 */
export function incidentLoader() {
  /** @type {?{search: string, user: unknown, at: number, result: ?Incidents}} */
  let last = null;
  return async () => {
    const { search } = location;
    if (last?.search === search && last.user === session.user && performance.now() - last.at < RELOAD_MS)
      return last.result;
    const from = new Date(Date.now() - (Number(DAYS[query().since]) || 1) * DAY_MS).toISOString();
    const limit = query().incidents === 'all' ? ROWS_MAX : FIRST_ROWS;
    const result = await get('/incidents', { from, limit }).catch((error) => {
      if (error.status === 404) return null;
      throw error;
    });
    last = { search, user: session.user, at: performance.now(), result };
    return result;
  };
}

/** @param {?Incidents} incidents */
export const earlierNotice = (incidents) =>
  incidents?.summary ? notice('off', html`<b>Earlier:</b> ${incidents.summary}.`) : nothing;

/** @param {Incident} incident */
function whenCell({ kind, started_at: start, ended_at: end, ongoing }) {
  const length = ongoing ? 'until now' : `for ${duration(Date.parse(end) - Date.parse(start))}`;
  return html`${time(start)} ${kind === 'unclean_end' ? nothing : muted(length)}`;
}

/** @param {Incident} incident */
const sendersCell = ({ senders }) =>
  senders
    .slice(0, SENDERS_MAX)
    .map(({ address, device, amount }) => html`<div>${address} ${device} ${muted(`(${number(amount)})`)}</div>`);

/** @param {Incident} incident */
const kindCell = ({ kind }) => status(['spooling', 'fallback'].includes(kind) ? 'warning' : 'error', words(kind));

/** @param {Incidents} incidents */
const coverageNotes = ({ since, kept_in: place, limit_reached: thinned, store_unavailable: alone }) =>
  [
    `Incidents are known since ${time(since)}.`,
    place === 'memory' && 'This gateway keeps them in memory only, so a restart forgets them.',
    thinned && 'Their number is at its limit: of the older ones, only the largest are kept.',
    alone && 'Some may be missing while the database is unavailable.',
  ]
    .filter(Boolean)
    .join(' ');

/** @param {?Incidents} incidents */
export function incidentSection(incidents) {
  if (!incidents) return nothing;
  const { items, total } = incidents;
  /** @type {import('../ui/elements.js').Columns<Incident>} */
  const columns = [
    ['When', whenCell, 'wraps'],
    ['Kind', kindCell],
    ['Where', ({ listener, gateway }) => (listener ? `${listener} at ${gateway}` : gateway), 'wraps line'],
    ['What happened', ({ effect, cause }) => html`${capitalised(effect)}<br />${muted(cause)}`, 'wraps line'],
    items.some(({ senders }) => senders.length) && ['Senders most affected', sendersCell, 'wraps line'],
  ];
  return html`
    <section>
      <div class="head">
        <h2>Incidents</h2>
        <div class="end">
          ${total > items.length ? button(`Show all ${number(total)}`, () => setQuery({ incidents: 'all' })) : nothing}
          ${filterSelect('Period', 'since', { '': 'Last day', '7d': '7 days', '30d': '30 days' })}
        </div>
      </div>
      ${items.length ? table('Incidents', items, columns) : nothing}
      <p class="muted">${items.length ? '' : 'None in this period.'} ${coverageNotes(incidents)}</p>
    </section>
  `;
}
