import * as fc from 'fast-check';
import { afterAll, test } from 'vitest';
import { fingerprint, type Files } from '@lockstep/handouts/files';
import { progressOf, type Plan, type StoredRun } from '@lockstep/handouts/progress';
import { questionId } from '../../src/formats.ts';
import { closeProfile, Profile, type FakeTab } from './profile.ts';
import { ACTION, play, type Desk, type Seat } from './two-tabs.ts';

afterAll(closeProfile);

const [STARTER, SOLVED] = ['// starter\n'.repeat(60), '// solved\n'.repeat(60)];
const TEST = 'raft/A/election';
const PLAN: Plan = {
  steps: [{ id: '1', part: 'A', tests: [TEST] }],
  parts: [{ id: 'A', tests: [{ id: TEST, points: 1 }] }],
};
const WORKSPACE = { lab: 'raft', question: questionId('raft', '3') };

const filesWith = (text: string): Files => ({ 'raft.ts': text });

function seatAt(profile: Profile, first: FakeTab): Seat {
  let tab = first;
  const textIn = (workspace: string): string => tab.workspaces.head(workspace)?.files['raft.ts'] ?? STARTER;
  const textOf = async (workspace: string, code: string): Promise<string | undefined> =>
    (await tab.workspaces.filesOf(workspace, code))?.['raft.ts'];
  const type = async (line: string, workspace = 'raft'): Promise<void> =>
    tab.workspaces.save(workspace, filesWith(textIn(workspace) + line), 'typing');
  const run = async (status: StoredRun['status']): Promise<void> => {
    const files = filesWith(textIn('raft'));
    const one = { test: TEST, code: fingerprint(files), at: profile.now, status, seeds: 5, seed: '1' };
    tab.workspaces.addRuns('raft', files, [one], status === 'pass' ? ['1'] : []);
  };
  return {
    text: async () => textIn('raft'),
    type,
    typeAtOnce: type,
    answer: (line) => type(line, WORKSPACE.question),
    erase: async (count) => tab.workspaces.save('raft', filesWith(textIn('raft').slice(0, -count)), 'typing'),
    paste: async (text) => tab.workspaces.save('raft', filesWith(text), 'typing'),
    openFile: async (text) => tab.workspaces.save('raft', filesWith(text), 'opened'),
    restore: async (index) => {
      const { code = '' } = (await tab.workspaces.history('raft'))[index] ?? {};
      tab.workspaces.save('raft', filesWith((await textOf('raft', code)) ?? ''), 'restore');
    },
    test: () => run(textIn('raft').startsWith(SOLVED) ? 'pass' : 'fail'),
    stop: () => run('unfinished'),
    reload: async () => void (tab = await tab.reload()),
    saysSaved: async () => tab.workspaces.isSaved(),
    hasTick: async () => {
      const current = { code: fingerprint(filesWith(textIn('raft'))) };
      return progressOf(PLAN, tab.workspaces.runs('raft'), current).done.steps.includes('1');
    },
    passingRuns: () => {
      const passing = tab.workspaces.runs('raft').filter(({ status }) => status === 'pass');
      return Promise.all(passing.map(({ code }) => textOf('raft', code)));
    },
    history: async (of) =>
      Promise.all(
        (await tab.workspaces.history(WORKSPACE[of])).map(async ({ code, passed, keptFor }) => ({
          text: (await textOf(WORKSPACE[of], code)) ?? '',
          hasPassed: passed.length > 0,
          isKept: passed.length > 0 || keptFor !== undefined,
        })),
      ),
  };
}

/** @param hasJournalRoom true if Web Storage keeps its room while IndexedDB is full, as its quota is its own. */
async function deskOnNode(hasJournalRoom: boolean): Promise<Desk> {
  const profile = new Profile();
  return {
    seats: [seatAt(profile, await profile.open()), seatAt(profile, await profile.open())],
    starter: STARTER,
    solved: SOLVED,
    setFull: async (isFull) => {
      profile.setFull(isFull);
      if (hasJournalRoom) profile.local.isFull = false;
    },
    clear: () => profile.clear(),
    wait: async (ms) => void (profile.now += ms),
    settle: async () => {
      await profile.settle();
      profile.now += 1000;
    },
  };
}

const PROPERTY = fc.property(
  fc.array(ACTION, { maxLength: 40, size: 'max' }),
  fc.boolean(),
  async (actions, hasJournalRoom) => play(await deskOnNode(hasJournalRoom), actions),
);

test('whatever happens in two tabs, they agree, History keeps what it must, and each tick has its run', () =>
  fc.assert(PROPERTY, { seed: 1, numRuns: 40 }));

test('the same holds for many more sequences', { tags: 'full' }, () =>
  fc.assert(PROPERTY, { seed: 2, numRuns: 200 }),
);
