import { mapText, msg } from '@lockstep/sentences';
import {
  formatNamed,
  HistoryReader,
  MalformedLine,
  modelNames,
  type Operation,
  type SomeFormat,
  type SomeModel,
} from '@lockstep/linearizability';
import { decodeStream, encodingNamed, UnreadableText } from '@lockstep/test-harness/decode';
import { createReadStream } from 'node:fs';
import { UsageError } from '../terminal/exit.ts';
import { callsOf } from './jepsen/calls.ts';
import { entriesOf, jepsenSyntax, UnusableEntry, type Syntax } from './jepsen/entries.ts';
import { modelFor, operationsOf } from './jepsen/operations.ts';

/** The operations of a file, without the failed ones, and the way back from them to the file. */
export interface RecordedHistory {
  readonly model: SomeModel;
  readonly history: readonly Operation<unknown, unknown>[];
  readonly isFromJepsen: boolean;
  readonly reader: Pick<HistoryReader, 'skippedFields' | 'failed' | 'placeOf' | 'timeOf'>;
}

/** How to read a history. */
export interface ReadOptions {
  readonly model?: string;
  /** The encoding of a file without a byte order mark. The default is UTF-8. */
  readonly encoding?: string;
}

/** How much of a file is read at once. */
const PIECE_BYTES = 1 << 20;
/** How many characters it takes to recognize the format. */
const HEAD_CHARS = 1 << 16;
/** A Jepsen history is parsed as a whole, and takes about ten times its size in memory. */
export const MAX_JEPSEN_MB = 100;

/** Reads a history in our format or in Jepsen's. Without a model, ours uses `kv`, and Jepsen's the one that fits. */
export async function readHistory(file: string, { model, encoding }: ReadOptions): Promise<RecordedHistory> {
  const format = model === undefined ? undefined : findFormat(model);
  if (encoding !== undefined && encodingNamed(encoding) === undefined)
    throw new UsageError(
      msg`There is no encoding ${encoding}. Use a name such as windows-1252, gbk or shift_jis.`,
    );
  const bytes = file === '-' ? process.stdin : createReadStream(file, { highWaterMark: PIECE_BYTES });
  const pieces = decodeStream(bytes, { encoding });
  try {
    const head = await take(pieces, HEAD_CHARS);
    const syntax = jepsenSyntax(head);
    if (syntax === undefined) return await readOurs(head, pieces, format ?? findFormat('kv'));
    const text = head + (await take(pieces, MAX_JEPSEN_MB * 1e6));
    if (text.length < MAX_JEPSEN_MB * 1e6) return readJepsens(text, syntax, format);
    throw new UsageError(msg`${file} is larger than ${MAX_JEPSEN_MB} MB, the limit for a Jepsen history.`);
  } catch (error) {
    if (error instanceof UnreadableText) throw new UsageError(error.describe(file, '--encoding'));
    if (error instanceof MalformedLine)
      throw new UsageError(msg`${file}, line ${error.line}: ${mapText(error.reason, shortened)}.`);
    if (error instanceof UnusableEntry)
      throw new UsageError(msg`${file}, ${error.place}: ${mapText(error.text, shortened)}.`);
    if (error instanceof Error && 'code' in error)
      throw new UsageError(msg`${file} cannot be read: ${error.message}.`);
    throw error;
  } finally {
    await pieces.return();
  }
}

/** A reason may quote a name or a value of any length. */
function shortened(reason: string): string {
  return reason.length > 800 ? `${reason.slice(0, 400)}…${reason.slice(-400)}` : reason;
}

function findFormat(model: string): SomeFormat {
  const format = formatNamed(model);
  if (format !== undefined) return format;
  throw new UsageError(msg`There is no model ${model}: choose from ${modelNames.join(', ')}.`);
}

/** Reads pieces until the text has this length or the file ends. */
async function take(pieces: AsyncIterator<string, void>, length: number): Promise<string> {
  let text = '';
  while (text.length < length) {
    const piece = await pieces.next();
    if (piece.done === true) break;
    text += piece.value;
  }
  return text;
}

async function readOurs(
  head: string,
  rest: AsyncIterable<string>,
  format: SomeFormat,
): Promise<RecordedHistory> {
  const reader = new HistoryReader(format);
  reader.push(head);
  for await (const text of rest) reader.push(text);
  return { model: format.model, history: reader.end(), isFromJepsen: false, reader };
}

function readJepsens(text: string, syntax: Syntax, chosen: SomeFormat | undefined): RecordedHistory {
  const all = callsOf(entriesOf(text, syntax));
  const calls = all.filter(({ outcome }) => outcome !== 'fail');
  const places = all.flatMap(({ outcome }, place) => (outcome === 'fail' ? [] : [place]));
  const format = chosen ?? findFormat(modelFor(calls));
  return {
    model: format.model,
    history: operationsOf(calls, format),
    isFromJepsen: true,
    reader: {
      skippedFields: [],
      failed: all.length - calls.length,
      placeOf: (index) => places[index] ?? index,
      timeOf: (moment) => moment,
    },
  };
}
