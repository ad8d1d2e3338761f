import type { JobProgress, NodeId } from '@lockstep/api';
import type { Judge, Moment } from '@lockstep/test-harness/suite';
import { ReduceInput } from '../judges/reduce-input.ts';
import { COORDINATOR } from './boot.ts';
import type { JobFacts } from './job-facts.ts';
import type { Mapping, Seen } from './seen.ts';

interface MapCall {
  readonly node: NodeId;
  readonly atMs: number;
  /** How often the machine had restarted during the job. */
  readonly restarts: number;
}

/** A call of map or reduce that hasn't returned. */
interface OpenCall extends MapCall {
  readonly phase: 'map' | 'reduce';
  /** The input file or the key. */
  readonly of: string;
  /** The record or the key. */
  readonly item: string;
  /** How many calls in a row haven't returned for this record or key. */
  readonly tries: number;
}

/** A decrease of one of the coordinator's counts. */
interface Drop {
  readonly atMs: number;
  readonly from: number;
  readonly to: number;
}

/** The latest decreases of the coordinator's counts of workers and of finished map tasks. */
interface Drops {
  workersDrop?: Drop;
  mapsDrop?: Drop;
}

/** See {@link hasHeldSeveralTasks}. A released class gains no members. */
const withSeveralTasks = new WeakSet<Watch>();

/** True if the coordinator has counted more running map tasks than workers in the latest job. */
export function hasHeldSeveralTasks(watch: Watch): boolean {
  return withSeveralTasks.has(watch);
}

/**
 * Tracks a run for the script: which machines are calling the application, how often each record was mapped, and
 * which outputs exist. It never reports a violation.
 */
export class Watch implements Judge<Seen> {
  readonly property = 'bookkeeping';
  /** @deprecated No test of this lab uses this judge, because a report finds wrong values in the record. */
  readonly reduceInput = new ReduceInput();
  /** The number of map calls per record, and of reduce calls per key. */
  readonly mapped = new Map<string, number>();
  readonly reduced = new Map<string, number>();
  /** The first map call for each record, and the first call that repeated a record. */
  readonly #first = new Map<string, MapCall>();
  again: ({ readonly path: string; readonly first: MapCall; readonly second: MapCall } & Drops) | undefined;
  /** The machines that are currently running a map or reduce call, as far as we know. */
  readonly mapping = new Set<NodeId>();
  readonly reducing = new Set<NodeId>();
  /** The largest number of machines that ran map or reduce calls at the same time. */
  mostMapping = 0;
  mostReducing = 0;
  readonly committed = new Set<string>();
  /** How often each machine has called map. */
  readonly mappers = new Map<NodeId, number>();
  /** Calls of map and reduce that haven't returned, by record or key. A later call replaces an earlier one. */
  readonly unfinished = new Map<string, OpenCall>();
  /** The first call that was repeated before it had returned. It threw, or its worker failed or was too slow. */
  interrupted: OpenCall | undefined;
  /** The first machine that lost its disk after it had called map. */
  wiped: NodeId | undefined;
  /** What the script knows about the latest job. */
  facts: JobFacts | undefined;
  /** The coordinator's latest progress in this job, and the boot that reported it. */
  progress: JobProgress | undefined;
  #boot = 0;
  #drops: Drops = {};
  /** How often the coordinator's count of live workers has dropped during the job. */
  workerDrops = 0;
  /** How often each machine has restarted during the job. */
  readonly restarts = new Map<NodeId, number>();
  /** A copy of {@link restarts}, taken at the coordinator's latest restart. */
  readonly earlierRestarts = new Map<NodeId, number>();
  /** Each machine's last call of map or reduce. */
  readonly lastCalls = new Map<NodeId, MapCall>();

  observe(
    seen: Seen,
    { node = '', atMs, boot = 1 }: Pick<Moment, 'node' | 'atMs'> & Partial<Moment>,
  ): undefined {
    switch (seen.kind) {
      case 'job-posted':
        return this.#reset();
      case 'mapping':
        return this.#mapping(seen, this.#called(node, atMs));
      case 'mapped':
        this.unfinished.delete(`map ${seen.path} ${seen.line}`);
        this.mapping.delete(node);
        return undefined;
      case 'reducing':
        this.reduced.set(seen.key, (this.reduced.get(seen.key) ?? 0) + 1);
        this.#open(`reduce ${seen.key}`, this.#called(node, atMs), 'reduce', seen.key, seen.key);
        this.reducing.add(node);
        this.mostReducing = Math.max(this.mostReducing, this.reducing.size);
        return undefined;
      case 'reduced':
        this.unfinished.delete(`reduce ${seen.key}`);
        this.reducing.delete(node);
        return undefined;
      case 'progressed':
        return this.#progressed(seen.progress, boot, atMs);
      case 'file-changed':
        if (seen.how === 'rename') this.committed.add(seen.path);
        return undefined;
      default:
        return undefined;
    }
  }

  #called(node: NodeId, atMs: number): MapCall {
    const call = { node, atMs, restarts: this.restartsOf(node) };
    this.lastCalls.set(node, call);
    return call;
  }

  #open(
    id: string,
    { node, atMs, restarts }: MapCall,
    phase: OpenCall['phase'],
    of: string,
    item: string,
  ): void {
    const earlier = this.unfinished.get(id);
    this.interrupted ??= earlier;
    this.unfinished.set(id, { node, atMs, restarts, phase, of, item, tries: (earlier?.tries ?? 0) + 1 });
  }

  #progressed(progress: JobProgress, boot: number, atMs: number): undefined {
    // A coordinator that has restarted counts from zero.
    const before = (boot === this.#boot ? this.progress : undefined) ?? progress;
    if (progress.workers < before.workers) {
      this.#drops.workersDrop = { atMs, from: before.workers, to: progress.workers };
      this.workerDrops++;
    }
    if (progress.map.done < before.map.done)
      this.#drops.mapsDrop = { atMs, from: before.map.done, to: progress.map.done };
    if (progress.map.running > progress.workers) withSeveralTasks.add(this);
    this.progress = progress;
    this.#boot = boot;
  }

  /** Counts a restart. */
  restarted(node: NodeId): void {
    this.restarts.set(node, this.restartsOf(node) + 1);
    if (node === COORDINATOR)
      for (const [other, count] of this.restarts) this.earlierRestarts.set(other, count);
  }

  forgetRestarts(): void {
    this.restarts.clear();
    this.earlierRestarts.clear();
  }

  restartsOf(node: NodeId): number {
    return this.restarts.get(node) ?? 0;
  }

  #mapping({ path, line }: Mapping, call: MapCall): undefined {
    const { node } = call;
    const record = `${path} ${line}`;
    const first = this.#first.get(record);
    if (first === undefined) this.#first.set(record, call);
    else this.again ??= { path, first, second: call, ...this.#drops };
    this.mapped.set(record, first === undefined ? 1 : (this.mapped.get(record) ?? 0) + 1);
    this.#open(`map ${record}`, call, 'map', path, line);
    this.mapping.add(node);
    this.mappers.set(node, (this.mappers.get(node) ?? 0) + 1);
    this.mostMapping = Math.max(this.mostMapping, this.mapping.size);
  }

  /**
   * Returns the first map call for `record` (a key of {@link mapped}), and the first call for the next record in that
   * file.
   */
  firstCalls(record: string): MapCall[] {
    const file = record.slice(0, record.indexOf(' ') + 1);
    const calls = [...this.#first].filter(([key]) => key.startsWith(file));
    const index = calls.findIndex(([key]) => key === record);
    return index < 0 ? [] : calls.slice(index, index + 2).map(([, call]) => call);
  }

  /** The total number of map calls. */
  get mapCalls(): number {
    return [...this.mapped.values()].reduce((sum, calls) => sum + calls, 0);
  }

  get reduceCalls(): number {
    return [...this.reduced.values()].reduce((sum, calls) => sum + calls, 0);
  }

  #reset(): undefined {
    this.mapped.clear();
    this.unfinished.clear();
    this.#first.clear();
    this.again = this.interrupted = this.wiped = this.progress = undefined;
    this.#drops = {};
    this.reduced.clear();
    this.mapping.clear();
    this.mappers.clear();
    this.reducing.clear();
    this.mostMapping = this.mostReducing = this.workerDrops = 0;
    this.committed.clear();
    this.forgetRestarts();
    this.lastCalls.clear();
    withSeveralTasks.delete(this);
  }
}
