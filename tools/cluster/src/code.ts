import { msg } from '@lockstep/sentences';
import { createRequire } from 'node:module';
import type { DynamoFactory, KvImplementation, RaftFactory, ShardKvImplementation } from '@lockstep/api';
import { loadCode } from '@lockstep/host';
import { ClusterRefused } from './messages.ts';

/** Loads our own list service, which runs on a bare log. */
export function loadLog(path: string): typeof import('./log.ts') {
  return createRequire(path)(path) as typeof import('./log.ts');
}

/** Loads the replicated log. */
export function loadRaft(path: string): RaftFactory {
  const raft = loadCode(path);
  if (typeof raft === 'function') return raft as RaftFactory;
  throw new ClusterRefused('The default export of raft.ts must be a function that creates a server.');
}

/** Loads the key/value store. */
export function loadKv(path: string): KvImplementation {
  const kv = loadCode(path);
  const { server, clerk } = (typeof kv === 'object' && kv !== null ? kv : {}) as Partial<KvImplementation>;
  if (typeof server === 'function' && typeof clerk === 'function') return kv as KvImplementation;
  throw new ClusterRefused(
    'The default export of kv.ts must be an object with the functions server and clerk.',
  );
}

/** Loads the Dynamo store. */
export function loadDynamo(path: string): DynamoFactory {
  const dynamo = loadCode(path);
  if (typeof dynamo === 'function') return dynamo as DynamoFactory;
  throw new ClusterRefused('The default export of dynamo.ts must be a function that creates a server.');
}

/** Loads the sharded key/value store. */
export function loadShardKv(path: string): ShardKvImplementation {
  const given = loadCode(path);
  const shardkv = (
    typeof given === 'object' && given !== null ? given : {}
  ) as Partial<ShardKvImplementation>;
  const names = ['controller', 'administrator', 'server', 'clerk'] as const;
  if (names.every((name) => typeof shardkv[name] === 'function')) return shardkv as ShardKvImplementation;
  throw new ClusterRefused(
    msg`The default export of shardkv.ts must be an object with the functions ${names.join(', ')}.`,
  );
}
