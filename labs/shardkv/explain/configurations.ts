/* The groups and configurations of a run: who owned a shard when, and how far each group's log has got. */
import type { NodeId, ShardConfiguration } from '@lockstep/api';
import { noteAt, StoreRun } from '@lockstep/test-harness/explain';
import type { AppliedFact, FailedRun, Finding, SentFact } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import { configurationsIn } from '../src/configurations.ts';
import type { ShardObservation } from '../src/seen.ts';
import { topologyOf, type Group } from '../src/settings.ts';
import { say } from './words.ts';

export { configurationsIn };

/** A log entry that contains a configuration. */
export interface LoggedConfiguration {
  readonly entry: AppliedFact;
  readonly configuration: ShardConfiguration;
}

/** Group `id` got a shard in configuration `number`. Group 0 means no group. */
export interface Assignment {
  readonly number: number;
  readonly id: number;
}

/** Finds a configuration in a message or a command. Its fields are those of the contract. */
export function configurationIn(data: unknown): ShardConfiguration | undefined {
  return configurationsIn(data).at(-1);
}

/** A store's run, with its groups and configurations. */
export class ShardRun extends StoreRun {
  readonly shardGroups: readonly Group[];
  readonly controllers: readonly NodeId[];
  /** The configurations that the controller has sent to anyone, by ascending number. */
  readonly configurations: readonly ShardConfiguration[];

  constructor(run: FailedRun<ShardObservation>) {
    const { controllers, otherControllers, groups } = topologyOf(run.servers, run.settings);
    super(run, [controllers, otherControllers, ...groups.map(({ servers }) => servers)]);
    this.shardGroups = groups;
    this.controllers = controllers;

    const byNumber = new Map<number, ShardConfiguration>();
    for (const { node, value } of this.replies) {
      if (!controllers.includes(node)) continue;
      for (const configuration of configurationsIn(value)) byNumber.set(configuration.number, configuration);
    }
    this.configurations = [...byNumber.values()].sort((a, b) => a.number - b.number);
  }

  /** Returns the group with this id. */
  groupNumbered(id: number | undefined): Group | undefined {
    return this.shardGroups.find((group) => group.id === id);
  }

  /** Returns a server's group. The controller's servers have none. */
  groupWith(node: NodeId | undefined): Group | undefined {
    return this.shardGroups.find(({ servers }) => node !== undefined && servers.includes(node));
  }

  /** True if neither end of a call is a client or one of the controller's servers. */
  isBetweenGroupServers({ node, to }: SentFact): boolean {
    return this.groupWith(node) !== undefined && this.groupWith(to) !== undefined;
  }

  /** True if a call goes from one group to another. */
  isBetweenGroups(call: SentFact): boolean {
    return this.isBetweenGroupServers(call) && this.groupWith(call.node) !== this.groupWith(call.to);
  }

  /** Returns the groups that have owned a shard, in order, each with the configuration that assigned it. */
  ownersOf(shard: number): Assignment[] {
    const assignments: Assignment[] = [];
    let owner = 0;
    for (const { number, shards } of this.configurations) {
      const id = shards[shard] ?? 0;
      if (id !== owner) assignments.push({ number, id });
      owner = id;
    }
    return assignments;
  }

  /** Returns the first entry with the highest configuration in a group's log. */
  latestOf(group: Group): LoggedConfiguration | undefined {
    const highestFirst = this.loggedBy(group).sort((a, b) => b.configuration.number - a.configuration.number);
    return highestFirst[0];
  }

  /** Returns the highest configuration in a group's log. */
  reachedBy(group: Group): number {
    return this.latestOf(group)?.configuration.number ?? 0;
  }

  /** Returns the entries that a group has applied. Its servers share one log. */
  logOfGroup(group: Group): readonly AppliedFact[] {
    return this.logOf(group.servers[0] ?? '');
  }

  /** Returns the configurations in a group's log. */
  loggedBy(group: Group): LoggedConfiguration[] {
    return this.logOfGroup(group).flatMap((entry) =>
      configurationsIn(entry.command).map((configuration) => ({ entry, configuration })),
    );
  }
}

/** Names a shard's owner. */
export function ownerName(id: number | undefined): Sentence {
  return id === undefined || id === 0 ? say('no group', {}) : say('group', { id });
}

/** Reports the first place where a group's log leaves out a configuration, or ends with an older one. */
export function explainSkip(store: ShardRun): Finding[] {
  for (const group of store.shardGroups) {
    const logged = store.loggedBy(group);
    // Every group starts in configuration 0, so neither 0 nor 1 needs a predecessor in the log.
    const seen = new Set([-1, 0]);
    for (const { entry, configuration } of logged) {
      const { number } = configuration;
      const values = { id: group.id, index: entry.index, number, previous: number - 1 };
      if (!seen.has(number - 1)) return [{ evidence: [noteAt(entry, say('skipped', values))] }];

      // A late duplicate is normal. It's only suspicious if the group logged no configuration after it.
      const isLast = entry === logged.at(-1)?.entry;
      if (isLast && seen.has(number + 1)) {
        return [{ evidence: [noteAt(entry, say('went back', { ...values, next: number + 1 }))] }];
      }
      seen.add(number);
    }
  }
  return [];
}
