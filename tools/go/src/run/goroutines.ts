import type { BootContext } from '@lockstep/test-harness/suite';
import type { BlockedGoroutine, LockHolder, SourcePlace } from '@lockstep/test-harness/trace';
import { findSymbols, parseSolutionLocation, symbolsOf, type Layout } from './symbols.ts';

/** See `frameLayout` in guest/bridge/goroutines.go. */
export interface Frame {
  readonly Size: number;
  readonly Functions?: readonly string[] | null;
  readonly Places?: readonly string[] | null;
}

/** A wait, with what src/pauses needs to know about it. */
export interface GoBlocked extends BlockedGoroutine {
  readonly goroutine?: number;
  /** The sleep is our pause before a `Lock`. */
  readonly isPause?: boolean;
  /** We started the goroutine, to call the solution. */
  readonly isCalled?: boolean;
}

/** The address of the runtime's list of goroutines, and the offsets in a goroutine and in its list of channels. */
type Offsets = Readonly<
  Record<'list' | 'id' | 'registers' | 'switches' | 'channels' | 'next' | 'channel', number>
>;

/** What the innermost frames of a stack say. Goroutines block at the same few places, so each path is read once. */
interface Path {
  readonly on: BlockedGoroutine['on'] | 'call' | 'pause' | undefined;
  readonly stack: readonly SourcePlace[];
  readonly isHandler: boolean;
  readonly isCalled: boolean;
  readonly callers: Map<Frame, Path>;
}

/** We read them after every step, so a flood of goroutines must not count in full. */
const MAX_GOROUTINES = 500;
const MAX_FRAMES = 24;
const MAX_CHANNELS = 16;

/** The offset of `elemtype` in a channel since Go 1.23. No typed pointer leads to that struct, so we can't ask. */
const ELEMENT_TYPE = 40;

/** What a goroutine waits for, by the function that the solution has called. RPCs are recorded as calls instead. */
const REASONS: readonly (readonly [RegExp, Path['on']])[] = [
  [/labrpc\.\(\*ClientEnd\)\.Call$/, 'call'],
  [/^sync\.\(\*(RW)?Mutex\)/, 'lock'],
  [/^runtime\.chansend/, 'send'],
  [/^runtime\.chanrecv/, 'receive'],
  [/^runtime\.(selectgo|block)$/, 'select'],
  [/^sync\.\(\*Cond\)/, 'condition'],
  [/^sync\.\(\*WaitGroup\)/, 'group'],
  [/^time\.Sleep$/, 'sleep'],
  [/^lockstep\/bridge\.\(\*Loop\)/, 'loop'],
  [/^lockstep\/bridge\.Gap$/, 'pause'],
];

/** Records where a program's goroutines wait. It only reads the instance's memory, so it can't change the run. */
export class Goroutines {
  readonly #program: string;
  readonly #root: Path = { on: undefined, stack: [], isHandler: false, isCalled: false, callers: new Map() };
  #report: BootContext['switched'];
  #offsets: Offsets | undefined;
  /** These go by the position in the runtime's list. A stamp changes whenever its goroutine has run. */
  readonly #blocked: (BlockedGoroutine | undefined)[] = [];
  readonly #stamps = new Int32Array(MAX_GOROUTINES);
  /** The id of the goroutine at each position, if its last wait was an RPC. */
  readonly #callers = new Uint32Array(MAX_GOROUTINES);

  constructor(program: string, report: BootContext['switched']) {
    this.#program = program;
    this.#report = report;
  }

  /** Call this after each step. */
  record(view: DataView): void {
    if (this.#report === undefined) return;
    const offsets = (this.#offsets ??= offsetsOf(this.#program));
    if (offsets === undefined) this.stop();
    else this.#report(...this.#changes(view, offsets));
  }

  /** Ends all waits, and records no more. */
  stop(): void {
    this.#report?.(
      this.#blocked.flatMap((blocked) => blocked ?? []),
      [],
    );
    this.#report = undefined;
  }

  /** Says where the goroutine with this id is between two steps. Go gives its address to another once it has ended. */
  placeOf(view: DataView, address: number, id: number): LockHolder['now'] {
    const offsets = (this.#offsets ??= offsetsOf(this.#program));
    if (offsets === undefined) return { on: undefined, stack: [] };
    if (view.getUint32(address + offsets.id, true) !== id) return 'returned';
    const { on, stack } = this.#unwind(view, address + offsets.registers) ?? this.#root;
    return stack.length === 0 ? 'returned' : { on: on === 'pause' ? 'sleep' : on, stack };
  }

  #changes(view: DataView, offsets: Offsets): [woken: BlockedGoroutine[], blocked: BlockedGoroutine[]] {
    const { list, id, switches } = offsets;
    const first = view.getUint32(list, true);
    const count = Math.min(view.getUint32(list + 8, true), MAX_GOROUTINES);
    const [woken, stopped]: [BlockedGoroutine[], BlockedGoroutine[]] = [[], []];
    for (let i = 0; i < count; i++) {
      const at = view.getUint32(first + 8 * i, true);
      const stamp = (view.getUint32(at + id, true) << 8) | view.getUint8(at + switches);
      if (this.#stamps[i] === stamp) continue;
      const before = this.#blocked[i];
      const blocked = this.#waitOf(view, offsets, at, i);
      this.#stamps[i] = stamp;
      this.#blocked[i] = blocked;
      if (before !== undefined) woken.push(before);
      if (blocked !== undefined) stopped.push(blocked);
    }
    return [woken, stopped];
  }

  #waitOf(view: DataView, offsets: Offsets, at: number, position: number): GoBlocked | undefined {
    const read = (address: number): number => view.getUint32(address, true);
    const { on, stack, isHandler, isCalled } = this.#unwind(view, at + offsets.registers) ?? this.#root;
    if (on === undefined || stack.length === 0) return undefined;
    const goroutine = read(at + offsets.id);
    if (on === 'pause') return { on: 'sleep', stack, isHandler, goroutine, isCalled, isPause: true };
    const isAfterCall = this.#callers[position] === goroutine;
    if (on !== 'lock') this.#callers[position] = on === 'call' ? goroutine : 0;
    if (on === 'call') return undefined;
    // A nil channel has no queue for the goroutine to be in.
    let queued = read(at + offsets.channels);
    const isNil = (on === 'send' || on === 'receive') && queued === 0;
    let hasTimer = false;
    for (let i = 0; (on === 'receive' || on === 'select') && queued !== 0 && i < MAX_CHANNELS; i++) {
      // With an older go.mod, a channel doesn't point to its timer. So we go by the type of its elements.
      const element = read(read(queued + offsets.channel) + ELEMENT_TYPE);
      hasTimer ||= symbolsOf(this.#program).layoutOf(element).Name === 'time.Time';
      queued = read(queued + offsets.next);
    }
    return { on, stack, isHandler, isNil, hasTimer, isAfterCall, goroutine, isCalled };
  }

  #unwind(view: DataView, registers: number): Path | undefined {
    const frameAt = symbolsOf(this.#program).unwind as (address: number) => Frame;
    let pointer = view.getUint32(registers, true);
    let frame = frameAt(codeAddressAt(view, registers + 8));
    // A goroutine that has ended stays in the list.
    if (frame.Functions?.[0] !== 'runtime.gopark') return undefined;
    let path = this.#root;
    for (let depth = 0; depth < MAX_FRAMES && frame.Size > 0; depth++) {
      path = path.callers.get(frame) ?? extended(path, frame);
      pointer += frame.Size + 8;
      frame = frameAt(codeAddressAt(view, pointer - 8));
    }
    return path;
  }
}

/** Reads a return address. `unwind` gives 0 another meaning. */
function codeAddressAt(view: DataView, at: number): number {
  return view.getUint32(at, true) + view.getUint16(at + 4, true) * 2 ** 32 || 1;
}

/** Adds the next caller to a path. */
function extended(path: Path, frame: Frame): Path {
  let { on, isHandler, isCalled } = path;
  const stack = [...path.stack];
  for (const [i, name] of (frame.Functions ?? []).entries()) {
    // The compiler wraps the call of a `go` statement.
    if (!/\.gowrap\d+$/.test(name)) stack.push(...parseSolutionLocation(frame.Places?.[i] ?? ''));
    if (stack.length === 0) on = REASONS.find(([pattern]) => pattern.test(name))?.[1];
    isHandler ||= name === 'lockstep/bridge.handle';
    isCalled ||= stack.length > 0 && /^lockstep\/(?:bridge|calls)\./.test(name);
  }
  const longer = { on, stack, isHandler, isCalled, callers: new Map() };
  path.callers.set(frame, longer);
  return longer;
}

/**
 * Returns `undefined` if we can't ask the program, or if a newer Go has renamed one of these private fields. Reports
 * then list no waits.
 */
function offsetsOf(program: string): Offsets | undefined {
  const symbols = findSymbols(program);
  if (symbols === undefined) return undefined;
  const { layoutOf, unwind } = symbols;
  const [list, type] = unwind(0) as [number, number];
  const fieldOf = (pointer: number, name: string): Layout['Fields'][number] | undefined =>
    layoutOf(layoutOf(pointer).Element).Fields.find(({ Name }) => Name === name);
  const offsetOf = (name: string, pointer = type): number => fieldOf(pointer, name)?.Offset ?? NaN;
  const queued = fieldOf(type, 'waiting')?.Type;
  if (queued === undefined) return undefined;
  const offsets = {
    list,
    id: offsetOf('goid'),
    registers: offsetOf('sched'),
    switches: offsetOf('trackingSeq'),
    channels: offsetOf('waiting'),
    next: offsetOf('waitlink', queued),
    channel: offsetOf('c', queued),
  };
  return Object.values(offsets).includes(NaN) ? undefined : offsets;
}
