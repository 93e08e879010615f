// Who sends most at present, by address, token or tenant, and who has paused.
import { can, get } from '../api.js';
import { html, nothing } from '../lit.js';
import { page, query } from '../page.js';
import { coverageText, silentSection, topTable } from '../parts/senders.js';
import { muted } from '../ui/elements.js';
import { filterSelect } from '../ui/list.js';

/** @typedef {import('../parts/senders.js').Senders} Senders */

const KINDS = { '': 'By address', token: 'By token', tenant: 'By tenant' };
const ORDERS = { '': 'Highest count first', bytes: 'Most bytes first', refused: 'Most refused first' };

export const senders = () => ({
  title: 'Senders',
  load() {
    const { by, sort, listener } = query();
    return get('/senders', { by, sort, listener });
  },
  render: (/** @type {Senders} */ result) => html`
    <div class="head">
      <h1>Senders</h1>
      ${muted(coverageText(result))}
    </div>
    <div class="filters">
      ${can('CLUSTER_READ') ? filterSelect('Kind', 'by', KINDS) : nothing} ${filterSelect('Order', 'sort', ORDERS)}
      ${filterSelect('Listener', 'listener', listenerOptions(page.status))}
    </div>
    ${topTable(result, true)} ${silentSection(result)}
  `,
});

/** @param {?{listeners?: {name: string}[]}} status */
const listenerOptions = (status) => Object.fromEntries((status?.listeners ?? []).map(({ name }) => [name, name]));
