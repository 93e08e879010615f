// Edits the settings of a cluster that somebody else may change at the same time.
import { can, get, nullWithoutStore, send } from '../api.js';
import { capitalised, count, time } from '../format.js';
import { html, nothing } from '../lit.js';
import { redraw, reload } from '../page.js';
import { button, notice, table } from '../ui/elements.js';
import { Form, isWithin, onSubmit, otherErrors, submitButton } from '../ui/form.js';
import { toast } from '../ui/overlays.js';
import { confirmLockout, dryRun } from './lockout.js';
import { warningsOf } from './object-dialog.js';
import { askToDowngrade } from './rollout.js';

const TYPING_PAUSE_MS = 300;

const same = (a, b) => String(a ?? '') === String(b ?? '');

/**
 * Without edits the form follows the cluster. With edits it stays at the revision that they are based on, and shows
 * what others have changed since, until the user merges the two.
 */
export class ClusterForm extends Form {
  #base;
  #latest;
  #previewTimer;

  /** @type {{starts: boolean, detail: string} | undefined} the rollout that saving would start */
  #preview;

  /** For a view that shows its fields only on request. Ends with saving or discarding. */
  opened = false;

  /** `read(cluster)` gives `{pointer: [label, value]}`; `write(form, cluster)` the body of the PATCH request. */
  constructor(name, read, write) {
    super();
    Object.assign(this, { name, read, write });
  }

  async load() {
    const [cluster, activity] = await Promise.all([
      get(`/clusters/${this.name}`),
      get('/activity', { object_type: 'Cluster', object: this.name, limit: 5 }).catch(nullWithoutStore),
    ]);
    return { cluster, activity: activity?.items ?? [] };
  }

  /** Those that the positions in the form's pointers stand for. Some may have joined or left since. */
  get directors() {
    return this.#base.cluster.directors;
  }

  /** The pointer of the same value in the latest revision. Nothing has it if its Director has left. */
  #inLatest(pointer) {
    return pointer.replace(/(?<=^\/directors\/)\d+/, (index) =>
      this.#latest.cluster.directors.findIndex(({ name }) => name === this.directors[index].name),
    );
  }

  /** Whether the value at the pointer, or one below it, was edited. */
  edited(parent) {
    return this.#edits().some((pointer) => isWithin(pointer, parent));
  }

  unsaved() {
    return this.#edits().length > 0 && 'Your changes are not saved.';
  }

  /** Once the typing pauses, asks the gateway which rollout the edits would start. */
  onChange() {
    clearTimeout(this.#previewTimer);
    this.#preview = undefined;
    const timer = setTimeout(async () => {
      if (!this.edited('/update')) return;
      // Mistakes are shown when the user saves.
      const answer = await this.#dryRun({ update: this.write(this, this.#base.cluster).update }).catch(() => {});
      if (timer !== this.#previewTimer || !this.edited('/update')) return;
      this.#preview = answer?.planned_rollout;
      redraw();
    }, TYPING_PAUSE_MS);
    this.#previewTimer = timer;
  }

  /** @param {object} body of the PATCH request */
  #dryRun(body) {
    return dryRun('PATCH', `/clusters/${this.name}`, { body, revision: this.#base.cluster.revision });
  }

  /** The form with the `fields()` in it, for what `load` has returned. */
  render({ cluster, activity }, fields) {
    // After a save, the page has the previous revision until it has loaded again.
    const beforeSave =
      cluster.created_at === this.#latest?.cluster.created_at &&
      cluster.revision < this.#latest.cluster.revision &&
      this.busy;
    if (!beforeSave) this.#latest = this.#version(cluster, activity);
    this.readOnly = !can('CLUSTER_UPDATE') || cluster.source === 'yaml';
    if (!this.#edits().length && this.#base?.key !== this.#latest.key) this.#reset();
    return html`
      <form novalidate @submit=${onSubmit(this, () => this.#save())}>
        ${
          cluster.source === 'yaml'
            ? notice('off', "This cluster is declared in the gateway's file. Change it there.")
            : nothing
        }
        ${fields()} ${this.opened || this.#edits().length ? this.#saveBar() : nothing}
      </form>
    `;
  }

  #version(cluster, activity) {
    const settings = Object.entries(this.read(cluster));
    const values = Object.fromEntries(settings.map(([pointer, [, value]]) => [pointer, value]));
    const labels = Object.fromEntries(settings.map(([pointer, [label]]) => [pointer, label]));
    return { cluster, activity, values, labels, key: JSON.stringify([cluster.created_at, cluster.revision, values]) };
  }

  #edits() {
    return Object.keys(this.#base?.values ?? {}).filter(
      (pointer) => !same(this.values[pointer], this.#base.values[pointer]),
    );
  }

  #reset() {
    this.#base = this.#latest;
    this.values = { ...this.#latest.values };
    this.errors = [];
    this.#preview = undefined;
  }

  /** Applies the edits to the latest revision. In a list, the additions and removals of both sides count. */
  #merge() {
    const merged = this.#edits().map((pointer) => {
      const [before, theirs, mine] = [this.#base, this.#latest, this].map(({ values }) => values[pointer]);
      if (!Array.isArray(mine)) return [this.#inLatest(pointer), mine];
      const kept = (item) => !before.includes(item) || (mine.includes(item) && theirs.includes(item));
      return [pointer, [...new Set([...theirs, ...mine])].filter(kept)];
    });
    this.#reset();
    Object.assign(this.values, Object.fromEntries(merged));
    this.onChange();
    redraw();
    document.querySelector('.save .primary')?.focus();
  }

  async #save() {
    if (!this.#edits().length || this.#base.key !== this.#latest.key) return;
    const base = this.#base;
    const body = this.write(this, base.cluster);
    const sent = { ...this.values };
    const { planned_rollout: planned, lockout } = await this.#dryRun(body);
    const store = () => this.#store(base, body, sent, planned);
    // After a question, the submission that has asked it is over.
    const save = () => (this.busy ? store() : this.submit(store));
    return confirmLockout(lockout, () => (planned?.downgrade ? askToDowngrade(this.name, planned, save) : save()));
  }

  /**
   * @param {{cluster: {revision: number}, activity: object[]}} base what the edits are based on
   * @param {object} body
   * @param {Record<string, unknown>} sent the values that the body was made of
   * @param {{starts: boolean, detail: string}} [planned]
   */
  async #store({ cluster, activity }, body, sent, planned) {
    try {
      const saved = await send('PATCH', `/clusters/${this.name}`, { body, revision: cluster.revision });
      const typedMeanwhile = Object.entries(this.values).filter(([pointer, value]) => !same(value, sent[pointer]));
      this.#latest = this.#version(saved, activity);
      this.#reset();
      Object.assign(this.values, Object.fromEntries(typedMeanwhile));
      this.opened &&= this.#edits().length > 0;
      toast([`${this.name} is saved`, ...warningsOf(saved), ...(planned?.starts ? [planned.detail] : [])].join('. '));
    } catch (error) {
      if (error.status !== 412) throw error;
      return reload();
    }
    await reload();
    this.#base.activity = this.#latest.activity;
  }

  #saveBar() {
    const edits = this.#edits();
    const discard = button(
      edits.length ? 'Discard' : 'Cancel',
      () => {
        this.opened = false;
        this.#reset();
        redraw();
      },
      'quiet',
    );
    if (!edits.length)
      return html`
        <div class="save">${otherErrors(this)} ${discard}<span class="muted">Nothing changes until you save.</span></div>
      `;
    if (this.#base.key !== this.#latest.key && !this.busy)
      return html`<div class="save">${this.#conflict(discard)}</div>`;
    const describe = (pointer) =>
      `${this.#base.labels[pointer]}: ${change(this.#base.values[pointer], this.values[pointer], pointer)}`;
    return html`
      <div class="save">
        ${this.#preview ? notice(this.#preview.starts ? 'warn' : 'off', this.#preview.detail) : nothing}
        ${otherErrors(this)} ${submitButton(this, `Save ${count(edits.length, 'change')}`)} ${discard}
        <span class="muted">${edits.map(describe).join('; ')}</span>
      </div>
    `;
  }

  #conflict(discard) {
    const { values: before, labels, activity: known } = this.#base;
    const { values, activity } = this.#latest;
    const theirs = Object.fromEntries(Object.keys(before).map((id) => [id, values[this.#inLatest(id)]]));
    const rows = Object.keys(before)
      .filter((id) => !same(before[id], theirs[id]) || !same(before[id], this.values[id]))
      .map((id) => ({ id }));
    const entries = activity.filter((entry) => entry.id > (known[0]?.id ?? 0));
    return notice(
      'bad',
      html`
        <strong>Not saved: ${this.name} was changed while you were editing.</strong> What you typed is still here. Where
        both changed a setting, merging takes yours.
      `,
      html`
        <ul>
          ${entries.map(
            (entry) => html`<li>${entry.user} at ${time(entry.created_at)}: ${capitalised(entry.description)}</li>`,
          )}
        </ul>
        ${table('Changes', rows, [
          ['Setting', ({ id }) => labels[id]],
          ['Theirs', ({ id }) => change(before[id], theirs[id], id), 'grow labelled'],
          ['Yours', ({ id }) => change(before[id], this.values[id], id), 'grow labelled'],
        ])}
        <div class="row">${button('Merge both', () => this.#merge(), 'primary')}${discard}</div>
      `,
    );
  }
}

function change(before, after, pointer) {
  if (same(before, after)) return 'unchanged';
  if (typeof after === 'boolean') return after ? 'on' : 'off';
  if (isWithin(pointer, '/tls')) return after ? 'replaced' : 'removed';
  if (!Array.isArray(after)) return same(before, '') ? after : `${before} → ${String(after ?? '') || 'none'}`;
  const only = (list, other, verb) => {
    const known = new Set(other);
    const items = list.filter((item) => item && !known.has(item));
    return items.length > 3 ? [`${items.length} ${verb}`] : items.map((item) => `${item} ${verb}`);
  };
  return [...only(after, before, 'added'), ...only(before, after, 'removed')].join(', ') || 'edited';
}
