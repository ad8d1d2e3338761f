import { toAscii } from './protocol.ts';

/*
 * A solution saves its whole state each time, as one line `name=value` for each call of labgob's Encode. We store each
 * value and each log entry under its own name, and write only those that changed, in one atomic batch. So a timeline
 * shows `currentTerm` and `log/7`. State that another encoder wrote is stored whole.
 */

/** Stands for the entries of a list, which have their own names. */
const LIST = '["…"]';
const [NAMES, RAW] = ['(names)', '(state)'];
const LINES = /^\w+=[^]*\n$/;

/** The pieces of a state by name, as JSON. */
export type Pieces = ReadonlyMap<string, string>;

/** Splits a saved state into pieces. */
export function piecesOf(state: string): Pieces {
  if (state === '') return new Map();
  if (!LINES.test(state)) return new Map([[RAW, toAscii(state)]]);
  const pieces = new Map<string, string>();
  const names: string[] = [];
  for (const line of state.slice(0, -1).split('\n')) {
    const given = line.slice(0, line.indexOf('='));
    const name = pieces.has(given) ? `${given}#${names.length}` : given;
    const [value, open, close] = [given.length + 1, line.indexOf('\t'), line.indexOf('\r')];
    names.push(name);
    pieces.set(
      name,
      open < 0 ? line.slice(value) : line.slice(value, open - 1) + LIST + line.slice(close + 2),
    );
    if (open < 0) continue;
    for (const [i, entry] of line
      .slice(open + 1, close)
      .split(',\t')
      .entries())
      pieces.set(`${name}/${i}`, entry);
  }
  return pieces.set(NAMES, JSON.stringify(names));
}

/** Returns the batch that turns one state on disk into another. */
export function changes(before: Pieces, after: Pieces): Record<string, unknown> {
  const batch: [string, unknown][] = [];
  for (const [name, text] of after) if (before.get(name) !== text) batch.push([name, shown(name, text)]);
  for (const name of before.keys()) if (!after.has(name)) batch.push([name, undefined]);
  return Object.fromEntries(batch);
}

/** A vote is stored as the server's name, which is how the simulator's explanations recognize it. */
function shown(name: string, text: string): unknown {
  return /^voted?For$/i.test(name) && /^\d+$/.test(text) ? `s${text}` : JSON.parse(text);
}

/** Rebuilds the saved state from the disk's contents. */
export function stateOf(disk: ReadonlyMap<string, unknown>): string {
  const raw = disk.get(RAW);
  if (typeof raw === 'string') return raw;
  const lines = ((disk.get(NAMES) ?? []) as readonly string[]).map((name) => {
    const entries: string[] = [];
    while (disk.has(`${name}/${entries.length}`))
      entries.push(toAscii(disk.get(`${name}/${entries.length}`)));
    const text = toAscii(disk.get(name)).replace(
      String.raw`["\u2026"]`,
      () => `[\t${entries.join(',\t')}\r]`,
    );
    const value = /^voted?For$/i.test(name) ? text.replace(/^"s(\d+)"$/, '$1') : text;
    return `${name.replace(/#.*/, '')}=${value}\n`;
  });
  return lines.join('');
}

/** What one of the course's commands takes in gob, at least. Ours are longer. */
const COMMAND_BYTES = 12;

/**
 * Estimates the size that a state would have in the course's tests, whose limit is in bytes of gob. It errs on the low
 * side: gob has no field names, and omits zeros.
 */
export function sizeInGob(state: string): number {
  if (!LINES.test(state)) return state.length / 4;
  const values = state.replace(/^\w+=|"\w+":/gm, '');
  let size = 0;
  for (const [value] of values.matchAll(/"(?:\\.|[^"\\])*"|[1-9]\d*|true/g))
    size += value.startsWith('"') ? Math.min(value.length, COMMAND_BYTES) : 2;
  return size;
}
