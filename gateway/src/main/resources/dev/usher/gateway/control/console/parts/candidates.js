// Chooses standalone Directors in a dialog. The form holds their names as `/directors`.
import { can, get } from '../api.js';
import { html, live, nothing } from '../lit.js';
import { errorText } from '../ui/form.js';

/**
 * @param {string} type of the cluster that they are to join
 * @returns {Promise<string[]>}
 */
export async function loadCandidates(type) {
  if (!can('DIRECTOR_READ')) return [];
  // Candidates are only for those who may create clusters. Others choose among all that are in no cluster.
  /** @type {{items: {name: string, cluster: ?string, selectable?: boolean}[]}} */
  const { items } = await (can('CLUSTER_CREATE')
    ? get('/director-candidates', { type, sort: 'selectable', limit: 1000 })
    : get('/directors', { limit: 1000 }));
  return items.filter((item) => item.selectable ?? !item.cluster).map((item) => item.name);
}

/** @type {(form: import('../ui/form.js').Form) => {name: string}[]} */
export const chosenDirectors = (form) => [...form.get('/directors')].map((name) => ({ name }));

/** @type {(form: import('../ui/form.js').Form, names: string[]) => unknown} */
export function candidateChoice(form, names) {
  if (!names.length) return nothing;
  const chosen = new Set(form.get('/directors'));
  /** @param {string} name */
  const toggle = (name) => form.set('/directors', [...(chosen.delete(name) ? chosen : chosen.add(name))]);
  return html`
    <fieldset>
      <legend>Standalone Directors</legend>
      <div class="options many">
        ${names.map(
          (name) => html`
            <label class="choice">
              <input type="checkbox" .checked=${live(chosen.has(name))} @change=${() => toggle(name)} />${name}</label
            >
          `,
        )}
      </div>
      ${errorText(form.claimErrors('/directors', false))}
    </fieldset>
  `;
}
