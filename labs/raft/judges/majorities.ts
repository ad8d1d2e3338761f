import { majority } from '@lockstep/test-harness/judges';
import type { MajorityEvent } from '@lockstep/test-harness/judges';
import type { Judge, WorldView } from '@lockstep/test-harness/suite';
import { show } from '../src/commands.ts';
import { isOneOfMany } from '../src/payloads.ts';
import type { RaftObservation } from '../src/seen.ts';
import { say } from '../src/words.ts';

/**
 * A leader needs the votes of a majority (Raft §5.2), and an applied entry must be on the disks of a majority (§5.3,
 * Figure 2). So a majority must have reached the leader's term, and written to disk after the command was proposed.
 * The parts before persistence don't check disks.
 */
export function majorities(
  world: Pick<WorldView, 'servers' | 'settings' | 'causality' | 'isUp' | 'isWriting'>,
): Judge<RaftObservation> {
  const isDurable = world.settings['isDurable'] === true;
  const isStrict = world.settings['isStrict'] === true;
  let lastApplied = 0;
  return majority(world, (seen) => {
    if (isStrict && seen.kind === 'applied') {
      // In a long log, check only the first time that an entry is applied. That check is the strictest, because the
      // servers have had the least time to store the entry.
      if (seen.index <= lastApplied && isOneOfMany(seen.command)) return undefined;
      lastApplied = Math.max(lastApplied, seen.index);
    }
    return read(seen, isDurable);
  });
}

function read(
  seen: RaftObservation,
  isDurable: boolean,
): MajorityEvent | readonly MajorityEvent[] | undefined {
  switch (seen.kind) {
    case 'status': {
      const { term } = seen;
      return seen.isLeader
        ? [
            { kind: 'term', term },
            { kind: 'leads', term },
          ]
        : { kind: 'term', term };
    }
    case 'became-leader':
    case 'proposed':
      return { kind: 'leads', term: seen.term };
    case 'offered':
      return { kind: 'proposed', id: seen.command };
    case 'applied': {
      const { command, index } = seen;
      const what = say('applies', { command: show(command), index });
      return { kind: 'committed', id: command, what, isDurable };
    }
    default:
      return undefined;
  }
}
