import type { Host, Timer } from '@lockstep/api';
import type { BootContext, Sentence } from '@lockstep/test-harness/suite';
import type { SourcePlace } from '@lockstep/test-harness/trace';
import { CAPACITY } from '../files/file-system.ts';
import { mayPause } from '../pauses/control.ts';
import { watchRaces } from '../races/check.ts';
import { concurrentMapCrash } from '../races/concurrent-map.ts';
import type { RaceWatcher } from '../races/watcher.ts';
import { crashOf, doubtOnCrash, lastPrintsOf, type Crash, type Exhausted } from './crash.ts';
import { raiseDoubt } from './doubts.ts';
import { Fields } from './fields.ts';
import { Goroutines } from './goroutines.ts';
import { Locks } from './locks.ts';
import { EndlessLoop, Fatal, Machine, TooManyGoroutines, type Owner } from './machine.ts';
import { Marks } from './marks.ts';
import { addOwnFiles, startVariables } from './own-files.ts';
import { Polls } from './polls.ts';
import { fromBytes, INPUT, type Output, type Packet } from './protocol.ts';
import { callersAt } from './symbols.ts';
import { say } from './words.ts';

/** What a recorded run wants to know about a program. */
export type Recording = Pick<
  BootContext,
  'show' | 'showPrint' | 'fromLines' | 'switched' | 'locks' | 'code' | 'onRepeat'
>;

/** The server or process that an {@link Instance} belongs to. */
export interface InstanceOwner extends Omit<Owner, 'random'> {
  /** Called after each step that the program survives. */
  stepped?(): void;
  crashed(error: string, frames: readonly string[], exhausted?: Exhausted): void;
}

/** Lets time pass for a detached program, and gives it inputs. Returns why and where it has ended, if it has. */
export type DetachedStep = (ms: number, inputs: readonly Packet[]) => Crash | undefined;

/**
 * After a step that only fires a timer and has no output, timers are due no sooner than this. Goroutines that poll then
 * wake up together. On Linux, an idle Go program also sleeps for at least a millisecond.
 */
const IDLE_NS = 1.05e6;
/** Such a step hardly ever changes a log, because it saves nothing. So a recording compares logs only this often. */
const IDLE_LOGS_NS = 50e6;

/** Runs one boot of a Go program on a `Host`'s clock, and logs what it prints. */
export class Instance {
  readonly machine: Machine;
  readonly races: RaceWatcher;
  readonly marks: Marks | undefined;
  /** True once the program can have no more effects. */
  isStopped = false;
  hasStarted = false;
  lastLine = '';
  readonly #program: string;
  readonly #host: Host;
  readonly #recording: Recording;
  readonly #owner: InstanceOwner;
  readonly #fields: Fields | undefined;
  readonly #goroutines: Goroutines | undefined;
  readonly #polls: Polls | undefined;
  #timer: { readonly dueNs: number; readonly timer: Timer } | undefined;
  #isIdle = false;
  #hasDoubt = false;
  #logsShownNs = 0;
  #exitTrace = '';
  #stacks = '';
  #onDetachedOutput: ((output: Output) => void) | undefined;

  constructor(program: string, host: Host, recording: Recording, seed: number, owner: InstanceOwner) {
    this.#program = program;
    this.#host = host;
    this.#recording = recording;
    this.#owner = owner;
    this.#fields = recording.show && new Fields(program, recording.show);
    this.marks =
      recording.code &&
      (this.#fields ?? recording.code.history) &&
      new Marks(program, recording.code, this.#fields);
    this.#goroutines = recording.switched && new Goroutines(program, recording.switched);
    const locks =
      recording.locks && this.#goroutines && new Locks(program, recording.locks, this.#goroutines);
    this.#polls = recording.onRepeat && new Polls(program, host.id, recording.onRepeat);
    this.races = watchRaces(program, host.id, () => this.isStopped || this.#sendLast(INPUT.kill()));
    this.machine = Machine.for(program, host.id, {
      ...owner,
      env: [...(owner.env ?? []), ...startVariables()],
      prepareFiles: addOwnFiles,
      unsupported: (name) => this.#doubt(say('unsupported call', { name })),
      lacks: (call) => this.#doubt(say('not in WebAssembly', { call })),
      expectsType: (type) => this.#doubt(say('other type', { type })),
      mayPause,
      diskFull: () => this.#doubt(say('disk limit', { mib: CAPACITY >> 20 })),
      races: this.races,
      passed:
        this.marks &&
        ((mark, goroutine) => this.isStopped || this.marks?.passed(this.machine, mark, goroutine)),
      usedLock: locks && ((event) => locks.used(this.machine, event)),
      clerkMade: (address, type) => this.marks?.history?.clerkMade(this.machine, address, type),
      output: (output) => this.#output(output),
      random: () => (seed = (Math.imul(seed, 747796405) + 2891336453) | 0),
    });
    if (locks !== undefined) recording.locks?.provide(() => locks.waits(this.machine));
  }

  /** Starts Go's runtime. Solutions take seeds from the time of day, so each boot needs its own `aheadNs`. */
  start(aheadNs: number): void {
    this.machine.nowNs = this.#worldNs + aheadNs;
    this.#guarded(() => this.machine.initialize());
    this.hasStarted = true;
  }

  /** Gives the program an input. If it's running, it takes the input by itself. */
  send(input: Packet): void {
    if (this.isStopped) return;
    this.machine.inputs.push(input);
    this.#isIdle = false;
    this.#step();
  }

  /** Ends the program. Its goroutines run to the end of the step, without any effect. */
  stop(): void {
    this.isStopped = true;
    this.#timer?.timer.cancel();
    this.#goroutines?.stop();
  }

  /** Takes a running program out of the run. From now on, the caller steps it and gets its outputs. */
  detach(onOutput: (output: Output) => void): DetachedStep | undefined {
    const { machine } = this;
    if (this.isStopped || machine.isInside) return undefined;
    this.isStopped = true;
    this.#onDetachedOutput = onOutput;
    return (ms, inputs) => {
      machine.nowNs += ms * 1e6;
      machine.inputs.push(...inputs);
      try {
        if (inputs.length > 0 || machine.dueNs <= machine.nowNs) machine.step();
        return undefined;
      } catch (error) {
        return crashOf(error, machine, this.#exitTrace);
      }
    };
  }

  /** Returns the stack traces of all goroutines. The program has no effects after that, but its waits stay open. */
  stacks(): string {
    this.#sendLast(INPUT.stacks());
    return this.#stacks;
  }

  /** Returns the solution's lines in the call stack of an output, if the run records lines. */
  linesOf({ callers }: { readonly callers: number }, depth: number): SourcePlace[] {
    return this.#recording.fromLines ? callersAt(this.#program, this.machine.bytes, callers, depth) : [];
  }

  /** Attributes the events of an action to the solution's lines. */
  from<T>(lines: readonly SourcePlace[], act: () => T): T {
    if (this.#recording.fromLines === undefined) return act();
    let result;
    this.#recording.fromLines(lines, () => void (result = act()));
    return result as T;
  }

  get #worldNs(): number {
    return Math.round(this.#host.clock.now() * 1e6) + 1e6;
  }

  #sendLast(input: Packet): void {
    if ((this.isStopped && !this.#onDetachedOutput) || !this.hasStarted || this.machine.isInside) return;
    this.isStopped = true;
    this.machine.inputs.push(input);
    this.#guarded(() => this.machine.step());
  }

  #step(isTimer = false): void {
    const { machine } = this;
    if (machine.isInside || this.isStopped) return;
    const worldNs = this.#worldNs;
    machine.nowNs = Math.max(machine.nowNs, worldNs);
    this.marks?.beginStep(machine);
    this.#guarded(() => {
      try {
        machine.step();
        this.#goroutines?.record(machine.words);
      } finally {
        // The fields matter most after a panic.
        this.#showFields();
        this.marks?.history?.compare(machine);
      }
    });
    if (this.isStopped) return;
    this.#polls?.stepped(machine.words, worldNs / 1e6, isTimer);
    this.#print();
    this.#owner.stepped?.();
    // One timer of the Host stands for all of Go's.
    const dueNs =
      Math.ceil(Math.max(machine.dueNs, this.#isIdle ? machine.nowNs + IDLE_NS : 0) / 1000) * 1000;
    if (dueNs === this.#timer?.dueNs) return;
    this.#timer?.timer.cancel();
    this.#timer = undefined;
    if (dueNs === Infinity) return;
    const timer = this.#host.clock.after((dueNs - worldNs) / 1e6, () => {
      if (this.isStopped) return;
      this.#timer = undefined;
      this.#isIdle = true;
      machine.nowNs = Math.max(machine.nowNs, dueNs);
      this.#step(true);
    });
    this.#timer = { dueNs, timer };
  }

  #showFields(): void {
    if (this.#fields === undefined) return;
    const { isInside, nowNs } = this.machine;
    const skipsLogs = this.#isIdle && !isInside && nowNs < this.#logsShownNs + IDLE_LOGS_NS;
    if (!skipsLogs) this.#logsShownNs = nowNs;
    this.#fields.show(this.machine, skipsLogs);
  }

  #guarded(run: () => void): void {
    try {
      run();
    } catch (error) {
      const crash = crashOf(error, this.machine, this.#exitTrace);
      if (this.isStopped) return;
      for (const line of lastPrintsOf(this.machine)) this.#recording.showPrint?.(line);
      raiseDoubt(() => doubtOnCrash(crash));
      this.#owner.crashed(...crash);
      this.isStopped = true;
    }
  }

  #doubt(reason: Sentence): void {
    if (!this.#hasDoubt) raiseDoubt(() => reason);
    this.#hasDoubt = true;
  }

  #print(): void {
    if (this.machine.printed === '') return;
    for (const line of fromBytes(this.machine.printed).trimEnd().split('\n'))
      this.#host.log.info((this.lastLine = line));
    this.machine.printed = '';
  }

  #output(output: Output): void {
    if (output.kind === 'text') this.#stacks = output.text;
    if (!this.isStopped) this.#print();
    if ('trace' in output) this.#exitTrace = output.trace;
    if (output.kind === 'endless') throw new EndlessLoop();
    if (output.kind === 'concurrent map') throw new Fatal(...concurrentMapCrash(output));
    if (output.kind === 'flood') throw new TooManyGoroutines(output.goroutines);
    if (this.isStopped) return this.#onDetachedOutput?.(output);
    if (output.kind !== 'status') this.#isIdle = false;
    if (output.kind === 'booted') {
      this.#fields?.watch(output);
      this.marks?.history?.booted(this.machine, output);
    }
    this.#owner.output(output);
  }
}
