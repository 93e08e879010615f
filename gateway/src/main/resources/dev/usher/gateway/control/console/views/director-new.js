// Creates a Director, shows the commands for its machine, and waits for its sidecar.
import { can, get, send } from '../api.js';
import { listing, objectUrl } from '../format.js';
import { html, nothing } from '../lit.js';
import { reload } from '../page.js';
import { directorBody, directorFields } from '../parts/director-actions.js';
import { KEY_IS_SHOWN_ONCE, setupCommands } from '../parts/director-setup.js';
import { button, status } from '../ui/elements.js';
import { field, Form, onSubmit, otherErrors, submitButton, typeChoice } from '../ui/form.js';
import { listUrl } from '../ui/list.js';

/** Names the services that the gateways' routes with `cluster_of` expect of any cluster. */
function neededServices(gateways = []) {
  const routes = gateways.flatMap(({ listeners }) => listeners ?? []).flatMap((each) => each.written_routes ?? []);
  const names = [...new Set(routes.filter((route) => route.cluster_of).map((route) => route.service))];
  return names.length ? html`<p class="hint">To serve all listeners, it needs ${listing(names)}.</p>` : nothing;
}

export function directorNew() {
  const form = new Form({ '/type': 'managed', '/port': '8081', '/services': 'http=4318' });
  let created = null;
  let connected = false;

  const unsaved = () => created && !connected && KEY_IS_SHOWN_ONCE;

  async function show(director, focus) {
    created = director;
    await reload();
    document.querySelector(focus)?.focus();
  }

  async function create() {
    const body = { name: form.text('/name'), type: form.get('/type'), ...directorBody(form) };
    await show(await send('POST', '/directors', { body }), '.first button');
  }

  /** Keeps the values, and counts up a number at the end of the name. */
  function addAnother() {
    if (unsaved() && !confirm(`${unsaved()} Go on?`)) return;
    form.values['/name'] = created.name.replace(/\d+$/, (digits) =>
      String(Number(digits) + 1).padStart(digits.length, '0'),
    );
    form.values['/address'] = '';
    show(null, 'form input');
  }

  const fields = (gateways) => html`
    <p class="muted">
      A Director is a collector: any server that listens. Next you get the commands that start Usher's sidecar beside
      it.
    </p>
    <form class="stack single" novalidate @submit=${onSubmit(form, create)}>
      ${field(form, '/name', 'Name', { autofocus: true })} ${typeChoice(form)} ${directorFields(form)}
      ${neededServices(gateways)} ${otherErrors(form)}
      <div class="row">
        ${submitButton(form, 'Add Director')}<a class="button quiet" href=${listUrl('/directors')}>Cancel</a>
      </div>
    </form>
  `;

  const steps = ({ name }) => html`
    <ol class="first">
      <li>
        <h2>Run these commands on the machine of ${name}</h2>
        ${connected ? html`<p class="muted">Done.</p>` : setupCommands(created)}
      </li>
      <li>
        <h2>Its sidecar connects</h2>
        <p role="status">
          ${connected ? status('ok', `${name} is connected`) : status('waiting', `Waiting for ${name}`)}
        </p>
      </li>
    </ol>
    <div class="row">
      ${button('Add another', addAnother, connected ? 'primary' : '')}
      ${can('CLUSTER_CREATE') ? html`<a class="button" href="/clusters/new">Create cluster</a>` : nothing}
      <a class="button quiet" href=${objectUrl('directors', name)}>Open ${name}</a>
    </div>
  `;

  return {
    title: 'Add Director',
    async load() {
      if (created) return can('DIRECTOR_READ') ? { director: await get(`/directors/${created.name}`) } : {};
      return can('CLUSTER_READ') ? { gateways: (await get('/gateways', { limit: 1000 })).items } : {};
    },
    unsaved,
    render({ director = {}, gateways }) {
      connected = director.name === created?.name && director.connection === 'connected';
      return html`
        <div class="head">
          <h1><a href=${listUrl('/directors')}>Directors /</a> Add Director</h1>
        </div>
        ${created ? steps(created) : fields(gateways)}
      `;
    },
  };
}
