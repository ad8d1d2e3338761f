import type { BootContext } from '@lockstep/test-harness/suite';
import type { Blocked, SourcePlace } from '@lockstep/test-harness/trace';
import { ownPlace, symbolsOf } from './symbols.ts';

/** See `frameLayout` in guest/bridge/goroutines.go. */
export interface Frame {
  readonly Size: number;
  readonly Functions?: readonly string[] | null;
  readonly Places?: readonly string[] | null;
}

/** The address of the runtime's list of goroutines, and the offsets of a goroutine's fields. */
type Offsets = Readonly<Record<'list' | 'id' | 'registers' | 'switches' | 'channels', number>>;

/** What the innermost frames of a stack say. Goroutines block at the same few places, so each path is read once. */
interface Path {
  readonly on: Blocked['on'] | undefined;
  readonly stack: readonly SourcePlace[];
  readonly isHandler: boolean;
  readonly callers: Map<Frame, Path>;
}

/** We look after every step, so a flood of goroutines must not count in full. */
const MOST_GOROUTINES = 500;
const MOST_FRAMES = 24;

/** What a goroutine waits for, by the function that the solution has called. RPCs are recorded as calls instead. */
const REASONS: readonly (readonly [RegExp, Blocked['on']])[] = [
  [/^sync\.\(\*(RW)?Mutex\)/, 'lock'],
  [/^runtime\.chansend/, 'send'],
  [/^runtime\.chanrecv/, 'receive'],
  [/^runtime\.(selectgo|block)$/, 'select'],
  [/^sync\.\(\*Cond\)/, 'condition'],
  [/^sync\.\(\*WaitGroup\)/, 'group'],
  [/^time\.Sleep$/, 'sleep'],
  [/^lockstep\/bridge\.\(\*Loop\)/, 'loop'],
];

/** Records where a program's goroutines wait. It only reads the instance's memory, so it can't change the run. */
export class Goroutines {
  readonly #program: string;
  readonly #root: Path = { on: undefined, stack: [], isHandler: false, callers: new Map() };
  #report: BootContext['switched'];
  #offsets: Offsets | undefined;
  /** By position in the runtime's list. `stamp` changes whenever the goroutine has run. */
  readonly #known: { readonly stamp: number; readonly blocked: Blocked | undefined }[] = [];

  constructor(program: string, report: BootContext['switched']) {
    this.#program = program;
    this.#report = report;
  }

  /** Call this after each step. */
  look(memory: Buffer): void {
    try {
      this.#report?.(...this.#changes(memory));
    } catch {
      // An old program has no `unwind`, and a new runtime may have other fields. The report then lacks these waits.
      this.stop();
    }
  }

  /** Ends all waits, and records no more. */
  stop(): void {
    this.#report?.(
      this.#known.flatMap(({ blocked }) => blocked ?? []),
      [],
    );
    this.#report = undefined;
  }

  #changes(memory: Buffer): [woken: Blocked[], blocked: Blocked[]] {
    const { list, id, registers, switches, channels } = (this.#offsets ??= offsetsOf(this.#program));
    const [first, count] = [memory.readUInt32LE(list), memory.readUInt32LE(list + 8)];
    const [woken, stopped]: [Blocked[], Blocked[]] = [[], []];
    for (let i = 0; i < Math.min(count, MOST_GOROUTINES); i++) {
      const at = memory.readUInt32LE(first + 8 * i);
      const known = this.#known[i];
      const stamp = memory.readUInt32LE(at + id) * 256 + memory.readUInt8(at + switches);
      if (known?.stamp === stamp) continue;
      const blocked = this.#unwind(memory, at + registers, memory.readUInt32LE(at + channels) !== 0);
      this.#known[i] = { stamp, blocked };
      if (known?.blocked !== undefined) woken.push(known.blocked);
      if (blocked !== undefined) stopped.push(blocked);
    }
    return [woken, stopped];
  }

  /** @param isQueued whether the goroutine is in a channel's queue. A nil channel has none. */
  #unwind(memory: Buffer, registers: number, isQueued: boolean): Blocked | undefined {
    const frameAt = symbolsOf(this.#program).unwind as (address: number) => Frame;
    let pointer = memory.readUInt32LE(registers);
    let frame = frameAt(memory.readUIntLE(registers + 8, 6) || 1);
    // A goroutine that has ended stays in the list.
    if (frame.Functions?.[0] !== 'runtime.gopark') return undefined;
    let path = this.#root;
    for (let depth = 0; depth < MOST_FRAMES && frame.Size > 0; depth++) {
      path = path.callers.get(frame) ?? extended(path, frame);
      pointer += frame.Size + 8;
      frame = frameAt(memory.readUIntLE(pointer - 8, 6) || 1);
    }
    const { on, stack, isHandler } = path;
    if (on === undefined || stack.length === 0) return undefined;
    return { on, stack, isHandler, isNil: (on === 'send' || on === 'receive') && !isQueued };
  }
}

/** Adds the next caller to a path. */
function extended(path: Path, frame: Frame): Path {
  let { on, isHandler } = path;
  const stack = [...path.stack];
  for (const [i, name] of (frame.Functions ?? []).entries()) {
    // The compiler wraps the call of a `go` statement.
    if (!/\.gowrap\d+$/.test(name)) stack.push(...ownPlace(frame.Places?.[i] ?? ''));
    if (stack.length === 0) on = REASONS.find(([pattern]) => pattern.test(name))?.[1];
    isHandler ||= name === 'lockstep/bridge.handle';
  }
  const longer = { on, stack, isHandler, callers: new Map() };
  path.callers.set(frame, longer);
  return longer;
}

function offsetsOf(program: string): Offsets {
  const { layoutOf, unwind } = symbolsOf(program);
  const [list, type] = unwind(0) as [number, number];
  const { Fields } = layoutOf(layoutOf(type).Element);
  const offsetOf = (name: string): number => Fields.find(({ Name }) => Name === name)?.Offset ?? NaN;
  return {
    list,
    id: offsetOf('goid'),
    registers: offsetOf('sched'),
    switches: offsetOf('trackingSeq'),
    channels: offsetOf('waiting'),
  };
}
