import type { Judge, Moment, Violation, WorldView } from '@lockstep/test-harness/suite';
import type { DynamoSettings } from '../src/boot.ts';
import type { DynamoSeen, Read } from '../src/seen.ts';
import { broken } from '../src/words.ts';
import { convergence } from './convergence.ts';
import { dataTypes } from './data-types.ts';
import { History, leadOf } from './history.ts';
import { quorums } from './quorums.ts';
import { unseenInserts } from './unseen-inserts.ts';

/** The allowed size of a context, per server. */
const CONTEXT_BYTES = 100;

/** Creates the judges for one run. */
export function judges(world: WorldView): readonly Judge<DynamoSeen>[] {
  const { tracesCausality = false, quorum = 1 }: DynamoSettings = world.settings;
  const history = new History();
  return [
    integrity(history),
    needlessConflicts(history),
    boundedContexts(history, world.servers.length),
    convergence(),
    removal(history),
    durability(history),
    ...dataTypes(),
    ...(tracesCausality ? [quorums(world, quorum), unseenInserts(world)] : []),
  ];
}

/** A read returns only values that were written to that key. */
function integrity(history: History): Judge<DynamoSeen> {
  return onReads('integrity', history, ({ key, values }, node) => {
    const value = values.find((one) => !history.hasAsked(key, one));
    return value === undefined ? undefined : broken('integrity/foreign', { node, value, key });
  });
}

/** A read returns several versions only if they are concurrent (Dynamo §4.4). */
function needlessConflicts(history: History): Judge<DynamoSeen> {
  return onReads('causality', history, ({ key, values }, node) => {
    const twice = values.find((value, i) => values.indexOf(value) < i);
    if (twice !== undefined) return broken('causality/twice', { node, value: twice, key });
    for (const value of values) {
      const replaced = values.find((other) => history.knew(value, other));
      if (replaced !== undefined)
        return broken(
          'causality/seen',
          { node, replaced, value, key },
          { lead: leadOf('stale', replaced, key) },
        );
    }
    return undefined;
  });
}

/** A context may grow with the number of servers, but not with clients or writes (Preguiça et al., 2010). */
function boundedContexts(history: History, servers: number): Judge<DynamoSeen> {
  return onReads('size of metadata', history, ({ key, contextBytes: bytes }, node) => {
    if (bytes <= CONTEXT_BYTES * servers) return undefined;
    return broken('size of metadata/context', { node, bytes, key, enough: CONTEXT_BYTES, servers });
  });
}

/** Once the replicas have converged, a version that a confirmed write replaced or removed must stay gone. */
function removal(history: History): Judge<DynamoSeen> {
  return onReads('no resurrection', history, ({ key, values, settled }, node) => {
    if (settled === undefined) return undefined;
    for (const value of values) {
      const successor = history.confirmedSuccessor(key, value);
      if (successor === undefined) continue;
      // If the newer write is missing too, the report should explain that loss instead.
      const missing = successor.isRemoval ? undefined : history.lost(key, values);
      const facts = {
        lead: missing === undefined ? leadOf('stale', value, key) : leadOf('lost', missing, key),
      };
      return successor.isRemoval
        ? broken('no resurrection/removed', { node, value, key }, facts)
        : broken('no resurrection/replaced', { node, value, key, successor: successor.id }, facts);
    }
    return undefined;
  });
}

/** A confirmed write must survive, unless a client that had seen it replaced it. */
function durability(history: History): Judge<DynamoSeen> {
  return onReads('durability', history, ({ key, values, settled }, node) => {
    if (settled === undefined) return undefined;
    const value = history.lost(key, values);
    if (value === undefined) return undefined;
    return broken(
      'durability/lost',
      { node, value, key },
      { events: history.suspects(key, value), lead: leadOf('lost', value, key) },
    );
  });
}

/** Creates a judge that checks each read against the history. */
function onReads(
  property: string,
  history: History,
  check: (read: Read, node: string) => Violation | undefined,
): Judge<DynamoSeen> {
  return {
    property,
    observe(seen: DynamoSeen, moment: Moment): Violation | undefined {
      const { node = '' } = moment;
      history.add(seen, moment);
      return seen.kind === 'read' ? check(seen, node) : undefined;
    },
  };
}
