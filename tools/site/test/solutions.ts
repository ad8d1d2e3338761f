import type { Click } from './player.ts';

/** The clicks that follow a challenge's hint, and the time by which they have solved it. */
export type Solution = readonly [untilMs: number, ...clicks: Click[]];

const links = (atMs: number, verb: string, node: string, ...others: string[]): Click[] =>
  others.map((other, i) => [atMs + 3 * i, `${verb} ${node}–${other}`]);

const LOG: Record<string, Solution> = {
  'new-leader': [1_000, [250, 'Crash n1']],
  'lost-write': [
    1_600,
    ...links(250, 'Cut', 'n1', 'n2', 'n3'),
    [280, 'n1: Write'],
    [350, 'n2: Time out'],
    [700, 'n2: Write'],
    ...links(1_100, 'Reconnect', 'n1', 'n2', 'n3'),
  ],
};

/** A solution to each challenge, by lab. */
export const SOLUTIONS: Record<string, Record<string, Solution>> = {
  raft: {
    'new-leader': [900, [210, 'Crash n1']],
    'stale-leader': [900, ...links(210, 'Cut', 'n1', 'n2', 'n3')],
    'split-vote': [1_000, [210, 'Crash n1'], [300, 'n2: Time out'], [303, 'n3: Time out']],
    'lost-write': [
      1_000,
      ...links(210, 'Cut', 'n1', 'n2', 'n3'),
      [260, 'n1: Write'],
      [350, 'n2: Time out'],
      [520, 'n2: Write'],
      ...links(700, 'Reconnect', 'n1', 'n2', 'n3'),
    ],
    'two-leaders': [
      500,
      [1, 'Cut n1–n2'],
      [20, 'n2: Time out'],
      [150, 'Crash n3'],
      [195, 'Restart n3'],
      [245, 'n1: Time out'],
    ],
  },
  paxos: LOG,
  zab: LOG,
  kv: {
    'lost-reply': [1_300, [250, 'c1: Append'], [550, 'Drop n1 → c1']],
    'executed-twice': [1_700, [250, 'c1: Append'], [390, 'Drop n1 → c1'], [1_350, 'c1: Read']],
    'stale-read': [
      1_500,
      ...links(250, 'Cut', 'n1', 'n2', 'n3'),
      [256, 'Cut c2–n1'],
      [260, 'c2: Append'],
      [1_200, 'c1: Read'],
    ],
  },
  shardkv: {
    'stranded-shard': [3_300, [720, 'Cut g1a–g2a'], [750, 'group 2: Join']],
    'moved-retry': [
      3_200,
      [720, 'group 2: Join'],
      [1_100, 'c1: Append'],
      [1_240, 'Cut c1–g1a'],
      [1_280, 'group 2: Take x'],
      [2_900, 'c1: Read'],
    ],
    'long-lock': [3_500, [720, 'group 2: Join'], [1_100, 'Cut g1a–g2a'], [1_150, 'c1: Set']],
  },
  dynamo: {
    'three-siblings': [
      1_100,
      ...links(60, 'Cut', 'n1', 'n2', 'n3'),
      [66, 'Cut n2–n3'],
      [100, 'n1: + book'],
      [130, 'n2: + lamp'],
      [160, 'n3: + book'],
      ...links(250, 'Reconnect', 'n1', 'n2', 'n3'),
      [1_000, 'n1: Read'],
    ],
    'removed-item': [
      1_400,
      [60, 'n1: + book'],
      ...links(350, 'Cut', 'n1', 'n2', 'n3'),
      [400, 'n1: − book'],
      [450, 'n2: + lamp'],
      ...links(600, 'Reconnect', 'n1', 'n2', 'n3'),
      [1_300, 'n1: Read'],
    ],
    diverged: [
      6_500,
      ...links(60, 'Cut', 'n1', 'n2', 'n3'),
      [100, 'n1: + book'],
      [1_100, 'All replicas: Heal'],
    ],
  },
  mapreduce: {
    'finished-twice': [2_200, [200, 'Cut c–n1']],
    'lost-work': [3_000, [500, 'Crash n1']],
    'backup-task': [2_200, [100, 'n1: Slow down']],
  },
  'primary-backup': {
    'held-reply': [400, [100, 'Cut n1–n2'], [120, 'client 1: Append']],
    failover: [700, [100, 'client 1: Append'], [250, 'Crash n1'], [280, 'client 1: Read']],
    'lost-reply': [
      500,
      [100, 'Cut n1–n2'],
      [120, 'client 1: Append'],
      [150, 'Crash n1'],
      [180, 'client 1: Read'],
    ],
  },
};
