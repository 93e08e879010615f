// Logs in by a link of `usher console`.
import { ApiError, get, linkHeaders, request, setLinkToken } from './api.js';
import { perform } from './ui/overlays.js';

/** `passwords` is whether anybody can log in with one. */
export const linkLogin = { enabled: false, passwords: true, problem: '' };

/** @returns {string | null} */
const codeInUrl = () => new URLSearchParams(location.hash.slice(1)).get('link');

// A link that is pasted over the login page changes only the fragment.
addEventListener('hashchange', () => codeInUrl() && location.reload());

export async function readLinkOffer() {
  Object.assign(linkLogin, await get('/sessions/link').catch(() => null));
}

/** If the page was opened by a link, starts its session. */
export async function finishLinkLogin() {
  const code = codeInUrl();
  // Uses up the response that the page has preloaded without the token.
  if (code || linkHeaders().Authorization) await fetch('/api/v1/sessions/current').catch(() => null);
  if (!code) return;
  history.replaceState(null, '', '/login');
  await request('POST', '/sessions/link', { body: { code } }).then(
    ({ token }) => setLinkToken(token),
    (error) => (linkLogin.problem = error.message),
  );
}

/**
 * For the click on a link to a file of the API, which the browser would ask for without the session's token.
 * @param {MouseEvent & {currentTarget: HTMLAnchorElement}} event
 */
export function downloadInLinkSession(event) {
  const headers = linkHeaders();
  if (!headers.Authorization) return;
  event.preventDefault();
  const url = event.currentTarget.href;
  const unanswered = () => Promise.reject(new ApiError(0, { detail: 'The gateway does not answer.' }));
  perform(async () => {
    const response = await fetch(url, { headers }).catch(unanswered);
    if (!response.ok) throw new ApiError(response.status, await response.json());
    const download = response.headers.get('Content-Disposition')?.match(/filename="?([^"]+)/)?.[1] ?? '';
    const href = URL.createObjectURL(await response.blob().catch(unanswered));
    Object.assign(document.createElement('a'), { href, download }).click();
    URL.revokeObjectURL(href);
  });
}
