import type { Cluster } from '@lockstep/lab-reshard/cluster';
import { Workload, type PlainWrite } from '@lockstep/lab-reshard/workload';
import type { StoreInput } from '@lockstep/linearizability';

/** MIT waits this long for the next answer from the groups that are up. */
const OUTAGE_MS = 2000;

/** The clerks of a test up to 2024. There are no versions, so a key gets one Put and then Appends. */
export class AppendWorkload extends Workload {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster, clerks?: number) {
    super(cluster, clerks);
    this.#cluster = cluster;
  }

  protected override writeOf(op: PlainWrite, key: string, value: string): StoreInput {
    return { op, key, value };
  }

  protected override async readDuringOutage(keys: readonly string[]): Promise<void> {
    // As at MIT, these clerks are new, so none of them first tries an old owner.
    for (const read of await this.beginReads(keys)) await this.#cluster.end(read, OUTAGE_MS);
    await this.read(keys);
  }
}
