import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** A run that fails within a second of virtual time. */
const TEST = 'raft/E/vote-reply';
const BUG = join(ROOT, 'labs/raft/bugs/vote-not-persisted.json');
const FILE = '.lockstep/failures/raft-E-vote-reply-1.json';

let message = '';
let recorded = '';
let page = '';

beforeAll(async () => {
  const cwd = makeFolder();
  message = (await lockstep(['test', 'raft', '--patch', BUG, '--test', TEST, '--seed', '1'], { cwd })).out;
  recorded = readFileSync(join(cwd, FILE), 'utf8');
  page = readFileSync(join(cwd, FILE.replace('.json', '.html')), 'utf8');
});

test('a failure is listed starting from its cause, along with its page', () => {
  expect(message).toContain('n2 voted for both n3 and n1 in term 3.');
  expect(message).toMatch(/ms {2}n2 voted for n3 in term 3[^]*n2 crashed[^]*ms {2}n2 voted for n1 in term 3/);
  expect(message).toContain(FILE.replace('.json', '.html'));
  expect(page).toContain('<!doctype html>');
});

test('view replays a failure and writes its page to the given path', async () => {
  const cwd = makeFolder({ [FILE]: recorded });
  const { status, out } = await lockstep(['view', FILE, '--out', 'page.html'], { cwd });
  expect(out).toMatch(/the same as when it was recorded\.\nWrote the page to page\.html\n$/);
  expect(existsSync(join(cwd, 'page.html'))).toBe(true);
  expect(status).toBe(0);
});

test('view opens a failure whose folder is gone, unless it was asked to run that code', async () => {
  const moved = { ...(JSON.parse(recorded) as object), source: { kind: 'folder', path: 'gone' } };
  const cwd = makeFolder({ [FILE]: JSON.stringify(moved) });
  const { status, out } = await lockstep(['view', FILE, '--out', 'page.html'], { cwd });
  expect(out).toContain('The page shows the stored record');
  expect([status, existsSync(join(cwd, 'page.html'))]).toEqual([0, true]);
  expect((await lockstep(['view', FILE, '--impl', 'gone'], { cwd })).status).toBe(2);
});

test('a served run can be changed by anyone with its address, and saved as a failure file', async () => {
  const cwd = makeFolder({ [FILE]: recorded });
  const ask = async (address: string, overrides: object): Promise<string> => {
    const { origin, searchParams } = new URL(address);
    expect((await fetch(origin)).status).toBe(403);
    expect((await fetch(`${origin}/run`, { method: 'POST', body: '{}' })).status).toBe(403);
    const post = (path: string): Promise<Response> =>
      fetch(origin + path, {
        method: 'POST',
        headers: { 'x-token': searchParams.get('token') ?? '' },
        body: JSON.stringify({ overrides }),
      });
    const { run } = (await (await post('/run')).json()) as { run: { texts: string[] } };
    expect(run.texts).toContain('crash (added by you)');
    return ((await (await post('/save')).json()) as { file: string }).file;
  };
  let saved: Promise<string> | undefined;
  await lockstep(['view', FILE, '--serve'], {
    cwd,
    onOutput: (text, interrupt) => {
      const [address] = /http:\S+(?=\n)/.exec(text) ?? [];
      if (address === undefined || saved !== undefined) return;
      saved = ask(address, { 'crash:n1:100000': 50 });
      saved.finally(() => interrupt()).catch(() => undefined);
    },
  });
  const again = await lockstep(['replay', (await saved) ?? ''], { cwd });
  expect(again.out).toContain('the same as when it was recorded');
});

test('the code that failed can be replayed after its folder has changed or been deleted', async () => {
  const work = 'work/raft/raft.ts';
  const broken = `export default (): never => { throw new Error('first version'); };`;
  const cwd = makeFolder({ [work]: broken });
  await lockstep(
    ['test', 'raft', '--impl', 'work/raft', '--test', 'raft/A/initial-election', '--seed', '1'],
    { cwd },
  );
  rmSync(join(cwd, work));
  const file = '.lockstep/failures/raft-A-initial-election-1.json';
  const { out, err } = await lockstep(['replay', file, '--recorded'], { cwd });
  expect(out + err).toContain('first version');
  expect(out).toContain('the same as when it was recorded');
  rmSync(join(cwd, '.lockstep/failures/code'), { recursive: true });
  const without = await lockstep(['replay', file, '--recorded'], { cwd });
  expect(without.err).toContain("isn't saved next to");
  expect([without.status, without.out]).toEqual([4, expect.stringMatching(/first version.*stored record/s)]);
});
