// Creates a cluster or a pool in three steps. Each step is checked by a dry run of the API.
import { ApiError, can, get, send } from '../api.js';
import { MAJORITIES, SIZE } from '../cluster-sizes.js';
import { capitalised, inWords, number, TYPES } from '../format.js';
import { html, live, nothing } from '../lit.js';
import { navigate, page, query, reload } from '../page.js';
import { ClusterCreated } from '../parts/cluster-created.js';
import {
  accessBody,
  EXPIRIES,
  healthBody,
  healthSection,
  restrictionSection,
  SOURCES,
  tlsBody,
  tlsSection,
  tokensSection,
} from '../parts/cluster-fields.js';
import {
  addressesOf,
  atAddresses,
  discoveryBody,
  discoveryFields,
  MEMBER_SOURCES,
} from '../parts/pool-fields.js';
import { addressAndPortFields, atPort, loadRoutes, portMistakes, typedPorts, withPorts } from '../parts/pool-ports.js';
import { warningNotice } from '../parts/warnings.js';
import { button, muted, notice, table } from '../ui/elements.js';
import { errorText, field, Form, integer, onSubmit, otherErrors, submitButton, typeChoice } from '../ui/form.js';
import { listUrl, searchBox } from '../ui/list.js';

const STEPS = ['Details', 'Configuration', 'Access'];
const STEP_OF_SECTION = { tls: 2, plaintext: 2, health: 2, access: 3, token: 3 };
const CANDIDATES_SHOWN = 40;
const SIZE_RANGE = `${SIZE.min} to ${SIZE.max}`;
const DRAFT_KEY = 'cluster-draft';

const DEFAULTS = {
  '/port': '8081',
  '/type': 'managed',
  '/directors': [],
  '/members': 'list',
  '/tls/enabled': true,
  '/health/check': 'http',
  '/health/service': 'http',
  '/health/path': '/health',
  '/access/restriction/enabled': false,
  [SOURCES]: [],
  '/access/tokens/enabled': true,
  '/token/name': 'agents',
  '/token/expires': '3_months',
};

const makesPool = (form) => form.get('/type') === 'pool';
const discovers = (form) => makesPool(form) && form.get('/members') !== 'list';
const currentStep = () => (['2', '3'].includes(query().step) ? Number(query().step) : 1);
const stepOf = (error) => STEP_OF_SECTION[error.pointer.split('/')[1]] ?? 1;

export function clusterWizard() {
  const form = new Form({ ...DEFAULTS, ...JSON.parse(sessionStorage.getItem(DRAFT_KEY)) });
  form.onChange = () => sessionStorage.setItem(DRAFT_KEY, JSON.stringify(form.values, withoutSecrets));
  if (query().type === 'pool' && !makesPool(form)) Object.assign(form.values, startingValues('pool'));
  let typeIsOpen = !sessionStorage.getItem(DRAFT_KEY) && !makesPool(form);
  let routes = [];
  let created;
  let warnings = [];

  async function next() {
    const step = currentStep();
    const checked = await check(form, routes);
    warnings = checked.warnings.filter(({ pointer }) => pointer === '/directors');
    const errors = checked.errors.filter((error) => stepOf(error) <= step);
    if (errors.length) {
      const first = Math.min(...errors.map(stepOf));
      if (first !== step) await goTo(first);
      throw new ApiError(422, { errors: errors.filter((error) => stepOf(error) === first) });
    }
    if (step < STEPS.length) return goTo(step + 1);
    const cluster = await send('POST', '/clusters', { body: checked.body });
    sessionStorage.removeItem(DRAFT_KEY);
    created = new ClusterCreated(cluster, firstToken(form));
    await created.createToken();
    await reload();
  }

  return {
    title: 'Create cluster',
    async load() {
      if (created) return created.load();
      if (typeIsOpen) {
        const type = await completableType();
        if (typeIsOpen) Object.assign(form.values, startingValues(type));
        typeIsOpen = false;
      }
      if (makesPool(form)) routes = await loadRoutes();
      return { ...(await loadCandidates(form.get('/type'), query().search)), routes };
    },
    unsaved: () => created?.unsaved(),
    render: (candidates) => created?.render() ?? wizard(form, candidates, next, warnings),
  };
}

/** @type {(type: string, search?: string) => Promise<{items: {selectable: boolean}[]}>} */
const loadCandidates = (type, search) =>
  get('/director-candidates', { type, search, sort: 'selectable', limit: CANDIDATES_SHOWN });

/** @param {{selectable: boolean}[]} candidates */
const areEnough = (candidates) => candidates.filter((item) => item.selectable).length >= SIZE.min;

/** The first type for which enough Directors are free. A pool needs only addresses. */
async function completableType() {
  for (const type of ['managed', 'self_managed']) if (areEnough((await loadCandidates(type)).items)) return type;
  return 'pool';
}

/** Nothing is known about the collectors of a pool, so the API chooses the service to check. */
const startingValues = (type) => ({
  '/type': type,
  '/directors': [],
  '/health/check': type === 'pool' ? 'tcp' : 'http',
  '/health/service': type === 'pool' ? '' : 'http',
});

/** A key may also have been pasted into the wrong field, or together with its certificate. */
const withoutSecrets = (key, value) =>
  key === '/tls/private_key' || (typeof value === 'string' && value.includes('PRIVATE KEY')) ? undefined : value;

async function goTo(step) {
  await navigate(`/clusters/new?step=${step}`);
  document.querySelector('form input')?.focus();
}

const requestBody = (form) => ({
  name: form.text('/name'),
  type: form.get('/type'),
  ...(!makesPool(form) && { port: form.integer('/port'), ...tlsBody(form, form.get('/type')) }),
  ...(discovers(form) ? { discover: discoveryBody(form) } : { directors: directorsBody(form) }),
  health: healthBody(form),
  access: accessBody(form),
});

function directorsBody(form) {
  const chosen = form.get('/directors').map(({ name, address, port }) => ({
    name,
    address: address?.trim() || undefined,
    port: makesPool(form) ? undefined : integer(port),
  }));
  return makesPool(form) ? [...chosen, ...addressesOf(form)] : chosen;
}

const firstToken = (form) =>
  form.get('/access/tokens/enabled') &&
  can('CLUSTER_UPDATE') && { '/name': form.get('/token/name'), '/expires': form.get('/token/expires') };

/**
 * The request's body with all its errors and warnings. The API can check a token only for a cluster that exists, so
 * its name is checked here.
 * @param {Form} form
 * @param {import('../parts/pool-ports.js').Route[]} routes
 */
async function check(form, routes) {
  /** @type {object} */
  let body = requestBody(form);
  const errors = [];
  if (firstToken(form) && !/^[A-Za-z0-9][\w.-]{0,63}$/.test(form.get('/token/name').trim())) {
    errors.push({
      pointer: '/token/name',
      detail: "Write 1 to 64 letters, digits, '-', '_' or '.', the first one a letter or digit",
    });
  }
  const ports = makesPool(form) && !discovers(form) ? typedPorts(form, routes) : [];
  const dryRun = () =>
    send('POST', '/clusters', { body, query: { dry_run: true } }).catch((error) => {
      if (!error.errors.length) throw error;
      errors.push(...error.errors.map((each) => atPort(each, ports)));
    });
  let planned = await dryRun();
  if (ports.length) {
    const mistakes = portMistakes(form, routes);
    errors.push(...mistakes);
    if (planned && !mistakes.length) {
      body = withPorts(body, planned, ports);
      planned = await dryRun();
    }
  }
  const chosen = form.get('/directors').length;
  const warnings = planned?.warnings ?? [];
  if (makesPool(form)) return { body, errors: errors.map((error) => atAddresses(error, chosen)), warnings };
  const wording = {
    director_count: `Choose ${SIZE.rule} of Directors, ${SIZE_RANGE}. You have chosen ${chosen}.`,
    plaintext_not_accepted: 'These Directors are on other machines. Enable TLS, or accept plain text.',
  };
  const worded = errors.map((error) => ({ ...error, detail: wording[error.code] ?? error.detail }));
  return { body, errors: worded, warnings };
}

function wizard(form, candidates, next, warnings) {
  const step = currentStep();
  const back = () => {
    form.errors = [];
    goTo(step - 1);
  };
  const cancel = () => {
    sessionStorage.removeItem(DRAFT_KEY);
    navigate(listUrl('/clusters'));
  };
  const chosen = form
    .get('/directors')
    .map((director) => director.name)
    .join(', ');
  return html`
    <div class="head">
      <h1><a href=${listUrl('/clusters')}>Clusters /</a> Create cluster</h1>
    </div>
    <ol class="tabs steps" aria-label="Steps">
      ${STEPS.map(
        (label, index) => html`<li aria-current=${index + 1 === step ? 'step' : nothing}>${index + 1}. ${label}</li>`,
      )}
    </ol>
    ${step > 1 ? warnings.map(warningNotice) : nothing}
    <form novalidate @submit=${onSubmit(form, next)}>
      ${[detailsStep, configurationStep, accessStep][step - 1](form, candidates)}
      <div class="save">
        ${otherErrors(form)} ${submitButton(form, step < STEPS.length ? 'Next' : `Create ${makesPool(form) ? 'pool' : 'cluster'}`)}
        ${step > 1 ? button('Back', back) : nothing} ${button('Cancel', cancel, 'quiet')}
        <span class="muted wide-only"
          >${[form.text('/name'), TYPES[form.get('/type')], chosen].filter(Boolean).join(' · ')}</span
        >
      </div>
    </form>
  `;
}

function detailsStep(form, candidates) {
  const changeType = () => {
    Object.assign(form.values, startingValues(form.get('/type')));
    form.set('/directors', []);
    reload();
  };
  const port = field(form, '/port', 'Port', { inputmode: 'numeric', hint: 'For coordination' });
  const [awaited] = page.status?.routes_to_unknown_clusters ?? [];
  return html`
    <section class="fields basics" aria-label="Basics">
      ${field(form, '/name', 'Cluster name', {
        autofocus: true,
        hint: awaited && `The listener ${awaited.listener} expects a cluster ${awaited.cluster}`,
      })}
      ${makesPool(form) ? html`<div class="wide-only"></div>` : port}
      ${typeChoice(form, changeType, true)}
    </section>
    ${makesPool(form) ? poolSection(form, candidates.routes) : nothing}
    ${discovers(form) ? nothing : candidateSection(form, candidates)}
  `;
}

const poolSection = (form, routes) => html`
  <section class="stack" aria-label="Members">
    <div class="fields">${field(form, '/members', 'Directors come from', { options: MEMBER_SOURCES })}</div>
    ${discovers(form) ? discoveryFields(form) : addressAndPortFields(form, routes)}
  </section>
`;

function candidateSection(form, { items, total }) {
  const pool = makesPool(form);
  const chosen = form.get('/directors');
  const rows = [...chosen.filter(({ name }) => !items.some((item) => item.name === name)), ...items];
  const tooFew = !pool && !query().search && !areEnough(items);
  const add = can('DIRECTOR_CREATE')
    ? html`<a href="/directors/new">Add a Director</a>; this form keeps what you typed.`
    : nothing;
  const hint = pool
    ? 'Standalone ones can be members too. Any member can be removed later.'
    : `${countHint(chosen.length)} It can grow later, but none can be removed.`;
  return html`
    <section>
      <div class="head">
        <h2>Directors</h2>
        ${muted(hint)}
        <div class="end">${searchBox('Search Directors')}</div>
      </div>
      ${errorText(form.claimErrors('/directors', false))}
      ${
        tooFew
          ? notice('off', html`Fewer than ${inWords(SIZE.min)} Directors of this type are available. ${add}`)
          : nothing
      }
      ${rows.length ? candidateTable(form, rows) : nothing}
      ${
        query().search && !items.length
          ? html`
              <p class="empty">No Director matches “${query().search}”. <a href="/clusters/new">Clear filters</a></p>
            `
          : nothing
      }
      ${
        total > items.length
          ? html`<p class="empty muted">Search to find the other ${number(total - items.length)}.</p>`
          : nothing
      }
    </section>
  `;
}

function countHint(chosen) {
  if (!(chosen in MAJORITIES)) return `${chosen ? `${chosen} chosen. ` : ''}Choose ${SIZE.rule}, ${SIZE_RANGE}.`;
  return `These ${chosen} keep their quorum with ${chosen - MAJORITIES[chosen]} down.`;
}

function candidateTable(form, rows) {
  const chosen = form.get('/directors');
  const position = (row) => chosen.findIndex(({ name }) => name === row.name);
  const toggle = (row) =>
    form.set('/directors', position(row) < 0 ? [...chosen, row] : chosen.toSpliced(position(row), 1));
  const select = (row) => html`
    <label class="choice">
      <input
        type="checkbox"
        .checked=${live(position(row) >= 0)}
        ?disabled=${!row.selectable && position(row) < 0}
        aria-describedby="availability-${row.name}"
        @change=${() => toggle(row)}
      />${row.name}</label
    >
  `;
  const editable = (key, label) => (row) => {
    const index = position(row);
    if (index < 0) return html`<span class="muted wide-only">${row[key] ?? '–'}</span>`;
    const onInput = (value) =>
      form.set('/directors', chosen.with(index, { ...chosen[index], [key]: value }), `/directors/${index}/${key}`);
    return field(form, `/directors/${index}/${key}`, `${label} of ${row.name}`, {
      value: chosen[index][key] ?? '',
      onInput,
      hideLabel: true,
    });
  };
  const availability = (row) => {
    const error = form.claimErrors(`/directors/${position(row)}/name`);
    return html`
      <div id="availability-${row.name}">
        ${error ? errorText(obstacles(row) || error) : obstacles(row) || muted('Available')}
      </div>
    `;
  };
  return table(
    'Directors',
    rows,
    [
      ['Name', select],
      ['IP address', editable('address', 'Address'), 'line host'],
      !makesPool(form) && ['Port', editable('port', 'Port'), 'line port'],
      ['Version', (row) => row.version ?? '–', 'wide-only'],
      ['Availability', availability, 'grow'],
    ],
    'inputs candidates',
  );
}

const obstacles = ({ name, type, reasons }) =>
  reasons
    .map(({ code, detail }) =>
      code === 'director_type'
        ? `${TYPES[type]}, unlike this cluster`
        : capitalised(
            detail
              .replace(`${name} is `, '')
              .replace('not_connected', 'not connected')
              .replace(/ \(expected: .*/, ''),
          ),
    )
    .join('. ');

const configurationStep = (form) => [
  makesPool(form) ? nothing : tlsSection(form, { type: form.get('/type'), name: form.get('/name') }),
  healthSection(form),
];

const accessStep = (form) => [
  restrictionSection(form),
  tokensSection(
    form,
    !firstToken(form)
      ? nothing
      : html`
          <div class="fields">
            ${field(form, '/token/name', 'Token name', { hint: 'Its value is shown once, on the next page' })}
            ${field(form, '/token/expires', 'Expiration', { options: EXPIRIES })}
          </div>
        `,
  ),
];
