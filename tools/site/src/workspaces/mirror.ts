/* What a tab knows without waiting: the pieces that it has read, with its waiting changes on top. */
import type { StoredRun } from '@lockstep/handouts/progress';
import { becomesHead, inOrder, recordsOf, type Change, type RunRecord } from './changes.ts';
import type { Field, Head, StoredValues } from './database.ts';

/** A copy of the heads, the runs that pages need, and the notes. It doesn't grow with History. */
export class Mirror {
  readonly #heads = new Map<string, Head & { readonly runs: readonly RunRecord[] }>();
  readonly #summaries = new Map<string, readonly RunRecord[]>();
  readonly #notes = new Map<string, Map<string, Field>>();
  /** The last answers. Pages compare them by identity, so equal answers must be the same object. */
  readonly #shownHeads = new Map<string, Head>();
  readonly #shownRuns = new Map<string, { readonly ids: string; readonly runs: readonly StoredRun[] }>();

  /** Takes over what was read from the database. */
  update({ heads, summaries, fields }: StoredValues): void {
    for (const [workspace, head] of heads) this.#heads.set(workspace, head);
    for (const [workspace, summary] of summaries) this.#summaries.set(workspace, summary);
    for (const one of fields) this.#notes.getOrInsert(one.name, new Map()).set(one.field, one);
  }

  /** Returns all that it has taken over. */
  contents(): StoredValues {
    const fields = [...this.#notes.values()].flatMap((note) => [...note.values()]);
    return { heads: this.#heads, summaries: this.#summaries, fields };
  }

  /** Returns a workspace's current code. */
  head(workspace: string, waiting: readonly Change[]): Head | undefined {
    let head: Head | undefined = this.#heads.get(workspace);
    for (const change of waiting)
      if (change.kind === 'edit' && change.workspace === workspace && becomesHead(change, head))
        head = change;
    if (head === undefined) return undefined;
    const { code, at } = head;
    const shown = this.#shownHeads.get(workspace);
    if (shown?.code !== code || shown.at !== at)
      this.#shownHeads.set(workspace, { files: shown?.code === code ? shown.files : head.files, code, at });
    return this.#shownHeads.get(workspace);
  }

  /** Lists the runs that matter and those of the current code, oldest first. */
  runs(workspace: string, waiting: readonly Change[]): readonly StoredRun[] {
    const records = inOrder([
      ...(this.#summaries.get(workspace) ?? []),
      ...(this.#heads.get(workspace)?.runs ?? []),
      ...waiting.flatMap((one) => (one.kind === 'runs' && one.workspace === workspace ? recordsOf(one) : [])),
    ]);
    const ids = records.map(({ id }) => id).join();
    const shown = this.#shownRuns.get(workspace);
    if (shown?.ids === ids) return shown.runs;
    const runs = records.map(({ run }) => run);
    this.#shownRuns.set(workspace, { ids, runs });
    return runs;
  }

  /** Returns the fields of a note. */
  fields(name: string, waiting: readonly Change[]): Map<string, Field> {
    const fields = new Map(this.#notes.get(name));
    for (const change of waiting)
      if (change.kind === 'field' && change.name === name && change.at >= (fields.get(change.field)?.at ?? 0))
        fields.set(change.field, change);
    return fields;
  }
}
