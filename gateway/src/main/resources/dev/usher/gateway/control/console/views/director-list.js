// All Directors, those that need somebody first.
import { can } from '../api.js';
import { address, count, TYPES } from '../format.js';
import { html, nothing } from '../lit.js';
import { clusterOf, directorActions } from '../parts/director-actions.js';
import { conditionCell, link, table } from '../ui/elements.js';
import { filterSelect, PagedList, RequestRates, searchBox, STATUSES } from '../ui/list.js';
import { actionsMenu } from '../ui/overlays.js';

const CONNECTIONS = { connected: 'Sidecar online', not_connected: 'Sidecar offline' };

export function directorList() {
  const list = new PagedList(
    '/directors',
    'Director',
    ['search', 'status', 'connection', 'type', 'cluster', 'attention'],
    { sort: 'attention' },
  );
  const rates = new RequestRates('/director-traffic', (failures) => count(failures, 'failed attempt'));
  const columns = () => [
    ['Name', (director) => link('directors', director.name)],
    ['Health', (director) => conditionCell(director.condition), 'grow'],
    ['Cluster', clusterOf],
    ['Type', (director) => TYPES[director.type], 'muted widest-only'],
    ['Address', address, 'wraps wide-only'],
    ['Version', (director) => director.version ?? '–', 'wide-only'],
    rates.column,
    rates.messageColumn,
    ['Actions', (director) => actionsMenu(directorActions(director), director.name), 'menu'],
  ];
  const rows = (result) => html`
    <div class="filters" role="search">
      ${searchBox('Search Directors')} ${filterSelect('Status', 'status', STATUSES)}
      ${filterSelect('Connection', 'connection', CONNECTIONS)} ${filterSelect('Type', 'type', TYPES)}
      ${list.summary(result)}
    </div>
    ${result.items.length ? table('Directors', list.steadyRows(result), columns()) : list.nothingFound()}
    ${list.pager(result)}
  `;
  return {
    title: 'Directors',
    async load() {
      const result = await list.load();
      rates.load(result.items);
      return result;
    },
    render: (result) => html`
      <div class="head">
        <h1>Directors</h1>
        ${can('DIRECTOR_CREATE') ? html`<a class="button primary end" href="/directors/new">Add Director</a>` : nothing}
      </div>
      ${
        result.total_unfiltered
          ? rows(result)
          : html`<p class="empty">There is no Director yet. Add one for each of your collectors.</p>`
      }
    `,
  };
}
