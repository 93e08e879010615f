// The words for the codes of causes, so that no page shows a code alone.

import { words } from './format.js';
import { html } from './lit.js';

/** @type {Record<string, string>} */
const CAUSES = {
  abandoned: 'The sender gave up',
  acl_denied: 'Not on the allow-list, or on the deny list',
  bad_request: 'Breaks the protocol',
  body_too_large: 'Body too large',
  client_certificate_invalid: 'Invalid client certificate',
  cluster_disabled: 'The cluster is disabled',
  connection_limit: 'Too many connections',
  director_connect_failed: 'The Director cannot be reached',
  director_drained: 'The Director was drained',
  director_reset: 'The connection to the Director broke',
  director_timeout: 'The Director did not answer in time',
  director_tls_failed: 'TLS with the Director failed',
  director_without_http2: 'The Director lacks HTTP/2',
  export_malformed: 'Unreadable trace export',
  export_too_large: 'Trace export too large',
  export_unsupported: 'Unsupported format of traces',
  given_up: 'No Director or spool in time',
  header_timeout: 'Headers came too slowly',
  header_too_large: 'Headers too large',
  idle_timeout: 'Idle for too long',
  internal_error: 'A bug of the gateway',
  jwt_algorithm: 'JWT with a wrong algorithm',
  jwt_audience: 'JWT for another audience',
  jwt_claim: 'JWT without a needed claim',
  jwt_issuer: 'JWT of an unknown issuer',
  jwt_key_unknown: 'JWT with an unknown key',
  jwt_keys_unavailable: 'The issuer’s keys are unavailable',
  jwt_lapsed: 'The stream outlasted its JWT',
  jwt_malformed: 'Malformed JWT',
  jwt_not_yet_valid: 'JWT not valid yet',
  jwt_signature: 'JWT with a wrong signature',
  jwt_subject: 'JWT with a subject that is not allowed',
  jwt_too_large: 'JWT too long',
  jwt_unchecked: 'Too many JWTs to check',
  listener_changed: 'The listener was changed',
  loop_detected: 'The request went round a loop',
  no_healthy_director: 'No Director can take it',
  no_route: 'No route matches',
  not_ingest: 'Not an ingest protocol that passes',
  not_ready: 'The gateway is not ready',
  over_fair_share: 'Over its share of a full cluster',
  overloaded: 'The gateway or the Directors are overloaded',
  plain_http_on_tls: 'Plain HTTP at a TLS port',
  rate_limited: 'Over a rate limit',
  rebalanced: 'Moved to another Director',
  receive_buffer: 'The receive buffer overflowed',
  relp_on_syslog: 'RELP at a syslog port',
  route_changed: 'The route was changed',
  shutting_down: 'The gateway is stopping',
  slow_client: 'The sender is too slow',
  source_limit: 'Too many connections from one address',
  tls_handshake_failed: 'The TLS handshake failed',
  tls_on_plain_syslog: 'TLS at a plain port',
  token_ambiguous: 'Two clusters accept the token',
  token_attribute_missing: 'The sender lacks an attribute',
  token_expired: 'Expired token',
  token_missing: 'No token',
  token_revoked: 'Revoked token',
  token_scope: 'Token used outside its scope',
  token_unknown: 'Unknown token',
  unknown_cluster: 'The cluster does not exist',
  unsupported_coding: 'Unsupported transfer coding',
};

/** @type {(code: string) => string} */
export const causeWords = (code) => CAUSES[code] ?? words(code.replace(/^status_/, 'the Director answered '));

/**
 * The words, followed by the code under which logs and metrics have the cause.
 * @param {string} code
 */
export const causeWithCode = (code) => html`${causeWords(code)} <code class="muted">${code}</code>`;
