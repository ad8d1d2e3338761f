/* `replay --field`: lists what happened to one field. */
import { msg } from '@lockstep/sentences';
import type { Row } from '@lockstep/test-harness/runner';
import {
  FieldName,
  hundredths,
  Phrases,
  visibleText,
  type Failure,
  type History,
  type HistoryEntry,
  type HistoryQuery,
} from '@lockstep/test-harness/trace';
import { codeFolders } from '../../code/cited-files.ts';
import { showHistory, showProse } from '../../failures/history-view.ts';
import { checkNode } from '../../failures/listing.ts';
import { runForHistory } from '../../failures/run-for-history.ts';
import type { WantedRun } from '../../failures/wanted-run.ts';
import { UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { whileRecording } from '../../testing/explaining/early-verdict.ts';

/**
 * Repeats a run and prints a field's history. Returns `undefined` if interrupted.
 *
 * @param known the failure, if this run should repeat it.
 */
export async function listField(
  io: Io,
  { loaded, asked, context }: WantedRun,
  query: HistoryQuery,
  known?: Failure,
): Promise<Row | undefined> {
  const row = await interruptible((signal) =>
    whileRecording(io, msg`recording ${asked.test}`, () =>
      runForHistory(loaded, asked, query, { signal }, known),
    ),
  );
  if (row === undefined) return undefined;
  if (row.fieldHistory === undefined) {
    showProse(io, localize(io, 'This run kills its process, so no changes were recorded.'));
    return row;
  }
  checkNames(row.fieldHistory, query);
  const wording = { seed: row.seed, phrases: new Phrases(row.phrases) };
  showHistory(io, row.fieldHistory, { ...wording, query, folders: codeFolders(context) });
  return row;
}

/** Prints the few changes that a failure file holds. That's all we can do without a run. */
export function listStoredField(io: Io, failure: Failure, query: HistoryQuery): void {
  const history = storedHistory(failure, query);
  showProse(
    io,
    localize(
      io,
      msg`The run can't be repeated, so this list has gaps: the file keeps only the run's last changes, and
        not all of those.`,
    ),
    io.colors.yellow,
  );
  checkNames(history, query);
  showHistory(io, history, { seed: failure.seed, phrases: new Phrases(), query, folders: [] });
}

function checkNames({ nodes, isKnown, fields }: History, { field = '', node }: HistoryQuery): void {
  checkNode(node, nodes);
  if (isKnown) return;
  const names = fields.toSorted((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1)).join(', ');
  if (names === '') throw new UsageError(msg`This run recorded no fields, so it has no ${field}.`);
  if (node === undefined)
    throw new UsageError(msg`This run has no field ${field}. It recorded these: ${names}`);
  throw new UsageError(msg`In this run, ${visibleText(node)} has no field ${field}. It has these: ${names}`);
}

function storedHistory({ lines, trace }: Failure, query: HistoryQuery): History {
  const { field = '', fromMs = 0, toMs = Number.MAX_SAFE_INTEGER, limit } = query;
  const stored = (lines?.changes ?? []).filter(([, node]) => (query.node ?? node) === node);
  const names = [...new Set(stored.map(([, , , name]) => name))];
  const wanted = FieldName.parse(field).among(names);
  const changes = stored
    .filter(([, , , name]) => wanted.covers(name))
    .map(([atUs, node, line, name, value]): HistoryEntry => {
      return { kind: 'change', atUs, node, name, before: '?', after: value ?? undefined, stack: [line] };
    });
  const isInRange = ({ atUs }: HistoryEntry): boolean =>
    hundredths(atUs / 1000) >= hundredths(fromMs) && hundredths(atUs / 1000) <= hundredths(toMs);
  const inRange = changes.filter(isInRange);
  const kept = inRange.slice(-limit);
  const lives = (trace?.events ?? []).flatMap(({ kind, atUs, node = '' }): HistoryEntry[] => {
    const isNews = (kind === 'crash' || kind === 'boot') && atUs > (kept[0]?.atUs ?? Infinity);
    if (!isNews || !changes.some((change) => change.node === node)) return [];
    return [{ kind: kind === 'boot' ? 'restart' : 'crash', atUs, node, name: '', stack: [] }];
  });
  return {
    entries: [...lives.filter(isInRange), ...kept].sort((a, b) => a.atUs - b.atUs),
    total: inRange.length,
    isKnown: changes.length > 0,
    fields: [...new Set(names.map((name) => name.replace(/^len\(|\)$|\[.*|\.has\(.*|\.length$/g, '')))],
    nodes: trace?.nodes ?? [],
    files: lines?.files ?? [],
  };
}
