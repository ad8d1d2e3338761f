import type { Step } from '@lockstep/handouts/steps';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { displayWidth } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findStop, stopFolder } from '../src/labs/documents.ts';
import { findHandout, readSteps } from '../src/labs/handout-order.ts';
import { designBlocks, hintsOf, printHint, printSteps } from '../src/labs/step-text.ts';
import { localizerFor } from '../src/language/translate.ts';
import { fitSample } from '../src/terminal/code-sample.ts';
import { fitted } from '../src/terminal/fitted.ts';
import { plainBlocks } from '../src/terminal/markdown.ts';
import { ownCommand } from '../src/terminal/shell.ts';
import { commandsIn, lockstep, makeFolder, quietIo } from './run-cli.ts';

const LABS = await discoverLabs();
const COLUMNS = 80;
const FOLD = /<details>.*?<\/summary>([^]*?)<\/details>/g;
const MARKUP = /<!--|-->|<\/?(?:details|summary)|\*\*|\]\(|^\s*(?:\||#+ )|&\w+;|\u00a0|\\u\w{4}/m;

const lettersOf = (text: string): string => text.replace(/[^\p{L}\p{N}]/gu, '');

/** Lists the longer runs of plain words in a text, which must look the same in any layout. */
function phrasesOf(markdown: string): string[] {
  return markdown
    .replace(/<!--[^]*?-->|\]\([^)]*\)|^\|.*|npx lockstep| \/\/ /gm, '\n')
    .split('\n')
    .map(lettersOf)
    .filter((phrase) => displayWidth(phrase) >= 30);
}

function visiblePart({ text }: Step): string {
  return text.split('<!-- when done -->')[0]?.replace(FOLD, '') ?? '';
}

describe.each(['en', 'zh-CN'] as const)('at 80 columns, in %s', (language) => {
  test.each(LABS.map((lab) => [lab.id, lab] as const))('each step of %s reads as plain text', (_, lab) => {
    const handout = readFileSync(findHandout(lab, language) ?? '', 'utf8');
    const others = handout.match(/^```[^]*?^```/gm)?.filter((code) => !code.startsWith('```ts'));
    const samples = new Set(others?.flatMap((code) => code.split(/\n\s*/)));
    // Samples of output, commands and paths stay whole, so that they can be copied.
    const isProse = (line: string): boolean =>
      !samples.has(line.trim()) &&
      !line.includes(ownCommand()) &&
      !/^\s*（?[!-~]+[，。；：、）]*$/.test(line);
    const steps = readSteps(lab, language);
    expect(steps.length).toBeGreaterThan(2);
    for (const step of steps) {
      const quiet = quietIo(COLUMNS);
      const io = { ...quiet.io, ...localizerFor(language) };
      printSteps(io, lab, [step], findStop(io, stopFolder(lab), step.id));
      const [shown, visible] = [lettersOf(quiet.said.join('')), lettersOf(visiblePart(step))];
      const hidden = [...step.text.matchAll(FOLD)].flatMap(([, text = '']) => phrasesOf(text));
      expect(hidden.filter((one) => shown.includes(one) && !visible.includes(one))).toEqual([]);
      expect(phrasesOf(visiblePart(step)).filter((one) => !shown.includes(one))).toEqual([]);
      for (const [i, hint] of hintsOf(io, lab, step).entries()) printHint(io, lab, hint, i + 1);
      // The last block names a file of the library.
      for (const block of designBlocks(io, lab, step).slice(0, -1)) io.out(block);
      const prose = quiet.said.filter(isProse);
      expect(prose.filter((line) => displayWidth(line) > COLUMNS)).toEqual([]);
      expect(prose.filter((line) => MARKUP.test(line.replace(/`[^`]*`|\/\*\*/g, '')))).toEqual([]);
    }
  });
});

const run = (command: string) => lockstep(command.split(' '), { cwd: makeFolder() });
const QUESTION = /What must it learn/;
const ANSWER = /Compare the last terms/;

test("a stop's text comes before its step, when the stop begins and when it's read again", async () => {
  for (const command of ['new raft short/raft --step 5b', 'labs raft --step 5b --stop']) {
    const { out } = await run(command);
    expect(out).toMatch(/Open `requestVote`.*Step 5b: .*Question:/s);
    expect(out).not.toMatch(/new raft short|README\.md:\d/);
  }
});

test('a new folder begins with the first step, and the only command is for that folder', async () => {
  const { out } = await run('new kv mine');
  expect(out).toMatch(/First steps.*Step 0\.1: .*Paste this/s);
  expect(out.match(/--impl .*/g)).toEqual(['--impl mine --watch --advance']);
});

test("a part's first step comes with the sections that lead up to it", async () => {
  expect((await run('labs raft --step 1')).out).toMatch(/\nThe simulated world\n.*\nPart A: .*\nStep 1: /s);
  expect((await run('labs raft --step 2')).out).toMatch(/^Step 2: /);
});

test.each([
  ['call(first, second, third);', 'call(first, second,\n  third);'],
  ['go(); // the reason is long', '// the reason is\n// long\ngo();'],
  ['/** The reason is long. */', '/**\n * The reason is\n * long.\n */'],
  ["return 'one, two // three';", "return 'one, two // three';"],
])('the sample %s is broken only where it keeps its meaning', (code, expected) => {
  expect(fitSample(code, 19)).toBe(expected);
});

test('a sample after a list is set off from the last item', () => {
  const blocks = plainBlocks(quietIo(COLUMNS).io, '- An item.\n\n```ts\ngo();\n```', '');
  expect(blocks).toEqual(['- An item.', '```\n  go();\n```']);
});

test("a step ends with the command that tests it, in the learner's folder", async () => {
  const cwd = makeFolder({
    'short/raft/raft.ts': '',
    'work/raft/raft.ts': '',
    'work/raft-step-3/raft.ts': '',
  });
  const read = async (step: string) => (await lockstep(`labs raft --step ${step}`.split(' '), { cwd })).out;
  expect(await read('5b --stop')).toContain('test raft --impl short/raft --step 5b');
  expect(await read('5b')).toContain('test raft --impl work/raft --step 5b');
  expect(await read('3')).toContain('test raft --impl work/raft-step-3 --step 3');
  expect((await run('labs raft --step 3')).out).toContain('test raft --impl FOLDER --step 3');
});

test.each([
  ['raft', '5', '5a, 5b. This is only 5a.', '5b'],
  ['dynamo', '10', '10a, 10b. This is only 10a.', '10b'],
])(
  '`labs %s --step %s` says that the step is split, and ends with its next piece',
  async (lab, step, note, next) => {
    const { out, err } = await run(`labs ${lab} --step ${step}`);
    expect(err).toBe(`Step ${step} is split into ${note}\n`);
    expect(out.trimEnd().split('\n').at(-1)).toContain(`labs ${lab} --step ${next}`);
    expect((await run(`mistakes ${lab} --step ${step}`)).err).toBe(err);
    expect((await run(`labs ${lab} --step ${step}a`)).err).toBe('');
  },
);

test('hints come one at a time, and no number leads to the answer', async () => {
  expect((await run('labs raft --step 0.2')).out).toMatch(/Hint 3: .*\n.* --step 0\.2 --hint 1/);
  const { out } = await run('labs raft --step 0.2 --hint 2');
  expect(out.match(/Hint \d|--hint \d/g)).toEqual(['Hint 2', '--hint 3']);
  expect((await run('labs raft --step 3 --hint 2')).err).toContain('The last hint of step 3 is number 1.');
  expect((await run('labs raft --step 12 --hint 1')).out).toMatch(/^Step 12 has no hints\./);
});

test("a question's folder doesn't advance to the next step, but a folder for the whole lab does", async () => {
  const begin = async (folder: string): Promise<string> =>
    (await lockstep(['new', 'raft', folder, '--step', '5b'], { cwd: makeFolder() })).out;
  expect(await begin('work/raft-step-5b')).toMatch(/--step 5b --watch\n?$/);
  expect(await begin('work/raft')).toMatch(/work\/raft --watch --advance\n?$/);
});

test('a step names the files that the learner has, and the entry in place of the others', async () => {
  const cwd = makeFolder({ 'work/raft/raft.ts': '', 'work/raft/rpc.ts': '' });
  const read = async (step: string) => (await lockstep(`labs raft --step ${step}`.split(' '), { cwd })).out;
  expect(await read('5b')).toContain('Write your code in work/raft/raft.ts and work/raft/rpc.ts.');
  expect(await read('7b')).toContain('Write your code in work/raft/raft.ts.');
});

test('only a step with a question says to answer before a report does', async () => {
  expect((await run('labs raft --step 5b')).out).toMatch(/Question:.*Answer the question before you save/s);
  expect((await run('labs raft --step 2')).out).not.toContain('Answer the question');
});

test('a message is wrapped for a terminal or for COLUMNS, and stays one line in a pipe', () => {
  const [{ io }, message] = [quietIo(12), 'A test passed before.'];
  expect(fitted({ ...io, isTerminal: true }, message)).toBe('A test\npassed\nbefore.');
  expect(fitted({ ...io, hasAskedForColumns: true }, message)).toBe('A test\npassed\nbefore.');
  expect(fitted(io, message)).toBe(message);
});

test('a link whose label is a path prints only the place where the file is', () => {
  const print = (markdown: string) => plainBlocks(quietIo().io, markdown, 'labs/raft/README.md');
  const place = join('work', 'raft', 'api', 'raft.ts');
  expect(print('[libs/api/raft.ts](../../work/raft/api/raft.ts)')).toEqual([place]);
  expect(print('[The API](../../work/raft/api/raft.ts)')).toEqual([`The API (${place})`]);
});

describe.each(['en', 'zh-CN'])('in %s', (language) => {
  test.each([
    ['solution raft --step 5b', 'solution raft --step 5b --yes'],
    ['solution raft --step 5b --yes', 'new raft --step 6'],
    ['labs dynamo --step 99', undefined],
    ['new raft begun --step 5b', 'new raft FOLDER --step 5b'],
  ])('the messages of `%s` fit 80 columns, and keep a command whole', async (command, suggested) => {
    const options = { cwd: makeFolder({ 'begun/raft.ts': '' }), env: { COLUMNS: String(COLUMNS) } };
    const { err } = await lockstep([...command.split(' '), '--lang', language], options);
    const prose = err.split('\n').filter((line) => !/^ {2}node |raft\S+\.ts:\d/.test(line));
    expect(err.trimEnd()).toContain('\n');
    expect(prose.filter((line) => displayWidth(line) > COLUMNS)).toEqual([]);
    if (suggested !== undefined) expect(commandsIn(err).at(-1)?.join(' ')).toContain(suggested);
  });
});

test('only a step with an answer says when that appears', async () => {
  expect((await run('labs raft --step 3')).out).toMatch(/read "One design".*Once these tests pass, you see/s);
  expect((await run('labs raft --step 6')).out).not.toContain('One design');
});

test('only `solution --yes` prints the answer, beside its diff', async () => {
  const words = async (command: string): Promise<string> => {
    const { out, err } = await run(command);
    return `${out}${err}`.replace(/\s+/g, ' ');
  };
  expect(await words('labs raft --step 5b')).toMatch(QUESTION);
  expect(await words('labs raft --step 5b')).not.toMatch(ANSWER);
  expect(await words('solution raft --step 5b')).not.toMatch(ANSWER);
  const { out, err } = await run('solution raft --step 5b --yes');
  expect(err.replace(/\s+/g, ' ')).toMatch(ANSWER);
  expect(out).not.toContain('One design');
});

test.each([
  ['labs raft --hint 1', 'Name a step with --step.'],
  ['labs raft --step 6 --stop', 'no stop at step 6'],
  ['labs raft --step 99', 'has no step "99"'],
])('`%s` is refused', async (command, message) => {
  expect((await run(command)).err).toContain(message);
});
