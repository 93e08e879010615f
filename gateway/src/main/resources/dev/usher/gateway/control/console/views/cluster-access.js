// The third tab of a cluster: who may connect.
import { can, nullWithoutStore, send } from '../api.js';
import { capitalised, count, date, isToday, listing, number, size, time } from '../format.js';
import { html, nothing } from '../lit.js';
import { query, redraw } from '../page.js';
import { isValidToken } from '../parts/cluster-actions.js';
import { accessBody, restrictionSection, SOURCES, tokensSection } from '../parts/cluster-fields.js';
import { ClusterForm } from '../parts/cluster-form.js';
import { clusterPage } from '../parts/cluster-header.js';
import { issuerSection } from '../parts/issuers.js';
import { dryRun, pendingLockout } from '../parts/lockout.js';
import { ALLOWED, DENIED, sourceEditor, sourcesToSave, sourceTable } from '../parts/source-list.js';
import {
  askForToken,
  askToEditToken,
  askToExtend,
  askToImport,
  askToRotate,
  attributeTexts,
  tenantText,
} from '../parts/token-dialogs.js';
import { newTokenNotice } from '../ui/copy.js';
import { button, muted, notice, setting, status, table } from '../ui/elements.js';
import { PagedList, searchBox } from '../ui/list.js';
import { openDialog, toast } from '../ui/overlays.js';

const EXPIRY_WARNING_DAYS = 7;

const read = ({ access }) => ({
  '/access/restriction/enabled': ['Access restriction', access.restriction.enabled],
  [SOURCES]: ['Sources', access.restriction.sources],
  [DENIED.pointer]: [DENIED.title, access.deny],
  '/access/tokens/enabled': ['Access tokens', access.tokens.enabled],
});

export function clusterAccess(name) {
  const path = `/clusters/${name}/tokens`;
  const form = new ClusterForm(name, read, () => ({ access: { ...accessBody(form), deny: sourcesToSave(form, DENIED) } }));
  const list = new PagedList(path, 'token', ['search']);
  const created = new Set();

  const forget = (token) => {
    created.delete(token);
    redraw();
  };
  const tokenList = (tokens) => html`
    ${[...created].map((token) => newTokenNotice(token, () => forget(token)))}
    ${
      !tokens
        ? html`<p class="muted">Tokens cannot be listed without the database.</p> `
        : html`
            ${tokens.items.length > 10 || tokens.filtered ? searchBox('Search tokens') : nothing}
            ${
              tokens.items.length
                ? tokenTable(path, tokens.items, created)
                : tokens.filtered
                  ? list.nothingFound()
                  : muted('There is no token yet.')
            }
            ${list.pager(tokens)}
          `
    }
  `;
  const sections = ({ cluster, tokens }) => {
    const create =
      tokens && !form.readOnly
        ? [button('Create token', () => askForToken(path, created)), button('Import…', () => askToImport(name), 'quiet')]
        : nothing;
    const { enabled, issuers } = cluster.access.tokens;
    const toggle = editButton(form, enabled ? 'Turn off…' : 'Turn on…', '/access/tokens/enabled', !enabled, 'quiet');
    const locksOut = form.get('/access/tokens/enabled') && !issuers.length && hasNoValidToken(tokens);
    const warning = locksOut ? notice('warn', 'Without a valid token, every request is refused.') : nothing;
    return form.opened
      ? [restrictionSection(form), denySection(form, cluster.access), tokensSection(form, [warning, tokenList(tokens)], create)]
      : [
          restrictionSummary(form, cluster.access.restriction),
          denySection(form, cluster.access),
          setting(
            'Access tokens',
            enabled ? 'On. Every request needs a valid token.' : 'Off. Requests need no token.',
            tokenList(tokens),
            html`<div class="row">${create}${toggle}</div>`,
          ),
          issuerSection(cluster, form.readOnly),
        ];
  };
  return {
    title: `Access to ${name}`,
    group: name,
    async load() {
      const [settings, tokens] = await Promise.all([form.load(), list.load().catch(nullWithoutStore)]);
      return { ...settings, tokens };
    },
    unsaved: () => (created.size ? 'The new token cannot be shown again.' : form.unsaved()),
    render: (data) =>
      clusterPage(
        data.cluster,
        'access',
        form.render(data, () => sections(data)),
      ),
  };
}

/** False if this is not the whole list. */
const hasNoValidToken = (tokens) =>
  tokens && !tokens.filtered && !tokens.next_cursor && !query().cursor && !tokens.items.some(isValidToken);

/** Shows the fields of all sections, with the focus and `value` in one of them. */
function editButton(form, label, pointer, value, look, focused = pointer) {
  const open = () => {
    form.opened = true;
    form.set(pointer, value);
    document.getElementById(form.id(focused))?.focus();
  };
  return form.readOnly ? nothing : button(label, open, look);
}

function denySection(form, { deny, deny_file }) {
  const [label, fields] = deny.length ? ['Edit deny list', deny] : ['Deny a source…', ['']];
  return setting(
    'Deny list',
    'These sources cannot connect, whatever the restriction and their tokens say.',
    form.opened ? sourceEditor(form, DENIED, true) : sourceTable(form, DENIED, deny_file, muted('No source is denied.')),
    form.opened ? nothing : editButton(form, label, DENIED.pointer, fields, '', `${DENIED.pointer}/0`),
  );
}

function restrictionSummary(form, { enabled, sources, sources_file }) {
  const none = enabled ? status('warning', 'Without a source, nobody can connect.') : muted('There is no source yet.');
  return setting(
    'Access restriction',
    enabled ? 'On. Only these sources can connect.' : 'Off. Every address can connect.',
    sourceTable(form, ALLOWED, sources_file, none),
    enabled || sources.length
      ? editButton(form, 'Edit sources', '/access/restriction/enabled', enabled)
      : editButton(form, 'Restrict access…', '/access/restriction/enabled', true),
  );
}

function tokenTable(path, tokens, created) {
  const action = (verb, token, ask) => html`
    <button
      type="button"
      class="button quiet"
      aria-label="${verb} ${token.name}"
      @click=${() => ask(path, token, created)}
    >
      ${verb}
    </button>
  `;
  const actions = (token) => {
    const stored = token.source === 'api' && !token.revoked_at;
    return [
      stored && isValidToken(token) ? action('Edit', token, askToEditToken) : nothing,
      stored && isValidToken(token) && token.expires_at ? action('Extend', token, askToExtend) : nothing,
      stored && !token.replaced_by ? action('Rotate', token, askToRotate) : nothing,
      isValidToken(token) ? action('Revoke', token, askToRevoke) : nothing,
    ];
  };
  return table(
    'Tokens',
    tokens.toSorted((a, b) => isValidToken(b) - isValidToken(a)),
    [
      ['Name', (token) => (isValidToken(token) ? token.name : muted(token.name)), 'wraps'],
      ['Expires', expiry, 'line'],
      [
        'Last used',
        ({ last_used_at: at }) => (at ? `${isToday(at) ? 'Today, ' : ''}${time(at)}` : muted('Never')),
        'wide-only',
      ],
      ['Connections', (token) => number(token.connections), 'number labelled'],
      ['Traffic', traffic, 'line labelled'],
      ['Valid for', (token) => [scope(token), details(token)], 'grow'],
      can('CLUSTER_UPDATE') && ['Actions', actions, 'menu'],
    ],
    'tokens',
  );
}

const traffic = ({ requests, bytes }) =>
  requests ? html`${count(requests, 'request')}<br />${muted(size(bytes))}` : muted(requests === 0 ? 'None' : '–');

function details(token) {
  const senders = token.senders?.map((each) => `${each.address} (${time(each.last_seen_at)})`);
  return [
    attributeTexts(token).join(', '),
    tenantText(token),
    token.cluster && `In the clusters ${listing([token.cluster, ...token.also_in])}`,
    token.bytes_per_second && `At most ${token.bytes_per_second} a second`,
    senders && (senders.length ? `Rotated; used by ${listing(senders)}` : 'Rotated; not used since'),
  ]
    .filter(Boolean)
    .map((text) => html`<div class="muted">${text}</div>`);
}

function scope({ listeners, sources }) {
  const limits = [
    listeners.length && `listener${listeners.length > 1 ? 's' : ''} ${listing(listeners)}`,
    sources.length && `sources in ${listing(sources)}`,
  ];
  return capitalised(limits.filter(Boolean).join('; ')) || muted('Everywhere');
}

function expiry(token) {
  if (token.revoked_at) return muted(`Revoked on ${date(token.revoked_at)}`);
  if (!token.expires_at) return 'Does not expire';
  if (!isValidToken(token)) return muted(`Expired on ${date(token.expires_at)}`);
  const days = Math.ceil((Date.parse(token.expires_at) - Date.now()) / 86_400_000);
  return days > EXPIRY_WARNING_DAYS
    ? date(token.expires_at)
    : status('warning', `${date(token.expires_at)}, within ${count(days, 'day')}`);
}

function askToRevoke(path, { id, name, connections, cluster, also_in: alsoIn }) {
  const preview = pendingLockout(dryRun('DELETE', `${path}/${encodeURIComponent(id)}`));
  openDialog({
    title: `Revoke ${name}?`,
    body: () => html`
      <p>
        Whoever sends this token is refused from now on${cluster ? `, at ${listing([cluster, ...alsoIn])}` : nothing}.
        ${connections ? `That closes ${count(connections, 'connection')}.` : nothing} This cannot be undone.
      </p>
      ${preview()}
    `,
    confirm: `Revoke ${name}`,
    danger: true,
    async run() {
      const { connections_closed: closed, gateways_unreachable: silent } = await send(
        'DELETE',
        `${path}/${encodeURIComponent(id)}`,
      );
      toast(`${name} is revoked, ${count(closed, 'connection')} closed`);
      if (!silent.length) return;
      openDialog({
        title: 'Not confirmed by every gateway',
        body: () => html`
          <p>${listing(silent)} did not answer, and may accept ${name} until the database is reachable from there.</p>
        `,
      });
    },
  });
}
