// The state of a form, and its fields. A field is named by the JSON pointer of its value in the API's request, so
// that the API's errors find their fields, and the console need not repeat the API's rules.
import { ApiError } from '../api.js';
import { sentence } from '../format.js';
import { html, live, nothing } from '../lit.js';
import { redraw } from '../page.js';
import { notice } from './elements.js';
import { icon } from './icons.js';

let forms = 0;

export class Form {
  errors = [];
  busy = false;
  readOnly = false;
  #number = ++forms;

  constructor(values = {}) {
    this.values = values;
  }

  id(pointer) {
    return `form${this.#number}${pointer.replaceAll('/', '-')}`;
  }

  get(pointer) {
    return this.values[pointer] ?? '';
  }

  /** Drops the errors of the value, or only of the `part` of it that has changed. */
  set(pointer, value, part = pointer) {
    this.values[pointer] = value;
    this.errors = this.errors.filter((error) => !isWithin(error.pointer, part));
    this.onChange?.();
    redraw();
  }

  /** Trimmed; undefined if empty, which leaves it out of the request. */
  text(pointer) {
    return String(this.get(pointer)).trim() || undefined;
  }

  integer(pointer) {
    return integer(this.get(pointer));
  }

  /** The messages for a field, which from now on are left out of `otherErrors`. */
  claimErrors(pointer, withParts = true) {
    const errors = this.errors.filter((error) =>
      withParts ? isWithin(error.pointer, pointer) : error.pointer === pointer,
    );
    errors.forEach((error) => (error.claimed = true));
    return errors.map(fieldMessage).join(' ');
  }

  /** Runs the action, unless one is running. If the API refuses, shows why and moves to the first faulty field. */
  async submit(action) {
    if (this.busy) return;
    Object.assign(this, { busy: true, errors: [] });
    redraw();
    try {
      await action();
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      this.errors = error.errors.length ? error.errors : [{ pointer: '', code: error.code, detail: error.message }];
    } finally {
      this.busy = false;
      redraw();
    }
    if (!this.errors.length) return;
    const scope = document.querySelector('dialog') ?? document;
    scope.querySelector('[aria-invalid=true]')?.focus();
    scope.querySelector('form [role=alert]')?.scrollIntoView({ block: 'nearest' });
  }
}

export const isWithin = (pointer, parent) => pointer === parent || pointer.startsWith(`${parent}/`);

/** What is not a number is sent as typed, for the API to say what it expects. */
export function integer(value) {
  const text = String(value ?? '').trim();
  return /^(0|[1-9]\d*)$/.test(text) ? Number(text) : text || undefined;
}

/** The API writes `field: value (expected: …)`. Beside the field, its name and value are in sight already. */
function fieldMessage({ detail }) {
  const [, found, expected] = detail.match(/^\S+: (.*?) \(expected: (.*)\)\.?$/s) ?? [];
  if (!expected) return sentence(detail.replace(/^\S+: /, ''));
  if (expected.includes('with unit ms'))
    return `Write a duration such as 30s or 5m, from ${expected.split(',')[0].replace('..', ' to ')}.`;
  const cause = found.match(/^".*": (.*)$/s)?.[1] ?? (/^[^"].* /.test(found) ? found : '');
  const fact = cause ? `${sentence(cause)} ` : '';
  return `${fact}Expected ${expected.replace(/(\w)\.\.(\d)/g, '$1 to $2')}.`;
}

export const onSubmit = (form, action) => (event) => {
  event.preventDefault();
  form.submit(action);
};

/** Not `disabled` while busy: that would drop the focus. */
export const submitButton = (form, label, look = 'primary') =>
  html`<button class="button ${look}" aria-disabled=${form.busy}>${label}</button>`;

export const errorText = (message, id = nothing) =>
  message ? html`<p class="error" id=${id} role="alert">${icon('failed')}${message}</p>` : nothing;

/** The errors that belong to no field. Must come after the fields. */
export const otherErrors = (form) =>
  form.errors.filter((error) => !error.claimed).map((error) => notice('bad', sentence(error.detail)));

/**
 * A label, a control, and a hint or the error. A select with `options` (labels by value), a text area with `rows`,
 * otherwise an input. `value` and `onInput` are for a part of a list that the form holds as one value.
 */
export function field(form, pointer, label, settings = {}) {
  const { hint, options, rows, look = '', hideLabel, autofocus, value = form.get(pointer) } = settings;
  const { type = 'text', autocomplete = 'off', placeholder = nothing, list = nothing, inputmode = nothing } = settings;
  const id = form.id(pointer);
  const error = form.claimErrors(pointer);
  const note = error || hint ? `${id}-note` : nothing;
  const invalid = Boolean(error);
  const input = ({ target }) => (settings.onInput ? settings.onInput(target.value) : form.set(pointer, target.value));

  let control;
  if (options) {
    control = html`
      <span class="select">
        <select id=${id} ?disabled=${form.readOnly} aria-invalid=${invalid} aria-describedby=${note} @change=${input}>
          ${optionList(options, value)}</select
        >${icon('down')}</span
      >
    `;
  } else if (rows) {
    control = html`
      <textarea
        id=${id}
        rows=${rows}
        .value=${live(value)}
        placeholder=${placeholder}
        ?readonly=${form.readOnly}
        spellcheck="false"
        autocomplete="off"
        aria-invalid=${invalid}
        aria-describedby=${note}
        @input=${input}
      ></textarea>
    `;
  } else {
    control = html`
      <input
        id=${id}
        type=${type}
        .value=${live(String(value))}
        placeholder=${placeholder}
        list=${list}
        ?readonly=${form.readOnly}
        ?autofocus=${autofocus}
        spellcheck="false"
        autocapitalize="off"
        inputmode=${inputmode}
        autocomplete=${autocomplete}
        aria-invalid=${invalid}
        aria-describedby=${note}
        @input=${input}
      />
    `;
  }
  return html`
    <div class="field ${look}">
      <label for=${id} class=${hideLabel ? 'hidden' : ''}>${label}</label>${control}
      ${hint && !error ? html`<p class="hint" id=${note}>${hint}</p>` : errorText(error, note)}
    </div>
  `;
}

export const optionList = (options, selected) =>
  Object.entries(options).map(
    ([value, label]) => html`<option value=${value} .selected=${value === selected}>${label}</option>`,
  );

export function checkbox(form, pointer, label, hint) {
  const id = form.id(pointer);
  const error = form.claimErrors(pointer);
  return html`
    <div class="choice">
      <input
        type="checkbox"
        id=${id}
        .checked=${live(Boolean(form.get(pointer)))}
        ?disabled=${form.readOnly}
        aria-invalid=${Boolean(error)}
        aria-describedby="${id}-note"
        @change=${({ target }) => form.set(pointer, target.checked)}
      />
      <label for=${id}>${label}</label>
      ${error ? errorText(error, `${id}-note`) : html`<p class="hint" id="${id}-note">${hint}</p>`}
    </div>
  `;
}

/** Managed or self-managed; for a cluster also a pool. */
export function typeChoice(form, onChange, withPool) {
  const choose = (type) => {
    form.set('/type', type);
    onChange?.();
  };
  const choice = (type, label, hint) => html`
    <label class="choice">
      <input type="radio" name="type" .checked=${live(form.get('/type') === type)} @change=${() => choose(type)} />
      ${label}<span class="hint">${hint}</span></label
    >
  `;
  return html`
    <fieldset>
      <legend>Type</legend>
      <div class="options">
        ${choice('managed', 'Managed', 'Usher sends the configuration to each Director')}
        ${choice('self_managed', 'Self-managed', 'You download the file and install it yourself')}
        ${withPool ? choice('pool', 'Pool', '1 to 64 collectors, without sidecars') : nothing}
      </div>
    </fieldset>
  `;
}
