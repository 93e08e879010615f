// The registered Devices and all other senders, each with what it has sent to the gateway that hears it.
import { can, get, send } from '../api.js';
import { causeWords } from '../causes.js';
import { ago, duration, number, size, time } from '../format.js';
import { html, nothing } from '../lit.js';
import { page, query, urlWith } from '../page.js';
import { askToImportDevices } from '../parts/device-import.js';
import { dryRun } from '../parts/lockout.js';
import { askToEdit, confirmDeletion, warningsOf } from '../parts/object-dialog.js';
import { tapLink } from '../parts/senders.js';
import { attributeTexts, lines } from '../parts/token-dialogs.js';
import { readAttributes } from '../parts/typed-tokens.js';
import { confirmSenders } from '../parts/warnings.js';
import { button, link, muted, notice, status, table } from '../ui/elements.js';
import { field } from '../ui/form.js';
import { filterSelect, PagedList, searchBox } from '../ui/list.js';
import { actionsMenu, openDialog, perform, toast } from '../ui/overlays.js';

const STATES = { active: 'Active', silent: 'Silent', not_seen: 'Not seen' };
const SEVERITIES = { active: 'ok', silent: 'warning', not_seen: 'waiting' };
const ORDERS = {
  '': 'Silent first',
  rate: 'Most messages/s first',
  byte_rate: 'Most bytes/s first',
  messages: 'Most messages first',
  bytes: 'Most bytes first',
  last_seen: 'Last seen first',
};
const ABSENT = html`<span class="muted absent">–</span>`;

const COLUMNS = [
  ['Device', nameCell, 'wraps'],
  ['State', stateCell, 'grow'],
  ['Type', (row) => row.type ?? 'Not registered', 'muted wraps widest-only'],
  ['Address', (row) => row.address ?? ABSENT, 'wraps ip widest-only'],
  ['Listener', listenerCell, 'line labelled wraps'],
  ['Sends to', destination, 'line wraps'],
  ['Messages', ({ account }) => (account?.messages ? number(account.messages) : ABSENT), 'number line labelled'],
  ['Bytes', ({ account }) => (account ? size(account.bytes) : ABSENT), 'number wide-only'],
  ['Rate', rate, 'number line labelled'],
  ['Last seen', lastSeen, 'number line labelled'],
];

const columns = () => [
  ...COLUMNS,
  can('TRAFFIC_TAP') && ['Live', ({ address }) => (address ? tapLink('source', address) : ABSENT), 'line'],
  ['Actions', (row) => actionsMenu(actions(row), row.name ?? row.address), 'menu'],
];

export function deviceList() {
  const list = new PagedList('/devices', 'Device', ['search', 'state', 'listener', 'cluster', 'director', 'sort']);
  list.source = '/device-accounts';
  const rows = (result) => html`
    <div class="filters" role="search">
      ${searchBox('Search Devices')} ${filterSelect('State', 'state', STATES)} ${listenerFilter()}
      ${filterSelect('Order', 'sort', ORDERS)}
      ${list.summary(result, silentLink(result))}
    </div>
    ${result.items.length ? table('Devices', list.steadyRows(result), columns(), 'devices') : list.nothingFound()}
    ${list.pager(result)}
    ${result.items.length ? origin(result) : nothing}
  `;
  return {
    title: 'Devices',
    async load() {
      const [result, senders] = await Promise.all([list.load(), get('/senders', { sort: 'refused' })]);
      return { ...result, items: result.items.map((row) => ({ ...row, refusal: refusalOf(row, senders) })) };
    },
    render: (result) => html`
      <div class="head">
        <h1>Devices</h1>
        ${can('DEVICE_CREATE') ? createButtons() : nothing}
      </div>
      ${result.not_tracked || result.replaced ? limitNotice() : nothing}
      ${
        result.total || result.filtered
          ? rows(result)
          : html`
              <p class="empty">
                There is no Device yet. Senders that a TCP or UDP listener accepts appear here, and refused ones under
                <a href="/senders?sort=refused">Senders</a>. Add your firewalls and
                switches to see them by name, and so that nobody deletes the cluster that they send to.
              </p>
            `
      }
    `,
  };
}

const createButtons = () => html`
  <div class="end">
    ${button('Import…', askToImportDevices)} ${button('Add Device', () => perform(askForDevice), 'primary')}
  </div>
`;

function listenerFilter() {
  const names = (page.status?.listeners ?? []).filter(({ protocol }) => protocol !== 'http').map(({ name }) => name);
  const options = Object.fromEntries(names.map((name) => [name, name]));
  return names.length > 1 ? filterSelect('Listener', 'listener', options) : nothing;
}

const silentLink = ({ silent }) =>
  silent && query().state !== 'silent'
    ? html`, <a href=${urlWith({ state: 'silent', cursor: null })}>${number(silent)} silent</a>`
    : nothing;

function origin({ gateway, items }) {
  const source = items.some(({ account }) => account?.gateway) ? 'the gateway in each row,' : `gateway ${gateway}`;
  return html`<p class="hint source">Traffic is that of ${source} since its start. Agents and refused addresses are among the <a href="/senders">top senders</a>.</p>`;
}

const limitNotice = () =>
  notice(
    'warn',
    html`<strong>Some senders may be missing here.</strong> A listener has had more than
      <code>gateway.device_accounts</code> allows. Their data is relayed all the same.`,
  );

const refusalOf = ({ address, account }, senders) =>
  senders.items.find(
    ({ name, listener, refused }) => refused && name === address && (!account || listener === account.listener),
  );

function nameCell(row) {
  const attributes = attributeTexts(row).join(', ');
  return attributes ? html`${row.name} <p class="hint">${attributes}</p>` : (row.name ?? row.address);
}

function stateCell({ state, account, address, refusal }) {
  if (refusal) {
    const mark = refusal.refused < refusal.count ? status('warning', 'Partly refused') : status('error', 'Refused');
    return html`${mark} <p class="why"><a href="/senders?sort=refused">${refusal.cause ? causeWords(refusal.cause) : 'See Senders'}</a></p>`;
  }
  const why =
    state === 'silent'
      ? `Usual gap: ${duration(Math.max(1000, account.usual_gap_ms))}`
      : (account?.awaits_separator && 'Bytes wait for a separator') || (!account && !address && 'Has no address');
  return html`${status(SEVERITIES[state], STATES[state])} ${why ? html`<p class="why">${why}</p>` : nothing}`;
}

function listenerCell({ account }) {
  if (!account) return ABSENT;
  return account.gateway ? html`${account.listener} <p class="hint">at ${account.gateway}</p>` : account.listener;
}

function rate({ account }) {
  if (!account?.bytes_per_second) return ABSENT;
  return html`${number(account.messages_per_second)}/s <p class="hint">${size(account.bytes_per_second)}/s</p>`;
}

function lastSeen({ account }) {
  return account ? html`<span title=${time(account.last_seen_at)}>${ago(account.last_seen_at)}</span>` : ABSENT;
}

/** Where its data goes; and where it is assigned, if that is another place. */
function destination({ account, cluster, director }) {
  if (!account?.cluster) return assignment(cluster, director);
  const elsewhere = (cluster && cluster !== account.cluster) || (director && director !== account.director);
  return html`
    ${account.director ? link('directors', account.director) : 'All Directors'} ${muted('of')}
    ${link('clusters', account.cluster)}
    ${elsewhere ? html`<p class="muted">Assigned to ${cluster ?? director}</p>` : nothing}
  `;
}

function assignment(cluster, director) {
  if (cluster) return html`${muted('Cluster')} ${link('clusters', cluster)}`;
  return director ? html`${muted('Director')} ${link('directors', director)}` : muted('Nothing');
}

function actions(row) {
  if (!row.name) {
    const values = { '/address': row.address, '/cluster': row.account.cluster };
    return [can('DEVICE_CREATE') && { label: 'Add as Device…', run: () => askForDevice(null, values) }];
  }
  return [
    can('DEVICE_UPDATE') && { label: 'Edit…', run: () => askForDevice(row) },
    can('DEVICE_DELETE') && { label: 'Delete Device…', run: () => askToDelete(row), apart: true },
  ];
}

/** Without `device`, for a new one, whose form starts with `values`. */
async function askForDevice(device, values = {}) {
  const clusters = can('CLUSTER_READ') ? (await get('/clusters', { view: 'summary', limit: 1000 })).items : [];
  const fields = (form) => html`
    ${device ? nothing : field(form, '/name', 'Name')}
    ${field(form, '/type', 'Type', { hint: 'Free text, such as firewall' })}
    ${field(form, '/address', 'Address', { hint: 'Optional. The IP address that it sends from' })}
    ${field(form, '/cluster', 'Cluster', { list: 'cluster-names' })}
    <datalist id="cluster-names">${clusters.map(({ name }) => html`<option value=${name}></option>`)}</datalist>
    ${field(form, '/director', 'Director', { hint: 'A standalone Director, in place of a cluster' })}
    ${field(form, '/attributes', 'Attributes', { rows: 2, hint: 'Optional. One on each line, such as tenant=net' })}
  `;
  const read = ({ type, address, cluster, director, attributes }) => ({
    '/type': type,
    '/address': address,
    '/cluster': cluster,
    '/director': director,
    '/attributes': attributeTexts({ attributes }).join('\n'),
  });
  const write = (form) => ({
    name: form.text('/name'),
    type: form.text('/type') ?? '',
    address: form.text('/address') ?? null,
    cluster: form.text('/cluster') ?? null,
    director: form.text('/director') ?? null,
    attributes: readAttributes(lines(form, '/attributes'), device?.attributes),
  });
  if (device) return askToEdit(`/devices/${device.name}`, device, { read, fields, write });
  openDialog({
    title: 'Add Device',
    values,
    body: fields,
    confirm: 'Add Device',
    async run(form) {
      const options = { body: write(form) };
      const planned = await dryRun('POST', '/devices', options);
      // A new Device asks only about a missing service. The preview then shows whether its traffic would stop.
      return confirmSenders(planned.warnings ? planned : {}, async () => {
        const saved = await send('POST', '/devices', options);
        toast([`${saved.name} is saved`, ...warningsOf(saved)].join('. '));
      });
    },
  });
}

const askToDelete = (device) =>
  confirmDeletion(
    `/devices/${device.name}`,
    device,
    html`<p>Only its entry here is deleted. Allow-lists and tokens decide whether it can still send.</p>`,
  );
