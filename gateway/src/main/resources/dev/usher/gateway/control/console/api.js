// Calls the management API, and holds the login session.

const TIMEOUT_MS = 30_000;
const IDLE_AFTER_MS = 5000;

/** `user` is null while nobody is logged in. */
export const session = { user: null };

// An open page loads its data again and again. That must not keep the session of somebody who has left alive.
let inputAt = performance.now();
for (const type of ['pointerdown', 'pointermove', 'keydown', 'wheel']) {
  addEventListener(type, () => (inputAt = performance.now()), { capture: true, passive: true });
}

// A link's session is no cookie, which the browser would also send to other users' ports on this machine.
const LINK_TOKEN = 'link-session';

/** @param {string} token */
export const setLinkToken = (token) => localStorage.setItem(LINK_TOKEN, token);

/** @returns {Record<string, string>} */
export function linkHeaders() {
  const token = localStorage.getItem(LINK_TOKEN);
  return token ? { Authorization: `Bearer ${token}` } : {};
}

export const can = (permission) => session.user?.permissions.includes(permission) ?? false;

/** A problem document of the API; `status` is 0 if there was no response. */
export class ApiError extends Error {
  /**
   * @param {number} status
   * @param {{code?: string, detail?: string, errors?: {pointer: string, detail: string}[]}} problem
   */
  constructor(status, { code, detail, errors = [] }) {
    super(detail ?? `The gateway answered with status ${status}.`);
    Object.assign(this, { status, code, errors });
  }
}

/** Appends the parameters that have a value. */
export function withQuery(path, query = {}) {
  const text = new URLSearchParams(Object.entries(query).filter(([, value]) => value)).toString();
  return text ? `${path}?${text}` : path;
}

export const get = (path, query) => request('GET', path, { query });

/** Sends a change. Options: `body`, `query`, and the `revision` that the object must still have. */
export async function send(method, path, options = {}) {
  const before = session.user;
  try {
    return await request(method, path, options);
  } catch (error) {
    if (error.status === 401) error.message = 'Nothing was changed, because your session had ended. Try again.';
    if (error.status !== 403) throw error;
    // A login in another tab replaces the cookie, and with it the CSRF token.
    await readSession();
    if (session.user.csrf === before.csrf || session.user.email !== before.email) throw error;
    return request(method, path, options);
  }
}

export async function readSession() {
  session.user = await get('/sessions/current');
}

export async function logIn(email, password) {
  session.user = await request('POST', '/sessions', { body: { email, password } });
}

/** For `catch`, where a page is still useful without this part: it is null if the store is missing or unreachable. */
export function nullWithoutStore(error) {
  if (error.status === 409 || error.status === 503) return null;
  throw error;
}

/**
 * @param {string} method
 * @param {string} path
 * @param {{query?: object, body?: object, revision?: number}} options
 */
export async function request(method, path, { query, body, revision }) {
  const user = session.user;
  const headers = linkHeaders();
  if (user && method !== 'GET') headers['X-CSRF-Token'] = user.csrf;
  if (performance.now() - inputAt > IDLE_AFTER_MS) headers['X-Usher-Idle'] = 'true';
  if (body) headers['Content-Type'] = 'application/json';
  if (revision != null) headers['If-Match'] = `"${revision}"`;

  let response, content;
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    response = await fetch(withQuery(`/api/v1${path}`, query), { method, headers, body: JSON.stringify(body), signal });
    content = await (response.headers.get('Content-Type')?.includes('json') ? response.json() : response.text());
  } catch {
    const unknown = method === 'GET' || !user ? '' : ' The change may or may not have been made.';
    throw new ApiError(0, { detail: `The gateway does not answer.${unknown}` });
  }
  if (response.status === 401 && session.user === user) session.user = null;
  if (content?.code === 'token_unknown' && headers.Authorization === linkHeaders().Authorization)
    localStorage.removeItem(LINK_TOKEN);
  if (!response.ok) throw new ApiError(response.status, content);
  return content;
}
