import type { Job, JobProgress } from '@lockstep/api';
import type {
  Fact,
  ReceivedFact,
  RepliedFact,
  ReturnedFact,
  SentFact,
  Stamp,
} from '@lockstep/test-harness/explain';
import type { Violation } from '@lockstep/test-harness/suite';
import { explainers } from '../explain/index.ts';
import type { AppName } from '../src/apps.ts';
import type { TraceObservation } from '../src/trace-observations.ts';
import type { MapReduceObservation } from '../src/seen.ts';

const ENCODER = new TextEncoder();

/** The record of a small job, written by hand. By default, each line of in/0 is a map task. */
export class RecordedJob {
  readonly #facts: Fact<MapReduceObservation | TraceObservation>[] = [];
  readonly #assignments = new Map<string, ReturnedFact>();
  readonly #contents = new Map<string, string>();
  #nowMs = 0;

  constructor(app: AppName = 'word-count', options: Partial<Job> = {}, lines = ['aa bb', 'bb cc']) {
    const job = { id: 'job', inputs: ['in/0'], output: 'out', reduceTasks: 1, splitBytes: 6, ...options };
    const { reduceTasks, output } = job;
    const results = { expected: [], counters: {}, isTagged: false };
    const records = { 'in/0': lines };
    this.see('c', { kind: 'job-posted', text: '', reduceTasks, mapTasks: 2, output, records, ...results });
    this.see('c', { kind: 'posting', app, job });
    // A single call of a method would count as a registration.
    for (const node of ['n1', 'n2']) this.call(node, 'c');
  }

  wait(ms: number): this {
    this.#nowMs += ms;
    return this;
  }

  see(node: string, seen: MapReduceObservation | TraceObservation): this {
    this.#facts.push({ kind: 'seen', ...this.#stamp(node), during: this.#assignments.get(node), seen });
    return this;
  }

  crash(node: string): this {
    this.#facts.push({ kind: 'crash', ...this.#stamp(node) });
    return this;
  }

  /** A call, whose reply may be lost. A reply with a value from the coordinator starts an attempt. */
  call(node: string, to: string, value?: unknown, isLost = false, error?: RepliedFact['error']): this {
    const message = { scope: '', method: to === 'c' ? 'next' : 'fetch', value: {}, bytes: 0 };
    const call: SentFact = {
      kind: 'sent',
      ...this.#stamp(node),
      to,
      ...message,
      deadlineMs: this.#nowMs + 3,
    };
    Object.assign(call, { during: to === 'c' ? undefined : this.#assignments.get(node) });
    const received: ReceivedFact = { kind: 'received', ...this.#stamp(to), call };
    const answer = { call, received, value, bytes: 0, error };
    const reply: RepliedFact = { kind: 'replied', ...this.#stamp(to), ...answer };
    const returned: ReturnedFact = { kind: 'returned', ...this.#stamp(node), call, reply, isInTime: true };
    this.#facts.push(Object.assign(call, { received, reply }), received, reply);
    if (isLost) return this;
    this.#facts.push((call.returned = returned));
    if (value !== undefined) this.#assignments.set(node, returned);
    return this;
  }

  /** An attempt that calls map for these lines. */
  map(node: string, lines: readonly string[], doesReturn = true): this {
    this.call(node, 'c', { kind: 'map' });
    for (const line of lines) {
      this.see(node, { kind: 'mapping', path: 'in/0', line });
      if (doesReturn) this.see(node, { kind: 'mapped', path: 'in/0', line });
    }
    return this;
  }

  /** Both map tasks run on n1, and write the files m0 and m1. */
  maps(): this {
    this.map('n1', ['aa bb']).append('n1', 'm0', 'aa bb');
    return this.map('n1', ['bb cc']).append('n1', 'm1', 'bb cc');
  }

  append(node: string, path: string, text: string, error?: string): this {
    this.#contents.set(path, (this.#contents.get(path) ?? '') + text);
    const name = path.startsWith('out/') ? 'shared.append' : 'local.append';
    return this.use(node, name, { path, bytes: ENCODER.encode(text) }, error === undefined ? {} : { error });
  }

  /** n1 reads the start of a file for a fetch of n2's. */
  serve(path: string, text: string): this {
    this.call('n2', 'n1');
    const during = this.#facts.findLast((fact) => fact.kind === 'received');
    return this.use('n1', 'local.read', { path, offset: 0 }, { result: ENCODER.encode(text), during });
  }

  use(node: string, name: string, args: object, more: object = {}): this {
    const during = this.#assignments.get(node);
    this.#facts.push({ kind: 'used', ...this.#stamp(node), during, name, args, ...more });
    return this;
  }

  /** An attempt on n2 that calls reduce for keys, each with a number of values, and commits the first output. */
  reduce(...calls: (readonly [key: string, count: number])[]): this {
    return this.reducing(...calls).commit();
  }

  /** The same attempt, which has written its temporary file but hasn't renamed it. */
  reducing(...calls: (readonly [key: string, count: number])[]): this {
    return this.fetching().reduceCalls(...calls);
  }

  /** Begins a reduce attempt on n2, which fetches n1's files, or their first bytes. */
  fetching(...files: (string | readonly [path: string, size: number])[]): this {
    this.call('n2', 'c', { kind: 'reduce' });
    for (const file of files) {
      const [path, size] = typeof file === 'string' ? [file] : file;
      const text = this.#contents.get(path)?.slice(0, size) ?? '';
      this.serve(path, text);
      const reply = this.#facts.findLast((fact) => fact.kind === 'replied');
      Object.assign(reply ?? {}, { value: { bytes: ENCODER.encode(text) } });
    }
    return this;
  }

  /** That attempt calls reduce for keys, each with its values or a number of ones, and writes its temporary file. */
  reduceCalls(...calls: (readonly [key: string, values: number | readonly number[]])[]): this {
    for (const [key, given] of calls) {
      const values = typeof given === 'number' ? Array.from({ length: given }, () => 1) : given;
      this.see('n2', { kind: 'reducing', key });
      this.see('n2', { kind: 'reduce-input', key, values: values.join('\n') });
      this.see('n2', { kind: 'reduced', key });
    }
    return this.append('n2', 'out/tmp', 'lines');
  }

  commit(): this {
    const path = 'out/part-00000';
    this.use('n2', 'shared.rename', { path: 'out/tmp', to: path });
    return this.see('n2', { kind: 'file-changed', text: '', how: 'rename', path, by: 'n2' });
  }

  progress(mapsDone: number, counters: JobProgress['counters'] = {}): this {
    const phase = { running: 0, backups: 0, attempts: 2 };
    const phases = { map: { ...phase, total: 2, done: mapsDone }, reduce: { ...phase, total: 1, done: 0 } };
    const rest = { inputBytes: { total: 12, done: 0 }, counters, skipped: 0, workers: 2 };
    return this.see('c', { kind: 'progressed', progress: { state: 'running', ...phases, ...rest } });
  }

  /** Ends the run, and returns the explainers' summaries, rows and rules, one on each line. */
  report(property: string, more: Partial<Violation> = {}): string {
    const violation: Violation = { kind: 'safety', property, message: '', ...more };
    const rest = { timers: [], disks: new Map(), servers: [], settings: {} };
    const run = { facts: this.#facts, violation, endMs: this.#nowMs, ...rest };
    return explainers
      .flatMap((explain) => [...explain(run)])
      .flatMap(({ summary, evidence = [], rule }) => [summary, ...evidence, rule])
      .flatMap((row) => (row ? String('sentence' in row ? row.sentence : row) : []))
      .join('\n');
  }

  #stamp(node: string): Stamp {
    return { node, atMs: ++this.#nowMs, event: this.#facts.length };
  }
}
