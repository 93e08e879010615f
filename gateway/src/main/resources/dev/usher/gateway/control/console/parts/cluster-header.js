// What the four tabs of a cluster have in common.
import { isPool, objectUrl, TYPES } from '../format.js';
import { html, nothing } from '../lit.js';
import { button, conditionNotice, conditionStatus, facts, status } from '../ui/elements.js';
import { listUrl } from '../ui/list.js';
import { actionsMenu, perform } from '../ui/overlays.js';
import { clusterActions, downloadConfig, hasDownload, listenersOf } from './cluster-actions.js';

// The parts of a label before and after the middle one are left out on narrow screens.
const TABS = {
  details: ['Cluster ', 'Details'],
  configuration: ['Cluster ', 'Configuration'],
  access: ['', 'Access', ' Management'],
  activity: ['Cluster ', 'Activity', ' Logs'],
};

export function clusterPage(cluster, currentTab, content) {
  const { name, condition, quorum, directors } = cluster;
  const wide = (text) => html`<span class="wide-only">${text}</span>`;
  const tab = ([path, [before, label, after]]) => html`
    <a
      href=${path === 'details' ? objectUrl('clusters', name) : `/clusters/${name}/${path}`}
      aria-current=${path === currentTab ? 'page' : nothing}
      ><span>${wide(before)}${label}${wide(after)}</span></a
    >
  `;
  const download =
    cluster.drift && hasDownload(cluster)
      ? button(`Download revision ${cluster.config_revision}`, () => perform(() => downloadConfig(name)), 'link')
      : nothing;
  return html`
    <div class="head">
      <h1><a class="wide-only" href=${listUrl('/clusters')}>Clusters /</a> ${name}</h1>
      ${conditionStatus(condition)}
      <div class="end">${actionsMenu(clusterActions(cluster))}</div>
    </div>
    <div class=${currentTab === 'details' ? '' : 'wide-only'}>
      ${facts({
        Status: cluster.enabled ? 'Enabled' : 'Disabled',
        Type: TYPES[cluster.type],
        ...(!isPool(cluster) && { Port: cluster.port }),
        Listeners:
          listenersOf(name)
            .map((listener) => listener.name)
            .join(', ') || status('warning', 'None on this gateway'),
        ...(isPool(cluster)
          ? { Directors: directors.length }
          : { Quorum: `${quorum.have} of ${directors.length} present, ${quorum.need} needed` }),
        ...((!isPool(cluster) || cluster.source === 'yaml') && { Configuration: configuration(cluster) }),
      })}
    </div>
    <nav class="tabs" aria-label="Cluster ${name}">${Object.entries(TABS).map(tab)}</nav>
    ${condition.state.startsWith('updat') ? nothing : conditionNotice(condition, download)} ${content}
  `;
}

function configuration({ source, config_revision: revision, directors }) {
  if (source === 'yaml' || revision === null) return source === 'yaml' ? "In the gateway's file" : '–';
  const current = directors.filter((director) => director.drift === false).length;
  const share = current === directors.length ? 'all' : `${current} of ${directors.length}`;
  return `Revision ${revision} on ${share} Directors`;
}
