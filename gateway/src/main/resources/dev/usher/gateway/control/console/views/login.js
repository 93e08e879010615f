// The login form.
import { logIn } from '../api.js';
import { html, nothing } from '../lit.js';
import { query } from '../page.js';
import { logo, notice } from '../ui/elements.js';
import { field, Form, onSubmit, otherErrors, submitButton } from '../ui/form.js';

const form = new Form();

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
    await onLogin();
  });
  return html`
    <main class="login">
      <h1 class="brand">${logo}Log in to Usher</h1>
      ${problem ? notice('warn', `${problem} Trying again.`) : nothing}
      ${previousEmail ? html`<p>Your session has ended. Log in to go on where you were.</p>` : nothing}
      <form class="stack" novalidate @submit=${submit}>
        ${field(form, '/email', 'E-mail', { type: 'email', autocomplete: 'username', autofocus: !known })}
        ${field(form, '/password', 'Password', {
          type: 'password',
          autocomplete: 'current-password',
          autofocus: known,
        })}
        ${otherErrors(form)} ${submitButton(form, 'Log in')}
      </form>
      <p class="hint">
        A new gateway prints its first password when it starts. Whoever runs it can set another one with
        <code>usher password</code>.
      </p>
    </main>
  `;
}
