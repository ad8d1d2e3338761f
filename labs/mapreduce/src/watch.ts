import type { NodeId } from '@lockstep/api';
import type { Judge, Moment } from '@lockstep/test-harness/suite';
import type { MapCalled, MapReduceObservation } from './seen.ts';

interface MapCall {
  readonly node: NodeId;
  readonly atMs: number;
  /** How often the machine had restarted during the job. */
  readonly restarts: number;
}

/** A call of map or reduce that hasn't returned. */
interface OpenCall extends MapCall {
  /** The input file or the key. */
  readonly of: string;
  /** The record or the key. */
  readonly item: string;
}

/**
 * Tracks a run for the script: which machines are calling the application, how often each record was mapped, and
 * which outputs exist. It never reports a violation.
 */
export class Watch implements Judge<MapReduceObservation> {
  readonly property = 'bookkeeping';
  /** The number of map calls per record, and of reduce calls per key. */
  readonly mapped = new Map<string, number>();
  readonly reduced = new Map<string, number>();
  /** The first map call for each record. */
  readonly #first = new Map<string, MapCall>();
  /** The machines that are currently running a map or reduce call, as far as we know. */
  readonly mapping = new Set<NodeId>();
  readonly reducing = new Set<NodeId>();
  /** The largest number of machines that ran map or reduce calls at the same time. */
  mostMapping = 0;
  mostReducing = 0;
  readonly committed = new Set<string>();
  /** How often each machine has called map. */
  readonly mappers = new Map<NodeId, number>();
  /** The machines on which a call of map has returned. Only these can have map output. */
  readonly sources = new Set<NodeId>();
  /** Calls of map and reduce that haven't returned, by record or key. A later call replaces an earlier one. */
  readonly unfinished = new Map<string, OpenCall>();
  /** True if the coordinator has counted more running map tasks than workers in the latest job. */
  hasHeldSeveralTasks = false;
  /** How often each machine has restarted during the job. */
  readonly #restarts = new Map<NodeId, number>();
  /** Each machine's last call of map or reduce. */
  readonly lastCalls = new Map<NodeId, MapCall>();

  observe(observation: MapReduceObservation, { node = '', atMs }: Moment): undefined {
    switch (observation.kind) {
      case 'job-posted':
        return this.#reset();
      case 'mapping':
        return this.#mapping(observation, this.#called(node, atMs));
      case 'mapped':
        this.unfinished.delete(`map ${observation.path} ${observation.line}`);
        this.mapping.delete(node);
        this.sources.add(node);
        return undefined;
      case 'reducing':
        this.reduced.set(observation.key, (this.reduced.get(observation.key) ?? 0) + 1);
        this.unfinished.set(`reduce ${observation.key}`, {
          ...this.#called(node, atMs),
          of: observation.key,
          item: observation.key,
        });
        this.reducing.add(node);
        this.mostReducing = Math.max(this.mostReducing, this.reducing.size);
        return undefined;
      case 'reduced':
        this.unfinished.delete(`reduce ${observation.key}`);
        this.reducing.delete(node);
        return undefined;
      case 'progressed':
        if (observation.progress.map.running > observation.progress.workers) this.hasHeldSeveralTasks = true;
        return undefined;
      case 'file-changed':
        if (observation.how === 'rename') this.committed.add(observation.path);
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

  /** Counts a restart. */
  restarted(node: NodeId): void {
    this.#restarts.set(node, this.restartsOf(node) + 1);
  }

  forgetRestarts(): void {
    this.#restarts.clear();
  }

  restartsOf(node: NodeId): number {
    return this.#restarts.get(node) ?? 0;
  }

  #mapping({ path, line }: MapCalled, call: MapCall): undefined {
    const { node } = call;
    const record = `${path} ${line}`;
    this.#first.getOrInsert(record, call);
    this.mapped.set(record, (this.mapped.get(record) ?? 0) + 1);
    this.unfinished.set(`map ${record}`, { ...call, of: path, item: line });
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

  /** True if map was called twice for some record. */
  get hasMappedAgain(): boolean {
    return this.mapCalls > this.mapped.size;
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
    this.reduced.clear();
    this.mapping.clear();
    this.mappers.clear();
    this.sources.clear();
    this.reducing.clear();
    this.mostMapping = this.mostReducing = 0;
    this.committed.clear();
    this.forgetRestarts();
    this.lastCalls.clear();
    this.hasHeldSeveralTasks = false;
  }
}
