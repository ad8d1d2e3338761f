import { afterAll, describe, expect, test } from 'vitest';
import { fingerprint, type Files } from '@lockstep/handouts/files';
import { progressOf, type Plan } from '@lockstep/handouts/progress';
import type { LabContent } from '../../src/formats.ts';
import type { ContentOf } from '../../src/migrations/old-record.ts';
import { isVersion, type OldVersion } from '../../src/migrations/versions.ts';
import { migrateWebStorage } from '../../src/migrations/web-storage.ts';
import SAVED_BY_1_9_0 from '../samples/storage-1.9.0.json' with { type: 'json' };
import WITHOUT_REPORTS from '../samples/storage-56dda278.json' with { type: 'json' };
import WITH_WHOLE_STEP from '../samples/storage-663d50af.json' with { type: 'json' };
import OF_THE_HOST from '../samples/storage-6d09c285.json' with { type: 'json' };
import WITH_SPLIT_STEP from '../samples/storage-f9bf7f42.json' with { type: 'json' };
import { ADDRESS, FakeStorage, closeProfile, Profile, type FakeTab } from './profile.ts';

afterAll(closeProfile);

const PREFIX = 'lockstep/2/%2Fcourse%2F2027%2F/';
type Saved = Readonly<Record<string, string>>;

/** A few steps of each lab. The browser tests open the samples on the real handouts. */
const STEPS: Readonly<Record<string, Plan['steps']>> = {
  raft: [
    { id: '0.1', part: '0', tests: ['raft/0/one-server'] },
    { id: '0.2', part: '0', tests: ['raft/0/three-servers'] },
    { id: '1', part: 'A', tests: ['raft/A/initial-election'] },
    { id: '4', part: 'B', tests: ['raft/B/agreement'] },
  ],
  'primary-backup': [
    { id: '2.1', part: 'A', tests: ['primary-backup/A/log-sent'] },
    { id: '8a', part: 'B', tests: ['primary-backup/B/unheard'] },
    { id: '8b', part: 'B', tests: ['primary-backup/B/writes'] },
    { id: '8c', part: 'B', tests: ['primary-backup/B/output-rule'] },
  ],
};

const contentOf: ContentOf = async (lab) =>
  ({ pages: (STEPS[lab] ?? []).map((step) => ({ step })) }) as unknown as LabContent;

function migrate({ workspaces, storages }: FakeTab, load = contentOf, address = ADDRESS): Promise<void> {
  return migrateWebStorage(workspaces, storages, address, load);
}

async function visit(profile: Profile, load = contentOf): Promise<FakeTab> {
  const tab = await profile.open();
  await migrate(tab, load);
  return tab;
}

function ticksIn({ workspaces }: FakeTab, lab: string): readonly string[] {
  const plan = { steps: STEPS[lab] ?? [], parts: [] };
  return progressOf(plan, workspaces.runs(lab), { code: workspaces.head(lab)?.code ?? '' }).done.steps;
}

async function filesInHistory({ workspaces }: FakeTab, lab: string): Promise<(Files | undefined)[]> {
  return Promise.all((await workspaces.history(lab)).map(({ code }) => workspaces.filesOf(lab, code)));
}

function versionsIn(saved: Saved): OldVersion[] {
  const values = Object.values(saved).map((text): unknown => JSON.parse(text));
  return values.filter(isVersion).sort((a, b) => b.at - a.at);
}

/** Checks that a tab shows each version once, the newest as its code, and each result once. */
async function expectWhole(
  tab: FakeTab,
  saved: Saved,
  ticks: Readonly<Record<string, string[]>>,
): Promise<void> {
  for (const [lab, steps] of Object.entries(ticks)) {
    const files = versionsIn(saved).flatMap((version) => (version.lab === lab ? [version.files] : []));
    expect(tab.workspaces.head(lab)?.files).toEqual(files[0]);
    expect(await filesInHistory(tab, lab)).toEqual(files);
    expect(ticksIn(tab, lab)).toEqual(steps);
    const results = JSON.parse(saved[`${PREFIX}note/results/${lab}`] ?? '{}') as object;
    const tests = tab.workspaces.runs(lab).flatMap((run) => (run.ticks ? [] : run.test));
    expect(tests.sort()).toEqual(Object.keys(results).sort());
    expect(tab.workspaces.note(`place/${lab}`)).toEqual(
      JSON.parse(saved[`${PREFIX}note/place/${lab}`] ?? '0') || undefined,
    );
  }
}

describe.each<[string, Saved, Record<string, string[]>]>([
  ['1.9.0', SAVED_BY_1_9_0, { raft: ['0.1', '0.2', '1'] }],
  ['f9bf7f42', WITH_SPLIT_STEP, { 'primary-backup': ['2.1'] }],
  ['56dda278', WITHOUT_REPORTS, { 'primary-backup': ['8a', '8b'] }],
  ['663d50af', WITH_WHOLE_STEP, { raft: ['0.1'], 'primary-backup': ['8a', '8b', '8c'] }],
  ['6d09c285', OF_THE_HOST, { raft: ['0.1', '0.2', '1'], kv: [] }],
])('the work that %s saved', (site, saved, ticks) => {
  const ofTheHost = Object.entries(saved).filter(([key]) => key.startsWith('lockstep/1/'));

  test('appears whole, also in two tabs that start at once, and only the keys of the host stay', async () => {
    const profile = new Profile(saved);
    const tabs = await Promise.all([visit(profile), visit(profile)]);
    await profile.settle();
    for (const tab of [...tabs, await visit(profile)]) await expectWhole(tab, saved, ticks);
    expect([...profile.local.items]).toEqual(ofTheHost);
  });

  // Each write takes a visit of its own.
  const tags = site === '1.9.0' ? 'ci' : 'full';
  test('appears whole if the tab closes at any write of the migration', { tags }, async () => {
    for (let last = 1, isInterrupted = true; isInterrupted; last++) {
      const profile = new Profile(saved);
      const tab = await profile.open();
      let writes = 0;
      profile.refusesWrite = () => ++writes >= last;
      profile.local.onRemove = () => {
        if (++writes >= last) throw new Error('The tab has closed.');
      };
      await migrate(tab).catch(() => undefined);
      tab.close();
      isInterrupted = writes >= last;
      profile.setFull(false);
      profile.local.onRemove = () => undefined;
      await expectWhole(await visit(profile), saved, ticks);
      expect([...profile.local.items]).toEqual(ofTheHost);
    }
  });

  test('appears whole and stays where it is while the database is full', async () => {
    const profile = new Profile(saved);
    profile.setFull(true);
    const tab = await visit(profile);
    await expectWhole(tab, saved, ticks);
    expect([tab.workspaces.isSaved(), Object.fromEntries(profile.local.items)]).toEqual([false, saved]);
  });
});

function saveAsOldSite(storage: FakeStorage, items: Readonly<Record<string, unknown>>): void {
  for (const [key, value] of Object.entries(items)) storage.setItem(PREFIX + key, JSON.stringify(value));
}

const oldVersion = (text: string, at: number, lab = 'raft'): OldVersion => ({
  id: '1-2',
  lab,
  at,
  files: { 'raft.ts': text },
  passed: [],
});

test("1.9.0's own test, passing version, failure, panes and solved challenge are all there", async () => {
  const { workspaces } = await visit(new Profile(SAVED_BY_1_9_0));
  expect(workspaces.head('raft')?.files['mine.lockstep.ts']).toContain('there are three servers');
  expect((await workspaces.history('raft')).at(-1)?.passed).toEqual(['0.1', '0.2']);
  expect(workspaces.runs('raft').find(({ test }) => test === 'raft/A/re-election')).toMatchObject({
    status: 'fail',
    failure: { report: { isComplete: true } },
  });
  expect(workspaces.fields('panes/raft')).toMatchObject({ side: 'run', page: 'step-2' });
  expect(workspaces.note('challenge/raft/two-leaders')).toBe(true);
});

test('what had room only in the session of a tab is migrated too, with its known failures', async () => {
  const profile = new Profile();
  const session = new FakeStorage();
  saveAsOldSite(profile.local, { '1-2': { ...oldVersion('older', 1), isKept: true } });
  saveAsOldSite(session, { '1-2': oldVersion('newer', 2), 'note/known/raft/own': { a: { seed: '77' } } });
  const tab = await profile.open(ADDRESS, session);
  await migrate(tab);
  expect(await filesInHistory(tab, 'raft')).toEqual([{ 'raft.ts': 'newer' }, { 'raft.ts': 'older' }]);
  expect((await tab.workspaces.history('raft'))[1]?.keptFor).toBe('ours');
  expect([tab.workspaces.fields('known/raft/own'), session.length]).toEqual([{ a: { seed: '77' } }, 0]);
});

test('a result on code with own tests is still about that code', async () => {
  const profile = new Profile();
  const files = { 'raft.ts': 'mine', 'tests/mine.lockstep.ts': 'test' };
  const result = { code: '54-179336335', status: 'pass', seeds: 5, seed: '1' };
  saveAsOldSite(profile.local, {
    '1-2': { ...oldVersion('mine', 1), files },
    'note/results/raft': { 'raft/0/one-server': result },
  });
  const tab = await profile.open();
  await migrate(tab);
  expect(tab.workspaces.runs('raft').map(({ code }) => code)).toEqual([tab.workspaces.head('raft')?.code]);
});

test('an old tab that goes on saving loses nothing, and takes nothing from the new one', async () => {
  const profile = new Profile();
  const failed = { code: fingerprint({ 'raft.ts': 'first' }), status: 'fail', seeds: 5, seed: '1' };
  const results = { 'raft/0/one-server': failed };
  saveAsOldSite(profile.local, {
    '1-2': oldVersion('first', 1),
    'note/results/raft': results,
    'note/language': 'en',
  });
  const tab = await profile.open();
  const migrating = migrate(tab);
  saveAsOldSite(profile.local, { '1-2': oldVersion('during', 2) });
  await migrating;
  const files = { 'raft.ts': 'new' };
  tab.workspaces.save('raft', files, 'typing');
  const passed = { ...failed, test: 'raft/0/one-server', code: fingerprint(files), at: profile.now };
  tab.workspaces.addRuns('raft', files, [{ ...passed, status: 'pass' }], ['0.1']);
  tab.workspaces.setNote('language', 'zh-CN');
  await migrate(tab);
  expect(tab.workspaces.head('raft')?.files).toEqual(files);
  saveAsOldSite(profile.local, {
    '1-2': oldVersion('after', profile.now + 1000),
    'note/results/raft': { ...results, 'raft/0/three-servers': { ...failed, status: 'pass' } },
    'note/language': 'de',
  });
  const later = await visit(profile);
  expect((await filesInHistory(later, 'raft')).map((one) => one?.['raft.ts'])).toEqual([
    'after',
    'new',
    'during',
    'first',
  ]);
  expect([ticksIn(later, 'raft'), later.workspaces.note('language')]).toEqual([['0.1', '0.2'], 'zh-CN']);
});

test("each course of a host gets the host's work, after its own", async () => {
  const profile = new Profile(OF_THE_HOST);
  saveAsOldSite(profile.local, { '1-2': oldVersion('own', 1) });
  const own = await visit(profile);
  expect(own.workspaces.head('raft')?.files).toEqual({ 'raft.ts': 'own' });
  expect(await own.workspaces.history('raft')).toHaveLength(3);
  const other = await profile.open('http://localhost/other/');
  await migrate(other, contentOf, 'http://localhost/other/');
  await expectWhole(other, OF_THE_HOST, { raft: ['0.1', '0.2', '1'] });
});

test("the work appears although its handout doesn't load, and the old copy waits for it", async () => {
  const profile = new Profile(SAVED_BY_1_9_0);
  const offline = await visit(profile, () => Promise.reject(new Error('Offline')));
  await expectWhole(offline, SAVED_BY_1_9_0, { raft: ['0.1', '0.2', '1'] });
  expect(Object.fromEntries(profile.local.items)).toEqual(SAVED_BY_1_9_0);
  const { workspaces } = await visit(profile);
  expect([(await workspaces.history('raft')).at(-1)?.passed, profile.local.length]).toEqual([
    ['0.1', '0.2'],
    0,
  ]);
});

test('a damaged item stays where it is, and keeps nothing else back', async () => {
  const damaged = { [`${PREFIX}3-4`]: '{"id":', [`${PREFIX}note/results/kv`]: '{' };
  const profile = new Profile({ ...SAVED_BY_1_9_0, ...damaged });
  await expectWhole(await visit(profile), SAVED_BY_1_9_0, { raft: ['0.1', '0.2', '1'] });
  expect(Object.fromEntries(profile.local.items)).toEqual(damaged);
});

test("work on a stop's former step moves to History, and the own tests and the tick stay", async () => {
  const profile = new Profile();
  const files = { 'history.ts': 'mine', 'my.lockstep.ts': 'my test' };
  saveAsOldSite(profile.local, {
    '1-2': { ...oldVersion('', 1, 'short-shardkv'), files },
    'note/achieved/short-shardkv': { tests: [], steps: ['2'], parts: ['A'], points: 0 },
  });
  const step = { id: '7', part: 'B', tests: ['b'], opensAt: [{ path: 'group.ts' }] };
  const stop = {
    stop: { step: '7' },
    starter: { 'group.ts': 'ours' },
    pages: [{ step }],
    parts: [{ id: 'B' }],
  };
  const tab = await visit(profile, async () => stop as unknown as LabContent);
  expect(await filesInHistory(tab, 'short-shardkv')).toEqual([
    { 'group.ts': 'ours', 'my.lockstep.ts': 'my test' },
    files,
  ]);
  const { done } = progressOf({ steps: [step], parts: [] }, tab.workspaces.runs('short-shardkv'), {
    code: '',
  });
  expect(done.steps).toEqual(['7']);
});
