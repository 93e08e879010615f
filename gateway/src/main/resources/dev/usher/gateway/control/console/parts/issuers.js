// The issuers whose JWTs a cluster accepts, and the dialogs that add, change and remove one.
import { ApiError, get, send } from '../api.js';
import { html, nothing } from '../lit.js';
import { button, muted, notice, setting, table } from '../ui/elements.js';
import { field } from '../ui/form.js';
import { openDialog, toast } from '../ui/overlays.js';
import { confirmLockout, dryRun, pendingLockout } from './lockout.js';
import { warningsOf } from './object-dialog.js';
import { lines, tenantFields, tenantText, typedTenants } from './token-dialogs.js';
import { readAttributes } from './typed-tokens.js';

/**
 * @typedef {import('../ui/form.js').Form} Form
 * @typedef {object} Issuer
 * @property {string} name
 * @property {string} issuer
 * @property {string} audience
 * @property {string[]} subjects
 * @property {Record<string, string | {claim: string}>} attributes
 * @property {string} [tenant_from]
 * @property {string[]} [tenants]
 * @property {string} [bytes_per_second]
 * @property {string} [keys_url]
 * @property {string} [ca]
 * @property {string} [audience_claim]
 * @property {string} [subject_claim]
 * @property {string} [proxy]
 * @typedef {{name: string, revision: number, access: {tokens: {enabled: boolean, issuers: Issuer[]}}}} Cluster
 */

const TEXTS = /** @type {const} */ ([
  'name',
  'issuer',
  'audience',
  'audience_claim',
  'subject_claim',
  'keys_url',
  'ca',
  'proxy',
  'bytes_per_second',
]);

/**
 * @param {Cluster} cluster
 * @param {boolean} readOnly
 */
export function issuerSection(cluster, readOnly) {
  const { enabled, issuers } = cluster.access.tokens;
  const actions = (/** @type {Issuer} */ { name }) =>
    Object.entries({ Edit: askForIssuer, Remove: askToRemove }).map(
      ([verb, ask]) => html`
        <button type="button" class="button quiet" aria-label="${verb} issuer ${name}" @click=${() => ask(cluster, name)}>
          ${verb}
        </button>
      `,
    );
  const rows = issuers.map((issuer) => ({ id: issuer.name, ...issuer }));
  const list = () => [
    enabled ? nothing : notice('warn', 'Access tokens are off, so requests need no JWT.'),
    table('Issuers', rows, [
      ['Name', (/** @type {Issuer} */ { name }) => name],
      ['Issuer', issuerCell, 'grow'],
      ['Subjects', subjectCell, 'grow'],
      !readOnly && ['Actions', actions, 'menu'],
    ]),
  ];
  return setting(
    'Issuers of JWTs',
    'A signed token of these issuers counts as an access token.',
    issuers.length ? list() : muted('There is no issuer yet.'),
    readOnly ? nothing : button('Add issuer…', () => askForIssuer(cluster)),
  );
}

/** @param {Issuer} entry */
function issuerCell({ issuer, audience, audience_claim: claim = 'aud', proxy }) {
  const note = `For the audience ${audience}${claim === 'aud' ? '' : ` in ${claim}`}`;
  return html`${issuer}<br />${muted(proxy ? `${note}, through ${proxy}` : note)}`;
}

/** @param {Issuer} issuer */
function subjectCell(issuer) {
  const { subjects, subject_claim: claim = 'sub', attributes } = issuer;
  const described = Object.entries(attributes).map(([name, from]) =>
    typeof from === 'string' ? `${name}=${from}` : `${name} from ${from.claim}`,
  );
  if (claim !== 'sub') described.unshift(`subject from ${claim}`);
  const selected = tenantText(issuer);
  if (selected) described.push(selected);
  return html`${subjects.join(', ')}<br />${muted(described.join(', '))}`;
}

/** @param {Issuer} [issuer] */
function attributesByKind(issuer) {
  /** @type {Record<'fixed' | 'claims', Record<string, string>>} */
  const kinds = { fixed: {}, claims: {} };
  for (const [name, from] of Object.entries(issuer?.attributes ?? {})) {
    if (typeof from === 'string') kinds.fixed[name] = from;
    else kinds.claims[name] = from.claim;
  }
  return kinds;
}

/** @param {Record<string, string>} pairs */
const asLines = (pairs) =>
  Object.entries(pairs)
    .map((pair) => pair.join('='))
    .join('\n');

/**
 * @param {Cluster} cluster
 * @param {string} [name] none for a new issuer
 */
function askForIssuer(cluster, name) {
  const { issuers } = cluster.access.tokens;
  const before = issuers.find((each) => each.name === name);
  const index = before ? issuers.indexOf(before) : issuers.length;
  const at = `/access/tokens/issuers/${index}/`;
  const { fixed, claims } = attributesByKind(before);
  openDialog({
    title: before ? `Edit issuer ${name}` : 'Add issuer',
    values: {
      ...Object.fromEntries(TEXTS.map((key) => [at + key, before?.[key]])),
      [`${at}subjects`]: before?.subjects.join('\n'),
      [`${at}tenant_from`]: before?.tenant_from,
      [`${at}tenants`]: before?.tenants?.join(', '),
      claims: asLines(claims),
      fixed: asLines(fixed),
    },
    body: (/** @type {Form} */ form) => html`
      ${field(form, `${at}name`, 'Issuer name', { hint: 'Shown in logs and metrics, such as prod' })}
      ${field(form, `${at}issuer`, 'Issuer URL', { hint: 'The claim iss, exactly' })}
      ${field(form, `${at}audience`, 'Audience', { hint: 'What the audience claim must have, such as usher' })}
      ${field(form, `${at}audience_claim`, 'Audience claim', { hint: 'Optional. In place of aud, such as client_id' })}
      ${field(form, `${at}subjects`, 'Subjects', { rows: 2, hint: 'One on each line; * stands for any text' })}
      ${field(form, `${at}subject_claim`, 'Subject claim', { hint: 'Optional. In place of sub, such as azp' })}
      ${field(form, 'claims', 'Attributes from claims', {
        rows: 2,
        hint: 'Optional. One on each line, such as tenant=/kubernetes.io/namespace',
      })}
      ${field(form, 'fixed', 'Fixed attributes', { rows: 1, hint: 'Optional. One on each line, such as region=eu' })}
      ${tenantFields(form, at)}
      ${field(form, `${at}keys_url`, 'URL of the keys', { hint: 'Optional. Otherwise found by discovery' })}
      ${field(form, `${at}ca`, 'Certificate authority', { rows: 1, hint: 'Optional. PEM, for the server of the keys' })}
      ${field(form, `${at}proxy`, 'Proxy', { hint: 'Optional. For the keys, as http://USER:PASSWORD@HOST:PORT' })}
      ${field(form, `${at}bytes_per_second`, 'Bytes a second', { hint: 'Optional. For each subject, such as 10MiB' })}
    `,
    confirm: before ? 'Save' : 'Add issuer',
    async run(/** @type {Form} */ form) {
      const typed = {
        ...Object.fromEntries(TEXTS.map((key) => [key, form.text(at + key)])),
        subjects: lines(form, `${at}subjects`),
        attributes: typedAttributes(form, before),
        ...typedTenants(form, at),
      };
      const next = [...issuers.slice(0, index), typed, ...issuers.slice(index + 1)];
      const { lockout } = await patch(dryRun, cluster, next);
      return confirmLockout(lockout, () => save(cluster, next));
    },
  });
}

/**
 * @param {Form} form
 * @param {Issuer} [before]
 */
function typedAttributes(form, before) {
  const { fixed, claims } = attributesByKind(before);
  const attributes = readAttributes(lines(form, 'fixed'), fixed);
  for (const [name, claim] of Object.entries(readAttributes(lines(form, 'claims'), claims))) {
    if (Object.hasOwn(attributes, name))
      throw new ApiError(422, { code: 'invalid', detail: `Attribute ${name} (expected: each name once)` });
    attributes[name] = { claim };
  }
  return attributes;
}

/**
 * @param {Cluster} cluster
 * @param {string} name
 */
function askToRemove(cluster, name) {
  const others = cluster.access.tokens.issuers.filter((each) => each.name !== name);
  const preview = pendingLockout(patch(dryRun, cluster, others));
  openDialog({
    title: `Remove issuer ${name}?`,
    body: () => html`<p>Its JWTs are refused from now on, and their open streams end.</p>${preview()}`,
    confirm: `Remove ${name}`,
    danger: true,
    run: () => save(cluster, others),
  });
}

/**
 * Others may have changed anything of the cluster meanwhile, except its issuers.
 *
 * @template T
 * @param {(method: string, path: string, options: object) => Promise<T>} call
 * @param {Cluster} shown
 * @param {object[]} issuers
 */
async function patch(call, shown, issuers) {
  const path = `/clusters/${shown.name}`;
  const latest = await get(path);
  const same = JSON.stringify(latest.access.tokens.issuers) === JSON.stringify(shown.access.tokens.issuers);
  const { revision } = same ? latest : shown;
  return call('PATCH', path, { body: { access: { tokens: { issuers } } }, revision });
}

/**
 * @param {Cluster} shown
 * @param {object[]} issuers
 */
async function save(shown, issuers) {
  const saved = await patch(send, shown, issuers);
  toast([`${shown.name} is saved`, ...warningsOf(saved)].join('. '));
}
