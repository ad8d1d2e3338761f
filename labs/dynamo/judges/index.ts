import type { Judge, Moment, Violation, WorldView } from '@lockstep/test-harness/suite';
import type { DynamoSettings } from '../src/boot.ts';
import type { DynamoObservation, Read } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';
import { CONTEXT_BYTES } from '../suite/shared/limits.ts';
import { convergence } from './convergence.ts';
import { dataTypes } from './data-types.ts';
import { History, textOf } from './history.ts';
import { quorums } from './quorums.ts';
import { unseenInserts } from './unseen-inserts.ts';

/** Creates the judges for one run. */
export function judges(world: WorldView): readonly Judge<DynamoObservation>[] {
  const { tracesCausality = false, quorum = 1 }: DynamoSettings = world.settings;
  const history = new History(quorum);
  return [
    integrity(history),
    needlessConflicts(history),
    boundedContexts(history, world.servers.length),
    convergence(history),
    removal(history),
    durability(history),
    ...dataTypes((node) => world.isUp(node)),
    ...(tracesCausality ? [quorums(world, quorum), unseenInserts(world)] : []),
  ];
}

/** A read returns only values that were written to that key. */
function integrity(history: History): Judge<DynamoObservation> {
  return onReads('integrity', history, ({ key, values }, node) => {
    const value = values.find((one) => !history.hasAsked(key, one));
    return value === undefined ? undefined : broken('integrity/foreign', { node, value, key });
  });
}

/** A read returns several versions only if they are concurrent (Dynamo §4.4). */
function needlessConflicts(history: History): Judge<DynamoObservation> {
  return onReads('causality', history, ({ key, values }, node) => {
    const twice = values.find((value, i) => values.indexOf(value) < i);
    if (twice !== undefined) return broken('causality/twice', { node, value: twice, key });
    for (const value of values) {
      const replaced = values.find((other) => history.knew(value, other));
      if (replaced !== undefined)
        return history.withStale(
          broken('causality/seen', { node, replaced, value, key }),
          key,
          replaced,
          value,
        );
    }
    return undefined;
  });
}

/** A context may grow with the number of servers, but not with clients or writes (Preguiça et al., 2010). */
function boundedContexts(history: History, servers: number): Judge<DynamoObservation> {
  return onReads('size of metadata', history, ({ key, values: [value], contextBytes: bytes }, node) => {
    if (bytes <= CONTEXT_BYTES * servers) return undefined;
    const facts = value === undefined ? {} : ({ lead: { kind: 'entry', text: textOf(value) } } as const);
    return broken('size of metadata/context', { node, bytes, key, enough: CONTEXT_BYTES, servers }, facts);
  });
}

/** Once the replicas have converged, a version that a confirmed write replaced or removed must stay gone. */
function removal(history: History): Judge<DynamoObservation> {
  return onReads('no resurrection', history, ({ key, values, settled }, node) => {
    if (settled === undefined) return undefined;
    for (const value of values) {
      const successor = history.confirmedSuccessor(key, value);
      if (successor === undefined) continue;
      // If the newer write is missing too, the report should explain that loss instead.
      const missing = successor.isRemoval ? undefined : history.lost(key, values);
      const violation = successor.isRemoval
        ? broken('no resurrection/removed', { node, value, key })
        : broken(`no resurrection/${missing === successor.id ? 'outdated' : 'replaced'}`, {
            node,
            value,
            key,
            successor: successor.id,
          });
      return missing === undefined
        ? history.withStale(violation, key, value, successor.id)
        : history.withLost(violation, key, missing);
    }
    return undefined;
  });
}

/** A confirmed write must survive, unless a client that had seen it replaced it. */
function durability(history: History): Judge<DynamoObservation> {
  return onReads('durability', history, ({ key, values, settled }, node) => {
    if (settled === undefined) return undefined;
    const value = history.lost(key, values);
    if (value === undefined) return undefined;
    const violation = broken(
      'durability/lost',
      { node, value, key },
      { events: history.suspects(key, value) },
    );
    return history.withLost(violation, key, value);
  });
}

/** Creates a judge that checks each read against the history. */
function onReads(
  property: Property,
  history: History,
  check: (read: Read, node: string) => Violation | undefined,
): Judge<DynamoObservation> {
  return {
    property,
    observe(seen: DynamoObservation, moment: Moment): Violation | undefined {
      const { node = '' } = moment;
      history.add(seen, moment);
      return seen.kind === 'read' ? check(seen, node) : undefined;
    },
  };
}
