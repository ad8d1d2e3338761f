import { brief, circleOf, findPart, hasString, namedIn, nthValue } from '@lockstep/test-harness/explain';
import type {
  Chip,
  Machine,
  ActionButton,
  Painter,
  RepliedFact,
  Row,
  Scene,
  SentFact,
  Text,
  Tone,
} from '@lockstep/test-harness/explain';
import { show } from '../src/commands.ts';
import type { RaftObservation } from '../src/seen.ts';
import { CHALLENGES } from './challenges.ts';
import { operationOf, Servers, type Server } from './servers.ts';
import { say } from './words.ts';

/** How many entries of each log are shown. */
const SLOTS = 8;

const TONES = { follower: 'active', candidate: 'warn', leader: 'good' } as const;

/** Draws the servers in a circle, each with its role, its term and the end of its log. */
export function picture(scene: Scene): Painter<RaftObservation> {
  const servers = new Servers(scene);
  const circle = circleOf(scene, scene.servers);
  const shown = servers.all.filter(({ node }) => circle.nodes.includes(node));
  const index = scene.isPlayed ? undefined : namedIn(scene.violation, 'index');
  return {
    ...circle,
    see(fact) {
      if (!servers.see(fact)) return false;
      if (scene.isPlayed)
        for (const [id, isMet] of Object.entries(CHALLENGES)) if (isMet(servers)) scene.reach(id);
      return true;
    },
    label: (message) => labelOf(message, servers),
    draw() {
      const first = firstShown(
        servers,
        typeof index === 'number' && Number.isSafeInteger(index) ? index : Infinity,
      );
      return [
        ...circle.background,
        ...shown.map((server): Machine => ({ ...circle.machine(server.node), ...stateOf(server, servers) })),
        ...shown.map((server): Row => {
          const role = say(server.role, {});
          return {
            kind: 'row',
            id: `row ${server.node}`,
            title: server.node,
            note: first === 1 ? role : say('window', { role, first }),
            tone: toneOf(server, servers),
            columns: SLOTS,
            chips: Array.from({ length: SLOTS }, (_, i) => slotOf(server, first + i, servers)),
            offers: scene.isPlayed ? offersOf(server, nthValue(servers.writes)) : undefined,
          };
        }),
      ];
    },
  };
}

/** Finds entries by their commands. Paxos and Zab use this picture too, and their other messages keep their names. */
function labelOf(message: SentFact | RepliedFact, { accepted }: Servers): Text | undefined {
  const commands = [...accepted.values()].flat().filter((command) => hasString(message.value, command));
  if (commands.length > 0) return say('entries', { values: commands.map((one) => `"${operationOf(one)}"`) });
  if (message.kind === 'replied') return undefined;
  if (/^(request|ask)?(for)?votes?$/i.test(message.method)) return say('vote for me', {});
  const hasItems = findPart(message.value, (part) => Array.isArray(part) && part.length > 0) !== undefined;
  return /append/i.test(message.method) && !hasItems ? say('heartbeat', {}) : undefined;
}

function toneOf({ role, term }: Server, { winners }: Servers): Tone {
  return role === 'leader' && (winners.get(term)?.size ?? 0) > 1 ? 'bad' : TONES[role];
}

function stateOf(server: Server, servers: Servers): Partial<Machine> {
  const { node, role, term, votedFor } = server;
  const hasVoted = role === 'follower' && votedFor !== undefined && votedFor !== node;
  return {
    tone: toneOf(server, servers),
    isSolid: role === 'leader',
    hasTimer: role !== 'leader',
    detail: say('term', { term }),
    caption: hasVoted ? say('voted for', { candidate: brief(votedFor, 8) }) : say(role, {}),
    dots:
      role === 'candidate' ? servers.all.map((one) => one.term === term && one.votedFor === node) : undefined,
  };
}

/** Shows the end of the longest log, unless a server has just applied a wrong entry, or the run fails at an index. */
function firstShown({ all, committed }: Servers, failing: number): number {
  const wrong = all.find(
    ({ log, applied }) => log[applied] && log[applied].command !== committed.get(applied),
  );
  const longest = Math.max(...all.map(({ log, compacted }) => Math.max(log.length - 1, compacted)));
  return Math.max(1, Math.min(longest, (wrong?.applied ?? failing) + 2) - SLOTS + 1);
}

function slotOf({ log, applied, compacted }: Server, index: number, { committed }: Servers): Chip {
  const entry = log[index];
  if (entry === undefined)
    return index <= compacted
      ? { text: '…', tone: 'good', title: say('in a snapshot', { index }) }
      : { text: String(index), look: 'empty' };
  const { term, command } = entry;
  const facts = { value: show(command), index, term };
  const chip = { text: brief(operationOf(command), 5), sub: String(term) };
  if (index > applied) return { ...chip, look: 'dashed', title: say('pending', facts) };
  const other = committed.get(index) ?? command;
  return other === command
    ? { ...chip, look: 'solid', tone: 'good', title: say('committed', facts) }
    : { ...chip, look: 'solid', tone: 'bad', title: say('conflict', { ...facts, other: show(other) }) };
}

function offersOf({ node, role }: Server, value: string): ActionButton[] {
  return [
    {
      label: say('time out', {}),
      says: say('times out', { node }),
      call: ['world.timeOut', node],
      isOff: role === 'leader',
    },
    { label: say('write', { value }), says: say('writes', { value, node }), call: ['start', node, value] },
  ];
}
