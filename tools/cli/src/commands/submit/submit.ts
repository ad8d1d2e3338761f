import { msg, type Text } from '@lockstep/sentences';
import { checkOutput, hasMark } from '@lockstep/files';
import { otherVersions } from '@lockstep/grader/read/download/other-versions';
import { engine, locateEntry, otherLanguage, testsOf, workFolder } from '@lockstep/runs';
import { ARCHIVE_START, archiveOf, submittedFiles, withLayers } from '@lockstep/handouts/archive';
import type { Sources } from '@lockstep/test-harness/load';
import { LANGUAGE_FILES, readSubmission, type Bundle, type LabInfo } from '@lockstep/test-harness/runner';
import { visibleLines, visibleText } from '@lockstep/test-harness/text';
import { wrap } from '@lockstep/test-harness/trace';
import { existsSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, posix, resolve } from 'node:path';
import { chooseCode } from '../../code/choose-code.ts';
import { failuresOfCode, knownFailures } from '../../code/known-failures.ts';
import { layersToHandIn, loadLayers } from '../../code/layers.ts';
import { messageWithPaths } from '../../code/cited-files.ts';
import { loadOtherLanguage } from '../../code/other-language.ts';
import { isStarter } from '../../code/own-work.ts';
import { commandName } from '../../labs/assignments.ts';
import { chooseTests, usableLabs } from '../../labs/choose.ts';
import { suggestNewSeeds } from '../../labs/course-scoring.ts';
import { outdatedInstallation } from '../../system/installation.ts';
import { writeOutput } from '../../system/write-output.ts';
import { BrokenWork, EXIT, UsageError } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { SEARCH_MINUTES } from '../../terminal/seed-option.ts';
import { ownCommand, shortPath, shellWord } from '../../terminal/shell.ts';

/** A repository has too many of these to list. */
const GO_FILES = `*${LANGUAGE_FILES.extension}, ${LANGUAGE_FILES.manifest}`;

/** The options of `lockstep submit`. */
export interface SubmitOptions {
  readonly out?: string;
  readonly force?: true;
  /** Lower layers to hand in too, as `raft=FOLDER`. */
  readonly with?: readonly string[];
}

/** What goes into the archive. */
interface Packed {
  readonly files: ReadonlyMap<string, string>;
  /** In Go, the files that the code reads. */
  readonly others?: ReadonlyMap<string, Uint8Array>;
  /** The files, for the user. */
  readonly listed: string;
  /** The entry files that were built. */
  readonly entries: readonly string[];
  readonly notes: readonly Text[];
  /** Reasons to think that the student meant other code. */
  readonly doubts: readonly Text[];
  /** The lab's own code, without lower layers. */
  readonly bundle: Bundle | undefined;
  /** For code in Go, the lab with the tests of its year. */
  readonly adapted?: LabInfo;
}

/** Writes the archive to hand in, and checks it the way the grader will. */
export async function submit(
  io: Io,
  labId: string | undefined,
  folder: string | undefined,
  options: SubmitOptions,
): Promise<number> {
  const labs = await usableLabs();
  const named = folder === undefined ? {} : { impl: folder };
  const [{ lab, options: own }] = await chooseCode(labs, labId, named, { code: 'own' });
  const path = resolve(own.impl ?? '.');
  const target = resolve(options.out ?? `${commandName(lab)}-submission.zip`);
  const below = (options.with ?? []).map((choice) => choice.slice(choice.indexOf('=') + 1));
  const isOurs = (file: string): boolean => hasMark(file, ARCHIVE_START);
  checkOutput(shortPath(target), { inputs: [path, ...below], isOurs, force: options.force });
  try {
    const packed =
      (await packGo(lab, path)) ??
      (await packTypeScript([[lab, path], ...layersToHandIn(labs, lab, { ...options, impl: path })]));
    const archive = archiveOf(packed.files, packed.others);
    await checkArchive(basename(target), archive);
    const isNewFolder = !existsSync(dirname(target));
    writeOutput(target, archive);
    if (isNewFolder) io.out(localize(io, msg`Created the folder ${shortPath(dirname(target))}.`));
    const code = existsSync(join(path, lab.entry)) ? path : target;
    const layers = (options.with ?? []).map((choice) => ` --with ${shellWord(choice)}`);
    const command = (impl: string): string =>
      `${ownCommand()} test ${commandName(lab)} --impl ${shellWord(shortPath(impl))}${layers.join('')}`;
    showPacked(io, lab, packed, command(code), target);
    await showFailures(io, labs, packed.adapted ?? lab, packed, { ...options, impl: path });
    // A failure in the archive wouldn't be remembered for the folder in which the student fixes it.
    const search = command(packed.adapted === undefined ? code : path);
    io.out(`${suggestNewSeeds(io, lab)}\n  ${search} --minutes ${SEARCH_MINUTES}`);
    return EXIT.ok;
  } catch (error) {
    if (!(error instanceof BrokenWork)) throw error;
    const refusal = msg`The grader would refuse ${shortPath(path)}: ${error.text}`;
    io.out(`${io.colors.red('✗')} ${localize(io, refusal)}`);
    if (existsSync(target))
      io.out(localize(io, msg`${shortPath(target)} still has an earlier version of your code.`));
    return EXIT.failed;
  }
}

/** Reads a copy of the archive as the grader will, so that a refused archive never replaces the last good one. */
async function checkArchive(name: string, archive: Uint8Array): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-submit-'));
  const path = join(folder.path, name);
  writeOutput(path, archive, { isScratch: true });
  const read = await readSubmission({ name, path });
  if (!read.ok) throw new BrokenWork(read.message);
}

async function packGo(lab: LabInfo, path: string): Promise<Packed | undefined> {
  const testsIn = (adapted: LabInfo): string[] => chooseTests(adapted, {}).map(({ id }) => id);
  const other = await loadOtherLanguage(lab, lab, path, { isForGrader: true, testsIn });
  if (other === undefined) return undefined;
  const language = await otherLanguage();
  const isBegun = language.hasBegun(lab, other.sources);
  const others = language.filesToHandIn?.(other.sources) ?? new Map<string, Uint8Array>();
  const doubts = isBegun ? [] : [msg`${shortPath(path)} has only the starter code of ${lab.id}.`];
  return {
    files: other.sources.files,
    others,
    listed: [GO_FILES, ...others.keys().map((name) => visibleText(name))].join(', '),
    entries: [],
    notes: other.found,
    doubts,
    bundle: other.bundle,
    adapted: other.lab,
  };
}

async function packTypeScript(places: readonly (readonly [LabInfo, string])[]): Promise<Packed> {
  const all = await Promise.all(
    places.map(async ([one, place]) => ({ one, place, ...(await build(one, resolve(place))) })),
  );
  const files = withLayers(all.map(({ one, sources }) => [workFolder(one), sources.files]));
  return {
    files,
    bundle: all[0]?.bundle,
    listed: submittedFiles(files)
      .map(([name]) => visibleText(name))
      .join(', '),
    entries: all.map(({ one }) => one.entry),
    notes: all.flatMap(({ sources }) =>
      [...sources.unread].map(([name, reason]) => msg`Left out: ${visibleText(name)} ${reason}.`),
    ),
    doubts: all.flatMap(({ one, place, sources, versions }) =>
      isStarter(one, (name) => sources.files.get(name))
        ? [msg`${shortPath(place)} has only the starter code of ${one.id}.`]
        : versions,
    ),
  };
}

/** Finds and builds a lab's code as the grader does. `versions` names other versions of the entry file. */
async function build(
  lab: LabInfo,
  path: string,
): Promise<{ sources: Sources; bundle: Bundle; versions: readonly Text[] }> {
  const read = await readSubmission({ name: basename(path), path }, { isOwn: true });
  if (!read.ok) throw new UsageError(read.message);
  const { sources, folder = '', spelled, missing = '' } = locateEntry(lab, read.sources);
  if (sources === undefined) throw new BrokenWork(missing);
  // Archives, such as the last one of this command, aren't handed in.
  const { problem, doubt } = otherVersions(
    lab,
    { ...read.sources, archives: [], ignored: [] },
    spelled ?? posix.join(folder, lab.entry),
  );
  if (problem !== undefined) throw new BrokenWork(problem);
  const built = await engine.buildSources(sources, lab);
  if (!built.ok) throw new BrokenWork(messageWithPaths(built.message, [join(path, folder)]), visibleLines);
  const others =
    doubt === undefined
      ? []
      : [msg`${shortPath(path)} has other versions of ${lab.entry}, which don't count.`];
  return { sources, bundle: built.bundle, versions: others };
}

function showPacked(io: Io, lab: LabInfo, packed: Packed, command: string, target: string): void {
  const { listed, entries, notes, doubts } = packed;
  for (const note of notes) io.out(localize(io, note));
  for (const doubt of doubts) io.out(io.colors.yellow(`! ${localize(io, doubt)}`));
  if (doubts.length === 0 && outdatedInstallation() === undefined)
    for (const entry of entries)
      io.out(
        `${io.colors.green('✓')} ${localize(io, msg`The grader will accept ${entry} and the files it imports.`)}`,
      );
  io.out(localize(io, msg`Hand in ${shortPath(target)}: ${listed}`));
  // Only a course's terms say what the grader runs the lab on.
  for (const id of entries.length === 1 && lab.course === undefined ? lab.layers : [])
    io.out(localize(io, msg`If your teacher grades this lab on your own ${id}, add --with ${id}=FOLDER`));
  io.out(localize(io, msg`This didn't run any tests. To see your points, run "${command}".`));
}

/**
 * Names the tests that this code has failed, and the oldest other failure that is still open. A student who tests step
 * by step may not have run its test since.
 */
async function showFailures(
  io: Io,
  labs: readonly LabInfo[],
  lab: LabInfo,
  { bundle }: Packed,
  options: SubmitOptions & { readonly impl: string },
): Promise<void> {
  if (bundle === undefined) return;
  // A lower layer that isn't handed in may be missing or broken.
  const layers = lab.dialect === undefined ? await loadLayers(labs, lab, options).catch(() => ({})) : {};
  const solution = { lab, bundle, layers, source: { kind: 'folder', path: options.impl } } as const;
  const warn = (text: string): void =>
    io.out(io.colors.yellow(`! ${wrap(visibleText(text), io.columns - 2).join('\n  ')}`));
  const failed = [...new Set(failuresOfCode(solution).map(({ test }) => test))].sort();
  if (failed.length > 0) warn(localize(io, msg`This version of your code has failed: ${failed.join(', ')}`));
  const graded = [...testsOf(lab), ...(lab.searched ?? [])];
  const open = knownFailures(solution).find(
    ({ test, isSettled }) => !isSettled && !failed.includes(test) && graded.some(({ id }) => id === test),
  );
  if (open !== undefined)
    warn(
      localize(io, msg`${open.test} failed with seed ${open.seed} before, and no fix has been confirmed.`),
    );
}
