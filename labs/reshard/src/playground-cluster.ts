import type { NodeId } from '@lockstep/api';
import { balanced, gidsOf } from './config.ts';
import { Controller } from './controller.ts';
import { TypeScriptCluster } from './typescript-cluster.ts';
import { Workload } from './workload.ts';

/**
 * Adds the calls of the playground. Those that start with `begin` don't wait for the solution, because a player may
 * crash its machine. Each of them uses a new clerk or controller.
 */
export class PlaygroundCluster extends TypeScriptCluster {
  /** Stores the configuration in which group 1 has all shards. */
  async initialize(): Promise<void> {
    await Controller.first(this);
  }

  /** Starts a controller on `admin`. It recovers, and then lets a group join, or leave if it's a member. */
  async beginChange(gid: number): Promise<void> {
    const caller = this.caller('admin');
    await this.begin('admin', 'changeTo()', async (client) => {
      await client.control(caller, { method: 'recover' });
      const before = await client.control(caller, { method: 'query' });
      if (before === null) return;
      const others = gidsOf(before).filter((one) => one !== gid);
      // The last group can't leave.
      if (others.length === 0) return;
      const config = balanced(before, gid in before.groups ? others : [...others, gid]);
      await client.control(caller, { method: 'changeTo', config });
      await client.control(caller, { method: 'query' });
    });
  }

  /** Starts a controller on `admin` that only recovers. */
  async beginRecovery(): Promise<void> {
    const caller = this.caller('admin');
    await this.begin('admin', 'recover()', async (client) => {
      await client.control(caller, { method: 'recover' });
      await client.control(caller, { method: 'query' });
    });
  }

  /** Begins to read a key. */
  async beginRead(node: NodeId, key: string): Promise<void> {
    await new Workload(this).begin(this.caller(node), { op: 'get', key });
  }

  /** Begins to read a key's version, and to write a value at that version. */
  async beginWrite(node: NodeId, key: string, value: string): Promise<void> {
    const caller = this.caller(node);
    await this.begin(node, 'putIf()', async (client) => {
      const entry = await client.operate(caller, { op: 'get', key });
      if (typeof entry === 'object')
        await client.operate(caller, { op: 'put-if', key, value, version: entry.version });
    });
  }

  /** Finishes any change that has begun, and then reads these keys. */
  async recoverAndRead(...keys: string[]): Promise<void> {
    await Controller.on(this, 'admin');
    await new Workload(this).read(keys);
  }
}
