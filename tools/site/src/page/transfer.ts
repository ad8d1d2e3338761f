/* Moves work out of the browser and back in. */
import { say } from '@lockstep/viewer/page/words';
import { downloadOf } from '@lockstep/handouts/download';
import { withOwnTests } from '@lockstep/handouts/files';
import type { LabSummary } from '../formats.ts';
import { download, loadFormats } from './assets.ts';
import { postponeBackup } from './backup.tsx';
import { noteOfOpening } from './progress.ts';
import { WORKSPACES, type Work } from './work.ts';

/** The ids of the lower labs that are handed in with this work. A stop or a question is never handed in. */
export function layersHandedIn(lab: LabSummary, work: Work): string[] {
  return lab.isGradedOnOwn === true && work.lab === lab.id
    ? lab.layers.map((id) => lab.standIns?.[id] ?? id)
    : [];
}

/** Offers the work as the archive that `lockstep submit` makes, with the student's own tests. */
export function downloadWork(lab: LabSummary, work: Work): void {
  const layers = layersHandedIn(lab, work).map((id) => [id, WORKSPACES.head(id)?.files ?? {}] as const);
  const name = work.lab === lab.id ? `${lab.id}-submission.zip` : `${work.lab}.zip`;
  download(name, downloadOf([[lab.id, work.files()], ...layers]));
  postponeBackup(work.lab);
}

/**
 * Replaces the work with a folder or an archive, or adds single source files to it. Own tests that the opened work
 * lacks stay. Returns the lower labs that were replaced too.
 *
 * @param below the labs of {@link layersHandedIn}.
 * @throws an error with a message for the student. Nothing has changed then.
 */
export async function openWork(
  lab: LabSummary,
  below: readonly LabSummary[],
  work: Work,
  chosen: readonly File[],
): Promise<LabSummary[]> {
  const picked = chosen.map((file) => ({
    path: file.webkitRelativePath || file.name,
    size: file.size,
    read: async () => new Uint8Array(await file.arrayBuffer()),
  }));
  const { files, layers } = await (await loadFormats()).readWork(picked, lab, below);
  const areSingle = picked.every(({ path }) => /^[^/]+\.(ts|mts|json)$/i.test(path));
  if (!areSingle && !Object.hasOwn(files, lab.entry))
    throw new Error(say('There is no {1} in what you opened. Your code is unchanged.', lab.entry));
  const own = areSingle ? { ...work.files(), ...files } : withOwnTests(files, work.files());
  const lower = Object.entries(layers).map(
    ([id, opened]) => [id, withOwnTests(opened, WORKSPACES.head(id)?.files ?? {})] as const,
  );
  WORKSPACES.saveAll([[work.lab, own], ...lower], 'opened');
  if (!areSingle)
    for (const id of [work.lab, ...Object.keys(layers)]) WORKSPACES.setNote(noteOfOpening(id), Date.now());
  return below.filter(({ id }) => Object.hasOwn(layers, id));
}
