// The Overview's line and list of past losses, refusals, spooling, fallbacks and unclean ends.
import { can, get } from '../api.js';
import { capitalised, duration, number, time, words } from '../format.js';
import { html, nothing } from '../lit.js';
import { query, setQuery } from '../page.js';
import { button, muted, notice, status, table } from '../ui/elements.js';
import { filterSelect } from '../ui/list.js';

/**
 * @typedef {{address: string, amount: number, device: ?string}} Sender
 * @typedef {Record<'id' | 'gateway' | 'kind' | 'started_at' | 'ended_at' | 'cause' | 'effect', string> &
 *   {ongoing: boolean, amount: number, listener: ?string, director: ?string, quote: ?string, senders: Sender[]}} Incident
 * @typedef {Record<'summary' | 'kept_in' | 'since', string> & Record<'limit_reached' | 'store_unavailable', boolean> &
 *   {items: Incident[], worst: Incident[], total: number, may_concern_sender?: number, mistake?: string}} Incidents
 */

const DAY_MS = 86_400_000;
const FIRST_ROWS = 5;
const ROWS_MAX = 1000;
const SENDERS_MAX = 3;

/** @type {Record<string, number>} */
const DAYS = { '7d': 7, '30d': 30 };

const FILTERS = ['sender', 'from', 'until'];

/** @param {string} [text] a local time; the API says what is wrong with any other text */
const instant = (text) => text && (new Date(text).toJSON() ?? text);

const isFiltered = () => FILTERS.some((name) => query()[name]);

/** @returns {Promise<Incidents>} */
export function loadIncidents() {
  const { since, sender, from, until } = query();
  const start = new Date((Date.parse(until) || Date.now()) - (Number(DAYS[since]) || 1) * DAY_MS).toISOString();
  const limit = query().incidents === 'all' ? ROWS_MAX : FIRST_ROWS;
  const filter = { sender, from: instant(from) || start, until: instant(until) };
  return get('/incidents', { ...filter, limit }).catch(async (error) => {
    if (!isFiltered() || ![400, 403].includes(error.status)) throw error;
    // A wrong filter must not take the rest of the Overview with it.
    return { ...(await get('/incidents', { limit: 1 })), items: [], worst: [], total: 0, mistake: error.message };
  });
}

function filterForm() {
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const values = new FormData(/** @type {HTMLFormElement} */ (event.target));
    setQuery(Object.fromEntries(FILTERS.map((name) => [name, String(values.get(name) ?? '').trim()])));
  };
  const { sender = '', from = '', until = '' } = query();
  return html`
    <form class="filters" autocomplete="off" @submit=${submit}>
      ${can('DEVICE_READ')
        ? html`<input type="text" name="sender" aria-label="Sender" placeholder="Address, CIDR or Device" .value=${sender} />`
        : nothing}
      <label>From <input type="datetime-local" name="from" .value=${from} /></label>
      <label>Until <input type="datetime-local" name="until" .value=${until} /></label>
      <button class="button">Filter</button>
    </form>
  `;
}

/** @param {Incidents} incidents */
export const earlierNotice = (incidents) =>
  incidents.summary && !isFiltered() ? notice('off', html`<b>Earlier:</b> ${incidents.summary}.`) : nothing;

/** @param {Incident} incident */
function whenCell({ kind, started_at: start, ended_at: end, ongoing }) {
  const length = ongoing ? 'until now' : `for ${duration(Date.parse(end) - Date.parse(start))}`;
  return html`${time(start)}<br />${kind === 'unclean_end' ? nothing : muted(length)}`;
}

/** @param {Incident} incident */
function sendersCell({ senders, amount: total }) {
  const named = senders.slice(0, SENDERS_MAX);
  const rest = named.reduce((left, { amount }) => left - amount, total);
  if (named.length && rest > 0) named.push({ address: 'Other or unknown', device: null, amount: rest });
  return named.map(({ address, device, amount }) => html`<div>${address} ${device} ${muted(`(${number(amount)})`)}</div>`);
}

/** @param {Incident} incident */
function whatCell({ effect, cause, director, quote, senders, amount }) {
  const several = senders.length > 1 || senders.some((each) => each.amount < amount);
  const said = quote ? html` said${several ? ' to one of the senders' : ''}: <q><bdi>${quote}</bdi></q>` : nothing;
  const speaker = director ? `Director ${director}` : 'A Director';
  const blamed = director || quote ? html`<br />${speaker}${said}` : nothing;
  return html`${capitalised(effect)}<br />${muted(cause)}${blamed}`;
}

/** @param {Incidents} incidents the worst take the places of the oldest on the page */
const rowsOf = ({ items, worst }) =>
  [...worst, ...items.filter(({ id }) => !worst.some((each) => each.id === id))]
    .slice(0, items.length)
    .sort((a, b) => Date.parse(b.started_at) - Date.parse(a.started_at));

/** @param {Incident} incident */
const kindCell = ({ kind }) => status(['spooling', 'fallback'].includes(kind) ? 'warning' : 'error', words(kind));

/** @param {Incidents} incidents */
const coverageNotes = ({ since, kept_in: place, limit_reached: thinned, store_unavailable: alone, ...more }) =>
  [
    more.may_concern_sender &&
      `Further incidents that may concern this sender, as they do not name all senders: ${more.may_concern_sender}.`,
    `Incidents are known since ${time(since)}.`,
    place === 'memory' && 'This gateway keeps them in memory only, so a restart forgets them.',
    thinned && 'Their number is at its limit: of the older ones, only the largest are kept.',
    alone && 'Some may be missing while the database is unavailable.',
  ]
    .filter(Boolean)
    .join(' ');

/** @param {Incidents} incidents */
export function incidentSection(incidents) {
  const { total } = incidents;
  const { from, until } = query();
  const reversed = Date.parse(until) <= Date.parse(from);
  const mistake = reversed ? `Until: ${until} (expected: a time after From)` : incidents.mistake;
  const items = rowsOf(incidents);
  /** @type {import('../ui/elements.js').Columns<Incident>} */
  const columns = [
    ['When', whenCell],
    ['Kind', kindCell, 'line'],
    ['Where', ({ listener, gateway }) => (listener ? `${listener} at ${gateway}` : gateway), 'grow'],
    ['What happened', whatCell, 'grow'],
    items.some(({ senders }) => senders.length) && ['Senders most affected', sendersCell, 'grow'],
  ];
  return html`
    <section class="incidents">
      <div class="head">
        <h2>Incidents</h2>
        <div class="end">
          ${total > items.length ? button(`Show all ${number(total)}`, () => setQuery({ incidents: 'all' })) : nothing}
          ${query().from ? nothing : filterSelect('Period', 'since', { '': 'Last day', '7d': '7 days', '30d': '30 days' })}
        </div>
      </div>
      ${filterForm()} ${mistake ? html`<p class="error" role="alert">${mistake}</p>` : nothing}
      ${items.length ? table('Incidents', items, columns) : nothing}
      <p class="muted">${items.length || mistake ? '' : 'None in this period.'} ${coverageNotes(incidents)}</p>
    </section>
  `;
}
