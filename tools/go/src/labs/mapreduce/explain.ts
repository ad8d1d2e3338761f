/* Retells the part of a job's journal that is about the wrong file or the stuck task. */
import { contains, factsOf, paragraph, quote } from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Sent, Stamp } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import { ownFrames } from '../../run/stacks.ts';
import { CLOSED } from './calls.ts';
import { abandonedTask, historyOf, lossIn, traceKey } from './evidence.ts';
import { COORDINATOR, type Job } from './job.ts';
import { quoted, type Entry, type Noted } from './journal.ts';
import { say } from './words.ts';

/** A longer history loses its middle. */
const MOST_TOLD = 10;

/** Explains the failure of a job. */
export function explain(run: FailedRun<Noted>, job: Job): Finding[] {
  const [story, { property, kind }] = [new Story(run, job), run.violation];
  const warnings = paragraph([...job.warnings.values()]);
  if (property === 'full disk') return story.flood();
  if (property === 'repeated work' || run.violation.phrase?.id.endsWith('/circles') === true)
    return [...story.repeated(), ...warnings];
  if (property === 'no parallelism')
    return story.tell(
      job.journal
        .filter((entry) => run.violation.message.includes(entry.kind) && /^[MR]/.test(entry.kind))
        .slice(0, 4),
    );
  const task = kind === 'crash' ? [] : story.task();
  return [
    ...story.exit(property === 'completion'),
    ...(task.length > 0 || kind === 'crash' ? task : story.file()),
    ...story.lateReports(),
    ...warnings,
    ...(kind === 'liveness' ? story.waits() : story.done()),
  ];
}

class Story {
  readonly #job: Job;
  readonly #calls: readonly Sent[];
  readonly #stamps = new Map<Entry | undefined, Stamp>();

  constructor(run: FailedRun<Noted>, job: Job) {
    this.#job = job;
    this.#calls = factsOf(run, 'sent').filter(({ atMs }) => atMs >= job.startMs);
    for (const fact of run.facts)
      if (fact.kind === 'seen' && fact.atMs >= job.startMs)
        this.#stamps.set(job.journal[fact.seen.index], fact);
  }

  /** Returns one paragraph with these entries. */
  tell(entries: readonly Entry[], opening?: Sentence): Finding[] {
    const isLong = entries.length > MOST_TOLD;
    const told = isLong ? [...entries.slice(0, 3), ...entries.slice(3 - MOST_TOLD)] : entries;
    const sentences = told.map((entry) => sentenceOf(entry));
    if (isLong) sentences.splice(3, 0, say('story/gap', { count: entries.length - told.length }));
    return paragraph(
      [opening, ...sentences],
      told.map((entry) => this.#stamps.get(entry)),
    );
  }

  /** Describes the first process that failed or exited before the job was over. */
  exit(isAnyWrong: boolean): Finding[] {
    const { journal, processes } = this.#job;
    const overMs = processes[0]?.end?.atMs ?? Infinity;
    const exit = journal.find(
      ({ kind, isSuspect, atMs }) => kind === 'exit' && atMs <= overMs && (isAnyWrong || isSuspect === true),
    );
    if (exit === undefined) return [];
    const call = this.#callBefore(exit);
    return this.#first(exit, exit.isSuspect === true ? 'a process failed' : 'early exit', [
      call && describeCall(call),
    ]);
  }

  /** A task that was interrupted, and that no worker began again. */
  task(): Finding[] {
    const fault = abandonedTask(this.#job);
    if (fault?.task === undefined) return [];
    const { kind: name, subject = '' } = fault.task;
    const call = this.#callBefore(fault.task);
    return [
      ...this.#first(fault, 'task never redone', [
        say('story/never again', { name, argument: quoted(subject) }),
      ]),
      ...describeAssignment(call),
    ];
  }

  /** Follows a wrong key to the file in which it went wrong. */
  file(): Finding[] {
    const { finding, cause, path } = traceKey(this.#job) ?? {};
    const history = path === undefined ? [] : historyOf(this.#job, path);
    const { loss, crash } = lossIn(history, cause) ?? {};
    const call = cause && this.#callBefore(cause);
    const title = cause?.kind === 'Map' ? 'wrong input to Map' : 'wrong input to Reduce';
    return [
      ...(loss === undefined ? [] : this.#first(loss, 'a file lost its data', [crash && sentenceOf(crash)])),
      ...(cause === undefined || loss !== undefined
        ? paragraph([cause && sentenceOf(cause), finding], [this.#stamps.get(cause)])
        : [...this.#first(cause, title, [finding]), ...describeAssignment(call)]),
      ...(path === undefined
        ? []
        : this.tell(history, say('story/file', { name: this.#job.folder.nameOf(path) }))),
    ];
  }

  /** What the workers that were late told the coordinator afterwards. */
  lateReports(): Finding[] {
    const { journal } = this.#job;
    return journal
      .filter(({ kind }) => kind === 'resume')
      .slice(-2)
      .flatMap(({ pid, node, atMs }) => {
        const stop = journal.findLast((one) => one.kind === 'stop' && one.pid === pid && one.atMs <= atMs);
        const endMs = this.#job.processes.find(({ command }) => command.pid === pid)?.end?.atMs ?? Infinity;
        const call = this.#calls.find((one) => one.node === node && one.atMs >= atMs && one.atMs <= endMs);
        if (stop === undefined || call === undefined) return [];
        const late = say('story/late', { node, time: formatMs(atMs - stop.atMs) });
        const again = journal.find(
          (one) =>
            one.kind === stop.subject &&
            one.subject === stop.task?.subject &&
            one.atMs > stop.atMs &&
            one.atMs < atMs,
        );
        return paragraph(
          [sentenceOf(stop), again && sentenceOf(again), late, describeCall(call)],
          [stop, call, call.received],
        );
      });
  }

  /** The calls for the input or key that was worked on most often. */
  repeated(): Finding[] {
    const counts = new Map<string | undefined, number>();
    const calls = this.#job.journal.filter(({ kind }) => kind === 'Map' || kind === 'Reduce');
    for (const { subject } of calls) counts.set(subject, (counts.get(subject) ?? 0) + 1);
    const [worst] = [...counts].sort((a, b) => b[1] - a[1])[0] ?? [];
    return calls
      .filter(({ subject }) => subject === worst)
      .slice(0, 2)
      .flatMap((entry) => {
        const call = this.#callBefore(entry);
        return this.tell([entry], call && describeCall(call));
      });
  }

  flood(): Finding[] {
    const changes = this.#job.journal.filter(
      ({ inode, lines = [] }) => inode !== undefined && lines.length > 0,
    );
    const [largest] = changes.toSorted((a, b) => (b.inode?.size ?? 0) - (a.inode?.size ?? 0));
    const isHuge = (largest?.inode?.size ?? 0) > 1 << 20;
    return this.tell(changes.filter(({ inode }) => !isHuge || inode === largest?.inode).slice(-2));
  }

  done(): Finding[] {
    return this.tell(this.#job.journal.filter(({ kind }) => kind === 'done'));
  }

  /** What the processes were doing at the end. Each distinct state appears once. */
  waits(): Finding[] {
    const latest = new Map(this.#job.processes.map((process) => [process.node, process]));
    const told = new Set<string>();
    return [...latest.values()].flatMap((process) => {
      const { node, end } = process;
      const call = this.#calls.findLast((one) => one.node === node);
      const main = process.go
        .stacks()
        .split('\n\n')
        .find((trace) => /^main\.(?:worker|coordinator)/m.test(trace));
      const place = ownFrames(main ?? '')
        .slice(0, 3)
        .map((frame) => /\((\S+)\)$/.exec(frame)?.[1] ?? '')
        .join(' ← ');
      // The simulator describes the calls that are still open.
      if (end === undefined && call !== undefined && call.reply === undefined) return [];
      const state = end === undefined ? place : String(end.text);
      if (state === '' || told.has(state)) return [];
      told.add(state);
      const now = end === undefined ? say('story/waits', { node, place }) : sentenceOf(end);
      return paragraph([call && describeCall(call), call && say('story/last call', {}), now], [call]);
    });
  }

  #first(entry: Entry, title: string, more: readonly (Sentence | undefined)[]): Finding[] {
    const at = this.#stamps.get(entry);
    return paragraph(
      [sentenceOf(entry, at === undefined), ...more],
      [],
      at && { title, at, blame: /never redone|wrong input/.test(title) ? false : undefined },
    );
  }

  #callBefore({ node, atMs }: Entry): Sent | undefined {
    return this.#calls.findLast((call) =>
      node === COORDINATOR
        ? (call.received?.atMs ?? Infinity) <= atMs
        : call.node === node && call.atMs <= atMs,
    );
  }
}

function sentenceOf({ node, atMs, text, lines = [] }: Entry, hasTime = true): Sentence {
  const place = lines
    .slice(0, hasTime ? 1 : 3)
    .map(({ file, line }) => `${file}:${line}`)
    .join(' ← ');
  const what = place === '' ? text : say('story/place', { what: text, place });
  return say(hasTime ? 'story/at' : 'story/then', { at: formatMs(atMs), node, what });
}

function describeAssignment(call: Sent | undefined): Finding[] {
  return call === undefined ? [] : paragraph([describeCall(call), say('story/assignment', {})], [call]);
}

function describeCall({ node, atMs, method, value, reply }: Sent): Sentence {
  const values = { at: formatMs(atMs), node, method, args: quote(value) };
  return reply === undefined || contains(reply.value, CLOSED)
    ? say('story/no reply', values)
    : say('story/call', { ...values, reply: quote(reply.value) });
}
