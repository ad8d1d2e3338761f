/* The example's trace hashes. They depend on the compiler, so they hold for the one that CI uses. */
import { join } from 'node:path';
import { PACKAGE, rowsIn } from './example.ts';

/** The version of Go that made the table. */
export const PINNED_GO = 'go1.26.3';
/** The table's file. */
export const TABLE = join(PACKAGE, 'test', 'trace-hashes.tsv');

const TESTS = {
  mapreduce: ['A/crash', 'B/late-map'],
  raft: ['A/re-election', 'B/rejoin', 'C/persist-1', 'D/snapshot-init', 'E/uneven-snapshot-worlds'],
  kv: ['A/lock-unreliable', 'B/leader-failure', 'C/recover'],
  shardkv: ['C/reconnected'],
};

/** Runs the pinned tests, and returns the table's text. Throws if one of them fails. */
export async function currentTable(): Promise<string> {
  let table = '';
  for (const [lab, tests] of Object.entries(TESTS))
    for (const { test, verdict, traceHash } of await rowsIn(lab, tests, [])) {
      if (verdict.status === 'fail') throw new Error(`${test}: ${verdict.message}`);
      table += `${test}\t${traceHash}\n`;
    }
  return table;
}
