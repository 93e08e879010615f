// The commands that start the sidecar of a Director, as the API returns them with an enrolment key.
import { sentence } from '../format.js';
import { html } from '../lit.js';
import { commandBlock, secretField } from '../ui/copy.js';
import { notice } from '../ui/elements.js';

export const KEY_IS_SHOWN_ONCE = 'The enrolment key cannot be shown again.';

export const setupCommands = ({ setup, enrolment_key: key }) =>
  setup.commands
    ? html`
        <p class="muted">They contain an enrolment key that works once and cannot be shown again.</p>
        ${commandBlock(setup.commands)}
      `
    : notice('warn', `${sentence(setup.problem)} ${KEY_IS_SHOWN_ONCE}`, secretField('Enrolment key', key));
