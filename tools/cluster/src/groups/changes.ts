import { SHARDS, type Host } from '@lockstep/api';
import type { FrontEndSettings, ChildMessage, ReplicaGroup, Sharding } from '../messages.ts';
import { RedisError, Status, type Reply } from '../redis/reply.ts';
import { askLeader, usedBy, type ServerStatus, type StatusRequest } from '../status.ts';
import { configure } from './configure.ts';
import { readMembership, runningGroups, writeMembership, type Membership } from './membership.ts';
import type { Shards } from './shards.ts';

const POLL_MS = 100;

/**
 * After the shards have arrived, the groups may still exchange acknowledgements. The contract doesn't show those, so a
 * group stops only once all groups have had a leader for this long.
 */
const LINGER_MS = 2_000;

/** A command replies after this long, even if its change goes on. */
const REPLY_WITHIN_MS = 40_000;

/** What {@link GroupChanges} needs from its front end. */
export interface GroupChangesParts {
  readonly host: Host;
  readonly settings: FrontEndSettings;
  readonly sharding: Sharding;
  readonly shards: Shards;
  readonly send: (message: ChildMessage) => void;
}

/** Adds and removes the groups of a running store, one at a time. It uses only the lab's contract. */
export class GroupChanges {
  readonly #parts: GroupChangesParts;
  #membership: Membership;
  #isBusy = false;

  constructor(parts: GroupChangesParts) {
    this.#parts = parts;
    this.#membership = parts.sharding.membership;
  }

  get membership(): Membership {
    return this.#membership;
  }

  /** The running groups, with the controller first. */
  get groups(): readonly ReplicaGroup[] {
    return this.#select([undefined, ...runningGroups(this.#membership)]);
  }

  /** Resolves once the shards are assigned. An interrupted change goes on in the background. */
  async start(): Promise<void> {
    const { host, sharding, shards, send } = this.#parts;
    this.#membership = (await readMembership(sharding.data)) ?? this.#membership;
    if (sharding.isFounder) {
      send({ kind: 'groups', numbers: runningGroups(this.#membership) });
      if (this.#membership.changing === undefined) await this.#configure();
      else void this.#finish();
    }
    while (Object.keys((await shards.refresh()).groups).length === 0) await host.clock.sleep(POLL_MS);
  }

  /** Runs `LOCKSTEP ADDGROUP`. */
  add(): Promise<Reply> {
    return this.#change(async ({ founded, members, highest }) => {
      const number = highest + 1;
      if (members.length >= SHARDS) throw new RedisError(`ERR there are only ${SHARDS} shards to share`);
      if (this.#select([number]).length === 0)
        throw new RedisError('ERR restart the cluster before you add more groups');
      return { founded, members: [...members, number], highest: number, changing: number };
    });
  }

  /** Runs `LOCKSTEP REMOVEGROUP number`. */
  remove(word: string): Promise<Reply> {
    const { shards, settings } = this.#parts;
    return this.#change(async (before) => {
      const members = before.members.filter((number) => String(number) !== word);
      if (members.length === before.members.length)
        throw new RedisError(`ERR there is no such group: choose one of ${members.join(', ')}`);
      if (members.length === 0) throw new RedisError("ERR the last group can't be removed");
      const changing = Number(word);
      const fullest = await shards.sizeWithout(changing, members);
      if (fullest >= settings.maxBytes)
        throw new RedisError(
          `OOM the other groups have no room for group ${word}, since one could grow to ${fullest} bytes: ` +
            'delete keys, or restart with a higher --max-size',
        );
      return { ...before, members, changing };
    });
  }

  async #change(plan: (before: Membership) => Promise<Membership>): Promise<Reply> {
    const { host, settings, sharding } = this.#parts;
    if (settings.isSpread === true || !sharding.isFounder)
      throw new RedisError('ERR groups can change only in a cluster on one machine, at its first port');
    if (this.#isBusy || this.#membership.changing !== undefined)
      throw new RedisError('ERR another group is joining or leaving: try again when it has finished');
    this.#isBusy = true;
    try {
      this.#store(await plan(this.#membership));
    } finally {
      this.#isBusy = false;
    }
    const late = host.clock
      .sleep(REPLY_WITHIN_MS)
      .then(() => 'the shards are still moving: see LOCKSTEP SHARDS');
    return new Status(await Promise.race([this.#finish(), late]));
  }

  /** Carries out the stored change. Every step can be repeated after a crash. */
  async #finish(): Promise<string> {
    const { shards, send } = this.#parts;
    const { changing = 0, ...after } = this.#membership;
    const isJoining = after.members.includes(changing);
    void this.#announceMoves();
    // A shard is unavailable while it moves, so don't send it to a group that is still starting. The second poll
    // gives the announcement time to arrive.
    await this.#untilLed(POLL_MS);
    await this.#configure();
    const leaving = isJoining ? [] : this.#select([changing]).flatMap(({ servers }) => servers);
    await shards.followMoves(leaving, (move) => send({ kind: 'shard', ...move }));
    if (!isJoining) await this.#untilLed(LINGER_MS);
    this.#store(after);
    return `group ${changing} has ${isJoining ? 'joined' : 'left'}`;
  }

  /** Waits until every group has had a leader for this long. */
  async #untilLed(ms: number): Promise<void> {
    const { host } = this.#parts;
    for (let ledMs = 0; ledMs <= ms; await host.clock.sleep(POLL_MS)) {
      ledMs = (await this.#askLeaders()).includes(undefined) ? 0 : ledMs + POLL_MS;
    }
  }

  /** Keeps sending the store's size to all servers until the change ends, because any of them may restart. */
  async #announceMoves(): Promise<void> {
    const change = this.#membership;
    for (let movingBytes = 0; this.#membership === change; await this.#parts.host.clock.sleep(POLL_MS)) {
      const leaders = await this.#askLeaders({ movingBytes });
      movingBytes = Math.max(
        movingBytes,
        leaders.reduce((sum, leader) => sum + usedBy(leader), 0),
      );
    }
  }

  #askLeaders(request?: StatusRequest): Promise<(ServerStatus | undefined)[]> {
    return Promise.all(this.groups.map(({ servers }) => askLeader(this.#parts.host, servers, request)));
  }

  #configure(): Promise<unknown> {
    const { members } = this.#membership;
    const leaving = runningGroups(this.#membership).find((number) => !members.includes(number));
    const { host, controller } = this.#parts.shards;
    return configure(host, controller, this.#select(members), leaving);
  }

  #store(membership: Membership): void {
    writeMembership(this.#parts.sharding.data, membership);
    this.#membership = membership;
    this.#parts.send({ kind: 'groups', numbers: runningGroups(membership) });
  }

  /** Finds groups by their numbers. The controller has none. */
  #select(numbers: readonly (number | undefined)[]): ReplicaGroup[] {
    return this.#parts.settings.groups.filter(({ number }) => numbers.includes(number));
  }
}
