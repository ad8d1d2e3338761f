import { locateEntry } from '@lockstep/grader';
import { archiveOf, submittedFiles } from '@lockstep/site/archive';
import { LANGUAGE_FILES, readSubmission } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { existsSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { findLab } from '../shared/choose.ts';
import { BrokenWork, EXIT, UsageError } from '../shared/exit.ts';
import { engine, ownCommand, shortPath, shellWord } from '../shared/harness.ts';
import { said, type Io } from '../shared/io.ts';
import { loadOtherLanguage } from '../shared/other-language.ts';
import { ownWork } from '../shared/own-work.ts';

/** A repository has too many of these to list. */
const GO_FILES = `*${LANGUAGE_FILES.extension}, ${LANGUAGE_FILES.manifest}`;

/** The options of `lockstep submit`. */
export interface SubmitOptions {
  readonly out?: string;
}

/** Reads and bundles a folder the way the grader does, and writes those files to an archive. */
export async function submit(
  io: Io,
  labId: string,
  folder: string | undefined,
  { out }: SubmitOptions,
): Promise<number> {
  const lab = findLab(await engine.discoverLabs(), labId);
  const path = resolve(folder ?? ownWork(lab));
  const other = await loadOtherLanguage(lab, lab, path, { isForGrader: true }).catch((error: unknown) => {
    if (error instanceof BrokenWork) return error;
    throw error;
  });
  if (other instanceof BrokenWork) return refuse(io, path, other.message);
  if (other !== undefined) {
    const archive = resolve(out ?? `${lab.id}-submission.zip`);
    writeArchive(archive, archiveOf(other.sources.files));
    for (const line of other.found) io.out(said(io, line));
    io.out(said(io, `Hand in ${shortPath(archive)}: ${GO_FILES}`));
    return EXIT.ok;
  }
  const read = await readSubmission({ name: basename(path), path }, { isOwn: true });
  if (!read.ok) throw new UsageError(read.message);
  const { sources, folder: within = '', missing } = locateEntry(lab, read.sources);
  if (sources === undefined) return refuse(io, path, missing ?? '');
  const built = await engine.buildSources(sources, lab);
  if (!built.ok) return refuse(io, path, built.message);
  const target = resolve(out ?? `${lab.id}-submission.zip`);
  const files = submittedFiles(sources.files);
  writeArchive(target, archiveOf(sources.files));
  for (const [name, reason] of sources.unread) io.out(said(io, `Left out: ${visibleText(name)} ${reason}.`));
  const accepted = said(io, `The grader will accept ${lab.entry} and the files it imports.`);
  io.out(`${io.colors.green('✓')} ${accepted}`);
  io.out(said(io, `Hand in ${shortPath(target)}: ${files.map(([path]) => visibleText(path)).join(', ')}`));
  const place = join(path, within);
  const own = shellWord(shortPath(existsSync(join(place, lab.entry)) ? place : target));
  io.out(
    said(
      io,
      `This didn't run any tests. To see your points, run "${ownCommand()} test ${lab.id} --impl ${own}".`,
    ),
  );
  return EXIT.ok;
}

function refuse(io: Io, path: string, message: string): number {
  io.out(`${io.colors.red('✗')} ${said(io, `The grader would refuse ${shortPath(path)}: ${message}`)}`);
  return EXIT.failed;
}

function writeArchive(target: string, archive: Uint8Array): void {
  try {
    writeFileSync(target, archive);
  } catch (error) {
    throw new UsageError(`Can't write ${shortPath(target)}: ${(error as Error).message}`);
  }
}
