// Imports Devices from a table: the gateway reads it, dry runs check all rows, and the operator confirms.
import { ApiError, send } from '../api.js';
import { count, listing, number, sentence, sum } from '../format.js';
import { html, nothing } from '../lit.js';
import { notice } from '../ui/elements.js';
import { field } from '../ui/form.js';
import { openDialog, toast } from '../ui/overlays.js';
import { lockoutNotice, needsAttention } from './lockout.js';
import { warningsOf } from './object-dialog.js';

/**
 * @typedef {import('../ui/form.js').Form} Form
 * @typedef {{line: number, device: object}[]} Batch
 * @typedef {{line: number, detail: string}} Mistake
 * @typedef {{batches: Batch[], ignored_columns: string[], mistakes: Mistake[], notes: string[], warnings: string[]}} Table
 * @typedef {Record<'imported' | 'updated' | 'unchanged', number>} Counts
 * @typedef {Counts & {warnings?: {detail: string}[], lockout?: import('./lockout.js').Lockout}} Answer
 */

const NOTICES_MAX = 10;
const FILE_BYTES_MAX = 1024 * 1024;

export const askToImportDevices = () =>
  openDialog({
    title: 'Import Devices',
    body: fields,
    confirm: 'Check rows',
    async run(/** @type {Form} */ form) {
      const table = await send('POST', '/read-devices', { body: { text: form.get('/text') } });
      confirmImport(table, await check(table));
    },
  });

/** @param {Form} form */
function fields(form) {
  const choose = (/** @type {{target: HTMLInputElement}} */ { target }) =>
    form.submit(async () => {
      const file = target.files?.[0];
      // Otherwise the same file, once mended, could not be chosen again.
      target.value = '';
      if (file) form.set('/text', await textOf(file));
    });
  return html`
    <label class="button file">Choose a CSV file… <input type="file" class="hidden" @change=${choose} /></label>
    ${field(form, '/text', 'Rows', {
      rows: 8,
      placeholder: 'name,type,address,cluster,tenant\nfirewall-1,firewall,10.1.0.7,main,net',
      hint: 'Or paste them from a spreadsheet. A Device that exists is updated; an empty cell changes nothing',
    })}
  `;
}

/**
 * Reads a file as UTF-8, or in the encoding of its byte order mark. The gateway refuses a value with a byte that is not valid in it.
 * @param {File} file
 * @returns {Promise<string>}
 */
async function textOf(file) {
  if (file.size > FILE_BYTES_MAX) throw new ApiError(413, { detail: 'The file is larger than 1 MiB. Split it.' });
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(new ApiError(400, { detail: 'The file cannot be read. Choose it again.' }));
    reader.readAsText(file);
  });
}

/** @type {(batch: Batch, query?: object) => Promise<Answer>} */
const importBatch = (batch, query) =>
  send('POST', '/import-devices', { body: { devices: batch.map(({ device }) => device) }, query });

/**
 * The answers of the dry runs. Throws the mistakes of all batches together.
 * @param {Table} table
 */
async function check(table) {
  const mistakes = [...table.mistakes];
  const answers = [];
  for (const batch of table.batches) {
    const answer = await importBatch(batch, { dry_run: true }).catch((error) => {
      if (!error.errors?.length) throw error;
      for (const { pointer, detail } of error.errors) {
        const row = batch[pointer.match(/^\/devices\/(\d+)/)?.[1]];
        if (!row) throw error;
        mistakes.push({ line: row.line, detail });
      }
    });
    if (answer) answers.push(answer);
  }
  if (!mistakes.length) return answers;
  const texts = mistakes.sort((a, b) => a.line - b.line).map(({ line, detail }) => `Line ${line}: ${detail}`);
  throw new ApiError(422, { errors: firstOf(texts, 'mistakes').map((detail) => ({ pointer: '', detail })) });
}

/** @type {(texts: string[], kind: string) => string[]} */
const firstOf = (texts, kind) =>
  texts.length > NOTICES_MAX ? [...texts.slice(0, NOTICES_MAX), `Later lines have more ${kind}.`] : texts;

/** @param {Answer[]} answers */
function summary(answers) {
  const total = (/** @type {keyof Counts} */ key) => number(sum(answers.map((answer) => answer[key])));
  return `${total('imported')} new, ${total('updated')} updated, ${total('unchanged')} unchanged`;
}

/**
 * @param {Table} table
 * @param {Answer[]} planned
 */
function confirmImport({ batches, ignored_columns: ignored, notes, warnings: leftOut }, planned) {
  const warnings = [...leftOut.map(sentence), ...firstOf([...new Set(planned.flatMap(warningsOf))], 'warnings')];
  const lockouts = planned.map(({ lockout }) => lockout).filter(needsAttention);
  openDialog({
    title: `Import ${count(batches.flat().length, 'Device')}?`,
    body: () => html`
      <p>${summary(planned)}.</p>
      ${notes.map((note) => html`<p class="muted">${sentence(note)}</p>`)}
      ${ignored.length ? html`<p class="muted">Ignored columns: ${listing(ignored)}</p>` : nothing}
      ${warnings.map((warning) => notice('warn', warning))} ${lockouts.map(lockoutNotice)}
    `,
    confirm: 'Import',
    danger: lockouts.length > 0,
    run: () => store(batches),
  });
}

/** @param {Batch[]} batches */
async function store(batches) {
  const answers = [];
  for (const batch of batches) {
    const answer = await importBatch(batch).catch((error) => {
      const detail = `Stopped at line ${batch[0].line}. Repeat the import to go on. ${error.message}`;
      throw new ApiError(error.status, { detail });
    });
    answers.push(answer);
  }
  toast(`Devices imported: ${summary(answers)}`);
}
