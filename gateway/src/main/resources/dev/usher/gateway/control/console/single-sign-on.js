// Logs in by OpenID Connect. The tab keeps the secret of a login while the browser is at the provider.
import { get, request } from './api.js';

const PENDING = 'single-sign-on';

/** `commandUrl` passes the provider's response on to a waiting `usher login`. */
export const singleSignOn = { enabled: false, problem: '', commandUrl: '' };

export async function readSingleSignOnOffer() {
  const offer = await get('/sessions/oidc').catch(() => singleSignOn);
  singleSignOn.enabled = offer.enabled;
}

/** Leaves for the provider. */
export async function startSingleSignOn() {
  singleSignOn.problem = '';
  const { url, verifier } = await request('POST', '/sessions/oidc/start', { body: {} });
  sessionStorage.setItem(PENDING, JSON.stringify({ verifier, returnUrl: location.href }));
  location.assign(url);
}

/** If the provider has sent the browser here, starts the session and restores the URL at which the login began. */
export async function finishSingleSignOn() {
  const response = location.search.slice(1);
  const state = new URLSearchParams(response).get('state');
  if (location.pathname !== '/login' || state === null) return;
  history.replaceState(null, '', '/login');
  const port = state.match(/\.(\d{1,5})$/)?.[1];
  const pending = sessionStorage.getItem(PENDING);
  sessionStorage.removeItem(PENDING);
  if (port) {
    singleSignOn.commandUrl = `http://127.0.0.1:${port}/?${response}`;
  } else if (pending) {
    const { verifier, returnUrl } = JSON.parse(pending);
    history.replaceState(null, '', returnUrl);
    // Uses up the response that the page has preloaded, which is from before the login.
    await get('/sessions/current').catch(() => null);
    await request('POST', '/sessions/oidc/finish', { body: { response, verifier } }).catch((error) => {
      singleSignOn.problem = error.message;
    });
  } else {
    singleSignOn.problem = 'This login was started in another tab or at another address. Try again from here.';
  }
}
