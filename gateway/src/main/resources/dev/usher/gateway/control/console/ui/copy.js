// Text to be copied. Secrets live only in the variables of the view that shows them.
import { html } from '../lit.js';
import { button, notice } from './elements.js';
import { icon } from './icons.js';
import { toast } from './overlays.js';

async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
    toast('Copied');
  } catch {
    toast('The browser does not allow copying. Select the text and copy it yourself.');
  }
}

export const commandBlock = (text, label = 'Copy commands') => html`
  <div class="command">
    <pre tabindex="0" role="group" aria-label="Commands"><code>${text}</code></pre>
    ${button([icon('copy'), label], () => copy(text))}
  </div>
`;

export const secretField = (label, value, more) => html`
  <div class="secret">
    <input readonly autocomplete="off" aria-label=${label} .value=${value} @focus=${({ target }) => target.select()} />
    ${button([icon('copy'), 'Copy'], () => copy(value), 'primary')}${more}
  </div>
`;

export const newTokenNotice = ({ name, value }, onSaved) =>
  notice(
    'warn',
    html`<strong>Copy this token now.</strong> Its name is “${name}”. Usher keeps only its hash and cannot show it again.`,
    secretField(`Token ${name}`, value, button('I have saved it', onSaved, 'quiet')),
  );
