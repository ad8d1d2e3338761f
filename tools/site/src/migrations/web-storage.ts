/*
 * Up to 1.9.0, the site kept versions and notes in Web Storage. This moves them into the workspaces:
 *
 * 1. Each becomes a record that the database applies only once. So any tab may repeat this at any time.
 * 2. One transaction applies all new records.
 * 3. The old items are removed once they have been read back, unless an old tab has changed them in the meantime.
 */
import { fingerprint, isSame } from '@lockstep/handouts/files';
import type { Change } from '../workspaces/changes.ts';
import { itemsUnder, removeIfUnchanged, valueOf, type Item, type WebStorage } from '../workspaces/journal.ts';
import type { Workspaces } from '../workspaces/workspaces.ts';
import { movedStops } from './moved-stop.ts';
import { recordsOfNotes } from './notes.ts';
import type { ContentOf, OldRecord } from './old-record.ts';
import { recordsOfResults } from './results.ts';
import { isVersion, recordsOfVersions, type OldVersion } from './versions.ts';

/**
 * The first sites saved their versions under one prefix, which all courses on a host shared. We can't tell which course
 * such a version belongs to. So every course takes a copy, and none removes it.
 */
const HOST_PREFIX = 'lockstep/1/';

/**
 * Migrates what earlier sites at this address have saved. If the database fails, the page still shows that work.
 *
 * @param storages the lasting one first.
 */
export async function migrateWebStorage(
  workspaces: Workspaces,
  storages: readonly WebStorage[],
  address: string,
  contentOf: ContentOf,
): Promise<void> {
  const prefix = `lockstep/2/${encodeURIComponent(new URL('.', address).pathname)}/`;
  const notePrefix = `${prefix}note/`;
  const versionItems = itemsUnder(storages, prefix).filter((item) => isVersion(valueOf(item)));
  const noteItems = itemsUnder(storages, notePrefix).filter((item) => valueOf(item) !== undefined);
  const own = versionsIn(versionItems);
  const ofHost = versionsIn(itemsUnder(storages, HOST_PREFIX));
  const notes = new Map(noteItems.map((item) => [item.key.slice(notePrefix.length), valueOf(item)]));
  const records = [
    ...recordsOfVersions(own, ofHost, notes, contentOf),
    ...recordsOfResults(
      notes,
      [...own, ...ofHost].map(({ files }) => files),
      (workspace) => timeOfResults(workspaces, own, workspace),
    ),
    ...movedStops(own, notes, contentOf),
    ...recordsOfNotes(notes),
  ];
  const fresh = await unapplied(workspaces, records);
  // A record whose handout doesn't load waits for the next visit, and keeps the old items until then.
  const changes = await Promise.all(fresh.map((record) => changesOf(record).catch(() => [])));
  if (fresh.length > 0) await workspaces.adopt(changes.flat());
  if ((await unapplied(workspaces, fresh)).length > 0 || !workspaces.isSaved()) return;
  for (const { lab, files } of own)
    if (!isSame((await workspaces.filesOf(lab, fingerprint(files))) ?? {}, files)) return;
  [...versionItems, ...noteItems].forEach(removeIfUnchanged);
}

/** Oldest first. */
function versionsIn(items: readonly Item[]): OldVersion[] {
  return items
    .map(valueOf)
    .filter(isVersion)
    .sort((a, b) => a.at - b.at);
}

/** Results had no time. One that we haven't migrated yet is newer than the runs that we have, and than its code. */
function timeOfResults(workspaces: Workspaces, versions: readonly OldVersion[], workspace: string): number {
  const lastEdit = versions.findLast(({ lab }) => lab === workspace)?.at ?? 0;
  return Math.max(lastEdit, workspaces.runs(workspace).at(-1)?.at ?? 0) + 1;
}

async function unapplied(workspaces: Workspaces, records: readonly OldRecord[]): Promise<OldRecord[]> {
  const isApplied = await Promise.all(records.map(({ writer }) => workspaces.hasApplied(writer)));
  return records.filter((_, i) => isApplied[i] !== true);
}

async function changesOf(record: OldRecord): Promise<Change[]> {
  const { writer, at } = record;
  return (await record.actions()).map((action, i) => ({ ...action, writer, sequence: i + 1, at }));
}
