import type { NodeId, Timer } from '@lockstep/api';
import { asWork, type BootContext, type Sentence } from '@lockstep/test-harness/suite';
import type { SourcePlace } from '@lockstep/test-harness/trace';
import { callersAt } from '../../run/callers.ts';
import { crashOf } from '../../run/crash.ts';
import { Fields } from '../../run/fields.ts';
import { Goroutines } from '../../run/goroutines.ts';
import { ENDLESS, Exit, Machine } from '../../run/machine.ts';
import { INPUT, OUTPUT, type Message } from '../../run/protocol.ts';
import { Calls } from './calls.ts';
import { FileAccess } from './file-access.ts';
import type { Fault, Job } from './job.ts';
import { quoted, type Deed, type Entry, type Noted, type Step } from './journal.ts';
import { broken, say } from './words.ts';

/** These match guest/process. */
const KIND = { question: 100, answer: 100, main: 101, request: 102 };
const CALLERS = 20;
/** On Linux, an idle Go program also sleeps for at least a millisecond. */
const IDLE_NS = 1.05e6;

/** A message from guest/process. Its goroutine may be waiting for the answer. */
export interface Question {
  readonly id: number;
  readonly subject: string;
  readonly data: string;
  readonly lines: readonly SourcePlace[];
  answer(answer?: Pick<Message, 'b' | 'name' | 'data'>): void;
}

/** How to start a process. */
export interface Command {
  readonly role: 'coordinator' | 'worker';
  readonly pid: number;
  readonly folder: string;
  readonly args: readonly string[];
}

/** The coordinator or a worker, from its start to its exit. A node runs one process at a time. */
export class Process {
  readonly job: Job;
  readonly context: BootContext<Noted>;
  readonly command: Command;
  readonly node: NodeId;
  readonly calls = new Calls(this);
  /** The latest call of Map or Reduce, and when it returns. */
  task: Entry | undefined;
  busyUntilMs = 0;
  /** The kind of the latest step, apart from writes, which may be a log's. */
  previous: Step['kind'] | undefined;
  end: Entry | undefined;
  /** Set if Go's runtime has ended the process. */
  panic: { readonly error: string; readonly stack: string } | undefined;
  readonly #files = new FileAccess(this);
  readonly #program: string;
  readonly #go: Machine;
  readonly #fields: Fields | undefined;
  readonly #goroutines: Goroutines | undefined;
  readonly #repeats = new Map<string, number>();
  #timer: { readonly dueNs: number; readonly timer: Timer } | undefined;
  #hasStarted = false;
  #isIdle = false;
  #lastLine = '';
  #trace = '';
  #dump: string | undefined;

  constructor(job: Job, context: BootContext<Noted>, command: Command) {
    [this.job, this.context, this.command, this.node] = [job, context, command, context.host.id];
    this.#program = String(context.exports['program']);
    this.#fields = context.show && new Fields(this.#program, context.show);
    this.#goroutines = context.switched && new Goroutines(this.#program, context.switched);
    // Shrinking may set every draw to zero, and even then all processes must differ.
    let random = context.host.random.integer(0, 2 ** 32 - 1) ^ Math.imul(command.pid, 0x9e3779b9);
    this.#go = Machine.for(this.#program, this.node, {
      args: command.args,
      env: [`PWD=${command.folder}`, `LOCKSTEP_PID=${command.pid}`],
      files: job.folder.files,
      // An init function can't wait.
      gate: (operation, perform) => (this.#hasStarted ? this.#files.gate(operation, perform) : perform()),
      output: (message) => this.#output(message),
      wantsLook: () => false,
      random: () => (random = (Math.imul(random, 747796405) + 2891336453) | 0),
    });
  }

  /** False once the process can have no more effects. */
  get isRunning(): boolean {
    return this.end === undefined && this.#dump === undefined;
  }

  /** True if a failure will be explained. Only then does the journal keep data. */
  get isInspected(): boolean {
    return this.context.peek !== undefined;
  }

  start(): void {
    this.#go.nowNs = this.#worldNs + this.command.pid;
    this.#guarded(() => this.#go.initialize());
    this.#hasStarted = true;
    this.#send({ kind: KIND.main, name: this.command.role, a: 2 * this.context.host.random.integer(0, 2) });
  }

  /** Starts the handler of an RPC. */
  request(request: Omit<Message, 'kind'>): void {
    this.#send({ ...request, kind: KIND.request });
  }

  /** Adds an entry to the journal and the timeline. */
  note(deed: Deed): Entry {
    const { journal, world } = this.job;
    const entry = { ...deed, node: this.node, pid: this.command.pid, atMs: world.now, task: this.task };
    const index = journal.push(entry) - 1;
    this.from(deed.lines ?? [], () => this.context.observe({ kind: 'noted', index, text: deed.text }));
    return entry;
  }

  /** Attributes the events of an action to the solution's lines. */
  from(lines: readonly SourcePlace[], act: () => void): void {
    if (this.context.fromLines === undefined) act();
    else this.context.fromLines(lines, act);
  }

  /** Counts how often the process has done the same thing since its latest Map or Reduce. */
  repeats(what: string): number {
    const count = this.#repeats.get(what) ?? 0;
    this.#repeats.set(what, count + 1);
    return count;
  }

  /** Lets a step happen after a delay, unless its fault prevents that. */
  schedule(
    step: Step,
    fault: Fault | undefined,
    lines: Question['lines'],
    ms: number,
    act: () => void,
  ): void {
    const after = (delayMs: number, body: () => void): void => {
      const fire = (): void => void (this.isRunning && body());
      this.from(
        lines,
        () => void asWork(this.context, step.kind, () => this.context.host.clock.after(delayMs, fire)),
      );
    };
    if (fault === undefined) return ms === 0 ? act() : after(ms, act);
    // In an event of its own, a fault gets its own row and line in a report.
    after(0, () => {
      const [where, place] = [this.#describe(step), { subject: step.kind, lines }];
      if (fault.kind === 'crash') this.finish({ ...place, kind: 'crash', text: say('crashes', { where }) });
      else this.note({ ...place, kind: 'stop', text: say(fault.kind, { where }) });
      this.job.inflict(this, fault, () => {
        this.note({ kind: 'resume', text: say('continues', {}) });
        after(ms, act);
      });
    });
  }

  /** Ends the process. Its other goroutines run to the end of the step, without any effect. */
  finish(deed: Deed): void {
    if (!this.isRunning) return;
    this.end = this.note(deed);
    this.#timer?.timer.cancel();
    this.#goroutines?.stop();
    this.calls.disconnect();
  }

  /** Returns the stack traces of all goroutines. The process has no effects after that. */
  stacks(): string {
    if (this.isRunning && this.#hasStarted) {
      this.#dump = '';
      this.#go.inputs.push({ kind: INPUT.stacks });
      this.#guarded(() => this.#go.step());
    }
    return this.#dump ?? '';
  }

  get #worldNs(): number {
    return Math.round(this.context.host.clock.now() * 1e6) + 1e6;
  }

  #describe({ kind, subject }: Step): Sentence {
    if (kind === 'Map' || kind === 'Reduce') return say('inside', { name: kind, argument: quoted(subject) });
    return say(`before/${kind}`, { name: this.job.folder.nameOf(subject) });
  }

  #send(input: Message): void {
    if (!this.isRunning) return;
    this.#go.inputs.push(input);
    this.#isIdle = false;
    this.#step();
  }

  #step(): void {
    const go = this.#go;
    if (!this.isRunning || go.isInside) return;
    go.nowNs = Math.max(go.nowNs, this.#worldNs);
    this.#guarded(() => go.step());
    this.#fields?.show(go.bytes);
    this.#goroutines?.look(go.bytes);
    if (!this.isRunning) return;
    this.#print();
    const dueNs = Math.ceil(Math.max(go.dueNs, this.#isIdle ? go.nowNs + IDLE_NS : 0) / 1000) * 1000;
    if (dueNs === this.#timer?.dueNs) return;
    this.#timer?.timer.cancel();
    this.#timer = undefined;
    if (dueNs === Infinity) return;
    const timer = this.context.host.clock.after((dueNs - this.#worldNs) / 1e6, () => {
      if (!this.isRunning) return;
      [this.#timer, this.#isIdle, go.nowNs] = [undefined, true, Math.max(go.nowNs, dueNs)];
      this.#step();
    });
    this.#timer = { dueNs, timer };
  }

  #guarded(run: () => void): void {
    try {
      run();
    } catch (thrown) {
      const remains = { printed: this.#printed, memoryBytes: this.#go.size, trace: this.#trace };
      const [error, frames] = crashOf(thrown, remains);
      if (!this.isRunning) return;
      this.panic = { error, stack: frames.join('\n') };
      const lines = [...this.panic.stack.matchAll(/\((\S+):(\d+)\)$/gm)].map(([, file = '', line]) => ({
        file,
        line: Number(line),
      }));
      this.finish({ kind: 'exit', text: say('dies', { error }), lines, isSuspect: true });
      // MIT's tests survive a worker's panic. But these two are too expensive to repeat.
      if (error.startsWith(ENDLESS) || /^fatal error: .*out of memory/.test(error))
        this.job.abort(
          broken('no crash/process', { node: this.node, what: say('dies', { error }) }, { kind: 'crash' }),
          this.panic.stack,
        );
    }
  }

  get #printed(): string {
    return Buffer.from(this.#go.printed, 'latin1').toString();
  }

  #print(): void {
    if (this.#go.printed === '') return;
    for (const line of this.#printed.trimEnd().split('\n'))
      this.context.host.log.info((this.#lastLine = line));
    this.#go.printed = '';
  }

  #output({ kind, a, b, c, name, data }: Required<Message>): void {
    if (kind === OUTPUT.endless || kind === OUTPUT.flood) {
      this.#trace = data;
      throw new Exit(kind === OUTPUT.endless ? ENDLESS : `fatal error: out of memory, with ${a} goroutines`);
    }
    if (kind === OUTPUT.text && this.#dump !== undefined) this.#dump = data;
    if (!this.isRunning) return;
    this.#isIdle = false;
    this.#print();
    if (kind === OUTPUT.booted) this.#fields?.watch(a, b, '');
    if (kind === OUTPUT.warning && a === 0) this.job.warn(say('gob/lower case', { field: name }));
    if (kind !== KIND.question) return;
    const topic = name.slice(0, name.indexOf('\t'));
    this.#ask(topic, {
      id: a,
      subject: name.slice(topic.length + 1),
      data,
      lines: this.context.fromLines === undefined ? [] : callersAt(this.#program, this.#go.bytes, c, CALLERS),
      answer: (answer) => this.#send({ ...answer, kind: KIND.answer, a }),
    });
  }

  #ask(topic: string, question: Question): void {
    const { subject, lines } = question;
    switch (topic) {
      case 'file':
        return this.#files.wait(question);
      case 'Map':
      case 'Reduce':
        // A report shows one line for each event, so the call must not share one with the file operation before it.
        return this.schedule({ kind: topic, subject }, undefined, lines, 0.001, () =>
          this.#apply(topic, question),
        );
      case 'done':
        return void this.note({ kind: 'done', text: say('done', {}) });
      case 'return':
        return this.finish({ kind: 'exit', text: say(`returns/${this.command.role}`, {}) });
      case 'exit': {
        const id = subject === '0' || this.#lastLine === '' ? 'exits' : 'exits after';
        const text = say(id, { status: subject, line: quoted(this.#lastLine) });
        return this.finish({ kind: 'exit', text, lines, isSuspect: subject !== '0' });
      }
      default:
        return this.calls.ask(topic, question);
    }
  }

  #apply(kind: 'Map' | 'Reduce', question: Question): void {
    const [{ subject, data, lines }, { application }] = [question, this.job];
    const values = kind === 'Map' ? [data] : data.split('\0').slice(0, -1);
    const count = kind === 'Map' ? data.length : values.length;
    const result =
      kind === 'Map' ? application.map(subject, data).flat().join('\0') : application.reduce(values);
    const step = { kind, subject };
    const ms = this.job.timeFor(this, step);
    const text = say(kind, { argument: quoted(subject), count });
    this.task = this.note({ ...step, text, lines, ...(this.isInspected ? { data: values } : {}) });
    this.#repeats.clear();
    this.schedule(step, this.job.faultAt(this, step), lines, ms, () => question.answer({ data: result }));
  }
}
