// The actions menu of a cluster, and its dialogs.
import { can, get, send } from '../api.js';
import { SIZE } from '../cluster-sizes.js';
import { count, isPool, listing, number, objectUrl, sum } from '../format.js';
import { html, nothing } from '../lit.js';
import { leaveFor, navigate, page } from '../page.js';
import { notice } from '../ui/elements.js';
import { checkbox, field } from '../ui/form.js';
import { listUrl } from '../ui/list.js';
import { openDialog, toast } from '../ui/overlays.js';
import { askToGrow } from './growth.js';
import { dryRun, pendingLockout } from './lockout.js';
import { confirmDeletion, warningsOf } from './object-dialog.js';
import { addAction } from './pool.js';
import { askToDowngrade } from './rollout.js';
import { confirmSenders } from './warnings.js';

const DEVICES_NAMED_MAX = 10;

export function clusterActions(cluster) {
  const { name, enabled } = cluster;
  const update = can('CLUSTER_UPDATE');
  const mayGrow = !isPool(cluster) && cluster.source === 'api' && cluster.directors.length < SIZE.max;
  return [
    addAction(cluster),
    update && enabled && !isPool(cluster) && { label: 'Update Directors…', run: () => askForVersion(name) },
    update && enabled && mayGrow && can('DIRECTOR_READ') && { label: 'Grow cluster…', run: () => askToGrow(cluster) },
    update && enabled && { label: 'Rebalance streams…', run: () => askToRebalance(name) },
    downloadAction(cluster),
    update && enabled && { label: 'Disable cluster…', run: () => askToDisable(cluster) },
    update && !enabled && { label: 'Enable cluster', run: () => enable(name) },
    can('CLUSTER_DELETE') &&
      cluster.source === 'api' && { label: 'Delete cluster…', run: () => askToDelete(cluster), apart: true },
  ];
}

export const hasDownload = (cluster) => cluster.type === 'self_managed' && cluster.source === 'api';

export const downloadAction = (cluster) =>
  hasDownload(cluster) && { label: 'Download config', run: () => downloadConfig(cluster.name) };

export const isValidToken = (token) => !token.revoked_at && !(Date.parse(token.expires_at) <= Date.now());

/** The listeners of this gateway that have a route to the cluster. */
export const listenersOf = (name) =>
  (page.status?.listeners ?? []).filter((listener) => listener.clusters.includes(name));

export async function downloadConfig(name) {
  const href = URL.createObjectURL(new Blob([await get(`/clusters/${name}/config`)], { type: 'application/yaml' }));
  Object.assign(document.createElement('a'), { href, download: `${name}.yaml` }).click();
  URL.revokeObjectURL(href);
  toast(`Install ${name}.yaml on each Director. Its first lines say how.`);
}

export async function enable(name) {
  const path = `/clusters/${name}/enable`;
  // Enabling can refuse only the senders whose JWTs another cluster accepts too, and the dry run warns of those.
  const warnings = warningsOf(await send('POST', path, { query: { dry_run: true } }));
  const save = async () => {
    await send('POST', path);
    toast(`${name} is enabled`);
  };
  if (!warnings.length) return save();
  const preview = pendingLockout(dryRun('POST', path));
  return openDialog({
    title: `Enable ${name}?`,
    body: () => html`${warnings.map((warning) => notice('warn', warning))} ${preview()}`,
    confirm: `Enable ${name}`,
    danger: true,
    run: save,
  });
}

function askToDisable({ name, directors }) {
  const preview = pendingLockout(dryRun('POST', `/clusters/${name}/disable`));
  openDialog({
    title: `Disable ${name}?`,
    body: () => html`
      <p>
        Its ${count(directors.length, 'Director')} ${directors.length === 1 ? 'is' : 'are'} disabled too, and Agents are
        told to try again later. Messages of Devices wait in the spool until you enable the cluster.
        Enabling the cluster restores the state of each Director.
      </p>
      ${preview()}
    `,
    confirm: `Disable ${name}`,
    async run() {
      await send('POST', `/clusters/${name}/disable`);
      toast(`${name} is disabled`, { label: 'Enable again', run: () => enable(name) });
    },
  });
}

const askToRebalance = (name) =>
  openDialog({
    title: `Rebalance ${name}?`,
    body: () => html`
      <p>
        Directors with more than their share of WebSockets and other long streams give some up, a few each second. Their
        Agents connect again.
      </p>
    `,
    confirm: 'Rebalance',
    async run() {
      await send('POST', `/clusters/${name}/rebalance`);
      toast(`${name} is being rebalanced`);
    },
  });

const askForVersion = (name) =>
  openDialog({
    title: `Update the Directors of ${name}`,
    body: (form) => html`
      <p>
        One Director at a time is drained, updated and verified. One that fails goes back, and the update stops.
        Automatic updates to another version rest until the settings name a new one.
      </p>
      ${field(form, '/version', 'Version')} ${checkbox(form, '/canary', 'Pause after the first Director')}
      ${checkbox(form, '/allow_version_skip', 'Allow skipping versions')}
    `,
    confirm: 'Start update',
    async run(form) {
      const body = {
        version: form.text('/version') ?? '',
        canary: form.get('/canary') ? 1 : undefined,
        allow_version_skip: form.get('/allow_version_skip') || undefined,
      };
      const path = `/clusters/${name}/rollout/start`;
      const start = async () => {
        await send('POST', path, { body });
        await navigate(objectUrl('clusters', name));
      };
      const { planned_rollout: planned } = await send('POST', path, { body, query: { dry_run: true } });
      return planned?.downgrade ? askToDowngrade(name, planned, start) : start();
    },
  });

/** @param {string[]} warnings those of the move of its Devices */
async function askToDelete({ name }, warnings = []) {
  const cluster = await get(`/clusters/${name}`);
  const { revision, directors } = cluster;
  const devices = can('DEVICE_READ') ? await get('/devices', { cluster: name, limit: DEVICES_NAMED_MAX }) : {};
  if (devices.total) return askToMoveDevices(cluster, devices);

  const planned = await send('DELETE', `/clusters/${name}`, { revision, query: { dry_run: true } });
  const tokens = (await get(`/clusters/${name}/tokens`, { limit: 1000 })).items.filter(isValidToken);
  const connections = sum(tokens.map((token) => token.connections));
  const listeners = listenersOf(name).map((listener) => listener.name);
  const consequences = html`
    ${[...warnings, ...warningsOf(planned)].map((warning) => html`<p><strong>${warning}.</strong></p>`)}
    <p>
      ${isPool(cluster) ? 'Its collectors are not touched.' : `Its ${directors.length} Directors become standalone.`}
      ${
        tokens.length
          ? `${count(tokens.length, 'token')} will stop working, which closes ${count(connections, 'connection')}.`
          : nothing
      }
      ${listeners.length ? `Traffic for it on ${listing(listeners)} will be refused.` : nothing}
    </p>
  `;
  confirmDeletion(`/clusters/${name}`, cluster, consequences, () => leaveFor(listUrl('/clusters')));
}

async function askToMoveDevices(cluster, { items, total }) {
  const { name } = cluster;
  const others = (await get('/clusters', { view: 'summary', limit: 1000 })).items.filter(
    (other) => other.name !== name,
  );
  const options = { '': 'No cluster', ...Object.fromEntries(others.map((other) => [other.name, other.name])) };
  const more = html`<li><a href="/devices?cluster=${name}">${number(total - items.length)} more</a></li>`;
  openDialog({
    title: `${name} cannot be deleted yet`,
    body: (form) => html`
      <p>These Devices are assigned to it:</p>
      <ul class="row">
        ${items.map((device) => html`<li><a href="/devices?search=${device.name}">${device.name}</a></li>`)}
        ${total > items.length ? more : nothing}
      </ul>
      ${
        can('DEVICE_UPDATE')
          ? field(form, '/cluster', 'Move to', { options })
          : html`<p class="muted">Moving them needs the permission DEVICE_UPDATE.</p>`
      }
    `,
    confirm: can('DEVICE_UPDATE') && `Move ${count(total, 'Device')}`,
    async run(form) {
      const body = { cluster: form.text('/cluster') ?? null, director: null };
      // All Devices with an address get the same warning, so the dry run of one stands for all.
      const sample = (await devicesOf(name)).find(({ address }) => address);
      const planned = sample && (await dryRun('PATCH', `/devices/${sample.name}`, { body, revision: sample.revision }));
      return confirmSenders({ warnings: planned?.warnings }, () => moveDevices(cluster, body));
    },
  });
}

/** @param {string} cluster */
const devicesOf = async (cluster) => (await get('/devices', { cluster, limit: 1000 })).items;

/**
 * @param {{name: string}} cluster
 * @param {{cluster: string | null, director: null}} body
 */
async function moveDevices(cluster, body) {
  const warnings = new Set();
  // Read again, so that a second attempt goes on where the first one failed.
  for (const device of await devicesOf(cluster.name)) {
    const saved = await send('PATCH', `/devices/${device.name}`, { body, revision: device.revision });
    for (const warning of warningsOf(saved)) warnings.add(warning);
  }
  await askToDelete(cluster, [...warnings]);
}
