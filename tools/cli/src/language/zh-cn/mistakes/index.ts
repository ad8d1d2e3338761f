import dynamo from './dynamo.json';
import kv from './kv.json';
import mapreduce from './mapreduce.json';
import paxos from './paxos.json';
import primaryBackup from './primary-backup.json';
import raft from './raft.json';
import reshard from './reshard.json';
import shardkv from './shardkv.json';
import zab from './zab.json';

/**
 * The titles of the steps' mistakes, keyed by their English text. A course must not get the explanations, so they're
 * in each lab's `steps/mistakes.zh-CN.json`.
 */
export const MISTAKES: Readonly<Record<string, string>> = {
  ...dynamo,
  ...kv,
  ...mapreduce,
  ...paxos,
  ...primaryBackup,
  ...raft,
  ...reshard,
  ...shardkv,
  ...zab,
};
