// The first page: whether anything is being lost, how much came in, where it goes, and who sends it.
import { can, get } from '../api.js';
import { sum } from '../format.js';
import { html, nothing } from '../lit.js';
import { page } from '../page.js';
import { findingList } from '../parts/findings.js';
import { firstStepSection, loadFirstStep } from '../parts/first-step.js';
import { chartChoices, flowChart, hasAny, historySpan } from '../parts/flow-chart.js';
import { earlierNotice, incidentSection, loadIncidents } from '../parts/incidents.js';
import { mapLoader, mapSection } from '../parts/map.js';
import { coverageText, silentSection, topTable } from '../parts/senders.js';
import { muted, needsAttention, notice } from '../ui/elements.js';

/**
 * @typedef {import('../parts/senders.js').Senders} Senders
 * @typedef {import('../parts/senders.js').Coverage & {severity: string, findings: import('../parts/findings.js').Finding[],
 *   listeners: import('../parts/flow-chart.js').Listener[]}} Overview
 * @typedef {{result: Overview, map: import('../parts/map.js').TrafficMap, senders: ?Senders,
 *   incidents: import('../parts/incidents.js').Incidents, firstStep: ?import('../parts/first-step.js').FirstStep}} Data
 */

/** Low enough to leave the first screen to the map. */
const CHART_HEIGHT = 64;

/** Fewer deliveries than this are taken for tests, such as those that the quickstart sends to check itself. */
const TESTS = { count: 10, bytes: 10_000 };

export function overview() {
  const loadMap = mapLoader();
  return {
    title: 'Overview',
    pollMs: 900,
    /** @returns {Promise<Data>} */
    async load() {
      const [result, map, senders, incidents] = await Promise.all([
        get('/overview', { history: historySpan() }),
        loadMap(),
        can('DEVICE_READ') ? get('/senders', { limit: 5 }) : null,
        loadIncidents(),
      ]);
      return { result, map, senders, incidents, firstStep: awaitsTraffic(result) ? await loadFirstStep(map) : null };
    },
    render,
  };
}

/**
 * Neither a port scan nor a few test requests end the wait. While a finding needs attention, it says what to do next.
 * @param {Overview} result
 */
function awaitsTraffic(result) {
  const delivered = result.listeners.map(({ history }) => history.total.delivered);
  const onlyTests = sum(delivered.map(({ count }) => count)) < TESTS.count && sum(delivered.map(({ bytes }) => bytes)) < TESTS.bytes;
  return onlyTests && !needsAttention(result);
}

/** @param {Data} data */
const render = ({ result, map, senders, incidents, firstStep }) => html`
  <div class="head">
    <h1>Overview</h1>
    ${muted(coverageText(result))}
    <div class="end">${chartChoices()}</div>
  </div>
  ${missingClusters(page.status)} ${findingList(result.findings, result.gateways.length > 1)}
  ${firstStep ? firstStepSection(firstStep) : nothing}
  ${hasAny(result.listeners, 'in') || result.listeners.some(({ spooled }) => spooled) ? flowChart(result.listeners, CHART_HEIGHT) : nothing}
  ${mapSection(map)} ${earlierNotice(incidents)} ${senders ? senderSections(senders) : nothing}
  ${incidentSection(incidents)}
`;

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
