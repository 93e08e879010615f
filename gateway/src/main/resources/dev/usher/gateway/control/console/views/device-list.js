// All Devices, and where each is assigned.
import { can, get, send } from '../api.js';
import { html, nothing } from '../lit.js';
import { askToEdit, confirmDeletion } from '../parts/object-dialog.js';
import { button, link, muted, table } from '../ui/elements.js';
import { field } from '../ui/form.js';
import { PagedList, searchBox } from '../ui/list.js';
import { actionsMenu, openDialog, perform, toast } from '../ui/overlays.js';

const COLUMNS = [
  ['Name', (device) => device.name],
  ['Type', (device) => device.type, 'line'],
  ['Assigned to', assignment, 'grow'],
  [
    'Actions',
    (device) =>
      actionsMenu(
        [
          can('DEVICE_UPDATE') && { label: 'Edit…', run: () => askForDevice(device) },
          can('DEVICE_DELETE') && { label: 'Delete Device…', run: () => askToDelete(device), apart: true },
        ],
        device.name,
      ),
    'menu',
  ],
];

export function deviceList() {
  const list = new PagedList('/devices', 'Device', ['search', 'cluster', 'director']);
  const rows = (result) => html`
    <div class="filters" role="search">${searchBox('Search Devices')} ${list.summary(result)}</div>
    ${result.items.length ? table('Devices', list.steadyRows(result), COLUMNS) : list.nothingFound()}
    ${list.pager(result)}
  `;
  return {
    title: 'Devices',
    load: () => list.load(),
    render: (result) => html`
      <div class="head">
        <h1>Devices</h1>
        ${can('DEVICE_CREATE') ? button('Add Device', () => perform(askForDevice), 'primary end') : nothing}
      </div>
      ${
        result.total || result.filtered
          ? rows(result)
          : html`
              <p class="empty">
                There is no Device yet. Add your firewalls and switches, so that nobody deletes the cluster that they
                send to.
              </p>
            `
      }
    `,
  };
}

function assignment({ cluster, director }) {
  if (cluster) return html`${muted('Cluster')} ${link('clusters', cluster)}`;
  return director ? html`${muted('Director')} ${link('directors', director)}` : muted('Nothing');
}

/** Without `device`, for a new one. */
async function askForDevice(device) {
  const clusters = can('CLUSTER_READ') ? (await get('/clusters', { view: 'summary', limit: 1000 })).items : [];
  const fields = (form) => html`
    ${device ? nothing : field(form, '/name', 'Name')}
    ${field(form, '/type', 'Type', { hint: 'Free text, such as firewall' })}
    ${field(form, '/cluster', 'Cluster', { list: 'cluster-names' })}
    <datalist id="cluster-names">${clusters.map(({ name }) => html`<option value=${name}></option>`)}</datalist>
    ${field(form, '/director', 'Director', { hint: 'A standalone Director, in place of a cluster' })}
  `;
  const read = ({ type, cluster, director }) => ({ '/type': type, '/cluster': cluster, '/director': director });
  const write = (form) => ({
    name: form.text('/name'),
    type: form.text('/type') ?? '',
    cluster: form.text('/cluster') ?? null,
    director: form.text('/director') ?? null,
  });
  if (device) return askToEdit(`/devices/${device.name}`, device, { read, fields, write });
  openDialog({
    title: 'Add Device',
    body: fields,
    confirm: 'Add Device',
    async run(form) {
      const { name } = await send('POST', '/devices', { body: write(form) });
      toast(`${name} is saved`);
    },
  });
}

const askToDelete = (device) =>
  confirmDeletion(
    `/devices/${device.name}`,
    device,
    html`<p>Only its entry here is deleted. Allow-lists and tokens decide whether it can still send.</p>`,
  );
