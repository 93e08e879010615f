// The actions menu of a Director, and its dialogs. A Director in a cluster can only be drained.
import { can, get, send } from '../api.js';
import { count, isPool } from '../format.js';
import { html, nothing } from '../lit.js';
import { leaveFor } from '../page.js';
import { link, muted } from '../ui/elements.js';
import { checkbox, field, integer } from '../ui/form.js';
import { listUrl } from '../ui/list.js';
import { openDialog, toast } from '../ui/overlays.js';
import { askToEdit, confirmDeletion } from './object-dialog.js';

/** The listed members of a stored pool can be disabled too. */
export function directorActions(director, inListedPool = isPool(director) && director.source === 'api') {
  const { name, enabled, state } = director;
  const update = can('DIRECTOR_UPDATE');
  const post = (action, result) => async () => {
    await send('POST', `/directors/${name}/${action}`);
    toast(`${name} ${result}`);
  };
  const switches = [
    update && enabled && { label: 'Disable Director', run: post('disable', 'is disabled') },
    update && !enabled && { label: 'Enable Director', run: post('enable', 'is enabled') },
  ];
  if (director.cluster) {
    const drained = state === 'draining' || state === 'drained';
    return [
      update && enabled && !drained && { label: 'Drain…', run: () => askToDrain(director) },
      update && drained && { label: 'End drain', run: post('undrain', 'is no longer drained by an operator') },
      ...(inListedPool ? switches : []),
    ];
  }
  return [
    update && { label: 'Edit…', run: () => askForChanges(director) },
    ...switches,
    can('DIRECTOR_DELETE') && { label: 'Delete Director…', run: () => askToDelete(director), apart: true },
  ];
}

export function clusterOf({ cluster }) {
  if (!cluster) return muted('Standalone');
  return can('CLUSTER_READ') ? link('clusters', cluster) : cluster;
}

export const servicesText = (services) =>
  Object.entries(services)
    .map((service) => service.join('='))
    .join(', ');

export const parseServices = (text) =>
  Object.fromEntries(
    text
      .split(',')
      .filter((item) => item.trim())
      .map((item) => {
        const [name, ...port] = item.split(/[=:]/);
        return [name.trim(), integer(port.join('=')) ?? ''];
      }),
  );

export const directorFields = (form) => html`
  ${field(form, '/address', 'Address', { hint: 'Where gateways and other Directors reach its machine' })}
  ${field(form, '/port', 'Port', {
    inputmode: 'numeric',
    hint: 'For coordination between sidecars. On one machine, each needs its own',
  })}
  ${field(form, '/services', 'Services', { hint: "The collector's ports by name, such as http=4318, otlp_grpc=4317" })}
`;

export const directorBody = (form) => ({
  address: form.text('/address'),
  port: form.integer('/port'),
  services: parseServices(form.get('/services')),
});

const askForChanges = (director) =>
  askToEdit(`/directors/${director.name}`, director, {
    read: ({ address, port, services }) => ({
      '/address': address,
      '/port': port,
      '/services': servicesText(services),
    }),
    fields: directorFields,
    write(form) {
      // The API keeps what a request leaves out, so a field that was emptied is sent empty.
      const body = directorBody(form);
      for (const key of ['address', 'port']) if (director[key]) body[key] ??= '';
      return body;
    },
  });

const askToDrain = ({ name, cluster }) =>
  openDialog({
    title: `Drain ${name}?`,
    values: { '/timeout': '60s' },
    body: (form) => html`
      <p>It gets no new requests until you end the drain. The other Directors of ${cluster} take over.</p>
      ${field(form, '/timeout', 'Timeout', { hint: 'Requests still open by then are cut' })}
      ${'/force' in form.values ? checkbox(form, '/force', 'Force', 'Even if too few Directors remain') : nothing}
    `,
    confirm: `Drain ${name}`,
    async run(form) {
      await send('POST', `/directors/${name}/drain`, {
        body: { timeout: form.text('/timeout'), force: Boolean(form.get('/force')) },
      }).catch((error) => {
        if (error.code === 'majority_required') form.values['/force'] ??= false;
        throw error;
      });
      toast(`${name} gets no new requests`);
    },
  });

async function askToDelete({ name, revision }) {
  const { total } = can('DEVICE_READ') ? await get('/devices', { director: name, limit: 1 }) : {};
  if (total) {
    return openDialog({
      title: `${name} cannot be deleted yet`,
      body: () =>
        html`<p>First move or delete <a href="/devices?director=${name}">its ${count(total, 'Device')}</a>.</p>`,
    });
  }
  confirmDeletion(
    `/directors/${name}`,
    { name, revision },
    html`<p>Its sidecar can no longer connect. The collector itself is not touched.</p>`,
    () => leaveFor(listUrl('/directors')),
  );
}
