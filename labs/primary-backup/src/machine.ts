import { sizeOf } from '@lockstep/api';
import type { DiskRequest, Exit, Host, Input, VirtualMachine } from '@lockstep/api';
import { createMachine, guestImage } from '@lockstep/guest-machine';
import type { Machine, Exit as CoreExit } from '@lockstep/guest-machine';
import type { Sentence } from '@lockstep/sentences';
import { hostWork, WORK_STEPS } from '@lockstep/test-harness/services';
import { asWork, wallClockMs, type BootContext } from '@lockstep/test-harness/suite';
import { CHECKPOINT, INSTRUCTIONS_PER_MS, SLICE, START_US } from './numbers.ts';
import { shortHex } from './hex.ts';
import type { PrimaryBackupObservation, StateHashed } from './seen.ts';
import type { Settings } from './settings.ts';
import { say } from './words.ts';

/** How many bytes of a packet we keep for display. The extra byte lets us add an ellipsis to longer packets. */
const SHOWN_BYTES = 13;

/** The size of the header that precedes the core's snapshot. */
const HEADER_BYTES = 8;

type Finish = (exit: Exit) => void;

/**
 * Wraps the virtual machine of one boot of a server. It runs the machine in virtual time, reports every input and
 * output to the judges with its instruction count, and gives the implementation only copies. This is the lab's code,
 * outside the implementation's compartment. Its timers and observations stop when the node crashes.
 */
export class MachineBoundary {
  readonly #core: Machine;
  readonly #context: BootContext<PrimaryBackupObservation>;
  readonly #host: Host;
  /** The factor by which the machine is slowed down. */
  slowness = 1;
  /** The number of restored snapshots, and the size of the latest. */
  readonly restored = { times: 0, bytes: 0 };
  /** The delays of all timers that the guest has had on this machine, in ms. */
  readonly timersMs = new Set<number>();
  /** When this machine got the guest's latest timer, in ms of the run. */
  timerSinceMs = 0;
  #finish: Finish | undefined;
  #isStopWanted = false;
  #outputs = 0;
  /** The inputs injected so far, and their size in the canonical encoding. */
  readonly injected = { inputs: 0, bytes: 0, packets: 0 };
  /** The total size of the packets that the guest has sent on this machine. */
  outputBytes = 0;

  constructor(context: BootContext<PrimaryBackupObservation>, { guest, maxLag }: Settings) {
    this.#context = context;
    this.#host = context.host;
    this.#core = createMachine({ image: guestImage(guest) });
    context.observe({ kind: 'machine-on', guest, maxLag });
    context.show?.('guest/program', guest);
  }

  get count(): number {
    return this.#core.instructionCount;
  }

  /** The number of packets that the guest has sent. */
  get outputs(): number {
    return this.#outputs;
  }

  /** The delay of the guest's armed timer in ms, or infinity if it has none. */
  get timerMs(): number {
    return (this.#core.timer?.delayUs ?? Infinity) / 1000;
  }

  /** True if the guest has halted. */
  get hasHalted(): boolean {
    return this.#core.run(this.count).kind === 'halt';
  }

  /** True if the guest has finished its work, and waits for a packet or its timer. */
  get isIdle(): boolean {
    return this.#core.run(this.count).kind === 'wfi' && this.pendingRequests === 0;
  }

  /** The number of the guest's disk requests that haven't completed. */
  get pendingRequests(): number {
    return this.#core.pendingDisk.length;
  }

  /** The guest's disk requests that haven't completed. */
  get pendingDisk(): readonly DiskRequest[] {
    return this.#core.pendingDisk;
  }

  /** The kinds of the guest's pending disk requests. */
  get pendingOperations(): readonly ('read' | 'write')[] {
    return this.#core.pendingDisk.map(({ operation }) => operation);
  }

  /** The interface that the implementation gets: closures that exchange only copies. */
  get port(): VirtualMachine {
    const core = this.#core;
    const whole = <T>(value: T): T => this.#context.copy(value, 'the machine’s state');
    const port: VirtualMachine = {
      get count() {
        return core.instructionCount;
      },
      get timer() {
        return whole(core.timer);
      },
      get pendingDisk() {
        return whole(core.pendingDisk);
      },
      run: (until) => this.#run(until === Infinity ? undefined : until),
      stop: () => {
        if (this.#finish !== undefined) this.#isStopWanted = true;
      },
      inject: (input) => this.#inject(input),
      snapshot: () => this.#snapshot(),
      restore: (snapshot) => this.#restore(snapshot),
      stateHash: () => {
        this.#refuseWhileRunning('stateHash');
        return core.stateHash();
      },
    };
    return Object.freeze(port);
  }

  #refuseWhileRunning(method: string): void {
    if (this.#finish !== undefined) throw refusal(`machine.${method}() during a run`);
  }

  #run(until: number = Number.MAX_SAFE_INTEGER): Promise<Exit> {
    this.#refuseWhileRunning('run');
    if (!Number.isSafeInteger(until) || until < this.count) {
      throw refusal(`machine.run(${String(until)}): the machine is at ${this.count} already`);
    }
    this.#context.peek?.({
      kind: 'run-called',
      count: this.count,
      ...(until < Number.MAX_SAFE_INTEGER && { until }),
    });
    this.#isStopWanted = false;
    return new Promise<Exit>((resolve) => {
      this.#finish = resolve;
      this.#slice(until);
    });
  }

  /** Executes at most one slice, and delivers the result once the slice's virtual time has passed. */
  #slice(until: number): void {
    const core = this.#core;
    const from = core.instructionCount;
    const checkpoint = (Math.floor(from / CHECKPOINT) + 1) * CHECKPOINT;
    const limit = Math.min(until, from + SLICE, checkpoint);
    const exit = this.#execute(limit);
    if (core.instructionCount === checkpoint && from < checkpoint) this.#showState('checkpoint');
    const isOver = exit !== undefined || core.instructionCount >= until;
    this.#context.observe({ kind: 'ran', count: core.instructionCount });
    this.#context.show?.('guest/instructions', core.instructionCount);
    const ms = ((core.instructionCount - from) / INSTRUCTIONS_PER_MS) * this.slowness;
    const end = (): void => {
      if (isOver) this.#end(exit ?? { kind: 'count', count: core.instructionCount });
      else if (this.#isStopWanted) this.#end({ kind: 'stopped', count: core.instructionCount });
      else this.#slice(until);
    };
    asWork(this.#context, 'machine.run', () => this.#host.clock.after(ms, end));
  }

  #end(exit: Exit): void {
    const finish = this.#finish;
    this.#finish = undefined;
    finish?.(exit);
  }

  /** Executes up to `limit`. Returns `undefined` if the guest doesn't stop before that. */
  #execute(limit: number): Exit | undefined {
    for (;;) {
      const exit = this.#core.run(limit);
      if (exit.kind === 'console') {
        this.#host.log.info(`guest: ${exit.text}`);
        this.#context.show?.('guest/console', exit.text);
      } else return exit.kind === 'count' ? undefined : this.#toExit(exit);
    }
  }

  #toExit(exit: Exclude<CoreExit, { kind: 'count' | 'console' }>): Exit {
    const count = this.count;
    const { observe, show } = this.#context;
    switch (exit.kind) {
      case 'output': {
        const number = ++this.#outputs;
        this.outputBytes += exit.packet.length;
        observe({ kind: 'output-made', count, number, packet: exit.packet.toHex() });
        show?.('guest/packets sent', number);
        return { kind: 'output', count, output: { number, packet: exit.packet } };
      }
      case 'disk':
        observe({ kind: 'request-made', count, request: exit.request });
        this.#showDisk();
        return { kind: 'disk', count, request: exit.request };
      case 'timer': {
        const { timer } = this.#core;
        if (timer !== undefined) observe({ kind: 'timer-armed', count, delayUs: timer.delayUs });
        this.#noteTimer();
        return { kind: 'timer', count };
      }
      case 'wfi':
        return { kind: 'idle', count };
      case 'fault':
        this.#host.log.warn(`the guest is at fault: cause ${exit.cause} at ${exit.pc}`);
        return { kind: 'halt', count };
      case 'halt':
      case 'clock':
      case 'entropy':
        return { kind: exit.kind, count };
    }
  }

  #inject(given: Input): boolean {
    this.#refuseWhileRunning('inject');
    const input = this.#context.copy(given, 'the input');
    const count = this.count;
    const isTaken = this.#misusable(
      () => this.#core.inject(input),
      () => {
        const { kind, id } = (input as Partial<Record<'kind' | 'id', unknown>> | null) ?? {};
        const rejected = { input: String(kind), id: typeof id === 'number' ? id : 0 };
        const hasEnded = ['halt', 'fault'].includes(this.#core.run(count).kind);
        this.#context.peek?.({ kind: 'rejected', ...rejected, ...(hasEnded ? { haltedAt: count } : {}) });
      },
    );
    this.injected.inputs++;
    this.injected.bytes += sizeOf(input);
    if (input.kind === 'packet') this.injected.packets++;
    this.#context.show?.('guest/inputs', this.injected.inputs);
    if (input.kind === 'clock') this.#context.show?.('guest/clock', timeOf(input.microseconds));
    if (input.kind === 'disk') this.#showDisk();
    this.#context.observe({ kind: 'input', text: describeInput(input, count), count, input });
    return isTaken;
  }

  /** Encodes the number of outputs so far, followed by the core's state. */
  #snapshot(): Uint8Array {
    this.#refuseWhileRunning('snapshot');
    this.#showState('saved');
    const state = this.#core.snapshot();
    const bytes = new Uint8Array(HEADER_BYTES + state.length);
    new DataView(bytes.buffer).setFloat64(0, this.#outputs);
    bytes.set(state, HEADER_BYTES);
    return bytes;
  }

  #restore(given: Uint8Array): void {
    this.#refuseWhileRunning('restore');
    const bytes = this.#context.copy(given, 'the snapshot');
    this.#misusable(() => {
      if (!(bytes instanceof Uint8Array) || bytes.length < HEADER_BYTES) throw new TypeError('no snapshot');
      this.#core.restore(bytes.subarray(HEADER_BYTES));
    });
    this.#outputs = new DataView(bytes.buffer, bytes.byteOffset).getFloat64(0);
    this.restored.times++;
    this.restored.bytes = bytes.length;
    this.#showState('restored');
    this.#noteTimer();
  }

  #noteTimer(): void {
    const { timer } = this.#core;
    if (timer === undefined) return;
    this.timersMs.add(timer.delayUs / 1000);
    this.timerSinceMs = wallClockMs(this.#host.clock);
  }

  #showDisk(): void {
    const waiting = this.#core.pendingDisk.map(({ id, operation }) => `${operation} ${id}`).join(', ');
    this.#context.show?.('guest/waits for its disk', waiting === '' ? undefined : waiting);
  }

  /** Reports the machine's state to the judges, and returns its hash. */
  #showState(kind: StateHashed['kind']): void {
    const { count } = this;
    const text = kind === 'checkpoint' ? {} : { text: say(kind, { count }) };
    const hash = this.#core.stateHash();
    this.#context.observe({ kind, ...text, count, outputs: this.#outputs, hash });
  }

  /** If the core rejects an input, that's the implementation's mistake, so it gets an ordinary error. */
  #misusable<T>(act: () => T, onRejected?: () => void): T {
    try {
      return act();
    } catch (error) {
      onRejected?.();
      throw new TypeError(error instanceof Error ? error.message : 'misused');
    }
  }
}

/** Formats a value of the guest's clock as ms since the start of the run. */
function timeOf(microseconds: number): string {
  return `${((microseconds - START_US) / 1000).toFixed(1)} ms`;
}

function describeInput(input: Input, count: number): Sentence {
  const what =
    input.kind === 'packet'
      ? say('packet', { packet: shortHex(input.packet.subarray(0, SHOWN_BYTES).toHex()) })
      : input.kind;
  return say('guest gets', { what, count });
}

/** A loop with a missing `await` calls the machine again and again. Its errors must count toward a hang. */
function refusal(message: string): TypeError {
  hostWork.steps += WORK_STEPS.error;
  return new TypeError(message);
}
