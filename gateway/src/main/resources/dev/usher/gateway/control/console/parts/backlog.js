// Where the messages of a listener are, and what the spools of a gateway hold.
import { count, duration, number, size, sum, words } from '../format.js';
import { html, nothing } from '../lit.js';
import { facts, muted, setting, status, table } from '../ui/elements.js';

/**
 * @typedef {'received' | 'confirmed' | 'waiting' | 'spooled' | 'dropped' | 'adopted' | 'possibly_lost'} Term
 * @typedef {Record<Term, number>} Ledger
 * @typedef {object} Spool
 * @property {string} listener
 * @property {string} folder
 * @property {keyof typeof SEVERITIES} state
 * @property {number} messages
 * @property {number} [aside] the part of `messages` that is set aside
 * @property {number} bytes
 * @property {number} size_bytes
 * @property {?string} oldest_arrival
 * @property {?number} seconds_to_empty
 * @property {?string} fault
 */

/** The most urgent state comes first. */
const SEVERITIES = { faulty: 'error', full: 'error', orphaned: 'warning', holding: 'active', empty: 'ok' };

/** @param {Spool} spool */
const backlogOf = ({ messages, aside = 0 }) => messages - aside;

/** @type {import('../ui/elements.js').Columns<Spool & {age: ?number}>} */
const COLUMNS = [
  ['Listener', ({ listener }) => listener],
  ['State', ({ state }) => status(SEVERITIES[state], words(state))],
  ['Backlog', (spool) => number(backlogOf(spool)), 'number labelled'],
  ['Disk', ({ bytes, size_bytes: limit }) => size(bytes) + (limit ? ` of ${size(limit)}` : ''), 'number labelled'],
  ['Oldest', ({ age }) => duration(age), 'number labelled'],
  ['Time to empty', (spool) => (backlogOf(spool) ? (timeToEmpty([spool]) ?? 'Not shrinking') : '–'), 'number labelled'],
];

/** @param {Ledger} ledger */
export const ledgerFacts = (ledger) => html`
  ${facts({
    'Messages received': number(ledger.received),
    '= Confirmed': number(ledger.confirmed),
    '+ Unconfirmed': number(ledger.waiting),
    '+ Spooled': number(ledger.spooled),
    '+ Lost': number(ledger.dropped - ledger.possibly_lost),
    ...(ledger.possibly_lost > 0 && { '+ Possibly lost': number(ledger.possibly_lost) }),
  })}
  ${ledger.adopted ? muted(`An earlier process had left ${count(ledger.adopted, 'message')} in the spool.`) : nothing}
`;

/**
 * @param {Spool[]} spools
 * @param {string} reportedAt by the gateway's clock, as the browser's may be wrong
 */
export function spoolSection(spools, reportedAt) {
  const rows = spools.map((spool) => ({
    ...spool,
    id: spool.folder,
    age: spool.oldest_arrival ? Math.max(0, Date.parse(reportedAt) - Date.parse(spool.oldest_arrival)) : null,
  }));
  // The gateway's condition names only the worst spool, and another problem may take its place.
  const problems = spools
    .filter(({ state }) => state === 'faulty' || state === 'orphaned')
    .map((spool) => html`<p>${muted(spoolCondition([spool])?.reason)}</p>`);
  const notes = spools
    .filter(({ aside }) => aside)
    .map(({ listener, aside = 0 }) => html`<p>${muted(`Set aside at ${listener}: ${count(aside, 'message')}.`)}</p>`);
  const content = html`${table('Backlogs', rows, COLUMNS)} ${problems} ${notes}`;
  return setting('Spools', 'Messages on disk that no Director has confirmed.', content);
}

/**
 * The condition that its spools give a gateway; null if they hold at most what is aside.
 * @param {Spool[]} spools
 */
export function spoolCondition(spools) {
  const [worst] = Object.keys(SEVERITIES).flatMap((state) => spools.filter((spool) => spool.state === state));
  if (!worst || worst.state === 'empty' || (worst.state === 'holding' && !spools.some(backlogOf))) return null;
  const backlog = count(sum(spools.map(backlogOf)), 'message');
  const remaining = timeToEmpty(spools.filter(backlogOf));
  const reason = {
    faulty: `The spool of ${worst.listener} cannot use its disk: ${worst.fault}`,
    full: `The spool of ${worst.listener} takes no more messages.`,
    orphaned: worst.fault
      ? `No listener replays ${worst.folder}, which cannot be read: ${worst.fault}`
      : `No listener replays the ${count(worst.messages, 'message')} in ${worst.folder}.`,
    holding: `The backlog of ${backlog} ${remaining ? `is gone in about ${remaining}` : 'is not shrinking'}.`,
  }[worst.state];
  const state = worst.state === 'holding' ? 'spooling' : `spool_${worst.state}`;
  return { state, severity: SEVERITIES[worst.state], reason };
}

/** @param {Spool[]} spools */
function timeToEmpty(spools) {
  const seconds = Math.max(...spools.map((spool) => spool.seconds_to_empty ?? Infinity));
  return Number.isFinite(seconds) ? duration(seconds * 1000) : null;
}
