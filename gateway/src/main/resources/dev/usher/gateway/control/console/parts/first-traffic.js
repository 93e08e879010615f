// Whether the Directors of a new cluster have taken anything yet, through any gateway.
import { get } from '../api.js';
import { count, listing, sum } from '../format.js';
import { html } from '../lit.js';
import { notice } from '../ui/elements.js';

/** @typedef {Record<'requests' | 'messages' | 'failures', number>} Counts */

/** @type {Counts} */
export const NO_TRAFFIC = { requests: 0, messages: 0, failures: 0 };

/**
 * Asks for this gateway's own traffic too, which is known some seconds before the sum.
 * @param {{name: string, created_at: string}} cluster
 * @param {Counts} before is kept once the history has moved on
 * @returns {Promise<Counts>}
 */
export async function readFirstTraffic({ name, created_at: createdAt }, before) {
  const histories = await Promise.all(['this', 'all'].map((gateways) => get(`/clusters/${name}/traffic`, { gateways })));
  const counts = histories.map(({ total, end, step_seconds: seconds }) => {
    // Earlier steps are those of a deleted cluster with the same name.
    const steps = Math.ceil((Date.parse(end) - Date.parse(createdAt)) / 1000 / seconds);
    const since = (/** @type {keyof Counts} */ key) => (steps > 0 ? sum(total[key].slice(-steps)) : 0);
    return { requests: since('requests') - since('failures'), messages: since('messages'), failures: since('failures') };
  });
  const most = (/** @type {keyof Counts} */ key) => Math.max(0, ...counts.map((each) => each[key]));
  const now = { requests: most('requests'), messages: most('messages'), failures: most('failures') };
  return Object.values(now).some(Boolean) ? now : before;
}

/** @param {Counts} counts */
export function firstTrafficNotice({ requests, messages, failures }) {
  const overview = html`<a href="/overview">Overview</a>`;
  if (requests || messages) {
    const arrived = [requests && count(requests, 'request'), messages && count(messages, 'message')].filter(Boolean);
    return notice('ok', html`<strong>Receiving.</strong> The Directors got ${listing(arrived)}.`);
  }
  return failures
    ? notice('warn', html`<strong>Senders reach the cluster, but fail.</strong> The ${overview} says why.`)
    : notice(
        'active',
        html`<strong>Waiting for the first request or message.</strong> It shows here after some seconds. The
          ${overview} names refused senders.`,
      );
}
