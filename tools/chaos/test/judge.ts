import { readFileSync } from 'node:fs';
import { check, formatNamed, HistoryReader } from '@lockstep/linearizability';
import type { Verdict } from '@lockstep/linearizability';

/** Checks the history file of a run. */
export function judge(history: string): Verdict['verdict'] {
  const format = formatNamed('kv');
  if (format === undefined) throw new Error('there is no model kv');
  const reader = new HistoryReader(format);
  reader.push(readFileSync(history, 'utf8'));
  return check(format.model, reader.end()).verdict;
}
