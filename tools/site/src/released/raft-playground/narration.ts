import { say } from '@lockstep/viewer/page/words';
import { initialState, type Move, type Recording, type ServerState, type WriteEvent } from './recording.ts';

/** One sentence about a run. */
export interface Line {
  readonly atMs: number;
  readonly text: string;
  readonly tone: 'move' | 'plain' | 'good' | 'bad';
}

/** Describes a run, in the order of time. */
export function narrate({ moves, states, writes, endMs }: Recording): Line[] {
  const latest = new Map<string, ServerState>();
  const changes = states.flatMap((state) => {
    const before = latest.get(state.node) ?? initialState(state.node);
    latest.set(state.node, state);
    return describeChange(before, state);
  });
  const made = moves.map((move): Line => ({ atMs: move.atMs, text: describeMove(move), tone: 'move' }));
  return [...made, ...changes, ...writes.flatMap(describeWrite)]
    .filter(({ atMs }) => atMs <= endMs)
    .sort((a, b) => a.atMs - b.atMs);
}

function describeMove(move: Move): string {
  switch (move.kind) {
    case 'crash':
      return say('{1} crashes.', move.node);
    case 'restart':
      return say('{1} restarts.', move.node);
    case 'timeout':
      return say('{1} times out early.', move.node);
    case 'cut':
      return say('The link between {1} and {2} is cut.', ...move.link);
    case 'mend':
      return say('The link between {1} and {2} works again.', ...move.link);
    case 'drop':
      return say('A message from {1} to {2} is lost.', ...move.link);
    default:
      return say('A client writes "{1}" to {2}.', move.value, move.node);
  }
}

function describeWrite({ atMs, kind, node, value }: WriteEvent): Line[] {
  if (kind === 'accepted') return [];
  if (kind === 'committed') return [{ atMs, text: say('"{1}" is committed.', value), tone: 'good' }];
  return [
    { atMs, text: say('{1} rejects "{2}", because it isn\'t the leader.', node, value), tone: 'plain' },
  ];
}

function describeChange(before: ServerState, { atMs, node, role, term, votedFor, log }: ServerState): Line[] {
  const lines: Line[] = [];
  const add = (text: string, tone: Line['tone'] = 'plain'): void => void lines.push({ atMs, text, tone });
  const isNew = before.role !== role || before.term !== term;
  if (before.role === 'leader' && role === 'follower') add(say('{1} steps down.', node));
  if (isNew && role === 'candidate') add(say('{1} asks for votes in term {2}.', node, term));
  if (isNew && role === 'leader') add(say('{1} is elected leader of term {2}.', node, term), 'good');
  if (votedFor !== undefined && votedFor !== node && (votedFor !== before.votedFor || term !== before.term))
    add(say('{1} votes for {2} in term {3}.', node, votedFor, term));
  if (votedFor === undefined && before.votedFor !== undefined && term <= before.term)
    add(say('{1} has forgotten its vote.', node), 'bad');
  for (const [i, [, value]] of before.log.entries())
    if (log[i]?.[1] !== value) add(say('{1} drops "{2}" from its log.', node, value), 'bad');
  return lines;
}
