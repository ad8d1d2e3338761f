import type { Judge, Mark, Moment, WorldView } from '@lockstep/test-harness/suite';
import type { DynamoObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

/** An insert or an erase. */
interface Change extends Pick<Moment, 'node' | 'atMs'> {
  readonly key: string;
  readonly member: string;
  readonly mark: Mark;
  isConfirmed: boolean;
}

/** An erase cancels only the inserts that its server has seen, so a concurrent insert survives. */
export function unseenInserts(world: WorldView): Judge<DynamoObservation> {
  const causality = world.causality();
  /** The inserts that weren't visible to any confirmed erase. */
  const inserts = new Map<string, Change>();
  /** The erases that aren't confirmed. Until then, an erase may still cancel any insert of the same member. */
  const erases = new Map<string, Change>();
  const confirm = (id: string, node: string): void => {
    const [insert, erase] = [inserts.get(id), erases.get(id)];
    if (insert !== undefined) insert.isConfirmed = true;
    if (erase === undefined) return;
    erases.delete(id);
    for (const [name, other] of inserts)
      if (isSameMember(other, erase) && causality.hasHeard(node, other.mark.node, other.mark))
        inserts.delete(name);
  };
  return {
    property: 'set' satisfies Property,
    observe(seen, { node = '', atMs }) {
      if (seen.kind === 'updating' && 'member' in seen.update) {
        const { kind, member } = seen.update;
        const change = { key: seen.key, member, node, atMs, mark: causality.mark(node), isConfirmed: false };
        (kind === 'insert' ? inserts : erases).set(seen.id, change);
      }
      if (seen.kind === 'written') confirm(seen.id, node);
      if (seen.kind !== 'data' || seen.settled === undefined) return undefined;
      const members = new Set(seen.data.members);
      const lost = [...inserts.values()]
        .filter(({ key, member, isConfirmed }) => isConfirmed && key === seen.key && !members.has(member))
        .find((insert) => ![...erases.values()].some((erase) => isSameMember(insert, erase)));
      if (lost === undefined) return undefined;
      const { key, member, mark } = lost;
      const events = [{ node: lost.node, atMs: lost.atMs }];
      return broken('set/unseen', { node, key, member, other: mark.node }, { events });
    },
  };
}

function isSameMember(a: Change, b: Change): boolean {
  return a.key === b.key && a.member === b.member;
}
