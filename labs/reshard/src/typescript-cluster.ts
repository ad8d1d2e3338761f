import type { NodeId } from '@lockstep/api';
import { invokeWhenBooted } from '@lockstep/test-harness/services';
import type { ScriptWorld, Violation } from '@lockstep/test-harness/suite';
import type { Server } from './boot.ts';
import { Cluster, STALL_MS, type AbandonedWrite } from './cluster.ts';
import type { Driver, Snapshot } from './driver.ts';
import { NOTATION } from './notation.ts';
import { MAX_LOG_BYTES } from './settings.ts';
import { broken } from './words.ts';

/** The machines of a solution in TypeScript. */
export class TypeScriptCluster extends Cluster {
  readonly notation = NOTATION;

  constructor(world: ScriptWorld<Driver>) {
    super(world, { configs: new Map(), versions: new Map(), clerks: 0, answers: 0 });
  }

  snapshotOn(node: NodeId): Snapshot {
    const { taken = 0, snapshotBytes = 0 } = this.#server(node)?.below ?? {};
    return { id: String(taken), bytes: snapshotBytes };
  }

  missingSnapshot(node: NodeId, writes: number): Violation {
    return broken('snapshot kept/never', { node, writes, max: MAX_LOG_BYTES }, { kind: 'budget' });
  }

  judgeGivingUp(write: AbandonedWrite): Promise<void> {
    return this.world.fail(broken('contract/gave up', write));
  }

  protected async eraseAtNextBoot(nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) {
      this.restart(node);
      await invokeWhenBooted(this.world, node, 'erase', (server) => (server as Server).markDestroyed());
    }
    await this.allowTime(STALL_MS, () => nodes.every((node) => this.#server(node)?.isMarked));
  }

  #server(node: NodeId): Server | undefined {
    return this.world.driver(node) as Server | undefined;
  }
}
