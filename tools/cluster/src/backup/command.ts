import { randomUUID } from 'node:crypto';
import type { Host } from '@lockstep/api';
import * as z from 'zod/mini';
import { RedisError } from '../redis/reply.ts';
import type { Reply } from '../redis/reply.ts';
import { Cuts } from './cut.ts';
import type { CutSource, GroupPin } from './cut.ts';
import type { BackupKind, ReplicaGroup } from '../messages.ts';
import type { BackupHeader, BackupPart } from './header.ts';
import { hasIssued, issue } from './receipts.ts';
import { BACKUP } from './service.ts';
import type { BackupRpc } from './service.ts';

/** The JSON reply to `LOCKSTEP BACKUP`, which lists the recordings to read. */
export interface BackupOffer extends Omit<BackupHeader, 'groups'> {
  readonly groups: readonly (GroupPin & BackupPart)[];
  /** Whether the cluster has issued the receipts that the reader has shown. It's absent if there were none. */
  readonly hasCopy?: boolean;
  /** The backup that the cluster was restored from. */
  readonly origin?: BackupHeader;
}

/** For each group, what the reader's earlier copy has. */
const REQUEST = z.record(
  z.string(),
  z.object({
    // The recording may start after this position. With an index of 0, it's complete.
    index: z.number(),
    term: z.number(),
    receipt: z.exactOptional(z.object({ series: z.string(), index: z.number() })),
    // The series for the next receipt. By default, it's the id of the server's process.
    nextSeries: z.exactOptional(z.uuid()),
  }),
);

/** The JSON argument of `LOCKSTEP BACKUP`. */
export type BackupRequest = z.infer<typeof REQUEST>;

/** The dependencies of the backup command. */
export interface BackupCommandParts extends Pick<CutSource, 'settle'> {
  /** The current groups, which may change at any time. */
  readonly cluster: Pick<CutSource, 'groups'> & Pick<BackupHeader, 'membership'>;
  readonly host: Host;
  /** Returns the cluster's unique id. By default, this front end generates one. */
  readonly history?: () => Promise<string>;
  readonly origin?: BackupHeader | undefined;
}

/** The timeout for reading one piece from a server. */
const PIECE_WITHIN_MS = 10_000;

/**
 * Lets clients take a backup through the normal port. `LOCKSTEP BACKUP` makes the servers pin their data. If the
 * client passes log positions as JSON, they pin only the later entries. `LOCKSTEP READ server id offset` then reads
 * the data piece by piece.
 */
export function backupCommand(
  { host, history, cluster, settle, origin }: BackupCommandParts,
  kind: BackupKind,
): (args: readonly string[]) => Promise<Reply> {
  const peer: CutSource['peer'] = (id) => host.scope(BACKUP).peer<BackupRpc>(id);
  const cuts = new Cuts({
    get groups() {
      return cluster.groups;
    },
    settle,
    clock: host.clock,
    peer,
  });
  const take = async (
    request: BackupRequest,
  ): Promise<Pick<BackupOffer, 'groups' | 'hasCopy' | 'membership'>> => {
    const { membership, groups } = cluster;
    const pins = await cuts.take(request);
    // A group that joined meanwhile may have shards, but be missing from the cut.
    if (membership !== cluster.membership) return take(request);
    return { ...(await exchangeReceipts(host, groups, pins, request)), ...(membership && { membership }) };
  };
  const read = async (server: string, id: number, offset: number): Promise<Reply> => {
    if (!cluster.groups.some(({ servers }) => servers.includes(server)))
      throw new RedisError('ERR there is no such server');
    const piece = await peer(server).read({ id, offset }, { timeoutMs: PIECE_WITHIN_MS });
    if (piece === undefined)
      throw new RedisError(
        `ERR ${server} no longer has this backup: it restarted, or newer backups replaced it`,
      );
    return Buffer.from(piece.buffer, piece.byteOffset, piece.byteLength).toString('latin1');
  };
  return async ([word = '', ...args]) => {
    const asked = word.toLowerCase();
    if (asked === 'backup' && args.length <= 1) {
      const taken = new Date().toISOString();
      const cut = await take(readRequest(args[0]));
      const offer: BackupOffer = {
        taken,
        kind,
        history: await (history?.() ?? historyOf(host)),
        ...cut,
        ...(origin && { origin }),
      };
      return Buffer.from(JSON.stringify(offer)).toString('latin1');
    }
    const [server = '', id, offset] = args;
    const numbers = [Number(id), Number(offset)] as const;
    if (asked === 'read' && args.length === 3 && numbers.every((number) => Number.isSafeInteger(number)))
      return read(server, ...numbers);
    throw new RedisError(
      'ERR syntax error: LOCKSTEP BACKUP, or LOCKSTEP READ server id offset. ' +
        'shardkv also has LOCKSTEP SHARDS, LOCKSTEP ADDGROUP and LOCKSTEP REMOVEGROUP number. ' +
        'Only dynamo has LOCKSTEP CUT and LOCKSTEP HEAL',
    );
  };
}

/** Checks the receipts of the reader's earlier copy, and issues those of the new one. */
async function exchangeReceipts(
  host: Host,
  groups: readonly ReplicaGroup[],
  pins: readonly GroupPin[],
  request: BackupRequest,
): Promise<Pick<BackupOffer, 'groups' | 'hasCopy'>> {
  const checks = groups.flatMap((group) => {
    const receipt = request[group.name]?.receipt;
    return receipt === undefined ? [] : [hasIssued(host, group, receipt)];
  });
  // A new receipt in the reader's series would cover the one that was just rejected.
  if ((await Promise.all(checks)).includes(false)) return { groups: pins, hasCopy: false };
  const issued = pins.map(async (pin) => {
    const group = groups.find(({ name }) => name === pin.group);
    const series = request[pin.group]?.nextSeries ?? pin.boot;
    const isIssued = group !== undefined && (await issue(host, group, { series, index: pin.index }));
    return isIssued ? { ...pin, series } : pin;
  });
  return { groups: await Promise.all(issued), ...(checks.length > 0 && { hasCopy: true }) };
}

/** The disk key for the cluster's unique id. */
const HISTORY = 'history';

async function historyOf({ disk }: Host): Promise<string> {
  const known = await disk.read<string>(HISTORY);
  if (known !== undefined) return known;
  const history = randomUUID();
  await disk.write({ [HISTORY]: history });
  return history;
}

function readRequest(text = '{}'): BackupRequest {
  try {
    return REQUEST.parse(JSON.parse(text));
  } catch {
    throw new RedisError('ERR syntax error: positions must be JSON');
  }
}
