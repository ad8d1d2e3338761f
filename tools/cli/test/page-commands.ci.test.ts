import { linkTo, SHARED_RUN_VERSION, type SharedRun } from '@lockstep/site/shared-run';
import { parseFailure } from '@lockstep/test-harness/trace';
import { viewOfFile } from '@lockstep/viewer/view-of';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { expectCommandsToLeadBack, readPage, viewPage, whileServed, wordsOf } from './pages.ts';
import { lockstep, makeFolder } from './run-cli.ts';

const TEST = 'kv/A/unreliable';
const FILE = '.lockstep/failures/kv-A-unreliable-1.json';
const [CRASH, DELAY] = [{ 'crash:c5:1000': 5 }, { 'delay:c1>n1#1': 3 }];

const OWN_TEST = `import { expect, test } from '@lockstep/lab-kv/test';
test('mine', { servers: 1, settings: { isAlone: true } }, async (cluster) => {
  await cluster.clerk().put('x', '2');
  expect((await cluster.clerk().get('x')).value).toBe('3');
});`;

/** A correct single server, and one that doesn't recognize duplicates. Both leave the lock unwritten. */
let right: Record<string, string> = {};
let wrong: Record<string, string> = {};

beforeAll(async () => {
  const cwd = makeFolder();
  await lockstep(['new', 'kv', '.', '--step', '4'], { cwd });
  const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
  right = Object.fromEntries(['kv.ts', 'rpc.ts', 'store.ts'].map((name) => [name, read(name)]));
  wrong = { ...right, 'store.ts': read('store.ts').replace('=== sequence', '=== sequence + 1') };
});

/** Returns a folder with the wrong store in `kv`, after these tests have failed there. */
async function afterFailing(tests = TEST): Promise<string> {
  const cwd = makeFolder(
    Object.fromEntries(Object.entries(wrong).map(([name, text]) => [`kv/${name}`, text])),
  );
  await lockstep(['test', 'kv', '--impl', 'kv', '--test', tests, '--seed', '1'], { cwd });
  return cwd;
}

function fix(cwd: string): void {
  writeFileSync(join(cwd, 'kv/store.ts'), right['store.ts'] ?? '');
}

function shared(run: Partial<SharedRun>): SharedRun {
  return { version: SHARED_RUN_VERSION, lab: 'kv', test: TEST, seed: '1', ...run };
}

describe("a page's commands lead to its run", () => {
  test('for a failure, even after the code has changed, and for the new run of that code', async () => {
    const cwd = await afterFailing();
    const [saved, viewed] = [readPage(join(cwd, FILE.replace('json', 'html'))), await viewPage(cwd, FILE)];
    fix(cwd);
    const fixed = await viewPage(cwd, FILE);
    expect(fixed.failure).toBeUndefined();
    expect(viewed.commands).toEqual(saved.commands.slice(1));
    for (const page of [saved, fixed, await viewPage(cwd, FILE, '--reference')])
      await expectCommandsToLeadBack(cwd, page);
  });

  test("for a test's id, whether it passes or fails", async () => {
    const cwd = await afterFailing();
    const failing = await viewPage(cwd, TEST, '--impl', 'kv', '--seed', '2');
    const passing = await viewPage(cwd, TEST, '--seed', '3');
    expect([failing, passing].map(({ failure }) => failure !== undefined)).toEqual([true, false]);
    for (const page of [failing, passing]) await expectCommandsToLeadBack(cwd, page);
  });

  test('after a "what if", and each saved one keeps its own file', async () => {
    const cwd = await afterFailing();
    const original = readFileSync(join(cwd, FILE), 'utf8');
    const tried = await whileServed(cwd, [FILE], async (served) => [
      { page: await served.run(DELAY), saved: await served.save(DELAY) },
      { page: await served.run({ ...DELAY, ...CRASH }), saved: await served.save({ ...DELAY, ...CRASH }) },
    ]);
    expect(
      new Set([parseFailure(original), ...tried.map(({ page }) => page)].map((run) => run.traceHash)).size,
    ).toBe(3);
    fix(cwd);
    for (const { page, saved } of tried) {
      await expectCommandsToLeadBack(cwd, page);
      const { out } = await lockstep(wordsOf(saved.command), { cwd });
      expect(out).toContain(`${page.traceHash}, the same as when it was recorded`);
    }
    expect(readFileSync(join(cwd, FILE), 'utf8')).toBe(original);
  });

  test('after a "what if" that passes', async () => {
    const cwd = makeFolder();
    const page = await whileServed(cwd, [TEST], (served) => served.run(DELAY));
    expect(page).toMatchObject({ overrides: DELAY, commands: [{ name: 'Replay it' }] });
    await expectCommandsToLeadBack(cwd, page);
  });

  test('for a failure that the test command left unexplained, on the site', async () => {
    const cwd = await afterFailing(`kv/A/lost-reply,${TEST}`);
    const page = viewOfFile(parseFailure(readFileSync(join(cwd, FILE), 'utf8')));
    expect(page).toMatchObject({ trace: [], notes: [expect.stringContaining('run the command below')] });
    fix(cwd);
    await expectCommandsToLeadBack(cwd, page);
  });

  test.each([
    ['a failure with a "what if"', () => shared({ files: wrong, overrides: DELAY }), true],
    ['a passing run of our code', () => shared({}), false],
    [
      'an own test',
      () => shared({ test: 'kv/T/mine', files: { ...right, 'tests/a.lockstep.ts': OWN_TEST } }),
      true,
    ],
  ])('for %s that was shared as a file or a link', async (_, make, fails) => {
    const cwd = makeFolder({ 'downloaded.run.json': JSON.stringify(make()) });
    const page = await viewPage(cwd, 'downloaded.run.json', '--trust');
    expect([page.failure !== undefined, page.overrides]).toEqual([fails, make().overrides ?? {}]);
    const link = linkTo('https://example.org/', { ...make(), traceHash: page.traceHash });
    const { out } = await lockstep(['replay', `(${link}).`], { cwd });
    expect(out).toContain(`${page.traceHash}, the same as in the browser`);
    await expectCommandsToLeadBack(cwd, await viewPage(cwd, link));
    if (!fails) return;
    const [, next = ''] = /Shrink it (.*) --shrink/.exec(out) ?? [];
    expect((await lockstep(wordsOf(next), { cwd })).out).toContain(
      `${page.traceHash}, the same as when it was`,
    );
  });
});

test("a sender's own test runs only once the user trusts that very code", async () => {
  const runOf = (text: string) =>
    JSON.stringify(shared({ test: 'kv/T/mine', files: { ...right, 'a.lockstep.ts': text } }));
  const cwd = makeFolder({ 'first.json': runOf(OWN_TEST), 'second.json': runOf(`${OWN_TEST}\n`) });
  const refusal = { status: 2, err: expect.stringContaining('--trust') };
  expect(await lockstep(['replay', 'first.json'], { cwd })).toMatchObject(refusal);
  expect(await lockstep(['replay', 'first.json', '--trust'], { cwd })).toMatchObject({ status: 1 });
  expect(await lockstep(['view', 'second.json'], { cwd })).toMatchObject(refusal);
});

test.each(['node:os', '../../../notes.json'])("a shared test can't import %s", async (name) => {
  const files = { ...right, 'a.lockstep.ts': `import '${name}';\n${OWN_TEST}` };
  const run = JSON.stringify(shared({ test: 'kv/T/mine', files }));
  const cwd = makeFolder({ 'run.json': run, 'notes.json': '{}' });
  const { status, err } = await lockstep(['replay', 'run.json'], { cwd });
  expect([status, err]).toEqual([2, expect.stringContaining(`imports "${name}"`)]);
});

describe("the page of a store that doesn't recognize duplicates", () => {
  test('opens with the lost write, and not with the unwritten lock', async () => {
    const cwd = await afterFailing('kv/A/worlds');
    const { failure } = readPage(join(cwd, '.lockstep/failures/kv-A-worlds-1.html'));
    expect(failure?.report.summary).toMatch(/append #\d+ had no effect/);
    expect(failure?.mistake).toBeUndefined();
  });

  test('opens at the second execution of a write, and shows where the value has it twice', async () => {
    const { failure, trace, film } = readPage(join(await afterFailing(), FILE.replace('json', 'html')));
    const [, write = ''] = /append (#\d+) took effect twice/.exec(failure?.report.summary ?? '') ?? [];
    const second = failure?.report.rows.findLast(({ text }) => text.includes(`received append ${write}`));
    expect(trace.find(({ sequence }) => sequence === failure?.event)?.atUs).toBe(
      Math.round((second?.atMs ?? 0) * 1000),
    );
    const picture = JSON.stringify(film);
    expect(picture).toMatch(new RegExp(`answered [^,]*${write}${write}`));
    expect(picture).toMatch(new RegExp(`k0 → [^,]*${write}${write}`));
    expect(picture).not.toContain('stale answer');
  });
});
