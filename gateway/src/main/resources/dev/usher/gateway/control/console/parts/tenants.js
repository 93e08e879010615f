// The tenants of a cluster by their present rates, and who is held back.

import { get } from '../api.js';
import { number, size } from '../format.js';
import { html, nothing } from '../lit.js';
import { muted, status, table } from '../ui/elements.js';
import { badRate } from './senders.js';

/**
 * @typedef {{name: string, by_address: boolean, held_back: boolean} & Record<'requests' | 'bytes' | 'refused', number>} Tenant
 */

/** @type {(cell: (tenant: Tenant) => unknown) => (tenant: Tenant) => unknown} */
const ifMeasured = (cell) => (tenant) => (tenant.by_address ? '–' : cell(tenant));

/** @type {import('../ui/elements.js').Columns<Tenant>} */
const COLUMNS = [
  ['Tenant', ({ name, by_address: plain }) => html`${name} ${plain ? muted('without a token') : nothing}`, 'wraps'],
  ['Share', ({ held_back: held }) => (held ? status('warning', 'Held back') : muted('Not held back')), 'grow'],
  ['Requests/s', ifMeasured(({ requests }) => number(requests)), 'number labelled line'],
  ['Bytes/s', ifMeasured(({ bytes }) => size(Math.round(bytes))), 'number labelled line'],
  ['Refused/s', ifMeasured(({ refused }) => badRate(refused)), 'number labelled line'],
];

/** @type {(cluster: string) => Promise<Tenant[]>} */
export const loadTenants = async (cluster) => (await get(`/clusters/${cluster}/tenants`)).items;

/** @param {Tenant[]} tenants */
export function tenantSection(tenants) {
  if (!tenants.length) return nothing;
  const note = tenants.some((tenant) => tenant.held_back)
    ? 'The cluster is full. Its heaviest tenants wait, so that the others are served.'
    : 'The heaviest of the last 6 s';
  return html`
    <section>
      <div class="head">
        <h2>Tenants</h2>
        ${muted(note)}
      </div>
      ${table('Tenants', tenants.map((tenant) => ({ ...tenant, id: `${tenant.by_address} ${tenant.name}` })), COLUMNS)}
    </section>
  `;
}
