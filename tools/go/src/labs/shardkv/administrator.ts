import type { Sentence } from '@lockstep/sentences';
import { describeRequest, type Caller, type Request } from './client.ts';
import type { Cluster, Pending } from './cluster.ts';
import { gidsOf, groupsOf, shardsOf, showConfig, type Config } from './config.ts';
import { CONFIGURATIONS } from './names.ts';
import { broken, say } from './words.ts';

/** What the tests of both stores do with a controller. */
export class Querier {
  readonly cluster: Cluster;
  readonly caller: Caller;

  constructor(cluster: Cluster, node = 'admin', source = CONFIGURATIONS) {
    this.cluster = cluster;
    this.caller = cluster.caller(node, source);
  }

  /** Begins a call. */
  begin(request: Request): Promise<Pending<Config | null>> {
    return this.cluster.begin(this.caller.node, describeRequest(request), (client) =>
      client.administer(this.caller, request),
    );
  }

  /** Makes a call, without checking its effect. */
  async call(request: Request): Promise<Config | null> {
    return this.cluster.end(await this.begin(request));
  }

  /** Returns a configuration, by default the latest. Checks that each number has one content, and that none is lost. */
  async query(number = -1): Promise<Config> {
    const { world, run } = this.cluster;
    const request: Request = { Method: 'Query', ...(run.year.hasVersions ? {} : { Num: number }) };
    const operation = describeRequest(request);
    const latest = Math.max(0, ...run.configs.keys());
    const config = (await this.call(request)) ?? world.fail(broken('configurations/nil', {}));
    const [found, earlier] = [showConfig(config), showConfig(run.configs.get(config.Num) ?? config)];
    const isPast = number >= 0 && number <= latest;
    if (isPast ? config.Num !== number : config.Num < latest)
      world.fail(broken('configurations/number', { operation, found, number: isPast ? number : latest }));
    if (found !== earlier) world.fail(broken('configurations/two contents', { operation, found, earlier }));
    run.configs.set(config.Num, config);
    return config;
  }
}

/** A clerk of the controller up to 2024. It checks each change, so no other clerk may make changes at the same time. */
export class Administrator extends Querier {
  /** The result of the latest change. */
  config: Config = { Num: 0, Shards: [], Groups: {} };

  async join(...gids: readonly number[]): Promise<Config> {
    await this.call({ Method: 'Join', Groups: groupsOf(gids) });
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
    return this.expect(`Move(${shard}, ${gid})`, gidsOf(this.config), ({ Shards }) =>
      Shards[shard] === gid ? undefined : say('expected owner', { shard, gid }),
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
    if (after.Num <= before.Num) complaint = say('expected number', { number: before.Num });
    if (showConfig(after) !== showConfig({ ...after, Groups: groupsOf(gids) }))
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
  const shard = config.Shards.findIndex((gid) => !gids.includes(gid));
  return gids.length > 0 && shard >= 0 ? say('no owner', { shard }) : undefined;
}

function complaintAboutBalance(config: Config): Sentence | undefined {
  const counts = gidsOf(config).map((gid) => shardsOf(config, gid).length);
  const [most, fewest] = [Math.max(...counts), Math.min(...counts)];
  return most - fewest > 1 ? say('unbalanced', { most, fewest }) : undefined;
}
