// The buttons of a finding. The API says which actions mend it, and offers only those that the user may take.

import { get, send } from '../api.js';
import { nothing } from '../lit.js';
import { button } from '../ui/elements.js';
import { perform, toast } from '../ui/overlays.js';
import { enable } from './cluster-actions.js';
import { askToRevert } from './revert.js';
import { askToExtend } from './token-dialogs.js';

/** @typedef {{kind: string, name: string, id?: string}} Action */

/**
 * By kind, the label that stands before the object's name, and what a click does.
 * @type {Record<string, [(name: string) => string, (action: Action, cluster: ?string) => Promise<unknown>]>}
 */
const REMEDIES = {
  revert: [() => 'Revert…', ({ id, name }) => askToRevert({ id: Number(id), object: name, action: 'Updated' })],
  undrain: [(name) => `Undrain ${name}`, ({ name }) => post(name, 'undrain', 'is no longer drained by an operator')],
  enable_director: [(name) => `Enable ${name}`, ({ name }) => post(name, 'enable', 'is enabled')],
  enable_cluster: [(name) => `Enable ${name}`, ({ name }) => enable(name)],
  extend_token: [(name) => `Extend ${name}…`, extend],
};

/**
 * An action that only a later version knows gets no button.
 * @type {(action: Action, cluster: ?string) => unknown}
 */
export function remedyButton(action, cluster) {
  const [label, run] = REMEDIES[action.kind] ?? [];
  return label ? button(label(action.name), () => perform(() => run(action, cluster)), 'primary') : nothing;
}

/** @type {(director: string, verb: string, result: string) => Promise<void>} */
async function post(director, verb, result) {
  await send('POST', `/directors/${director}/${verb}`);
  toast(`${director} ${result}`);
}

/** @type {(action: Action, cluster: ?string) => Promise<void>} */
async function extend({ id }, cluster) {
  const path = `/clusters/${cluster}/tokens`;
  askToExtend(path, await get(`${path}/${id}`));
}
