import { afterAll, expect, test, vi } from 'vitest';
import { fingerprint, type Files } from '@lockstep/handouts/files';
import type { StoredRun } from '@lockstep/handouts/progress';
import type { Workspaces } from '../../src/workspaces/workspaces.ts';
import { closeProfile, Profile } from './profile.ts';

afterAll(closeProfile);

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];

const code = (text: string): Files => ({ 'raft.ts': text });
const textIn = (workspaces: Workspaces): string | undefined => workspaces.head('raft')?.files['raft.ts'];

function runOn(text: string, status: StoredRun['status'], at = 1, test = 'a'): StoredRun {
  return { test, code: fingerprint(code(text)), at, status, seeds: 5, seed: '1' };
}

async function type(workspaces: Workspaces, ...texts: string[]): Promise<void> {
  for (const text of texts) {
    workspaces.save('raft', code(text), 'typing');
    await workspaces.sync();
  }
}

/** History's texts, newest first, each with why it's kept. */
async function historyIn(workspaces: Workspaces): Promise<string[]> {
  const entries = (await workspaces.history('raft')).map(async (entry) => {
    const files = await workspaces.filesOf('raft', entry.code);
    return [files?.['raft.ts'], ...entry.passed, entry.keptFor ?? ''].join(' ').trim();
  });
  return Promise.all(entries);
}

test('typing changes one version, and a new one begins after two minutes', async () => {
  const profile = new Profile();
  const { workspaces } = await profile.open();
  await type(workspaces, 'a', 'ab');
  profile.now += 3 * MINUTE;
  await type(workspaces, 'abc', 'abcd');
  expect(await historyIn(workspaces)).toEqual(['abcd', 'ab']);
});

test('a small edit leaves the version that has just passed', async () => {
  const { workspaces } = await new Profile().open();
  await type(workspaces, 'retry');
  workspaces.addRuns('raft', code('retry'), [runOn('retry', 'pass')], ['2.1']);
  await type(workspaces, 'retr');
  expect(await historyIn(workspaces)).toEqual(['retr', 'retry 2.1']);
});

test('code that was edited while its tests ran is kept as the version that passed', async () => {
  const { workspaces } = await new Profile().open();
  await type(workspaces, 'tested', 'edited');
  workspaces.addRuns('raft', code('tested'), [runOn('tested', 'pass')], ['1']);
  expect(await historyIn(workspaces)).toEqual(['edited', 'tested 1']);
  expect(textIn(workspaces)).toBe('edited');
});

test('deleting a lot at once keeps the previous text', async () => {
  const { workspaces } = await new Profile().open();
  const long = 'x'.repeat(600);
  for (const text of [long, 'y', 'yz']) workspaces.save('raft', code(text), 'typing');
  expect(await historyIn(workspaces)).toEqual(['yz', `${long} deletion`]);
});

test('a paste of the same size keeps the text that it replaces, for good', async () => {
  const { workspaces } = await new Profile().open();
  const [mine, pasted] = ['x'.repeat(600), 'y'.repeat(600)];
  await type(workspaces, mine, pasted);
  expect(await historyIn(workspaces)).toEqual([pasted, `${mine} deletion`]);
});

test('pasting an older copy keeps the one line that it lacks, as a draft', async () => {
  const { workspaces } = await new Profile().open();
  const [copy, mine] = ['start\nend', 'start\nif (term < this.term) return;\nend'];
  await type(workspaces, copy, mine, copy);
  expect(await historyIn(workspaces)).toEqual([copy, mine]);
});

test('indenting many lines, or renaming their file, starts no new version', async () => {
  const { workspaces } = await new Profile().open();
  const lines = Array.from({ length: 100 }, (_, i) => `const line${i} = ${i};`);
  await type(workspaces, lines.join('\n'), lines.join('\n  '));
  workspaces.save('raft', { 'log.ts': lines.join('\n  ') }, 'typing');
  expect(await workspaces.history('raft')).toHaveLength(1);
});

test('old drafts thin out to one an hour and then one a day, and all else stays', async () => {
  const profile = new Profile();
  const { workspaces } = await profile.open();
  await type(workspaces, 'mine');
  workspaces.save('raft', code('ours'), 'ours');
  await type(workspaces, 'passing');
  workspaces.addRuns('raft', code('passing'), [runOn('passing', 'pass')], ['1']);
  await type(workspaces, 'failing');
  workspaces.addRuns('raft', code('failing'), [runOn('failing', 'fail', 2)], []);
  const typeAfter = (ms: number, text: string): Promise<void> => (
    (profile.now += ms),
    type(workspaces, text)
  );
  for (const time of ['0:20', '0:40', '1:00', '1:20', '1:40', '2:00', '2:20'])
    await typeAfter(20 * MINUTE, time);
  const kept = ['failing', 'passing 1', 'mine ours'];
  expect(await historyIn(workspaces)).toEqual(['2:20', '2:00', '1:40', '1:20', '0:40', ...kept]);
  await typeAfter(2 * DAY, 'later');
  expect(await historyIn(workspaces)).toEqual(['later', '2:20', ...kept]);
});

test('two tabs that type by turns push nothing out of History', async () => {
  const profile = new Profile();
  const tabs = [await profile.open(), await profile.open()];
  for (let turn = 0; turn < 10; turn++)
    for (const [i, { workspaces }] of tabs.entries()) {
      await type(workspaces, `${turn}.${i}`);
      await profile.settle();
    }
  expect(await historyIn((await profile.open()).workspaces)).toHaveLength(20);
});

test('of two edits at once, one becomes the code and the other is kept', async () => {
  const profile = new Profile();
  const [a, b] = [(await profile.open()).workspaces, (await profile.open()).workspaces];
  a.save('raft', code('from a'), 'typing');
  profile.now += 1;
  b.save('raft', code('from b'), 'typing');
  await profile.settle();
  expect([textIn(a), textIn(b)]).toEqual(['from b', 'from b']);
  expect(await historyIn(a)).toEqual(['from b', 'from a other-tab']);
});

test('edits and notes count although the clock was set back', async () => {
  const profile = new Profile();
  const first = await profile.open();
  first.workspaces.setNote('language', 'en');
  await type(first.workspaces, 'before');
  profile.now -= HOUR;
  const second = await first.reload();
  second.workspaces.setNote('language', 'zh-CN');
  await type(second.workspaces, 'after');
  const { workspaces } = await second.reload();
  expect([await historyIn(workspaces), workspaces.note('language')]).toEqual([['after', 'before'], 'zh-CN']);
});

test("a tab's results and notes add to the other tab's, and never replace them", async () => {
  const profile = new Profile();
  const [a, b] = [(await profile.open()).workspaces, (await profile.open()).workspaces];
  a.setFields('known/raft', { first: 1, gone: 2 });
  a.addRuns('raft', code(''), [runOn('', 'pass', 1, 'first')], []);
  b.setFields('known/raft', { second: 3 });
  b.addRuns('raft', code(''), [runOn('', 'fail', 2, 'second')], []);
  a.setFields('known/raft', { gone: undefined });
  await profile.settle();
  for (const workspaces of [a, b, (await profile.open()).workspaces]) {
    expect(workspaces.fields('known/raft')).toEqual({ first: 1, second: 3 });
    expect(workspaces.runs('raft').map(({ status }) => status)).toEqual(['pass', 'fail']);
  }
});

test('a restored version gets its own runs back', async () => {
  const { workspaces } = await new Profile().open();
  for (const [at, text] of ['first', 'second'].entries()) {
    await type(workspaces, text);
    workspaces.addRuns('raft', code(text), [runOn(text, 'fail', at)], []);
  }
  await workspaces.sync();
  expect(workspaces.runs('raft')).toEqual([runOn('second', 'fail', 1)]);
  workspaces.save('raft', code('first'), 'restore');
  await workspaces.sync();
  expect(workspaces.runs('raft')).toEqual([runOn('first', 'fail', 0), runOn('second', 'fail', 1)]);
});

test('a tab that closes right after typing loses nothing, and leaves no journal behind', async () => {
  const profile = new Profile();
  const tab = await profile.open();
  tab.workspaces.save('raft', code('last words'), 'typing');
  tab.close();
  expect(textIn((await profile.open()).workspaces)).toBe('last words');
  expect(profile.local.length).toBe(0);
});

test('a tab that is already open catches up with one that has closed right after typing', async () => {
  const profile = new Profile();
  const [closing, { workspaces }] = [await profile.open(), await profile.open()];
  closing.workspaces.save('raft', code('last words'), 'typing');
  closing.close();
  await workspaces.catchUp();
  expect([textIn(workspaces), profile.local.length]).toEqual(['last words', 0]);
});

test('a failed save is reported until it works again, also after a reload, and the edit is still there', async () => {
  const profile = new Profile();
  const first = await profile.open();
  await type(first.workspaces, 'saved');
  profile.setFull(true);
  first.workspaces.save('raft', code('opened'), 'opened');
  await type(first.workspaces, 'unsaved');
  expect([first.workspaces.isSaved(), first.workspaces.hasWorkAtRisk()]).toEqual([false, true]);
  const { workspaces } = await first.reload();
  expect([textIn(workspaces), workspaces.isSaved()]).toEqual(['unsaved', false]);
  expect(await historyIn(workspaces)).toEqual(['unsaved', 'opened', 'saved opened']);
  profile.setFull(false);
  await workspaces.catchUp();
  expect([textIn((await profile.open()).workspaces), workspaces.isSaved()]).toEqual(['unsaved', true]);
});

test("open tabs store all code, runs and notes again, once, if the site's data is deleted", async () => {
  const profile = new Profile();
  const [{ workspaces: first }] = [await profile.open(), await profile.open()];
  await type(first, 'three weeks');
  first.addRuns('raft', code('three weeks'), [runOn('three weeks', 'pass')], ['1']);
  first.save('kv', code('a day'), 'typing');
  first.setNote('language', 'zh-CN');
  await profile.settle();
  await profile.clear();
  await profile.settle();
  const { workspaces } = await profile.open();
  expect([await historyIn(workspaces), workspaces.head('kv')?.files]).toEqual([
    ['three weeks'],
    code('a day'),
  ]);
  expect([workspaces.runs('raft'), workspaces.note('language')]).toEqual([
    [runOn('three weeks', 'pass')],
    'zh-CN',
  ]);
});

test("a tab stores its code again without waiting for the student's next change", async () => {
  const profile = new Profile();
  await type((await profile.open()).workspaces, 'mine');
  await profile.clear();
  const { workspaces } = await profile.open();
  await expect.poll(() => textIn(workspaces)).toBe('mine');
});

test("a tab that can't store its deleted work again says so, and has it after a reload", async () => {
  const profile = new Profile();
  const tab = await profile.open();
  await type(tab.workspaces, 'mine');
  profile.setFull(true);
  await profile.clear();
  await profile.settle();
  expect([tab.workspaces.isSaved(), tab.workspaces.hasWorkAtRisk()]).toEqual([false, true]);
  expect(textIn((await tab.reload()).workspaces)).toBe('mine');
});

test('a change is written again if the data is deleted right after its transaction', async () => {
  const profile = new Profile();
  const { workspaces } = await profile.open();
  const clearing = Promise.withResolvers<void>();
  profile.refusesWrite = () => {
    profile.refusesWrite = () => false;
    clearing.resolve(profile.clear());
    return false;
  };
  await type(workspaces, 'mine');
  await clearing.promise;
  await profile.settle();
  expect(textIn((await profile.open()).workspaces)).toBe('mine');
});

test('the workspaces of an opened download are saved together or not at all', async () => {
  const profile = new Profile();
  const { workspaces } = await profile.open();
  let writes = 0;
  profile.refusesWrite = () => ++writes > 5;
  profile.local.isFull = true;
  const labs = ['kv', 'raft'];
  workspaces.saveAll(
    labs.map((lab) => [lab, code(lab)]),
    'opened',
  );
  await workspaces.sync();
  const other = (await profile.open()).workspaces;
  expect(labs.map((lab) => other.head(lab))).toEqual([undefined, undefined]);
});

test('with blocked storage, the work and its History live in the tab, which says so', async () => {
  const profile = new Profile();
  profile.isBlocked = true;
  const { workspaces } = await profile.open();
  expect([workspaces.isSaved(), workspaces.hasWorkAtRisk()]).toEqual([false, false]);
  await type(workspaces, 'm', 'mine');
  workspaces.addRuns('raft', code('mine'), [runOn('mine', 'pass')], ['1']);
  workspaces.save('raft', code('ours'), 'ours');
  expect(await historyIn(workspaces)).toEqual(['ours', 'mine 1 ours']);
  expect([workspaces.runs('raft').length, workspaces.hasWorkAtRisk()]).toEqual([1, true]);
});

test('courses on one host have their own work and notes, even if one is inside the other', async () => {
  const profile = new Profile();
  const paths = ['/', '/2026/', '/2026/spring/', '/2027/'];
  for (const path of paths) {
    const tab = await profile.open(`http://localhost${path}`);
    tab.workspaces.save('raft', code(path), 'typing');
    tab.workspaces.setNote('place', path);
    tab.close();
  }
  for (const path of paths) {
    const { workspaces } = await profile.open(`http://localhost${path}index.html?lang=en#/lab/raft`);
    expect([await historyIn(workspaces), workspaces.note('place')]).toEqual([[path], path]);
  }
});

test('opening a lab and typing read no more records with 100 tested versions than with one', async () => {
  const recordsReadWith = async (count: number): Promise<number> => {
    const profile = new Profile();
    const first = await profile.open();
    for (let i = 0; i < count; i++) {
      first.workspaces.save('raft', code(`${i}`), 'typing');
      first.workspaces.addRuns('raft', code(`${i}`), [runOn(`${i}`, 'pass', i)], ['1']);
    }
    expect(await first.workspaces.history('raft')).toHaveLength(count);
    const reads = [IDBObjectStore, IDBIndex].flatMap(({ prototype }) =>
      (['get', 'getAll', 'getAllKeys'] as const).map((method) => vi.spyOn(prototype, method)),
    );
    await type((await first.reload()).workspaces, 'a', 'ab');
    const results = reads.flatMap(({ mock }) =>
      mock.results.map(({ value }) => (value as IDBRequest<unknown>).result),
    );
    vi.restoreAllMocks();
    return results.flat().length;
  };
  expect(await recordsReadWith(100)).toBe(await recordsReadWith(1));
});

test("a solution keeps its runs and its passed steps when the student's own tests change", async () => {
  const profile = new Profile();
  const { workspaces } = await profile.open();
  for (const [at, text] of ['first', 'second'].entries()) {
    await type(workspaces, text);
    workspaces.addRuns('raft', code(text), [runOn(text, 'pass', at)], ['1']);
  }
  workspaces.save('raft', { ...code('first'), 'tests/mine.lockstep.ts': '' }, 'restore');
  await workspaces.sync();
  expect((await profile.open()).workspaces.runs('raft')).toContainEqual(runOn('first', 'pass', 0));
  expect((await historyIn(workspaces))[0]).toBe('first 1');
});
