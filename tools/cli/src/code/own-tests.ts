import { mapText, msg, type Text } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import { workFolder } from '@lockstep/runs';
import { ARCHIVE_NAME, digestSources, isIgnored, SOURCE_OR_TEST } from '@lockstep/test-harness/load';
import { importsOutside } from '@lockstep/test-harness/programs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { declaresTests, isOwnTest, OWN_PART } from '@lockstep/test-harness/suite';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, normalize, resolve, sep } from 'node:path';
import { testIds, type TestChoice } from '../labs/choose.ts';
import { readText } from '../system/read-files.ts';
import { BrokenWork, UsageError } from '../terminal/exit.ts';
import { shortPath } from '../terminal/shell.ts';
import { readWork } from './build-work.ts';
import { loadSuites } from './load.ts';
import { isTrusted } from './trust.ts';

/** The tests in a work folder. */
export interface OwnTests {
  /** Absolute paths. */
  readonly files: readonly string[];
  readonly part: LabInfo['parts'][number];
}

/**
 * Loads the tests in a work folder or an archive, unless the user chose only others. Then even a broken one doesn't
 * get in the way. The work may be a student's on a teacher's machine, and nothing shows which.
 *
 * @param lab without the tests of any suite files.
 */
export async function loadOwnTests(
  lab: LabInfo,
  impl: string,
  choice: TestChoice & { readonly trust?: true | undefined },
  announce?: (sentence: Text) => void,
): Promise<OwnTests | undefined> {
  if (!mayChooseOwn(lab, choice)) return undefined;
  const isArchive = ARCHIVE_NAME.test(impl) && !existsSync(join(impl, lab.entry));
  const folder = isArchive ? await unpackIfTested(lab, impl) : impl;
  if (folder === undefined || !existsSync(join(folder, lab.entry))) return undefined;
  if (isArchive && !isTrusted(folder, choice.trust)) {
    announce?.(
      msg`The archive's own tests don't run, because tests are confined less tightly than a solution. If you
          wrote them, or have read the code in ${shortPath(folder)}, add --trust.`,
    );
    return undefined;
  }
  const files = filesIn(resolve(folder)).filter(isOwnTest);
  for (const sentence of idleTestsIn(resolve(folder), files)) announce?.(mapText(sentence, visibleText));
  if (files.length === 0) return undefined;
  await refuseOutsideImports(lab, resolve(folder), files);
  const whole = await loadSuites(lab, files).catch((error: unknown): never => {
    throw error instanceof UsageError ? new BrokenWork(error.text) : error;
  });
  const part = whole.parts.find(({ id }) => id === OWN_PART);
  const own = part?.tests.map(({ id }) => id) ?? [];
  // The files can change what their process reports, and a test's id decides which process runs it.
  const taken = own.find((id) => !id.startsWith(`${lab.id}/${OWN_PART}/`));
  if (taken !== undefined)
    throw new BrokenWork(msg`A test of your own can't have the id ${visibleText(taken)}.`);
  const known = new Set([...testIds(lab), ...own]);
  const graded = testIds(whole).find((id) => !known.has(id));
  if (graded !== undefined)
    throw new BrokenWork(
      msg`The tests in ${shortPath(resolve(folder))} aren't graded, so remove the points of ${graded}.`,
    );
  return part && { files, part: { ...part, tests: part.tests.map((test) => ({ ...test, points: 0 })) } };
}

/** An import could fetch hidden tests, or another student's work. The labs in `work` may share helpers. */
async function refuseOutsideImports(lab: LabInfo, folder: string, tests: readonly string[]): Promise<void> {
  const root = folder.endsWith(sep + normalize(workFolder(lab))) ? dirname(folder) : folder;
  const [file] = await importsOutside(root, tests);
  if (file !== undefined)
    throw new BrokenWork(
      msg`A test in ${shortPath(root)} imports ${visibleText(shortPath(file))}, which is outside that folder.
          Move that file into the folder. If you wrote the test, you can also pass it with --suite.`,
    );
}

/** Tests are bundled from files, and a failure's replay needs them later. Returns their folder, if there are any. */
async function unpackIfTested(lab: LabInfo, archive: string): Promise<string | undefined> {
  const read = await readWork(resolve(archive), lab, SOURCE_OR_TEST);
  if (!read.ok) throw new BrokenWork(read.message);
  const files = [...read.sources.files];
  if (!files.some(([path]) => isOwnTest(path))) return undefined;
  const folder = resolve('.lockstep', 'unpacked', digestSources(files).slice(0, 12));
  for (const [path, text] of files) writeWhole(join(folder, path), text, { isScratch: true });
  return folder;
}

function mayChooseOwn(lab: LabInfo, { part, pattern }: TestChoice): boolean {
  if (part !== undefined) return part.toUpperCase().split(',').includes(OWN_PART);
  return pattern?.split(',').some((one) => !testIds(lab).includes(one)) ?? true;
}

/** Names the files that look like tests, but from which no test will run. */
function idleTestsIn(folder: string, loaded: readonly string[]): Text[] {
  const importsOf = (path: string): string[] =>
    [...readText(path).matchAll(/['"](\.[^'"]*?)(?:\.[jt]s)?['"]/g)].map(([, name]) =>
      resolve(path, '..', `${name}.ts`),
    );
  const imported = loaded.flatMap(importsOf);
  const isSource = (path: string): boolean => /\.[cm]?[jt]sx?$|\.lockstep\b/i.test(basename(path));
  return filesIn(folder, true)
    .filter((path) => isSource(path) && !imported.includes(path))
    .flatMap((path) => {
      const [text, shown] = [readText(path), shortPath(path)];
      if (loaded.includes(path)) return declaresTests(text) ? [] : msg`${shown} declares no test.`;
      return /['"]@lockstep\/lab-[\w-]+\/test['"]/.test(text) && declaresTests(text)
        ? msg`The tests in ${shown} don't run. They must be in a file named *.lockstep.ts, and not behind a link.`
        : [];
    });
}

/** Skips `node_modules`, dot files and by default links, as the reading of a submission does. */
function filesIn(folder: string, withLinks = false): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !isIgnored(name))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return filesIn(path, withLinks);
      return (withLinks ? statSync(path, { throwIfNoEntry: false }) : entry)?.isFile() === true ? [path] : [];
    })
    .sort();
}
