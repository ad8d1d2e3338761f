import type { Pending } from '@lockstep/lab-reshard/cluster';
import { gidsOf, groupsOf, shardsOf, type Config } from '@lockstep/lab-reshard/config';
import { CONFIGURATIONS } from '@lockstep/lab-reshard/names';
import { RESHARD } from '@lockstep/lab-reshard/words';
import type { Sentence } from '@lockstep/sentences';
import { describeAdministration, type Administration, type GoCaller } from './client.ts';
import type { GoCluster } from './cluster.ts';
import { namedGroups, showConfig } from './config.ts';
import { broken, say } from './words.ts';

/** A clerk of the controller up to 2024. It checks each change, so no other clerk may make changes at the same time. */
export class Administrator {
  readonly cluster: GoCluster;
  readonly caller: GoCaller;
  /** The result of the latest change. */
  config: Config = { number: 0, shards: [], groups: {} };

  constructor(cluster: GoCluster, node = 'admin', source = CONFIGURATIONS) {
    this.cluster = cluster;
    this.caller = cluster.caller(node, source);
  }

  /** Begins a call. */
  begin(request: Administration): Promise<Pending<Config | null>> {
    const { cluster, caller } = this;
    return cluster.begin(caller.node, describeAdministration(request), () =>
      cluster.client(caller.node).administer(caller, request),
    );
  }

  /** Makes a call, without checking its effect. */
  async call(request: Administration): Promise<Config | null> {
    return this.cluster.end(await this.begin(request));
  }

  /** Returns a configuration, by default the latest. Checks that each number has one content, and that none is lost. */
  async query(number = -1): Promise<Config> {
    const { world, run } = this.cluster;
    const request = { Method: 'Query', Num: number } as const;
    const operation = describeAdministration(request);
    const latest = Math.max(0, ...run.configs.keys());
    const config =
      (await this.call(request)) ?? world.fail(RESHARD.broken('configurations/none', { operation }));
    const isPast = number >= 0 && number <= latest;
    if (isPast ? config.number !== number : config.number < latest) {
      const values = { operation, found: showConfig(config), number: isPast ? number : latest };
      world.fail(RESHARD.broken('configurations/number', values));
    }
    this.cluster.remember(config, operation);
    return config;
  }

  async join(...gids: readonly number[]): Promise<Config> {
    await this.call({ Method: 'Join', Groups: namedGroups(gids) });
    return this.expect(`Join(${gids.join(', ')})`, [...gidsOf(this.config), ...gids]);
  }

  async leave(...gids: readonly number[]): Promise<Config> {
    await this.call({ Method: 'Leave', Gids: gids });
    return this.expect(
      `Leave(${gids.join(', ')})`,
      gidsOf(this.config).filter((gid) => !gids.includes(gid)),
    );
  }

  /** MIT's handout leaves open whether other shards move too. */
  async move(shard: number, gid: number): Promise<Config> {
    await this.call({ Method: 'Move', Shard: shard, Gid: gid });
    return this.expect(`Move(${shard}, ${gid})`, gidsOf(this.config), ({ shards }) =>
      shards[shard] === gid ? undefined : say('expected owner', { shard, gid }),
    );
  }

  /** Checks that there is a new configuration with these groups. */
  async expect(
    change: string | Sentence,
    gids: readonly number[],
    complain = complaintAboutBalance,
  ): Promise<Config> {
    const [before, after] = [this.config, await this.query()];
    // MIT's tests of the groups take any division of the shards.
    const hasGroups = this.cluster.world.settings['gids'] !== undefined;
    let complaint = complaintAboutOwners(after) ?? (hasGroups ? undefined : complain(after));
    if (after.number <= before.number) complaint = say('expected number', { number: before.number });
    if (showConfig(after) !== showConfig({ ...after, groups: groupsOf(gids) }))
      complaint = say('expected groups', { gids: gids.toSorted((a, b) => a - b) });
    if (complaint === undefined) return (this.config = after);
    this.cluster.checkBegun(this.caller.node);
    return this.cluster.world.fail(
      broken('configurations/wrong', { change, found: showConfig(after), complaint }),
    );
  }
}

/** MIT leaves open who has the shards once the last group has left. */
function complaintAboutOwners(config: Config): Sentence | undefined {
  const gids = gidsOf(config);
  const shard = config.shards.findIndex((gid) => !gids.includes(gid));
  return gids.length > 0 && shard >= 0 ? say('no owner', { shard }) : undefined;
}

function complaintAboutBalance(config: Config): Sentence | undefined {
  const counts = gidsOf(config).map((gid) => shardsOf(config, gid).length);
  const [most, fewest] = [Math.max(...counts), Math.min(...counts)];
  return most - fewest > 1 ? say('unbalanced', { most, fewest }) : undefined;
}
