import { WHOLE, type Action } from '../workspaces/changes.ts';
import { isObject, writerOf, type OldNotes, type OldRecord } from './old-record.ts';

/** The notes that were written back whole, and have a record for each field today. */
const WITH_FIELDS = new Set(['choice', 'file', 'known', 'panes', 'scroll', 'sizes', 'viewpoints']);
/** The notes that are computed from runs today. */
const ABOUT_PROGRESS = new Set(['achieved', 'held', 'passed-before', 'results']);

/** Takes over places, known failures, solved challenges and the other notes. */
export function recordsOfNotes(notes: OldNotes): OldRecord[] {
  return [...notes].flatMap(([oldName, saved]) => {
    const [kind = ''] = oldName.split('/');
    // The note for a solved challenge of Raft didn't name its lab.
    const name = oldName.replace(/^challenge\/(?=[^/]+$)/, 'challenge/raft/');
    const fields = WITH_FIELDS.has(kind) ? (isObject(saved) ? saved : {}) : { [WHOLE]: saved };
    const actions = Object.entries(fields).map(([field, value]): Action => ({
      kind: 'field',
      name,
      field,
      value,
    }));
    if (ABOUT_PROGRESS.has(kind) || actions.length === 0) return [];
    return { writer: writerOf(oldName, saved), at: 0, actions: () => actions };
  });
}
