// The dialogs that create, import, change, extend and rotate access tokens.
import { send } from '../api.js';
import { count, date, time } from '../format.js';
import { html, nothing } from '../lit.js';
import { field } from '../ui/form.js';
import { openDialog, toast } from '../ui/overlays.js';
import { EXPIRIES } from './cluster-fields.js';
import { confirmLockout, dryRun, pendingLockout } from './lockout.js';
import { warningsOf } from './object-dialog.js';
import { readAttributes, readTokens } from './typed-tokens.js';
import { confirmSenders } from './warnings.js';

/**
 * @typedef {import('../ui/form.js').Form} Form
 * @typedef {{tenant_from?: string, tenants?: string[]}} TenantSelection
 * @typedef {{id: string, name: string, attributes?: Record<string, string>, bytes_per_second?: string}} Basics
 * @typedef {Basics & TenantSelection & {also_in?: string[]}} Token
 */

const OVERLAPS = { '0s': 'Now', '1h': 'In 1 hour', '24h': 'In 1 day', '168h': 'In 7 days', '720h': 'In 30 days' };

/** @param {Token} token */
export const attributeTexts = (token) => Object.entries(token.attributes ?? {}).map((pair) => pair.join('='));

/**
 * @param {string} path that of the cluster's tokens
 * @param {Set<object>} created gets the new token, whose value is shown once
 */
export const askForToken = (path, created) =>
  openDialog({
    title: 'Create token',
    values: { '/expires': '3_months' },
    body: (/** @type {Form} */ form) => html`
      ${field(form, '/name', 'Token name', { hint: 'Shown in the access log, such as branch-offices' })}
      ${scopeFields(form)} ${changeableFields(form)}
    `,
    confirm: 'Create token',
    async run(/** @type {Form} */ form) {
      const options = { body: { name: form.text('/name'), ...scope(form), ...changes(form) } };
      return confirmSenders(await dryRun('POST', path, options), async () => {
        created.add(await send('POST', path, options));
      });
    },
  });

/** @param {string} cluster */
export const askToImport = (cluster) =>
  openDialog({
    title: 'Import tokens',
    values: { '/expires': '3_months' },
    body: (/** @type {Form} */ form) => html`
      ${field(form, 'lines', 'Names and digests', {
        rows: 6,
        hint: 'Up to 1,000 lines, each with a name, the SHA-256 of the token, and any attributes such as tenant=acme',
      })}
      ${scopeFields(form)}
    `,
    confirm: 'Import tokens',
    async run(/** @type {Form} */ form) {
      const tokens = readTokens(lines(form, 'lines')).map((token) => ({ ...token, ...scope(form) }));
      const path = `/clusters/${cluster}/import-tokens`;
      return confirmSenders(await dryRun('POST', path, { body: { tokens } }), async () => {
        const { imported, unchanged } = await send('POST', path, { body: { tokens } });
        toast(`${count(imported, 'token')} imported, ${unchanged} unchanged`);
      });
    },
  });

/**
 * @param {string} path
 * @param {Token} token
 */
export const askToEditToken = (path, token) =>
  openDialog({
    title: `Edit ${token.name}`,
    values: {
      '/attributes': attributeTexts(token).join('\n'),
      '/tenant_from': token.tenant_from ?? '',
      '/tenants': token.tenants?.join(', '),
      '/also_in': token.also_in?.join(', '),
      '/bytes_per_second': token.bytes_per_second ?? '',
    },
    body: changeableFields,
    confirm: 'Save',
    async run(/** @type {Form} */ form) {
      const url = `${path}/${encodeURIComponent(token.id)}`;
      const options = { body: changes(form, token) };
      return confirmLockout((await dryRun('PATCH', url, options)).lockout, async () => {
        await send('PATCH', url, options);
        toast(`${token.name} is saved`);
      });
    },
  });

/**
 * @param {string} path
 * @param {Token & {expires_at: string}} token
 */
export const askToExtend = (path, { id, name, expires_at }) =>
  openDialog({
    title: `Extend ${name}`,
    values: { '/expires': '3_months' },
    body: (/** @type {Form} */ form) => html`
      <p>The token expires on ${date(expires_at)}. An extension keeps its value, so its Agents need no change.</p>
      ${field(form, '/expires', 'Valid from now for', { options: EXPIRIES })}
    `,
    confirm: 'Extend token',
    async run(/** @type {Form} */ form) {
      const body = { expires: form.get('/expires') };
      const { expires_at: end } = await send('PATCH', `${path}/${encodeURIComponent(id)}`, { body });
      toast(end ? `${name} is valid until ${date(end)}` : `${name} no longer expires`);
    },
  });

/**
 * @param {string} path
 * @param {Token} token
 * @param {Set<object>} created
 */
export function askToRotate(path, { id, name }, created) {
  const url = `${path}/${encodeURIComponent(id)}`;
  /** @type {(() => unknown) | undefined} */
  let preview;
  // To end now refuses the same senders as a revocation.
  const previewOfEnd = () => (preview ??= pendingLockout(dryRun('DELETE', url)))();
  return openDialog({
    title: `Rotate ${name}?`,
    values: { '/overlap': '168h' },
    body: (/** @type {Form} */ form) => html`
      <p>A new token takes its name and all its settings. The list shows who still uses the old one.</p>
      ${field(form, '/overlap', 'The old token ends', { options: OVERLAPS })}
      ${form.get('/overlap') === '0s' ? previewOfEnd() : nothing}
    `,
    confirm: `Rotate ${name}`,
    async run(/** @type {Form} */ form) {
      const body = { overlap: form.get('/overlap') };
      const token = await send('POST', `${url}/rotate`, { body });
      created.add(token);
      const rotated = `${name} is rotated. End of the old token: ${time(token.replaces.expires_at)}`;
      toast([rotated, ...warningsOf(token)].join('. '));
    },
  });
}

/** @param {Form} form */
const scopeFields = (form) => html`
  ${field(form, '/expires', 'Expiration', { options: EXPIRIES })}
  ${field(form, '/sources', 'Only from these sources', {
    hint: 'Optional. Addresses, ranges or CIDR blocks, with commas',
  })}
  ${field(form, '/listeners', 'Only on these listeners', { hint: 'Optional. Names, with commas' })}
`;

/** @param {Form} form */
function scope(form) {
  // A space separates items too, but not beside the dash of a range or before a mask.
  const items = (/** @type {string} */ pointer) =>
    form
      .text(pointer)
      ?.split(/\s*[,;]\s*|(?<![\s/\p{Pd}])\s+(?![\s/\p{Pd}]|255\.|0\.[\d.]+(?:$|[\s,;]))/u)
      .filter(Boolean);
  return { expires: form.get('/expires'), sources: items('/sources'), listeners: items('/listeners') };
}

/** @param {Form} form */
const changeableFields = (form) => html`
  ${field(form, '/attributes', 'Attributes', { rows: 2, hint: 'Optional. One on each line, such as tenant=acme' })}
  ${tenantFields(form, '/')}
  ${field(form, '/also_in', 'Also in these clusters', { hint: 'Optional. Further stored clusters, with commas' })}
  ${field(form, '/bytes_per_second', 'Bytes a second', { hint: 'Optional. A limit at each gateway, such as 10MiB' })}
`;

/**
 * @param {Form} form
 * @param {Token} [token]
 */
const changes = (form, token) => ({
  attributes: readAttributes(lines(form, '/attributes'), token?.attributes),
  bytes_per_second: form.text('/bytes_per_second') ?? 'unlimited',
  ...typedTenants(form, '/'),
  also_in: words(form, '/also_in'),
});

/**
 * @param {Form} form
 * @param {string} at the pointer of the token or issuer, with a closing slash
 */
export const tenantFields = (form, at) => html`
  ${field(form, `${at}tenant_from`, 'Tenant from', { hint: 'Optional. An attribute such as k8s.namespace.name' })}
  ${field(form, `${at}tenants`, 'Allowed tenants', { hint: 'What that attribute may name, such as shop, team-*' })}
`;

/**
 * @param {Form} form
 * @param {string} at
 */
export const typedTenants = (form, at) => ({
  tenant_from: form.text(`${at}tenant_from`) ?? null,
  tenants: words(form, `${at}tenants`),
});

/** @param {TenantSelection} selection */
export const tenantText = ({ tenant_from: from, tenants = [] }) => from && `Tenant from ${from}: ${tenants.join(', ')}`;

/**
 * @param {Form} form
 * @param {string} pointer
 */
const words = (form, pointer) => (form.text(pointer) ?? '').split(/[\s,;]+/).filter(Boolean);

/**
 * @param {Form} form
 * @param {string} pointer
 */
export const lines = (form, pointer) =>
  String(form.get(pointer) ?? '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line && !line.startsWith('#'));
