import { discoverLabs } from '@lockstep/test-harness/runner';
import { OWN_PART } from '@lockstep/test-harness/suite';
import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { DEMOS } from '../../../cli/src/language/demos.ts';
import { makeProgram } from '../../../cli/src/program.ts';
import { chooseTests, findLab, labFor } from '../../../cli/src/labs/choose.ts';
import { documentsIn } from '../../src/documents.ts';
import { languageOf } from '../../src/translations/pages.ts';
import { commandsIn, handoutPoints, printedIn, shownPart, type Sample } from './documents.ts';
import { lockstep, makeFolder, quietIo, ROOT } from '../../../cli/test/run-cli.ts';

const isFull = process.env['LOCKSTEP_FULL'] === '1';

/** Documents whose samples run in under a second. */
const SHORT: ReadonlySet<string> = new Set([
  'labs/kv/README.md',
  'labs/mapreduce/README.md',
  'labs/paxos/README.md',
  'labs/zab/README.md',
]);

/** The part of a sample before its timeline. Timelines change often, so only a full run compares them. */
const verdictIn = (text: string): string => text.split(/^ +ms /m)[0] ?? '';

// Translations may lag behind until a release, so only a full run checks their samples.
const documents = documentsIn(ROOT).filter((path) => isFull || languageOf(path) === undefined);
const samples = documents.flatMap(commandsIn);

/** Placeholders that the reader replaces with their own names. */
const isPlaceholder = (word: string): boolean => /^[A-Z]+$/.test(word);

/** The labs of the assignments that the guides' course has. */
const SAMPLE_ASSIGNMENTS: Record<string, string> = { lab3a: 'raft', lab3b: 'raft' };

/** Parses a command line as the program would. */
async function understand({ args }: Sample): Promise<{ names: string[]; options: Record<string, unknown> }> {
  const { io } = quietIo();
  const program = makeProgram(io, () => undefined);
  let understood: { names: string[]; options: Record<string, unknown> } | undefined;
  for (const command of [
    program,
    ...program.commands,
    ...program.commands.flatMap(({ commands }) => commands),
  ]) {
    command.action(() => {
      understood = { names: command.args, options: command.opts() };
    });
  }
  await program.parseAsync([...args], { from: 'user' });
  if (understood === undefined) throw new Error('It names no command.');
  return understood;
}

/** Returns what is wrong with a command in a document, or `undefined` if it's valid. */
async function faultOf(sample: Sample): Promise<string | undefined> {
  const [command = '', name = ''] = sample.args;
  if (sample.args.includes('--help')) return undefined;
  try {
    const { names, options } = await understand(sample);
    if (command === 'demo' && name !== '') expect(DEMOS.map((one) => one.name)).toContain(name);
    for (const path of [options['patch'], ...names].filter((word) =>
      /^(labs|examples|docs)\//.test(String(word)),
    ))
      expect(existsSync(join(ROOT, String(path))), String(path)).toBe(true);
    if (
      !['test', 'view', 'new', 'explore'].includes(command) ||
      (names.length === 0 && (options['impl'] ?? options['advance']) !== undefined) ||
      isPlaceholder(name) ||
      name.endsWith('.json')
    )
      return;
    const lab = findLab(await labs, SAMPLE_ASSIGNMENTS[name] ?? name.split('/')[0] ?? '');
    const choice = {
      ...(typeof options['part'] === 'string' ? { part: options['part'] } : {}),
      ...(command === 'view' ? { pattern: name } : {}),
      ...(typeof options['test'] === 'string' ? { pattern: options['test'] } : {}),
    };
    // The reader's own suites and tests don't exist here.
    if (options['suite'] === undefined && choice.part !== OWN_PART) chooseTests(labFor(lab, choice), choice);
    return undefined;
  } catch (error) {
    return `${sample.place}  ${sample.args.join(' ')}: ${(error as Error).message.split('\n')[0] ?? ''}`;
  }
}

const labs = discoverLabs();

/**
 * The exit status of a command that works as written in a fresh clone. It's `undefined` if the command needs more
 * setup.
 */
function statusOf([command = '', ...args]: readonly string[]): number | undefined {
  if (args.some(isPlaceholder) || args.includes('--serve') || args.includes('--watch')) return undefined;
  if (command === 'test') return args.includes('--patch') && args.includes('--test') ? 1 : undefined;
  if (command === 'view') return args[0]?.includes('.') === true || args.includes('--impl') ? undefined : 0;
  return ['demo', 'labs', 'new'].includes(command) || args[0] === 'apps' ? 0 : undefined;
}

const typed = new Map(samples.map(({ args }) => [args.join(' '), args]));
const runnable = [...typed].flatMap(([line, args]) => {
  const status = statusOf(args);
  return status === undefined ? [] : [[line, args, status] as const];
});

describe('documents', () => {
  test.each(isFull ? runnable : [])('%s does what its reader expects', async (_, args, status) => {
    const cwd = makeFolder();
    symlinkSync(join(ROOT, 'labs'), join(cwd, 'labs'));
    // A sample test joins the work that the reader already has.
    if (args[0] === 'new' && args.includes('--test')) await lockstep(args.slice(0, 2), { cwd });
    const page = args[0] === 'view' ? ['--out', 'page.html'] : [];
    expect(await lockstep([...args, ...page], { cwd })).toMatchObject({ status });
  });

  test('mention only commands, options, labs, tests and files that exist', async () => {
    expect(samples.length).toBeGreaterThan(50);
    const faults = await Promise.all(samples.map(faultOf));
    expect(faults.filter((fault) => fault !== undefined)).toEqual([]);
  });

  test('give the right points for each part of a lab', async () => {
    for (const { id, parts } of await labs) {
      const said = handoutPoints(join(ROOT, 'labs', id, 'README.md'));
      if (said.size === 0) continue;
      const points = parts.map((part) => [part.id, part.tests.reduce((sum, one) => sum + one.points, 0)]);
      expect([id, ...said]).toEqual([id, ...points]);
    }
  });

  const printed = documents
    .flatMap(printedIn)
    .filter(({ place }) => isFull || SHORT.has(place.split(':')[0] ?? ''));
  test.each(printed.map((one) => [one.place, one] as const))('%s shows the actual output', async (_, one) => {
    const cwd = makeFolder();
    symlinkSync(join(ROOT, 'labs'), join(cwd, 'labs'));
    const { out } = await lockstep(one.args, { cwd });
    const now = shownPart(out);
    if (process.env['UPDATE_DOCS'] === '1') one.update(now);
    else expect(isFull ? now : verdictIn(now)).toBe(isFull ? one.text : verdictIn(one.text));
  });
});
