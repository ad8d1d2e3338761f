/* Applies changes to the database. Each decision rests on what the transaction reads, never on a tab's mirror. */
import type { IDBPTransaction } from 'idb';
import { runsThatMatter } from '@lockstep/handouts/progress';
import {
  becomesHead,
  inOrder,
  recordsOf,
  type AddRuns,
  type Change,
  type Edit,
  type Freeze,
  type SetField,
  type Stamp,
} from './changes.ts';
import { sameSolution, STORES, type Database, type MirrorKey, type Schema } from './database.ts';
import { continues, frozen, isDraft, draftsToPrune, versionOf, type Version } from './history.ts';

type Transaction = IDBPTransaction<Schema, typeof STORES, 'readwrite'>;

/** Applies all of these changes or none. It skips those that this or another tab has applied before. */
export async function write(database: Database, changes: readonly Change[]): Promise<void> {
  // The journal is cleared afterwards, so the changes must be on the disk by then.
  const transaction = database.transaction(STORES, 'readwrite', { durability: 'strict' });
  const applied = applyAll(transaction, changes).catch((error: unknown) => {
    // A failed request aborts the transaction by itself, but an exception would let half of it commit.
    if (transaction.error === null) transaction.abort();
    throw error;
  });
  await Promise.all([applied, transaction.done]);
}

/** Lists the pieces that a change may alter. */
export function mirrorKeysOf(change: Change): MirrorKey[] {
  if (change.kind === 'field') return [['field', change.name, change.field]];
  const head: MirrorKey = ['head', change.workspace];
  return change.kind === 'runs' ? [head, ['summary', change.workspace]] : [head];
}

async function applyAll(transaction: Transaction, changes: readonly Change[]): Promise<void> {
  const writers = transaction.objectStore('writers');
  for (const change of changes) {
    if (change.sequence <= ((await writers.get(change.writer)) ?? 0)) continue;
    if (change.kind === 'edit') await edit(transaction, change);
    else if (change.kind === 'freeze') await freeze(transaction, change);
    else if (change.kind === 'runs') await addRuns(transaction, change);
    else await setField(transaction, change);
    await writers.put(change.sequence, change.writer);
  }
}

async function edit(transaction: Transaction, change: Edit & Stamp): Promise<void> {
  const head = await headOf(transaction, change.workspace);
  const version = versionOf(change);
  if (head !== undefined && !becomesHead(change, head)) {
    const late = { ...version, at: Math.min(change.at, head.at - 1), keptFor: change.keptFor ?? 'other-tab' };
    await putVersion(transaction, late, change);
    return;
  }
  // The head sorts as the newest version, even if the clock was set back.
  const at = Math.max(change.at, (head?.at ?? 0) + 1);
  if (head !== undefined && head.code !== change.base) {
    const reason = change.cause === 'typing' ? 'other-tab' : change.cause;
    await putVersion(transaction, { ...head, keptFor: head.keptFor ?? reason });
  } else if (head !== undefined && continues(change, head)) {
    await putVersion(transaction, { ...version, id: head.id, since: head.since, at }, change);
    return;
  }
  await putVersion(transaction, { ...version, at }, change);
  await transaction.objectStore('heads').put(version.id, change.workspace);
  await thin(transaction, change.workspace, at);
}

async function freeze(transaction: Transaction, change: Freeze & Stamp): Promise<void> {
  const { workspace, code } = change;
  const head = await headOf(transaction, workspace);
  const same =
    head?.code === code
      ? head
      : await transaction.objectStore('versions').index('code').get([workspace, code]);
  if (same !== undefined) {
    await putVersion(transaction, frozen(same, change));
    return;
  }
  // These files are the starter, or a tab has typed on since, for example while the tests ran.
  const at = Math.min(change.at, (head?.at ?? Infinity) - 1);
  await putVersion(transaction, { ...versionOf(change), at }, change);
}

async function addRuns(transaction: Transaction, change: AddRuns & Stamp): Promise<void> {
  const added = recordsOf(change);
  const runs = transaction.objectStore('runs');
  for (const record of added) await runs.put(record);
  // What code has achieved may rest on its earlier runs too, even on those that didn't matter until now.
  const codes = [...new Set(change.runs.map(({ code }) => code))];
  const ofCodes = await Promise.all(
    codes.map((code) => runs.index('code').getAll(sameSolution(change.workspace, code))),
  );
  const summaries = transaction.objectStore('summaries');
  const records = inOrder([...((await summaries.get(change.workspace)) ?? []), ...ofCodes.flat()]);
  const mattering = new Set(runsThatMatter(records.map(({ run }) => run)));
  await summaries.put(
    records.filter(({ run }) => mattering.has(run)),
    change.workspace,
  );
}

async function setField(
  transaction: Transaction,
  { name, field, value, at }: SetField & Stamp,
): Promise<void> {
  const notes = transaction.objectStore('notes');
  const stored = await notes.get([name, field]);
  if (stored === undefined || stored.at <= at) await notes.put({ name, field, value, at });
}

/** Deletes old drafts. The code of a run that matters stays, because the page can show that run. */
async function thin(transaction: Transaction, workspace: string, now: number): Promise<void> {
  const versions = transaction.objectStore('versions');
  const old = draftsToPrune(await versions.index('drafts').getAll(workspace), now);
  if (old.length === 0) return;
  const summary = (await transaction.objectStore('summaries').get(workspace)) ?? [];
  const runs = transaction.objectStore('runs');
  for (const { id, code } of old) {
    if (summary.some(({ run }) => run.code === code)) continue;
    await versions.delete(id);
    await transaction.objectStore('files').delete(id);
    if ((await versions.index('code').count([workspace, code])) > 0) continue;
    for (const run of await runs.index('code').getAllKeys([workspace, code])) await runs.delete(run);
  }
}

async function headOf(transaction: Transaction, workspace: string): Promise<Version | undefined> {
  const id = await transaction.objectStore('heads').get(workspace);
  return id === undefined ? undefined : transaction.objectStore('versions').get(id);
}

async function putVersion(transaction: Transaction, version: Version, source?: Edit | Freeze): Promise<void> {
  const draftOf = isDraft(version) ? version.workspace : undefined;
  await transaction.objectStore('versions').put({ ...version, draftOf });
  if (source !== undefined) await transaction.objectStore('files').put(source.files, version.id);
}
