/** `npm run steps` edits and checks the labs' worked solutions; see labs/README.md. */
import { DEFAULT_SEEDS } from '@lockstep/cli/terminal/seed-option';
import { messageOf } from '@lockstep/files';
import { withStoredRuns } from '@lockstep/grader';
import { engine } from '@lockstep/runs';
import { discoverLabs, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { checkMistakes, checkPasses, checkPoints, checkPrevious, testsSoFar, type Claim } from './check.ts';
import { carry, pack, unpack } from './folders.ts';
import { readLessons } from './lessons.ts';
import { checkStyle, format } from './style.ts';
import { Trials } from './trials.ts';

const USAGE = `Usage: npm run steps -- COMMAND
  unpack LAB FOLDER       writes a folder for each step
  pack LAB FOLDER         formats those folders, and stores them in labs/LAB/steps
  carry LAB FOLDER STEP   merges your edits to STEP into the later steps, and packs
  style LAB               checks types, lint and format
  check LAB [STEP...] [--seeds 1] [--so-far] [--only passes|previous|mistakes]
  points LAB [PART...] [--seeds ${DEFAULT_SEEDS}]`;

const OPTIONS = {
  seeds: { type: 'string' },
  'so-far': { type: 'boolean' },
  only: { type: 'string' },
} as const;

interface Options {
  readonly seeds?: string;
  readonly 'so-far'?: boolean;
  readonly only?: string;
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const [command, id, ...rest] = positionals;
  if (id === undefined || !/^[1-9]\d*$/.test(values.seeds ?? '1')) throw new Error(USAGE);
  const labFolder = join(REPO_ROOT, 'labs', id);
  if (!existsSync(join(labFolder, 'lab.ts'))) throw new Error(`There is no lab "${id}".`);
  if (command === 'style') return showProblems(id, checkStyle([labFolder]));
  if (command !== 'check' && command !== 'points') return edit(command, labFolder, rest);
  const labs = await discoverLabs(id);
  for (const lab of labs.filter((one) => one.id === id)) {
    await using trials = new Trials(withStoredRuns(engine, join(REPO_ROOT, '.lockstep', 'steps')), labs, lab);
    await (command === 'check' ? check : points)(trials, lab, rest, values);
  }
  if (process.exitCode === undefined) throw new Error('These arguments leave nothing to check.');
}

function edit(command: string | undefined, labFolder: string, [path, step]: readonly string[]): void {
  if (path === undefined) throw new Error(USAGE);
  const folder = resolve(path);
  if (command === 'unpack') return unpack(labFolder, folder);
  if (command !== (step === undefined ? 'pack' : 'carry')) throw new Error(USAGE);
  if (!existsSync(folder)) throw new Error(`There is no folder ${folder}.`);
  if (step !== undefined) carry(labFolder, folder, step);
  format(folder);
  console.log(`Packed the steps ${pack(labFolder, folder).join(' ')}.`);
}

async function check(trials: Trials, lab: LabInfo, ids: readonly string[], options: Options): Promise<void> {
  const { lessons, problems } = readLessons(lab);
  showProblems(lab.id, problems);
  for (const lesson of chosen(lessons, ids)) {
    const tests = options['so-far'] === true ? testsSoFar(lessons, lesson) : lesson.tests;
    const checks = [
      { id: 'previous', run: () => checkPrevious(trials, lesson) },
      { id: 'passes', run: () => checkPasses(trials, lesson, tests, Number(options.seeds ?? 1)) },
      { id: 'mistakes', run: () => checkMistakes(trials, lesson) },
    ];
    for (const { run } of chosen(checks, options.only?.split(',') ?? []))
      show(`step ${lesson.id}`, await run());
  }
}

async function points(trials: Trials, lab: LabInfo, ids: readonly string[], options: Options): Promise<void> {
  const { lessons, problems } = readLessons(lab);
  showProblems(lab.id, problems);
  const seeds = Number(options.seeds ?? DEFAULT_SEEDS);
  for (const { id } of chosen(lab.parts, ids))
    show(`part ${id}`, await checkPoints(trials, lab, lessons, id, seeds));
}

function chosen<T extends { readonly id: string }>(all: readonly T[], ids: readonly string[]): T[] {
  const unknown = ids.find((id) => !all.some((one) => one.id === id));
  if (unknown !== undefined)
    throw new Error(`"${unknown}" isn't one of: ${all.map(({ id }) => id).join(' ')}`);
  return all.filter(({ id }) => ids.length === 0 || ids.includes(id));
}

function showProblems(subject: string, problems: readonly string[]): void {
  show(
    subject,
    problems.map((text) => ({ holds: false, text })),
  );
}

function show(subject: string, claims: readonly Claim[]): void {
  for (const { holds, text } of claims) {
    console.log(`${holds ? '✓' : '✗'} ${subject}: ${text}`);
    if (process.exitCode !== 1) process.exitCode = holds ? 0 : 1;
  }
}

await main().catch((error: unknown) => {
  console.error(messageOf(error));
  process.exitCode = 2;
});
