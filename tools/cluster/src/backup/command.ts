import { randomUUID } from 'node:crypto';
import type { Host } from '@lockstep/api';
import { RedisError } from '../redis/reply.ts';
import type { Reply } from '../redis/reply.ts';
import { Cuts } from './cut.ts';
import type { CutSource, GroupPin, Positions } from './cut.ts';
import type { BackupKind } from '../messages.ts';
import type { BackupHeader } from './header.ts';
import { BACKUP } from './service.ts';
import type { BackupRpc } from './service.ts';

/** The JSON reply to `LOCKSTEP BACKUP`, which lists the recordings to read. */
export interface BackupOffer extends Omit<BackupHeader, 'groups'> {
  readonly groups: readonly GroupPin[];
}

/** The dependencies of the backup command. */
export interface BackupCommandParts extends Pick<CutSource, 'settle'> {
  /** The current groups, which may change at any time. */
  readonly cluster: Pick<CutSource, 'groups'> & Pick<BackupHeader, 'membership'>;
  readonly host: Host;
  /** Returns the cluster's unique id. By default, this front end generates one. */
  readonly history?: () => Promise<string>;
}

/** The timeout for reading one piece from a server. */
const PIECE_WITHIN_MS = 10_000;

/**
 * Lets clients take a backup through the normal port. `LOCKSTEP BACKUP` makes the servers pin their data. If the
 * client passes log positions as JSON, they pin only the later entries. `LOCKSTEP READ server id offset` then reads
 * the data piece by piece.
 */
export function backupCommand(
  { host, history, cluster, settle }: BackupCommandParts,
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
  const take = async (after: Positions): Promise<Pick<BackupOffer, 'groups' | 'membership'>> => {
    const { membership } = cluster;
    const groups = await cuts.take(after);
    // A group that joined meanwhile may have shards, but be missing from the cut.
    return membership === cluster.membership ? { groups, ...(membership && { membership }) } : take(after);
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
      const cut = await take(readPositions(args[0]));
      const offer: BackupOffer = { taken, kind, history: await (history?.() ?? historyOf(host)), ...cut };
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

/** The disk key for the cluster's unique id. */
const HISTORY = 'history';

async function historyOf({ disk }: Host): Promise<string> {
  const known = await disk.read<string>(HISTORY);
  if (known !== undefined) return known;
  const history = randomUUID();
  await disk.write({ [HISTORY]: history });
  return history;
}

function readPositions(text: string | undefined): Positions {
  if (text === undefined) return {};
  try {
    const positions = JSON.parse(text) as Positions;
    if (Object.values(positions).every(({ index, term }) => isFinite(index) && isFinite(term)))
      return positions;
  } catch {
    // Fall through to the syntax error.
  }
  throw new RedisError('ERR syntax error: positions must be JSON');
}
