// The login form.
import { logIn } from '../api.js';
import { linkLogin } from '../link-login.js';
import { html, nothing } from '../lit.js';
import { query } from '../page.js';
import { singleSignOn, startSingleSignOn } from '../single-sign-on.js';
import { logo, notice } from '../ui/elements.js';
import { field, Form, onSubmit, otherErrors, submitButton } from '../ui/form.js';

const form = new Form();
const providerForm = new Form();

const providerLogin = () => html`
  <form class="stack" @submit=${onSubmit(providerForm, startSingleSignOn)}>
    ${otherErrors(providerForm)} ${submitButton(providerForm, 'Use single sign-on', '')}
  </form>
`;

const linkAdvice = () => html`
  ${linkLogin.problem ? notice('bad', linkLogin.problem) : nothing}
  <p>
    For a link that logs you in, run <code>usher console</code> on the gateway's machine, as the user who started it.
  </p>
`;

/** Asks first, as any program on the browser's machine could be the one that waits. */
export const commandLoginPage = () => html`
  <main class="login">
    <h1 class="brand">${logo}Log in to Usher</h1>
    <p>Continue only if you have just run <code>usher login</code>. It gets your permissions.</p>
    <a class="button primary" href=${singleSignOn.commandUrl}>Continue</a>
  </main>
`;

/** `previousEmail` is that of a session that has ended in this tab. */
export function loginPage(previousEmail, problem, onLogin) {
  const known = previousEmail ?? query().email;
  form.values['/email'] ??= known;
  const submit = onSubmit(form, async () => {
    await logIn(form.text('/email'), form.get('/password')).catch((error) => {
      if (error.status === 401) error.errors = [{ pointer: '/password', detail: error.message }];
      throw error;
    });
    form.values = {};
    singleSignOn.problem = '';
    await onLogin();
  });
  return html`
    <main class="login">
      <h1 class="brand">${logo}Log in to Usher</h1>
      ${problem ? notice('warn', `${problem} Trying again.`) : nothing}
      ${previousEmail ? html`<p>Your session has ended. Log in to go on where you were.</p>` : nothing}
      ${singleSignOn.problem ? notice('bad', singleSignOn.problem) : nothing}
      ${linkLogin.passwords || !linkLogin.enabled ? passwordLogin(submit, known) : nothing}
      ${linkLogin.enabled ? linkAdvice() : nothing}
    </main>
  `;
}

/**
 * @param {(event: SubmitEvent) => void} submit
 * @param {string | undefined} known the e-mail address to fill in
 */
const passwordLogin = (submit, known) => html`
  <form class="stack" novalidate @submit=${submit}>
    ${field(form, '/email', 'E-mail', { type: 'email', autocomplete: 'username', autofocus: !known })}
    ${field(form, '/password', 'Password', {
      type: 'password',
      autocomplete: 'current-password',
      autofocus: known,
    })}
    ${otherErrors(form)} ${submitButton(form, 'Log in')}
  </form>
  ${singleSignOn.enabled ? providerLogin() : nothing}
  <p class="hint">
    A new gateway says at its start where its first password is. Whoever runs it can set another one with
    <code>usher password</code>.
  </p>
`;
