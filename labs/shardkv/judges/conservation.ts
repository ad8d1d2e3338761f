import type { NodeId } from '@lockstep/api';
import { spanOf } from '@lockstep/linearizability';
import type { TransactionsInput, VersionedValue } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import { machineOf } from '@lockstep/test-harness/services';
import type { Judge, Violation } from '@lockstep/test-harness/suite';
import { ACCOUNTS, amountOf, OPENING_BALANCE, TOTAL } from '../src/accounts.ts';
import type { ShardObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';
import { Writers } from './fractured-reads.ts';

/** A transaction that reads all accounts. */
interface Audit {
  readonly node: NodeId | undefined;
  readonly client: string;
  readonly calledMs: number;
}

/** The result of an audit that found the correct sum. */
interface Found {
  readonly client: string;
  readonly span: Sentence;
  readonly values: readonly string[];
}

/**
 * Transactions only move money between accounts, so every read of all accounts must find the same sum. This needs no
 * search and doesn't depend on who wrote what, so it's an independent check on strict serializability. The judge
 * looks for the half-visible transaction only to explain a failure.
 */
export function conservation(): Judge<ShardObservation> {
  const audits = new Map<string, Audit>();
  const writers = new Writers();
  let before: Found | undefined;

  function judge(
    { node, client, calledMs }: Audit,
    entries: readonly VersionedValue[],
    atMs: number,
  ): Violation | undefined {
    // All accounts are empty until they are opened.
    if (entries.every(({ version }) => version === 0)) return undefined;
    const sum = entries.reduce((all, { value }) => all + amountOf(value), 0);
    const span = spanOf(calledMs, atMs);
    if (sum !== TOTAL) {
      const half = writers.halfSeen(ACCOUNTS, entries, calledMs);
      const why = half?.why ?? changes(entries, before);
      const events = [{ node, atMs: calledMs }, { node, atMs }, ...(half?.events ?? [])];
      return broken('atomicity/sum', { client, span, sum, total: TOTAL, why }, { events });
    }
    before = { client, span, values: entries.map(({ value }) => value) };
    return undefined;
  }

  return {
    property: 'atomicity' satisfies Property,
    observe(seen, moment) {
      const { node, atMs } = moment;
      if (seen.kind === 'called' && seen.input.op === 'transact') {
        writers.called(seen, seen.input, moment);
        if (isAudit(seen.input))
          audits.set(seen.id, { node, client: machineOf(seen.client), calledMs: atMs });
      }
      if (seen.kind !== 'returned') return undefined;
      const { id, output } = seen;
      writers.returned(id, output, atMs);
      const audit = audits.get(id);
      if (audit === undefined || typeof output !== 'object' || !('entries' in output)) return undefined;
      return judge(audit, output.entries, atMs);
    },
  };
}

/** Lists the accounts that have changed since the last correct audit, or since they were opened. */
function changes(entries: readonly VersionedValue[], before: Found | undefined): Sentence {
  const changed = entries.flatMap(({ value }, place) => {
    const was = before === undefined ? `${OPENING_BALANCE}` : before.values[place];
    const nothing = say('nothing', {});
    const values = { account: ACCOUNTS[place] ?? '', before: was ?? nothing, now: value || nothing };
    return value === was ? [] : say('change', values);
  });
  if (before === undefined) return say('changed since they were opened', { changes: changed });
  const { client, span } = before;
  return say('changed since', { client, span, changes: changed });
}

function isAudit(input: TransactionsInput): boolean {
  return (
    input.op === 'transact' &&
    input.reads.length === ACCOUNTS.length &&
    input.reads.every((key, place) => key === ACCOUNTS[place])
  );
}
