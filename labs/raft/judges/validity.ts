import type { NodeId } from '@lockstep/api';
import type { Judge, Moment, Violation, WorldView } from '@lockstep/test-harness/suite';
import { CHANGED, show } from '../src/commands.ts';
import type { Command } from '../src/commands.ts';
import type { RaftObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';

interface Proposal {
  readonly node: NodeId;
  readonly atMs: number;
  /** Undefined until the call returns, and forever if the server crashed during it. */
  readonly answer: { readonly index: number; readonly term: number } | 'not the leader' | undefined;
}

/** The minimum delay of a message on any of our networks, in ms; see `MessageFate`. */
const HOP_MS = 0.05;

/**
 * Only proposed commands may be applied (Raft §5.3), and only at the index that `start` returned. A rejected command
 * must never be applied. A command also can't be applied sooner than the network allows. The leader needs at least
 * one round trip to commit it, and the other servers must receive it first.
 */
export function validity(world: Pick<WorldView, 'servers'>): Judge<RaftObservation> {
  const proposals = new Map<Command, Proposal>();
  const needsAnswer = world.servers.length > 1;

  function check(
    seen: RaftObservation & { kind: 'applied' },
    { node = '', atMs }: Moment,
  ): Violation | undefined {
    const { command, index, term } = seen;
    const proposal = proposals.get(command);
    if (command === CHANGED)
      return broken('validity/changed', { node, index, cause: say('shared object', {}) });
    if (proposal === undefined) return broken('validity/invented', { node, command: show(command), index });
    const { answer } = proposal;
    const isInPlace =
      answer === undefined || (answer !== 'not the leader' && answer.index === index && answer.term === term);
    const hops = !needsAnswer ? 0 : proposal.node === node ? 2 : 1;
    // Times are whole microseconds, so half a microsecond covers the rounding error.
    if (isInPlace && atMs - proposal.atMs > hops * HOP_MS - 0.0005) return undefined;
    const values = { node, command: show(command), index, other: proposal.node };
    const events = { events: [proposal] };
    if (answer === 'not the leader') return broken('validity/refused', values, events);
    if (!isInPlace) {
      const place = { term, answered: answer.index, before: answer.term };
      return broken(
        answer.index === index ? 'validity/other term' : 'validity/elsewhere',
        { ...values, ...place },
        events,
      );
    }
    return broken(hops === 2 ? 'validity/before others' : 'validity/before it heard', values, events);
  }

  return {
    property: 'validity' satisfies Property,
    observe(seen, moment) {
      const { node = '', atMs } = moment;
      switch (seen.kind) {
        case 'offered':
          proposals.set(seen.command, { node, atMs, answer: undefined });
          return undefined;
        case 'refused':
          proposals.set(seen.command, { node, atMs, answer: 'not the leader' });
          return undefined;
        case 'proposed':
          proposals.set(seen.command, { node, atMs, answer: { index: seen.index, term: seen.term } });
          return undefined;
        case 'applied':
          return check(seen, moment);
        default:
          return undefined;
      }
    },
  };
}
