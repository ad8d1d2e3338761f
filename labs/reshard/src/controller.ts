import { SHARDS } from '@lockstep/api';
import type { OutgoingCall } from './call-stepper.ts';
import type { Cluster, Pending } from './cluster.ts';
import { balanced, gidsOf, groupsOf, type Config } from './config.ts';
import { describeRequest, type Caller, type Request } from './driver.ts';
import { CONFIGURATIONS, groupOf, upTo } from './names.ts';
import { broken, say } from './words.ts';

/** MIT's tester waits this long after a group has joined or left. */
const BETWEEN_CHANGES_MS = 200;

/** A controller that polls never runs out of calls. The usual design needs about a dozen to move two shards. */
export const MAX_CALLS = 24;

/** One of the solution's controllers. It's a client that moves the shards, and the test computes its configurations. */
export class Controller {
  readonly cluster: Cluster;
  readonly caller: Caller;

  constructor(cluster: Cluster, node = 'admin') {
    this.cluster = cluster;
    this.caller = cluster.caller(node);
  }

  /** Starts the store for configurations, and stores the one in which group 1 has all shards. */
  static async first(cluster: Cluster): Promise<Controller> {
    await cluster.start(CONFIGURATIONS);
    const controller = new Controller(cluster);
    const config = { number: 1, shards: Array<number>(SHARDS).fill(1), groups: groupsOf([1]) };
    await controller.call({ method: 'initialize', config });
    await controller.expect('initialize', config);
    return controller;
  }

  /** Starts another controller, and lets it recover. */
  static async on(cluster: Cluster, node: string): Promise<Controller> {
    const controller = new Controller(cluster, node);
    await controller.call({ method: 'recover' });
    return controller;
  }

  /** Begins a call. */
  begin(request: Request): Promise<Pending<Config | null>> {
    const { cluster, caller } = this;
    const operation = describeRequest(request, cluster.notation);
    return cluster.begin(caller.node, operation, (client) => client.control(caller, request));
  }

  /** Makes a call, without checking its effect. */
  async call(request: Request): Promise<Config | null> {
    return this.cluster.end(await this.begin(request));
  }

  /** Returns the current configuration. Checks that each number has one content, and that none is lost. */
  async query(): Promise<Config> {
    const { world, run, notation } = this.cluster;
    const request: Request = { method: 'query' };
    const operation = describeRequest(request, notation);
    const latest = Math.max(0, ...run.configs.keys());
    const config = (await this.call(request)) ?? world.fail(broken('configurations/none', { operation }));
    if (config.number < latest)
      world.fail(
        broken('configurations/number', { operation, found: notation.config(config), number: latest }),
      );
    this.cluster.remember(config, operation);
    return config;
  }

  /** Checks that the current configuration is one of these, now that a call has returned. */
  async expect(after: Request['method'], ...allowed: readonly Config[]): Promise<Config> {
    const { world, notation } = this.cluster;
    const config = await this.query();
    const found = notation.config(config);
    const expected = allowed.map((one) => notation.config(one));
    if (expected.includes(found)) return config;
    const { [after]: method, query } = notation.methods;
    return world.fail(broken('configurations/unexpected', { method, query, found, expected }));
  }

  /** Returns the configuration in which this group has joined, or has left if it's a member now. */
  async toggled(gid: number): Promise<Config> {
    const before = await this.query();
    const others = gidsOf(before).filter((one) => one !== gid);
    return balanced(before, gid in before.groups ? others : [...others, gid]);
  }

  /** Begins a change. */
  propose(config: Config): Promise<Pending> {
    return this.begin({ method: 'changeTo', config });
  }

  /** Makes a change, which no other controller competes with. */
  async changeTo(config: Config): Promise<Config> {
    await this.cluster.end(await this.propose(config));
    return this.expect('changeTo', config);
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
    await this.cluster.destroy(gid);
    await this.cluster.world.sleep(BETWEEN_CHANGES_MS);
  }

  /** Lets this many more calls leave the controller's machine, and delays the others. */
  allow(calls: number): Promise<void> {
    const { node } = this.caller;
    return this.cluster.world.invoke(node, 'network', () => this.cluster.client(node).stepper.allow(calls));
  }

  /** Waits until a call is delayed, and returns it. Returns nothing if the change ends first. */
  async delayed(change: Pending): Promise<OutgoingCall | undefined> {
    const { held } = this.cluster.client(this.caller.node).stepper;
    await this.cluster.until(change, () => held.length > 0);
    return 'result' in change ? undefined : held[0];
  }

  /** Lets a change or a recovery make this many calls to groups, and stops it before the next. It may end first. */
  async stopAtMove(change: Pending, moves: number): Promise<void> {
    for (const _ of upTo(MAX_CALLS)) {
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
