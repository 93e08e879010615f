// The first page: whether anything is being lost, where the traffic of each listener goes, and who sends it.
import { can, get } from '../api.js';
import { number, size, time, words } from '../format.js';
import { html, nothing } from '../lit.js';
import { page, query } from '../page.js';
import { findingList } from '../parts/findings.js';
import { earlierNotice, incidentSection, loadIncidents } from '../parts/incidents.js';
import { badRate, coverageText, silentSection, topTable } from '../parts/senders.js';
import { muted, notice, table } from '../ui/elements.js';
import { filterSelect } from '../ui/list.js';
import { chart } from '../ui/traffic-chart.js';

/**
 * @typedef {'count' | 'bytes'} Measure
 * @typedef {Record<string, Record<Measure, number>>} Flow
 * @typedef {{end_at: string, step_seconds: number, total: Flow,
 *   per_second: Record<string, Record<Measure, number[]>>}} History
 * @typedef {{name: string, unit: string, per_second: Flow, waiting: number, spooled: number, history: History}} Listener
 * @typedef {import('../parts/senders.js').Senders} Senders
 * @typedef {import('../parts/incidents.js').Incidents} Incidents
 * @typedef {import('../parts/senders.js').Coverage &
 *   {findings: import('../parts/findings.js').Finding[], listeners: Listener[]}} Overview
 */

/** From the top layer of a chart down. */
const COLOURS = {
  lost: 'var(--bad)',
  refused: 'var(--warn)',
  spooled: 'oklch(0.6 0.16 310)',
  waiting: 'var(--active)',
  delivered: 'var(--ok)',
};

/** A chart begins with the first traffic on record, as a restart may have forgotten what was before. */
const STEPS_MIN = 2;

/** @type {import('../ui/elements.js').Columns<Listener>} */
const COLUMNS = [
  ['Listener', ({ name }) => name, 'wraps'],
  ['Counts', ({ unit }) => unit, 'muted line'],
  ['In/s', (row) => number(row.per_second.in.count), 'number labelled'],
  ['Bytes/s', (row) => size(row.per_second.in.bytes), 'number labelled'],
  ['Delivered/s', (row) => number(row.per_second.delivered.count), 'number labelled'],
  ['Refused/s', (row) => number(row.per_second.refused.count), 'number labelled'],
  ['Lost/s', (row) => badRate(row.per_second.lost.count), 'number labelled'],
  ['Waiting now', ({ waiting }) => number(waiting), 'number labelled'],
  ['In the spool', ({ spooled }) => number(spooled), 'number labelled'],
];

export const overview = () => ({
  title: 'Overview',
  pollMs: 900,
  load: () =>
    Promise.all([
      get('/overview', { history: query().history || '15m' }),
      can('DEVICE_READ') ? get('/senders', { limit: 5 }) : null,
      loadIncidents(),
    ]),
  render: (/** @type {[Overview, ?Senders, ?Incidents]} */ [result, senders, incidents]) => html`
    <div class="head">
      <h1>Overview</h1>
      ${muted(coverageText(result))}
    </div>
    ${missingClusters(page.status)} ${findingList(result.findings, result.gateways.length > 1)}
    ${earlierNotice(incidents)}
    <section>${result.listeners.length ? table('Listeners', result.listeners, COLUMNS) : nothing}</section>
    ${senders ? senderSections(senders) : nothing} ${incidentSection(incidents)}
    <section>
      <div class="head">
        <h2>Where it went</h2>
        <div class="end">
          ${filterSelect('Time', 'history', { '': '15 minutes', '1d': 'Last day' })}
          ${filterSelect('Measure', 'measure', { '': 'Count', bytes: 'Bytes' })}
        </div>
      </div>
      <div class="halves">${charts(result.listeners)}</div>
    </section>
  `,
});

/** @param {?{routes_to_unknown_clusters?: unknown[]}} status */
const missingClusters = (status) =>
  status?.routes_to_unknown_clusters?.length
    ? notice('warn', html`A route leads to a cluster that does not exist yet. <a href="/clusters">Set up clusters</a>`)
    : nothing;

/** @param {Senders} senders */
const senderSections = (senders) => html`
  <div class="halves">
    <section>
      <div class="head">
        <h2>Top senders</h2>
        <a class="end" href="/senders">More senders</a>
      </div>
      ${topTable(senders, false)}
    </section>
    ${silentSection(senders)}
  </div>
`;

/** @param {Listener[]} listeners all are shown over the same time */
function charts(listeners) {
  const series = listeners.flatMap(({ history }) => Object.values(history.per_second).flatMap(Object.values));
  const ages = series.filter((each) => each.some(Boolean)).map((each) => each.length - each.findIndex(Boolean));
  const steps = Math.min(series[0]?.length, Math.max(STEPS_MIN, ...ages));
  return listeners.map((listener) => listenerChart(listener, steps));
}

/** @type {(listener: Listener, steps: number) => unknown} */
function listenerChart({ name, unit, history }, steps) {
  const measure = query().measure === 'bytes' ? 'bytes' : 'count';
  const format = measure === 'bytes' ? (/** @type {number} */ bytes) => size(Math.round(bytes)) : number;
  const valuesOf = (/** @type {string} */ part) => history.per_second[part][measure].slice(-steps);
  const totalOf = (/** @type {string} */ part) => format(Math.round(history.total[part][measure]));
  const label = `${name}: ${measure === 'bytes' ? 'bytes' : unit} a second`;
  const end = Date.parse(history.end_at);
  const since = time(new Date(end - steps * history.step_seconds * 1000).toISOString());
  return html`
    <div>
      <h3>${label}</h3>
      ${muted(`Totals since ${since}`)}
      ${chart({
        label,
        format,
        total: valuesOf('in'),
        totalName: `Came in ${totalOf('in')}`,
        parts: Object.entries(COLOURS)
          .filter(([part]) => unit === 'messages' || !['spooled', 'waiting'].includes(part))
          .map(([part, colour]) => ({ name: words(part), colour, note: totalOf(part), values: valuesOf(part) })),
        start: end - (steps - 1) * history.step_seconds * 1000,
        end,
        spans: [],
        empty: 'Nothing in this time',
      })}
    </div>
  `;
}
