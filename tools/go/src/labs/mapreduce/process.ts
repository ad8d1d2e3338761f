import type { NodeId } from '@lockstep/api';
import { asWork, type BootContext, type Sentence } from '@lockstep/test-harness/suite';
import type { SourcePlace } from '@lockstep/test-harness/trace';
import type { Exhausted } from '../../run/crash.ts';
import { Instance } from '../../run/instance.ts';
import { INPUT, type Answer, type Output } from '../../run/protocol.ts';
import { parseSolutionLocation } from '../../run/symbols.ts';
import { Calls } from './calls.ts';
import { FileAccess } from './file-access.ts';
import type { Fault, Job } from './job.ts';
import { quoted, type ProcessAction, type Details, type JobObservation, type Step } from './steps.ts';
import { broken, say } from './words.ts';

/** The length of `callers` in guest/process. */
const CALLERS = 20;

/** A message from guest/process. Its goroutine may be waiting for the answer. */
export interface GuestRequest {
  readonly id: number;
  readonly subject: string;
  readonly data: string;
  readonly lines: readonly SourcePlace[];
  answer(answer?: Answer): void;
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
  readonly context: BootContext<JobObservation>;
  readonly command: Command;
  readonly node: NodeId;
  readonly calls = new Calls(this);
  /** The latest call of Map or Reduce, its position among the job's deeds, and when it returns. */
  task: Step | undefined;
  taskIndex = -1;
  busyUntilMs = 0;
  /** The kind of the latest step, apart from writes, which may be a log's. */
  previous: Step['kind'] | undefined;
  end: (ProcessAction & { readonly atMs: number }) | undefined;
  /** Where Go's runtime has ended the process. */
  panicFrames: readonly string[] = [];
  readonly go: Instance;
  readonly #files = new FileAccess(this);
  readonly #repeats = new Map<string, number>();

  constructor(job: Job, context: BootContext<JobObservation>, command: Command) {
    this.job = job;
    this.context = context;
    this.command = command;
    this.node = context.host.id;
    // Shrinking may set every draw to zero, and even then all processes must differ.
    const seed = context.host.random.integer(0, 2 ** 32 - 1) ^ Math.imul(command.pid, 0x9e3779b9);
    this.go = new Instance(String(context.exports['program']), context.host, context, seed, {
      args: command.args,
      env: [`PWD=${command.folder}`, `LOCKSTEP_PID=${command.pid}`],
      files: job.folder.files,
      // An init function can't wait.
      gate: (operation, perform) => (this.go.hasStarted ? this.#files.gate(operation, perform) : perform()),
      output: (output) => this.#output(output),
      crashed: (...crash) => this.#crashed(...crash),
    });
  }

  /** False once the process can have no more effects. */
  get isRunning(): boolean {
    return !this.go.isStopped;
  }

  start(): void {
    this.go.start(this.command.pid);
    this.go.send(INPUT.main(this.command.role, 2 * this.context.host.random.integer(0, 2)));
  }

  /** Adds a deed to the job's list, the timeline and the record. */
  note(deed: ProcessAction, lines: GuestRequest['lines'] = [], details: Details = {}): void {
    const { context, job, command } = this;
    const index = job.deeds.push(deed) - 1;
    this.go.from(lines, () => {
      context.observe({ kind: 'noted', index, text: deed.text });
      const to = deed.to && job.folder.nameOf(deed.to);
      context.peek?.({
        ...deed,
        ...details,
        to,
        kind: 'deed',
        step: deed.kind,
        pid: command.pid,
        task: this.taskIndex,
      });
    });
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
    lines: GuestRequest['lines'],
    ms: number,
    act: () => void,
  ): void {
    const after = (delayMs: number, body: () => void): void => {
      const fire = (): void => void (this.isRunning && body());
      this.go.from(
        lines,
        () => void asWork(this.context, step.kind, () => this.context.host.clock.after(delayMs, fire)),
      );
    };
    if (fault === undefined) return ms === 0 ? act() : after(ms, act);
    // In an event of its own, a fault gets its own row and line in a report.
    after(0, () => {
      const where = this.#describe(step);
      const subject = step.kind;
      if (fault.kind === 'crash')
        this.finish({ subject, kind: 'crash', text: say('crashes', { where }) }, lines);
      else this.note({ subject, kind: 'stop', text: say(fault.kind, { where }) }, lines);
      this.job.inflict(this, fault, () => {
        this.note({ kind: 'resume', text: say('continues', {}) });
        after(ms, act);
      });
    });
  }

  /** Ends the process. Its other goroutines run to the end of the step, without any effect. */
  finish(deed: ProcessAction, lines: GuestRequest['lines'] = []): void {
    if (!this.isRunning) return;
    this.note(deed, lines);
    this.end = { ...deed, atMs: this.job.world.now };
    this.go.stop();
    this.calls.disconnect();
  }

  #describe({ kind, subject }: Step): Sentence {
    if (kind === 'Map' || kind === 'Reduce') return say('inside', { name: kind, argument: quoted(subject) });
    return say(`before/${kind}`, { name: this.job.folder.nameOf(subject) });
  }

  #crashed(error: string, frames: readonly string[], exhausted?: Exhausted): void {
    this.panicFrames = frames;
    const lines = frames.flatMap((frame) =>
      parseSolutionLocation(frame.replace(/.*\((.*)\)$/, 'solution/$1')),
    );
    const what = say('dies', { error });
    this.finish({ kind: 'exit', text: what, isSuspect: true }, lines);
    // MIT's tests survive a worker's panic. But using up its steps or memory is too expensive to repeat.
    if (exhausted !== undefined)
      this.job.abort(broken('no crash/process', { node: this.node, what }, { kind: 'crash' }), frames);
  }

  #output(output: Output): void {
    if (output.kind === 'warning' && output.warning === 0)
      this.job.warn(say('gob/lower case', { field: output.subject }));
    if (output.kind !== 'question') return;
    const answer = (given: Answer = {}): void => this.go.send(INPUT.answer(output.id, given));
    this.#ask(output.topic, { ...output, lines: this.go.linesOf(output, CALLERS), answer });
  }

  #ask(topic: string, question: GuestRequest): void {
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
        return this.note({ kind: 'done', text: say('done', {}) });
      case 'return':
        return this.finish({ kind: 'exit', text: say(`returns/${this.command.role}`, {}) });
      case 'exit': {
        const id = subject === '0' || this.go.lastLine === '' ? 'exits' : 'exits after';
        const text = say(id, { status: subject, line: quoted(this.go.lastLine) });
        return this.finish({ kind: 'exit', text, isSuspect: subject !== '0' }, lines);
      }
      default:
        return this.calls.ask(topic, question);
    }
  }

  #apply(kind: 'Map' | 'Reduce', question: GuestRequest): void {
    const { subject, data, lines } = question;
    const { application } = this.job;
    const values = kind === 'Map' ? [data] : data.split('\0').slice(0, -1);
    const count = kind === 'Map' ? data.length : values.length;
    const result =
      kind === 'Map' ? application.map(subject, data).flat().join('\0') : application.reduce(values);
    const step = { kind, subject };
    const ms = this.job.timeFor(this, step);
    const text = say(kind, { argument: quoted(subject), count });
    this.taskIndex = this.job.deeds.length;
    this.note({ ...step, text }, lines, { values });
    this.task = step;
    this.#repeats.clear();
    this.schedule(step, this.job.faultAt(this, step), lines, ms, () => question.answer({ data: result }));
  }
}
