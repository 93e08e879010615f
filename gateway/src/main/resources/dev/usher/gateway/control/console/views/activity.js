// The activity log: of everything, or as the fourth tab of a cluster.
import { get, withQuery } from '../api.js';
import { clock, date, isToday } from '../format.js';
import { downloadInLinkSession } from '../link-login.js';
import { html, nothing } from '../lit.js';
import { query, urlWith } from '../page.js';
import { activityDescription } from '../parts/activity-description.js';
import { clusterPage } from '../parts/cluster-header.js';
import { revertButton } from '../parts/revert.js';
import { table } from '../ui/elements.js';
import { filterSelect, PagedList, searchBox } from '../ui/list.js';

const CLUSTER_ACTIONS = [
  'CreatedCluster',
  'UpdatedCluster',
  'EnabledCluster',
  'DisabledCluster',
  'DeletedCluster',
  'RebalancedCluster',
  'StartedTap',
  'StartedRollout',
  'QueuedRollout',
  'PausedRollout',
  'ResumedRollout',
  'AbortedRollout',
  'UndidRollout',
  'SkippedDirector',
  'EndedRolloutStep',
  'EndedRollout',
];

const options = (names) => Object.fromEntries(names.map((name) => [name, name]));

/** `name` is that of the cluster, if any. */
export function activity(name) {
  const filters = ['text', 'action', 'user', 'object_type', 'object'];
  const list = new PagedList('/activity', 'entry', filters, name ? { object_type: 'Cluster', object: name } : {});
  // The API has no list of users, so the filter offers those that this view has shown.
  const users = new Set();
  const userOptions = ({ items }) => {
    [query(), ...items].forEach(({ user }) => user && users.add(user));
    return options([...users].sort());
  };
  const empty = (result) =>
    result.filtered ? list.nothingFound() : html`<p class="empty">Nothing has been changed yet.</p>`;
  const exportLink = (format, label) => {
    const chosen = Object.fromEntries(filters.map((filter) => [filter, query()[filter]?.trim()]));
    const url = withQuery('/api/v1/activity/export', { ...chosen, ...list.fixed, format });
    return html`<a class="button quiet" download href=${url} @click=${downloadInLinkSession}>Export ${label}</a>`;
  };
  const log = (result) => html`
    <div class="filters" role="search">
      ${searchBox('Search activity', 'text')}
      ${
        name
          ? filterSelect('Action', 'action', options(CLUSTER_ACTIONS))
          : filterSelect('Object type', 'object_type', options(['Cluster', 'Director', 'Device', 'User']))
      }
      ${filterSelect('User', 'user', userOptions(result))}
      ${exportLink('csv', 'CSV')} ${exportLink('jsonl', 'JSON Lines')}
      ${
        result.filtered && result.items.length
          ? html`<a class="count" href=${location.pathname}>Clear filters</a>`
          : nothing
      }
    </div>
    ${result.items.length ? entryTable(result.items, name) : empty(result)}
    ${list.pager(result, ['Show newer', 'Show older'])}
  `;
  return {
    title: name ? `Activity of ${name}` : 'Activity',
    group: name,
    load: () => Promise.all([list.load(), name && get(`/clusters/${name}`)]),
    render: ([result, cluster]) =>
      cluster
        ? clusterPage(cluster, 'activity', log(result))
        : html`
            <div class="head"><h1>Activity</h1></div>
            ${log(result)}
          `,
  };
}

function entryTable(entries, cluster) {
  const filterLink = (key) => (entry) =>
    html`<a href=${urlWith({ [key]: entry[key], cursor: null })} title="Show only these">${entry[key]}</a>`;
  const createdAt = (entry) => {
    const at = entry.created_at;
    const above = entries[entries.indexOf(entry) - 1];
    const day =
      above && date(above.created_at) === date(at)
        ? nothing
        : html`<strong class="day">${isToday(at) ? 'Today, ' : ''}${date(at)}</strong>`;
    return html`${day} <time datetime=${at} title=${at}>${clock(at, true)}</time>`;
  };
  // What a search has found must be visible.
  const description = (entry) =>
    html`<div title="Entry ${entry.id}">${activityDescription(entry, Boolean(query().text))}</div>`;
  return table(
    'Activity',
    entries,
    [
      ['Created at', createdAt],
      ['Description', description, 'grow'],
      ['Action', filterLink('action'), 'muted line'],
      ['User', filterLink('user'), 'line who'],
      ['User IP', (entry) => entry.user_ip, 'muted wide-only'],
      ['Object type', (entry) => entry.object_type, 'muted widest-only'],
      ['Object', filterLink('object'), cluster ? 'muted wide-only' : 'line'],
      ['Revert', revertButton, 'menu'],
    ],
    'log',
  );
}
