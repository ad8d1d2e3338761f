import { SHARDS } from '@lockstep/api';
import { keyOf } from './keys.ts';

/** The sum of all accounts, which never changes. */
export const TOTAL = 1200;

/** The accounts of the bank tests, one per shard. Each key holds an amount of money. */
export const ACCOUNTS: readonly string[] = Array.from({ length: SHARDS }, (_, shard) => keyOf(shard, 7));

/** The opening balance of each account. */
export const OPENING_BALANCE = TOTAL / ACCOUNTS.length;

/** Parses an account's value. */
export function amountOf(value: string): number {
  return Number(value);
}
