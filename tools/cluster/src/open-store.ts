import type { Host, NodeId } from '@lockstep/api';
import type { RunningHost } from '@lockstep/host';
import { loadKv, loadLog, loadShardKv } from './code.ts';
import { GroupChanges } from './groups/changes.ts';
import { NO_VERSION, Shards } from './groups/shards.ts';
import { cutOff } from './intercept-calls.ts';
import type { FrontEndSettings, ChildMessage, Sharding } from './messages.ts';
import { Clerks, REQUEST_TIMEOUT_MS } from './redis/clerks.ts';
import { KvStrings } from './redis/kv-strings.ts';
import { LogLists } from './redis/log-lists.ts';
import type { Reply } from './redis/reply.ts';
import { ShardStrings } from './redis/shard-strings.ts';
import type { Store } from './redis/store.ts';
import { watchSizes } from './size/grace.ts';
import { Quota, type QuotaParts } from './size/quota.ts';
import { openSweeps } from './size/sweeps.ts';
import { watchUpgrades } from './upgrades.ts';

/** The RPC scope of the store's servers and clerks. */
export const STORE = 'store';

const DELETE = 'DEL makes room.';

/** A front end's access to its servers. */
export interface OpenStore {
  /** The store as its clients see it. */
  readonly store: Store;
  /** Resolves once every group has applied all writes that were acknowledged before the call. */
  readonly settle: () => Promise<unknown>;
  /** Brings the servers' figures for their size up to date. */
  readonly measure: () => Promise<unknown>;
  /** The groups of a sharded store. */
  readonly changes?: GroupChanges;
  /** Runs a `LOCKSTEP` command of this store. Returns undefined for any other. */
  readonly command?: (args: readonly string[]) => Promise<Reply> | Reply | undefined;
}

/** Connects a front end to the servers, through the clerks of the system that they run. */
export async function openStore(
  running: RunningHost,
  settings: FrontEndSettings,
  send: (message: ChildMessage) => void,
): Promise<OpenStore> {
  const { code, sharding, servers, maxBytes } = settings;
  if (sharding !== undefined) return openSharded(running, settings, sharding, send);
  const graceMs = watchSizes(running.host, () => servers);
  const quotaOf = (
    advice: string,
    settle: OpenStore['settle'],
    writes: Pick<QuotaParts, 'pad' | 'sweep'>,
  ): Quota =>
    new Quota({
      host: running.host,
      maxBytes,
      graceMs,
      advice,
      settle: () => settle().then(() => servers),
      ...writes,
    });
  if (code['kv'] === undefined) {
    const { LogClerk } = loadLog(code['log'] ?? '');
    const log = clerksOf(running, graceMs, (host) => new LogClerk(host, servers));
    const settle = (): Promise<unknown> => log.ask((clerk) => clerk.read({ key: '', first: 1, last: 0 }));
    const advice = "A log can't shrink, so continue in a new one with another --data.";
    const quota = quotaOf(advice, settle, { pad: () => log.ask((clerk) => clerk.append('', [])) });
    return { store: new LogLists(log, quota.admit), settle, measure: () => quota.size() };
  }
  const { clerk: openClerk } = loadKv(code['kv']);
  const clerks = clerksOf(running, graceMs, (host) => openClerk(host, servers));
  const settle = (): Promise<unknown> => clerks.ask((clerk) => clerk.get(''));
  const isUpgraded = watchUpgrades(running.host, remoteServersOf(settings));
  const quota = quotaOf(DELETE, settle, {
    pad: (padding) => clerks.ask((clerk) => clerk.putIf('', padding, NO_VERSION)),
    sweep: openSweeps(clerks, isUpgraded),
  });
  return { store: new KvStrings(clerks, quota.admit, isUpgraded), settle, measure: () => quota.size() };
}

async function openSharded(
  running: RunningHost,
  settings: FrontEndSettings,
  sharding: Sharding,
  send: (message: ChildMessage) => void,
): Promise<OpenStore> {
  const { host } = running;
  const { code, maxBytes, isSpread } = settings;
  const { administrator, clerk } = loadShardKv(code['shardkv'] ?? '');
  const graceMs: () => number = watchSizes(host, () => changes.groups.flatMap(({ servers }) => servers));
  const clerks = clerksOf(running, graceMs, (own) => clerk(own, sharding.controllers));
  const advice = isSpread === true ? DELETE : `LOCKSTEP ADDGROUP spreads the shards. ${DELETE}`;
  const controller = administrator(host.scope(STORE), sharding.controllers);
  const sweep = openSweeps(clerks, watchUpgrades(host, remoteServersOf(settings)));
  const shards = new Shards(
    host.scope(STORE),
    controller,
    clerks,
    (group, served) =>
      new Quota({
        ...group,
        host,
        maxBytes,
        graceMs,
        advice,
        sweep: () => Promise.all(served().map((shard) => sweep(shard))),
      }),
  );
  const changes = new GroupChanges({ host, settings, sharding, shards, send });
  await changes.start();
  return {
    store: new ShardStrings(clerks, shards.admit),
    settle: () => shards.settle(),
    measure: () => Promise.all(changes.membership.members.map((group) => shards.sizeOf(group))),
    changes,
    command: ([word = '', ...args]) => {
      const is = (name: string, arity: number): boolean =>
        word.toLowerCase() === name && args.length === arity;
      if (is('addgroup', 0)) return changes.add();
      if (is('removegroup', 1)) return changes.remove(args[0] ?? '');
      return is('shards', 0) ? shards.describe() : undefined;
    },
  };
}

/** Returns the servers that may run another Lockstep than this front end. */
function remoteServersOf({ isSpread, groups }: FrontEndSettings): NodeId[] {
  return isSpread === true ? groups.flatMap(({ servers }) => servers) : [];
}

function clerksOf<Clerk>(
  running: RunningHost,
  graceMs: () => number,
  open: (host: Host) => Clerk,
): Clerks<Clerk> {
  const openPart: Clerks<Clerk>['open'] = (unreachable) => {
    const { host, end } = running.openPart();
    return { clerk: open((unreachable ? cutOff(host, unreachable) : host).scope(STORE)), end };
  };
  return new Clerks(openPart, REQUEST_TIMEOUT_MS, graceMs);
}
