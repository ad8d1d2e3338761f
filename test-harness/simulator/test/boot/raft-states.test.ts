import type { Raft, RaftInspection } from '@lockstep/api';
import { describe, expect, test } from 'vitest';
import { RaftStates } from '../../src/boot/raft-states.ts';

interface Entry {
  readonly term: number;
  readonly command: unknown;
}

function follower(state: Partial<RaftInspection>): Raft {
  return {
    start: () => undefined,
    snapshot: () => undefined,
    status: () => ({ term: 2, isLeader: false }),
    inspect: () => ({
      role: 'follower',
      currentTerm: 2,
      votedFor: undefined,
      commitIndex: 0,
      lastApplied: 0,
      lastIncludedIndex: 0,
      lastIncludedTerm: 0,
      lastIndex: 0,
      entry: () => undefined,
      ...state,
    }),
  };
}

/** Returns a function that looks at a follower with this log, and returns the changes to the shown entries. */
function watcher(): (log: readonly Entry[], lastIncludedIndex?: number) => string[] {
  let shown: string[] = [];
  let commitIndex = 0;
  const states = new RaftStates((name, value, news) => {
    if (name.startsWith('log/'))
      shown.push(`${name}: ${String(news ?? (value === undefined ? 'gone' : 'there'))}`);
  });
  return (log, lastIncludedIndex = 0) => {
    shown = [];
    commitIndex++;
    states.look(
      follower({ commitIndex, lastIncludedIndex, lastIndex: log.length, entry: (index) => log[index - 1] }),
    );
    return shown;
  };
}

describe("a server's log on the page", () => {
  const [a, b, c] = [
    { term: 1, command: 'a' },
    { term: 1, command: 'b' },
    { term: 2, command: 'b' },
  ] as const;

  test('changes only where the log changes', () => {
    const poll = watcher();
    expect(poll([a])).toEqual(['log/1: there']);
    expect(poll([a, b])).toEqual(['log/2: stores "b" (term 1) at index 2']);
    expect(poll([a, b])).toEqual([]);
    expect(poll([a, c])).toEqual(['log/2: replaces "b" (term 1) at index 2 with "b" (term 2)']);
    expect(poll([a], 1)).toEqual(['log/1: gone', 'log/2: truncates its log after index 1']);
  });

  test('takes a copy of a command for the same entry', () => {
    const poll = watcher();
    poll([{ term: 1, command: { key: 1 } }]);
    expect(poll([{ term: 1, command: { key: 1 } }])).toEqual([]);
  });

  test('shows a command that was changed in place, however deep the change', () => {
    const [flat, nested, list] = [{ key: 1 }, { inner: { key: 1 } }, [1]];
    const log = [flat, nested, list].map((command) => ({ term: 1, command }));
    const poll = watcher();
    poll(log);
    flat.key = nested.inner.key = list[0] = 2;
    expect(poll(log)).toEqual([
      'log/1: replaces {key: 1} (term 1) at index 1 with {key: 2} (term 1)',
      'log/2: replaces {inner: {key: 1}} (term 1) at index 2 with {inner: {key: 2}} (term 1)',
      'log/3: replaces [1] (term 1) at index 3 with [2] (term 1)',
    ]);
  });
});

test("without inspect(), a server that doesn't lead isn't called a follower: it may be a candidate", () => {
  const shown = new Map<string, unknown>();
  const states = new RaftStates((name, value) => shown.set(name, value));
  states.look({
    start: () => undefined,
    snapshot: () => undefined,
    status: () => ({ term: 2, isLeader: false }),
  });
  expect(String(shown.get('raft/role'))).toBe('not leader');
});

test("a vote that may be left over from the previous term isn't shown as a new vote", () => {
  const shown: string[] = [];
  const states = new RaftStates((name, _, news) => {
    if (name === 'raft/vote' && news !== undefined) shown.push(String(news));
  });
  for (const [term, votedFor] of [undefined, 'n2', 'n2', 'n3'].entries())
    states.look(follower({ currentTerm: term + 2, votedFor }));
  expect(shown).toEqual([
    'votes for n2 in term 3',
    'enters term 4 with a vote for n2',
    'votes for n3 in term 5',
  ]);
});

describe("a store's long log", () => {
  function applied400() {
    const log: { term: number; command: { key: number } }[] = [];
    const seen = { reads: 0, shown: new Map<string, string>() };
    const states = new RaftStates((name, value) => seen.shown.set(name, String(value)));
    const append = (count: number) => {
      for (let i = 0; i < count; i++) {
        const lastIndex = log.push({ term: 2, command: { key: 1 } });
        states.look(
          follower({ lastIndex, lastApplied: lastIndex, entry: (at) => (seen.reads++, log[at - 1]) }),
        );
      }
    };
    append(400);
    return { log, seen, append };
  }

  test("isn't read in full at each change, and loses its oldest entries from the page", () => {
    const { seen, append } = applied400();
    seen.reads = 0;
    append(400);
    expect(seen.reads / 400).toBeLessThan(15);
    const shown = [400, 401, 800].map((index) => seen.shown.get(`log/${index}`));
    expect(shown).toEqual(['undefined', '{key: 1} (term 2)', '{key: 1} (term 2)']);
  });

  test('shows an applied command that was changed in place within 40 changes, and the next one at once', () => {
    const { log, seen, append } = applied400();
    for (const [index, changes] of [
      [100, 40],
      [101, 1],
    ] as const) {
      Object.assign(log[index - 1]?.command ?? {}, { key: 2 });
      append(changes);
      expect(seen.shown.get(`log/${index}`)).toBe('{key: 2} (term 2)');
    }
  });
});
