// The settings that both the wizard and the tabs of a cluster have, and their parts of the API's requests.
import { date } from '../format.js';
import { html, nothing } from '../lit.js';
import { notice, setting } from '../ui/elements.js';
import { checkbox, field } from '../ui/form.js';
import { ALLOWED, sourceEditor, sourcesToSave } from './source-list.js';

export const SOURCES = ALLOWED.pointer;
export const EXPIRIES = { '1_month': '1 month', '3_months': '3 months', '1_year': '1 year', unlimited: 'Unlimited' };

/** `tls` is what the cluster has now, if it exists. */
export function tlsSection(form, { type, name, tls }) {
  const pem = (key, label, hint, rows = 4) => field(form, `/tls/${key}`, label, { rows, hint });
  const create = html`PEM. <code>usher certificate cluster ${name}</code> makes a certificate and its key`;
  const certificates = () => html`
    ${pem('certificate', 'Certificate', tls?.not_after ? `Valid until ${date(tls.not_after)}` : create)}
    ${pem(
      'private_key',
      'Private key',
      tls?.private_key_set
        ? 'Set, and never shown. Paste another one to replace it'
        : 'PEM. Stored encrypted, and never shown again',
    )}
    ${pem('ca', 'Certificate authority', 'Optional. Without it, Directors trust only this certificate', 2)}
    ${
      tls
        ? pem(
            'also_trusted',
            'Also trusted',
            'Optional. To change the key without a gap, trust the new certificate first',
            2,
          )
        : nothing
    }
  `;
  const managed = type === 'managed';
  return setting(
    'TLS',
    'Encrypts what the Directors of this cluster tell each other and the gateways.',
    html`
      ${checkbox(
        form,
        '/tls/enabled',
        'Enable TLS',
        managed ? 'Usher issues and renews the certificates of a managed cluster' : '',
      )}
      ${
        !form.get('/tls/enabled')
          ? checkbox(
              form,
              '/plaintext',
              'Accept plain text between machines',
              "Whoever can reach the cluster's port can then read and forge the state of its Directors",
            )
          : managed
            ? nothing
            : certificates()
      }
    `,
  );
}

export function tlsBody(form, type) {
  const enabled = form.get('/tls/enabled');
  const certificates = enabled &&
    type !== 'managed' && {
      certificate: form.text('/tls/certificate') ?? '',
      private_key: form.text('/tls/private_key'),
      ca: form.text('/tls/ca') ?? null,
      also_trusted: form.text('/tls/also_trusted') ?? null,
    };
  return { tls: { enabled, ...certificates }, plaintext: !enabled && form.get('/plaintext') ? 'accepted' : null };
}

export const healthSection = (form, more) =>
  setting(
    'Health check',
    'Each gateway checks each Director, and sends requests only to those that pass.',
    html`
      <div class="fields">
        ${field(form, '/health/check', 'Check', { options: { http: 'HTTP', tcp: 'TCP', grpc: 'gRPC', none: 'None' } })}
        ${field(form, '/health/service', 'Service', { hint: 'Its port is checked' })}
        ${field(form, '/health/port', 'Check port', { inputmode: 'numeric', hint: 'Checked instead, without TLS' })}
        ${
          form.get('/health/check') === 'http'
            ? field(form, '/health/path', 'Path', { hint: 'Status 2xx or 3xx is healthy' })
            : nothing
        }
        ${more}
      </div>
    `,
  );

export const healthBody = (form) => ({
  check: form.get('/health/check'),
  service: form.text('/health/service'),
  port: form.integer('/health/port'),
  path: form.get('/health/check') === 'http' ? form.text('/health/path') : undefined,
});

export function restrictionSection(form) {
  const enabled = form.get('/access/restriction/enabled');
  return setting(
    'Access restriction',
    'Which addresses may connect. A change applies to open connections too.',
    html`
      ${checkbox(
        form,
        '/access/restriction/enabled',
        'Enable access restriction',
        enabled ? 'Only these sources can connect' : 'Every address can connect',
      )}
      ${sourceEditor(form, ALLOWED, enabled)}
      ${enabled && !form.get(SOURCES).some(Boolean) ? notice('warn', 'Without a source, nobody can connect.') : nothing}
    `,
  );
}

export const tokensSection = (form, content, actions) =>
  setting(
    'Access tokens',
    'Agents send one with each request. Revoking it closes their connections.',
    html`
      ${checkbox(
        form,
        '/access/tokens/enabled',
        'Enable access tokens',
        form.get('/access/tokens/enabled') ? 'Every request needs a valid token' : 'Requests need no token',
      )}
      ${content}
    `,
    actions,
  );

export const accessBody = (form) => ({
  restriction: { enabled: form.get('/access/restriction/enabled'), sources: sourcesToSave(form, ALLOWED) },
  tokens: { enabled: form.get('/access/tokens/enabled') },
});
