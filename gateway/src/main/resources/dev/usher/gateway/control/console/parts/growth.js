// Grows a cluster by two Directors: the dialog that starts it, and its progress.
import { can, send } from '../api.js';
import { objectUrl, sentence, time } from '../format.js';
import { html, nothing } from '../lit.js';
import { navigate } from '../page.js';
import { button, notice, status, table } from '../ui/elements.js';
import { field } from '../ui/form.js';
import { openDialog } from '../ui/overlays.js';
import { candidateChoice, chosenDirectors, loadCandidates } from './candidates.js';

/**
 * @typedef {import('../ui/form.js').Form} Form
 * @typedef {{name: string, joined: boolean, healthy: boolean}} Newcomer
 * @typedef {object} Growth
 * @property {string} state
 * @property {number} from
 * @property {number} to
 * @property {string} deadline
 * @property {?string} ended_at
 * @property {?string} reason
 * @property {Newcomer[]} directors
 */

const OUTCOME_SHOWN_MS = 3600_000;

/** @type {import('../ui/elements.js').Columns<Newcomer>} */
const COLUMNS = [
  ['Newcomer', ({ name }) => name],
  ['Sidecar', ({ joined }) => (joined ? status('ok', 'Joined') : status('waiting', 'Not joined yet')), 'line'],
  ['Health', ({ healthy }) => (healthy ? status('ok', 'Healthy') : status('waiting', 'Not healthy yet')), 'line'],
];

/** @param {{name: string, type: string, directors: unknown[]}} cluster */
export async function askToGrow({ name, type, directors }) {
  const candidates = await loadCandidates(type);
  const title = `Grow ${name} to ${directors.length + 2} Directors`;
  if (candidates.length < 2) {
    const add = can('DIRECTOR_CREATE') ? html`<a href="/directors/new">Add a Director</a>` : nothing;
    const text = html`<p>This needs two standalone Directors of the cluster's type that are connected. ${add}</p>`;
    return openDialog({ title, body: () => text });
  }
  openDialog({
    title,
    body: (/** @type {Form} */ form) => html`
      <p>
        Choose two. They count once both have joined and are healthy, and cannot be removed after that. Tokens and
        routes stay.
      </p>
      ${candidateChoice(form, candidates)}
      ${field(form, '/timeout', 'Timeout', {
        hint: 'If they have not joined by then, the cluster stays as it is',
        placeholder: type === 'managed' ? '10m' : '1h',
      })}
    `,
    confirm: `Grow ${name}`,
    /** @param {Form} form */
    async run(form) {
      const body = { directors: chosenDirectors(form), timeout: form.text('/timeout') };
      await send('POST', `/clusters/${name}/growth/start`, { body });
      await navigate(objectUrl('clusters', name));
    },
  });
}

/** @type {(name: string, growth: Growth) => void} */
const askToCancel = (name, { from }) =>
  openDialog({
    title: `Stop growing ${name}?`,
    body: () => html`<p>It keeps its ${from} Directors, and the newcomers stay standalone.</p>`,
    confirm: 'Stop growing',
    run: () => send('POST', `/clusters/${name}/growth/cancel`),
  });

/**
 * @param {string} name
 * @param {?Growth} growth the latest one
 * @param {unknown} download a button for the configuration of a self-managed cluster
 */
export function growthSection(name, growth, download) {
  if (!growth) return nothing;
  const { state, from, to, ended_at: ended } = growth;
  const reason = growth.reason && sentence(growth.reason);
  if (ended) {
    if (Date.now() - Date.parse(ended) > OUTCOME_SHOWN_MS) return nothing;
    const outcome = state === 'failed' ? state : `was ${state}`;
    const text = html`<strong>The growth to ${to} Directors ${outcome} at ${time(ended)}.</strong> ${reason}`;
    return notice({ completed: 'ok', failed: 'warn' }[state] ?? 'off', text);
  }
  return html`
    <section aria-label="Growth">
      <div class="head">
        <h2>Growing from ${from} to ${to} Directors</h2>
        ${status('active', state === 'preparing' ? 'Members learn of the newcomers' : 'Newcomers join')}
        <div class="end">
          ${download} ${can('CLUSTER_UPDATE') ? button('Stop…', () => askToCancel(name, growth)) : nothing}
        </div>
      </div>
      <p class="muted">${reason} The growth times out at ${time(growth.deadline)}.</p>
      ${table('Newcomers', growth.directors, COLUMNS)}
    </section>
  `;
}
