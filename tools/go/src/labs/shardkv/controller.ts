import { SHARDS } from '@lockstep/api';
import { Querier } from './administrator.ts';
import type { Cluster, Pending } from './cluster.ts';
import { balanced, gidsOf, groupsOf, showConfig, type Config } from './config.ts';
import type { Outgoing } from './call-stepper.ts';
import { CONFIGURATIONS, groupOf, upTo } from './names.ts';
import { broken, say } from './words.ts';

/** MIT's tester waits this long after a group has joined or left. */
const BETWEEN_CHANGES_MS = 200;

/** A controller that polls never runs out of calls. The usual design needs about a dozen to move two shards. */
export const MOST_CALLS = 24;

/** A controller from 2025. It's a client that moves the shards itself, and the test computes its configurations. */
export class Controller extends Querier {
  /** Starts the `kvsrv`, and stores the configuration in which group 1 has all shards. */
  static async first(cluster: Cluster): Promise<Controller> {
    await cluster.start(CONFIGURATIONS);
    const controller = new Controller(cluster);
    const config = { Num: 1, Shards: Array<number>(SHARDS).fill(1), Groups: groupsOf([1]) };
    await controller.call({ Method: 'InitConfig', Config: config });
    await controller.expect('InitConfig', config);
    return controller;
  }

  /** Starts another controller, and lets it recover. */
  static async on(cluster: Cluster, node: string): Promise<Controller> {
    const controller = new Controller(cluster, node);
    await controller.call({ Method: 'InitController' });
    return controller;
  }

  /** Checks that the current configuration is one of these. */
  async expect(method: string, ...allowed: readonly Config[]): Promise<Config> {
    const config = await this.query();
    const [found, expected] = [showConfig(config), allowed.map(showConfig)];
    if (expected.includes(found)) return config;
    return this.cluster.world.fail(broken('configurations/unexpected', { method, found, expected }));
  }

  /** Returns the configuration in which this group has joined, or has left if it's a member now. */
  async toggled(gid: number): Promise<Config> {
    const before = await this.query();
    const others = gidsOf(before).filter((one) => one !== gid);
    return balanced(before, gid in before.Groups ? others : [...others, gid]);
  }

  /** Begins a change. */
  propose(config: Config): Promise<Pending> {
    return this.begin({ Method: 'ChangeConfigTo', Config: config });
  }

  /** Makes a change, which no other controller competes with. */
  async changeTo(config: Config): Promise<Config> {
    await this.cluster.end(await this.propose(config));
    return this.expect('ChangeConfigTo', config);
  }

  /** Starts a group, and lets it join. */
  async join(gid: number): Promise<Config> {
    await this.cluster.start(gid);
    const config = await this.changeTo(await this.toggled(gid));
    await this.cluster.world.sleep(BETWEEN_CHANGES_MS);
    return config;
  }

  /** Lets a group leave, and destroys it. */
  async leave(gid: number): Promise<void> {
    await this.changeTo(await this.toggled(gid));
    this.cluster.destroy(gid);
    await this.cluster.world.sleep(BETWEEN_CHANGES_MS);
  }

  /** Lets this many more calls leave the controller's machine, and delays the others. */
  allow(calls: number): Promise<void> {
    const { node } = this.caller;
    return this.cluster.world.invoke(node, 'network', () => this.cluster.client(node).stepper.allow(calls));
  }

  /** Waits until a call is delayed, and returns it. Returns nothing if the change ends first. */
  async delayed(change: Pending): Promise<Outgoing | undefined> {
    const { held } = this.cluster.client(this.caller.node).stepper;
    await this.cluster.until(change, () => held.length > 0);
    return 'result' in change ? undefined : held[0];
  }

  /** Lets a change or a recovery make this many calls to groups, and stops it before the next. It may end first. */
  async stopAtMove(change: Pending, moves: number): Promise<void> {
    for (const _ of upTo(MOST_CALLS)) {
      const call = await this.delayed(change);
      if (call === undefined) return;
      if (groupOf(call.to) !== CONFIGURATIONS && moves-- === 0)
        return this.cluster.world.note(say('delayed move', { node: change.node, method: call.method }));
      await this.allow(1);
    }
  }

  /** Begins a change, and stops it after some calls. The change may end before that. */
  async stopAfter(calls: number, config: Config): Promise<Pending> {
    await this.allow(calls);
    const change = await this.propose(config);
    const call = await this.delayed(change);
    if (call === undefined) await this.allow(Infinity);
    else
      this.cluster.world.note(
        say('delayed', { node: change.node, number: calls + 1, method: call.method, to: call.to }),
      );
    return change;
  }
}
