import type {
  Fact,
  Lead,
  ReceivedFact,
  RepliedFact,
  ReturnedFact,
  SentFact,
  Stamp,
} from '@lockstep/test-harness/explain';
import { describe, expect, it } from 'vitest';
import { logExplainers } from '../explain/index.ts';
import type { InspectedState, RaftObservation } from '../src/seen.ts';
import { textOfFinding } from './findings.ts';

type Facts = Fact<RaftObservation>[];

const SERVERS = ['n1', 'n2', 'n3'];
const STALL = { kind: 'stall', sinceMs: 1_000 };
const BEHIND = { ...STALL, behind: { node: 'n2', index: 1, command: 'a#1' } };

const at = (node: string, atMs: number): Stamp => ({ node, atMs, event: 1 });
const crash = (node: string, atMs: number): Facts => [{ kind: 'crash', ...at(node, atMs) }];
const boot = (node: string, atMs: number): Facts => [{ kind: 'boot', ...at(node, atMs) }];

function status(node: string, atMs: number, term: number, isLeader = false, applied = 0): Facts {
  return [{ kind: 'seen', ...at(node, atMs), seen: { kind: 'status', term, isLeader, applied } }];
}

function state(node: string, atMs: number, fields: Partial<InspectedState>): Facts {
  const log = { commitIndex: 0, lastIncludedIndex: 0, lastIncludedTerm: 0, lastIndex: 0, entries: [] };
  return [
    {
      kind: 'seen',
      ...at(node, atMs),
      seen: { kind: 'inspected', role: 'follower', currentTerm: 1, ...log, ...fields },
    },
  ];
}

function write(node: string, atMs: number, log: unknown): Facts {
  return [
    { kind: 'wrote', ...at(node, atMs), scope: '', entries: [['log', log]], bytes: 1, during: undefined },
  ];
}

function ask(from: string, to: string, atMs: number, value: unknown, answer: unknown): Facts {
  const call: SentFact = {
    kind: 'sent',
    ...at(from, atMs),
    to,
    scope: '',
    method: 'ask',
    value,
    bytes: 1,
    deadlineMs: Infinity,
  };
  const received: ReceivedFact = { kind: 'received', ...at(to, atMs + 1), call };
  const reply: RepliedFact = {
    ...received,
    kind: 'replied',
    received,
    value: answer,
    bytes: 1,
    error: undefined,
  };
  const returned: ReturnedFact = { kind: 'returned', ...at(from, atMs + 2), call, reply, isInTime: true };
  return [Object.assign(call, { received, reply, returned }), received, reply, returned];
}

/** Explains a run that failed on n2 after six seconds. */
function explain(lead: Lead, ...steps: Facts[]): string {
  const facts = [...SERVERS.flatMap((node) => boot(node, 0)), ...steps.flat()].sort(
    (a, b) => a.atMs - b.atMs,
  );
  const violation = {
    kind: lead.kind === 'stall' ? 'liveness' : 'safety',
    property: '',
    message: '',
    node: 'n2',
    lead,
  } as const;
  const run = {
    facts,
    timers: [],
    disks: new Map(),
    violation,
    endMs: 6_000,
    servers: SERVERS,
    settings: {},
  };
  return logExplainers
    .flatMap((explainer) => [...explainer(run)])
    .map(textOfFinding)
    .join('\n');
}

const LEADER = status('n1', 100, 1, true);

describe('a cluster without a leader', () => {
  it('is reported from the last fault on, with the refused votes and without the laggard', () => {
    const refused = ask('n2', 'n3', 5_000, { Term: 9 }, { VoteGranted: false });
    const text = explain(
      BEHIND,
      LEADER,
      write('n3', 200, 'a#1'),
      crash('n1', 1_000),
      status('n2', 5_000, 9),
      refused,
    );
    expect(text).toMatch(/^\[no leader\] A connected majority elected no leader for 5000.0 ms/);
    expect(text).toContain('n2 sent ask {Term: 9}: n3 replied {VoteGranted: false}');
    expect(text).not.toContain('index 1');
  });

  it("doesn't open the report of a wait that no election could have ended", () => {
    const steps = [LEADER, crash('n1', 1_000)];
    expect(explain(STALL, ...steps)).toContain('elected no leader');
    expect(explain({ ...STALL, needsNoLeader: true }, ...steps)).not.toContain('elected no leader');
  });

  it('shows each reply beside the request that it answers', () => {
    const calls = [
      ask('n2', 'n1', 5_000, { after: 1 }, 'one'),
      ask('n2', 'n3', 5_000, { after: 3 }, 'three'),
    ];
    const text = explain(STALL, status('n2', 5_000, 9), ...calls);
    expect(text).toContain('n2 sent ask {after: 1}: n1 replied "one".');
    expect(text).toContain('n2 sent ask {after: 3}: n3 replied "three".');
  });

  it.each([
    ['there is one', [LEADER]],
    ['no majority is up', [crash('n1', 10), crash('n3', 10)]],
    ['the leader has only just crashed', [LEADER, crash('n1', 5_500)]],
  ])('is not reported if %s', (_, steps) => {
    expect(explain(STALL, ...steps)).not.toContain('no leader');
  });

  it('gets another report if its leaders keep stepping down', () => {
    const reigns = [3, 4, 5].flatMap((term) => [
      status('n1', term * 1_000, term, true),
      status('n1', term * 1_000 + 20, term),
    ]);
    expect(explain(STALL, ...reigns)).toMatch(
      /^\[no lasting leader\] 3 leaders .* after only 20.0 ms.* n1 stopped leading term 5/,
    );
    const others = [
      status('n3', 900, 9),
      crash('n3', 950),
      ask('n1', 'n2', 5_001, {}, {}),
      status('n2', 5_010, 6),
    ];
    expect(explain(STALL, ...reigns, ...others)).toContain('n2 started a new term 8.0 ms after');
  });
});

describe('a server that is behind', () => {
  it.each([
    [2_000, true],
    [5_900, false],
  ])('and learned of the commit at %d ms is blamed for not applying: %s', (atMs, isBlamed) => {
    const text = explain(BEHIND, LEADER, state('n2', atMs, { commitIndex: 1, lastIndex: 1 }));
    expect(text.startsWith('[committed entry not applied]')).toBe(isBlamed);
  });

  it('is shown with a number that only counts down, whatever its name', () => {
    const calls = Array.from({ length: 10 }, (_, i) =>
      ask('n1', 'n2', 4_000 + 100 * i, { Term: 1, Prev: 50 - i }, { Ok: false }),
    );
    expect(explain(BEHIND, LEADER, ...calls)).toContain(
      "Prev in the leader's requests took 9 steps to get from 50 down to 41",
    );
  });

  it('is shown with what a restart changed, and what it had written', () => {
    const before = [
      state('n2', 200, { lastIndex: 1 }),
      write('n2', 200, 'a#1'),
      status('n2', 300, 1, false, 1),
    ];
    const text = explain(BEHIND, LEADER, ...before, crash('n2', 500), boot('n2', 600), state('n2', 601, {}));
    expect(text).toMatch(/n2 wrote "log" = "a#1".* n2 restarted with lastIndex 0 instead of 1/);
  });
});

describe('a lost entry', () => {
  const lead = { kind: 'lost', text: 'a#1', isInDoubt: false, election: at('n2', 3_010) };
  const stored = [write('n1', 200, 'a#1'), write('n3', 200, 'a#1')];
  const election = [
    status('n2', 3_000, 2),
    ask('n2', 'n3', 3_000, {}, { accepted: 'a#1' }),
    status('n2', 3_010, 2, true),
  ];

  it("isn't blamed on the new leader alone, if that one had to choose between two values", () => {
    const applies = (node: string, atMs: number, command: string): Facts => [
      { kind: 'seen', ...at(node, atMs), seen: { kind: 'applied', index: 1, term: 1, command } },
    ];
    const before = [...stored, applies('n1', 300, 'a#1')];
    const after = [...election, applies('n2', 3_020, 'b#2')];
    const doubt = 'Either n1 applied a#1 before it was committed';
    expect(explain(lead, ...before, write('n2', 400, 'b#2'), ...after)).toContain(doubt);
    expect(explain(lead, ...before, ...after)).not.toContain(doubt);
  });

  it('is traced to the election of a leader without it, and not to the writes that followed', () => {
    const text = explain(lead, ...stored, ...election, write('n3', 4_000, 'b#2'));
    expect(text).toContain('n2 received a#1 in the replies from n3, but became leader without it.');
    expect(text).not.toContain('dropped');
  });

  it('is traced to a write that dropped it before the election', () => {
    expect(explain(lead, ...stored, ...election, write('n3', 2_000, 'b#2'))).toMatch(
      /^\[\] n3 had stored a#1, but later dropped it from its disk/,
    );
  });
});

it('names the successor of a leader that served a stale read, and its last majority', () => {
  const lead = { kind: 'stale read', node: 'n1', sinceMs: 5_000 };
  const text = explain(lead, LEADER, ask('n1', 'n3', 1_000, {}, {}), status('n2', 2_000, 2, true));
  expect(text).toMatch(/n2 had won term 2 at 2000.0 ms\. .* sent 4000.0 ms before the read/);
});

it.each([
  [true, true, true],
  [true, false, false],
  [false, false, false],
])('a server whose replies are %s and %s is said to have backed two winners: %s', (first, ok, isNamed) => {
  const lead = { kind: 'rivals', winners: [at('n1', 110), at('n2', 6_000)] };
  const text = explain(lead, ask('n1', 'n3', 100, {}, { ok: first }), ask('n2', 'n3', 5_990, {}, { ok }));
  expect(text.includes('n3 gave both winners of the same term the same kind of reply')).toBe(isNamed);
});

it.each([
  [0, true],
  [-1, false],
])(
  'a request %d events off a failed call to another peer is said to have waited for it: %s',
  (event, hasWaited) => {
    const [call] = ask('n2', 'n1', 2_000, {}, {}) as [SentFact];
    const failed: Facts = [call, { kind: 'failed', ...at('n2', 3_000), event, call }];
    expect(
      explain(STALL, failed, ask('n2', 'n3', 3_000, {}, {})).includes('only once its call to n1 had failed'),
    ).toBe(hasWaited);
  },
);
