// All clusters, those that need somebody first. While there is none: the first steps.
import { can, get } from '../api.js';
import { SIZE } from '../cluster-sizes.js';
import { count, inWords, TYPES } from '../format.js';
import { html, nothing } from '../lit.js';
import { page } from '../page.js';
import { clusterActions } from '../parts/cluster-actions.js';
import { discoveryStatus } from '../parts/pool.js';
import { conditionCell, link, muted, notice, status, table } from '../ui/elements.js';
import { filterSelect, PagedList, RequestRates, searchBox, STATUSES } from '../ui/list.js';
import { actionsMenu } from '../ui/overlays.js';

export function clusterList() {
  const list = new PagedList('/clusters', 'cluster', ['search', 'status', 'type', 'attention'], {
    sort: 'attention',
    view: 'summary',
  });
  const rates = new RequestRates('/cluster-traffic');
  const columns = () => [
    ['Name', (cluster) => link('clusters', cluster.name)],
    ['Health', (cluster) => conditionCell(cluster.condition), 'grow'],
    ['Directors', directorMarks],
    ['Version', versions, 'wide-only'],
    rates.column,
    rates.messageColumn,
    ['Type', (cluster) => TYPES[cluster.type], 'muted wide-only'],
    ['Status', (cluster) => (cluster.enabled ? muted('Enabled') : 'Disabled'), 'wide-only'],
    ['Actions', (cluster) => actionsMenu(clusterActions(cluster), cluster.name), 'menu'],
  ];
  return {
    title: 'Clusters',
    async load() {
      const result = await list.load();
      rates.load(result.items);
      if (result.total_unfiltered || !can('DIRECTOR_READ')) return result;
      const { items } = await get('/director-candidates', { sort: 'selectable', limit: SIZE.max });
      return { ...result, candidates: items };
    },
    render: (result) =>
      !result.total_unfiltered
        ? firstSteps(result.candidates ?? [])
        : html`
            <div class="head">
              <h1>Clusters</h1>
              <div class="end">${createButton()}</div>
            </div>
            ${page.status?.routes_to_unknown_clusters.map(brokenRoute)}
            <div class="filters" role="search">
              ${searchBox('Search clusters')} ${filterSelect('Status', 'status', STATUSES)}
              ${filterSelect('Type', 'type', TYPES)} ${list.summary(result)}
            </div>
            ${result.items.length ? table('Clusters', list.steadyRows(result), columns()) : list.nothingFound()}
            ${list.pager(result)}
          `,
  };
}

const brokenRoute = ({ listener, cluster }) =>
  notice(
    'warn',
    html`<strong>There is no cluster ${cluster}.</strong> The listener ${listener} refuses the traffic for it.`,
  );

const createButton = () =>
  can('CLUSTER_CREATE') ? html`<a class="button primary" href="/clusters/new">Create cluster</a>` : nothing;

/** One mark for each Director, and "2 up 1 down". */
function directorMarks({ directors, discovery }) {
  const kinds = {
    healthy: 'up',
    draining: 'draining',
    drained: 'drained',
    updating: 'updating',
    unknown: 'starting',
    disabled: 'disabled',
  };
  const marks = directors.map(
    ({ state, condition }) => kinds[['updating', 'draining'].includes(condition.state) ? condition.state : state] ?? 'down',
  );
  const counts = [...Object.values(kinds), 'down']
    .filter((kind) => marks.includes(kind))
    .map((kind) => `${marks.filter((mark) => mark === kind).length} ${kind}`);
  const drawn = marks.length > SIZE.max ? [] : marks.map((mark) => html`<i class=${mark}></i>`);
  return html`
    ${drawn.length ? html`<span class="marks">${drawn}</span>` : nothing}${counts.join(' ') || 'None'}
    ${discovery ? html`<p>${discoveryStatus(discovery)}</p>` : nothing}
  `;
}

function versions({ directors }) {
  const target = directors.find((director) => director.scheduled_version)?.scheduled_version;
  const running = new Set(
    directors.map((director) => director.version).filter((version) => version && version !== target),
  );
  const pending = target && directors.some((director) => director.version !== target);
  const current = [...running].sort().join(', ') || '–';
  return pending ? `${current} → ${target}` : (target ?? current);
}

const POOL_OFFER = html`
  <p class="empty">
    For any number of collectors without sidecars, <a href="/clusters/new?type=pool">create a pool</a>.
  </p>
`;

function firstSteps(directors) {
  const available = (type) => directors.filter((director) => director.selectable && director.type === type).length;
  const missing = SIZE.min - Math.max(...Object.keys(TYPES).map(available));
  const ready = missing <= 0 || !can('DIRECTOR_READ');
  const columns = [
    ['Name', (director) => link('directors', director.name)],
    [
      'Connection',
      ({ connection }) =>
        connection === 'connected' ? status('ok', 'Connected') : status('waiting', 'Waits for its sidecar'),
      'grow',
    ],
    ['Type', (director) => TYPES[director.type], 'muted wide-only'],
  ];
  return html`
    <div class="head">
      <h1>${can('CLUSTER_CREATE') ? 'Create your first cluster' : 'There is no cluster yet'}</h1>
    </div>
    <p class="muted">
      A cluster is ${SIZE.min} to ${SIZE.max} Directors that take over for each other. Agents connect to the cluster,
      not to one Director.
    </p>
    ${can('CLUSTER_CREATE') ? POOL_OFFER : nothing}
    <ol class="first">
      <li aria-current=${ready ? nothing : 'step'}>
        <h2>Connect ${inWords(SIZE.min)} Directors</h2>
        <p class="muted">
          A Director is a collector with Usher's sidecar beside it.
          ${ready ? nothing : `${count(missing, 'Director')} to go.`}
        </p>
        ${directors.length ? table('Directors', directors, columns) : nothing}
        ${
          can('DIRECTOR_CREATE')
            ? html`<a class="button ${ready ? '' : 'primary'}" href="/directors/new">Add Director</a>`
            : nothing
        }
      </li>
      <li aria-current=${ready ? 'step' : nothing}>
        <h2>Create the cluster</h2>
        ${
          ready
            ? createButton()
            : html`<p class="muted">Possible as soon as ${inWords(SIZE.min)} Directors of one type are connected.</p>`
        }
      </li>
      <li>
        <h2>Send a first request</h2>
        <p class="muted">You get a token and a command to try it with.</p>
      </li>
    </ol>
  `;
}
