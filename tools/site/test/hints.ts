import type { Instruction } from './follower.ts';

const links = (verb: string, node: string, ...others: string[]): string[] =>
  others.map((other) => `${verb} ${node}–${other}`);

/** What a player does for each sentence of the hints. A hint that is reworded is thus played anew. */
const SENTENCES: Record<string, readonly Instruction[]> = {
  "Each heartbeat resets a follower's election timer.": [],
  'Stop the heartbeats.': ['Crash n1'],
  "A leader that is cut off doesn't notice a new election.": [],
  'Cut both of its links.': links('Cut', 'n1', 'n2', 'n3'),
  'Crash the leader, and time out both other servers.': ['Crash n1', 'n2: Time out', 'n3: Time out'],
  'Then play.': ['Play'],
  'Cut both links of the leader and write to it.': [...links('Cut', 'n1', 'n2', 'n3'), 'n1: Write'],
  'Then play, and write to the next leader.': ['Play', { until: /(n[23]) is elected/ }, '$1: Write'],
  'Cut n1–n2, time out n2, and press "Next event" until n2 leads.': [
    'Cut n1–n2',
    'n2: Time out',
    { stepUntil: /n2 is elected/ },
  ],
  'Crash and restart n3.': ['Crash n3', 'Restart n3'],
  'Then time out n1 and play.': ['n1: Time out', 'Play'],
  'Append, and press "Next event" until the write is committed.': [
    'c1: Append',
    { stepUntil: /is committed/ },
  ],
  'Click the reply to "append a", and drop it.': ['Drop reply to append a'],
  'Play, and read once the retry has returned.': ['Play', { until: /returns on c1/ }, 'c1: Read'],
  'Cut n1 off from n2, n3 and c2.': [...links('Cut', 'n1', 'n2', 'n3'), 'Cut c2–n1'],
  'Append on c2, and press "Next event" until that returns.': ['c2: Append', { stepUntil: /returns on c2/ }],
  'Read on c1 before n1 steps down, and play.': ['c1: Read', 'Play'],
  'Cut the link between the groups.': ['Cut g1a–g2a'],
  'Then let group 2 join.': ['group 2: Join'],
  'Cut c1–g1a to lose the reply, and play.': ['Cut c1–g1a', 'Play'],
  "Let group 2 join, and then let it take x's shard.": [
    'group 2: Join',
    { until: /Group 2 applies configuration 2/ },
    'group 2: Take x',
  ],
  'Read once the append has returned.': [{ until: /returns on c1/ }, 'c1: Read'],
  'Let group 2 join, so that x and s are in different groups.': ['group 2: Join'],
  'Cut the link between the groups, and set x and s.': ['Cut g1a–g2a', 'c1: Set'],
  'Cut all three links, and add something on each server.': [
    ...links('Cut', 'n1', 'n2', 'n3'),
    'Cut n2–n3',
    'n1: + book',
    'n2: + lamp',
    'n3: + book',
  ],
  'Reconnect them, and read on a server once it has three siblings.': [
    ...links('Reconnect', 'n1', 'n2', 'n3'),
    'Reconnect n2–n3',
    { until: /(n\d) now has 3 siblings/ },
    '$1: Read',
  ],
  'Add the book, and wait until all servers have it.': [
    'n1: + book',
    { until: /n2 stores/ },
    { until: /n3 stores/ },
  ],
  'Cut n1 off, remove the book there, and add the lamp on n2.': [
    ...links('Cut', 'n1', 'n2', 'n3'),
    'n1: − book',
    'n2: + lamp',
  ],
  'Reconnect n1, and read on a server once it has two siblings.': [
    ...links('Reconnect', 'n1', 'n2', 'n3'),
    { until: /(n\d) now has 2 siblings/ },
    '$1: Read',
  ],
  'Cut n1 off and add something there.': [...links('Cut', 'n1', 'n2', 'n3'), 'n1: + book'],
  'Wait a second, and then press "Heal and compare".': [{ waitMs: 100 }, 'All replicas: Heal'],
  'Cut a worker off from the coordinator while it runs a task.': ['Cut c–n1'],
  'Crash a worker right after it has finished a map task.': [
    'Play',
    { until: /(n\d) finishes M/ },
    'Crash $1',
  ],
  'Slow down one worker as soon as it starts a map task.': ['n1: Slow down'],
  'Cut the link between the servers, and send a request.': ['Cut n1–n2', 'client 1: Append'],
  'Append, and then crash the primary.': ['client 1: Append', 'Crash n1'],
  'Send another request, and wait.': ['client 2: Read'],
  'Cut the link, append, and crash the primary.': ['Cut n1–n2', 'client 1: Append', 'Crash n1'],
  'Then read, and play.': ['client 1: Read', 'Play'],
};

/** Returns the instructions in a hint's text. */
export function instructionsOf(hint: string): Instruction[] {
  return hint.split(/(?<=\.) /).flatMap((sentence) => {
    const instructions = SENTENCES[sentence];
    if (instructions === undefined) throw new Error(`Add this sentence to hints.ts: ${sentence}`);
    return instructions;
  });
}
