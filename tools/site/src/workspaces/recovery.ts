/* A browser can delete a site's data while a tab is open. That tab's mirror is then the only copy of the work. */
import { inOrder, type Action, type Change } from './changes.ts';
import type { StoredValues } from './database.ts';

/**
 * Returns the changes that store a mirror's contents in a new database. They keep their old times, so they replace
 * nothing that a tab has stored there since. Several tabs may store the same contents.
 *
 * @param writer an id that has no other changes.
 */
export function changesToRecover({ heads, summaries, fields }: StoredValues, writer: string): Change[] {
  const edits = [...heads].map(([workspace, { files, code, at }]): Change => {
    // All tabs that have this code use the same writer, so History gets it only once.
    const stamp = { writer: `recovered/${workspace}/${code}`, sequence: 1, at };
    return { kind: 'edit', workspace, files, code, cause: 'recovered', ...stamp };
  });
  const runs = [...summaries].map(([workspace, summary]): Action & { at: number } => {
    const records = inOrder([...summary, ...(heads.get(workspace)?.runs ?? [])]);
    const ids = records.map(({ id }) => id);
    return { kind: 'runs', workspace, runs: records.map(({ run }) => run), ids, at: 0 };
  });
  const notes = fields.map((field): Action & { at: number } => ({ kind: 'field', ...field }));
  // The journal sorts by time, and the database skips a writer's change that comes out of order.
  const others = [...runs, ...notes].sort((a, b) => a.at - b.at);
  return [...edits, ...others.map((action, i) => ({ ...action, writer, sequence: i + 1 }))];
}
