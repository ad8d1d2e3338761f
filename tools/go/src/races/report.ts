import type { NodeId } from '@lockstep/api';
import type { Sentence, Violation } from '@lockstep/test-harness/suite';
import type { SourcePlace } from '@lockstep/test-harness/trace';
import { broken, say } from './words.ts';

/** A lock that a goroutine holds. Its name is the operand of the solution's call of `Lock`. */
export interface HeldLock {
  readonly address: number;
  readonly isShared: boolean;
  name: string | undefined;
}

/** What a report says about one access. */
export interface ShownAccess {
  readonly kind:
    | 'reads'
    | 'writes'
    | 'encodes'
    | 'decodes'
    | 'replies'
    | 'passes'
    | 'loads'
    | 'stores'
    | 'sends'
    | 'closes';
  /** The variable. For an encoding or a decoding, it's the type of the whole value. An atomic or a channel has none. */
  readonly name: string;
  /** It uses a map's entries. `len` doesn't. */
  readonly isOnMap?: boolean;
  readonly stack: readonly SourcePlace[];
  readonly locks: readonly HeldLock[];
}

/** The best name comes from the solution's own write. */
const NAMED_FIRST = ['writes', 'reads', 'decodes', 'stores'];

/** How many callers of an access a report shows. */
const MAX_CALLERS = 3;

/** Describes two accesses that nothing orders. The one with fewer locks comes first, as the likelier mistake. */
export function describeRace(node: NodeId, earlier: ShownAccess, later: ShownAccess): Violation {
  const both = [earlier, later];
  const named = NAMED_FIRST.flatMap((kind) => both.filter((one) => one.kind === kind && one.name !== ''));
  const variable = named[0]?.name ?? (earlier.name || later.name || say('a channel', {}));
  const [first = earlier, second = later] = both.toSorted((a, b) => a.locks.length - b.locks.length);
  const values = { variable, first: describeAccess(first), second: describeAccess(second, first.locks) };
  const isFatal = both.every(usesEntries);
  return broken(isFatal ? 'data race/map' : 'data race/found', values, { kind: 'safety', node });
}

/** Reports whether Go's runtime would check an access, if its variable is a map. */
export function usesEntries({ isOnMap, kind }: Pick<ShownAccess, 'isOnMap' | 'kind'>): boolean {
  return isOnMap === true || kind === 'encodes' || kind === 'replies';
}

function describeAccess(
  { kind, name, stack, locks }: ShownAccess,
  rivalLocks: readonly HeldLock[] = [],
): Sentence {
  const [line = '?', ...callers] = stack.map(({ file, line: number }) => `${file}:${number}`);
  const shown = abridged(callers.map((caller) => withoutFileOf(line, caller)));
  const place = shown.length === 0 ? line : say('called from', { line, callers: shown.join(', ') });
  return say(`access/${kind}`, {
    place,
    held: describeLocks(locks, rivalLocks),
    type: name.replace(/^\*/, ''),
  });
}

function describeLocks(locks: readonly HeldLock[], rivalLocks: readonly HeldLock[]): Sentence {
  if (locks.length === 0) return say('no lock', {});
  const copied = locks.find(({ name, address }) =>
    rivalLocks.some((rival) => name !== undefined && rival.name === name && rival.address !== address),
  );
  if (copied?.name !== undefined) return say('holding a copy', { lock: copied.name });
  const names = locks.map((lock) => `${lock.name ?? 'sync.Mutex'}${lock.isShared ? ' (RLock)' : ''}`);
  return say('holding', { locks: names });
}

/**
 * Keeps the nearest callers and the outermost one. A helper such as `lastIndex` is rarely at fault, because code that
 * holds the lock calls it too. The lock is usually missing where the work begins, as in `Start` or an RPC handler.
 */
function abridged(callers: readonly string[]): readonly string[] {
  if (callers.length <= MAX_CALLERS) return callers;
  return [...callers.slice(0, MAX_CALLERS - 1), '…', ...callers.slice(-1)];
}

function withoutFileOf(place: string, other: string): string {
  const file = place.slice(0, place.lastIndexOf(':') + 1);
  return other.startsWith(file) ? other.slice(file.length - 1) : other;
}
