import { toAscii } from './handlers.ts';

/*
 * A solution saves its whole state each time, as one line `name shape=value` for each call of Encode. We store each
 * value and each log entry under its own name, and write only those that changed, in one atomic batch. So a timeline
 * shows `currentTerm` and `log/7`. State that another encoder wrote is stored whole.
 */

/** Stands for the entries of a list, which have their own names. */
const LIST = '["…"]';
const [NAMES, RAW] = ['(names)', '(state)'];

/** The text of one stored value. The entries of its list are in `list`, each with a tab before it. */
interface Value {
  readonly text: string;
  readonly list: string;
  /** Where each entry ends in `list`. */
  readonly ends: number[];
}

const NO_VALUE: Value = { text: '', list: '', ends: [] };

/** True if a state looks as if our encoder had written it. */
export function isLines(state: string): boolean {
  return /^\w+(?: [^\n =]+)?=/.test(state) && state.endsWith('\n');
}

/** Remembers which state a disk holds. */
export class StoredState {
  #values = new Map<string, Value>();

  /** Returns the batch that replaces the state on the disk with this one. */
  changeTo(state: string): Record<string, unknown> {
    try {
      return this.#replace(linesOf(state));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      // A solution's own format can look like ours.
      return this.#replace(whole(state));
    }
  }

  #replace(lines: ReadonlyMap<string, string>): Record<string, unknown> {
    const batch: [string, unknown][] = [];
    const [before, after] = [this.#values, new Map<string, Value>()];
    for (const [name, line] of lines)
      after.set(name, changed(name, before.get(name) ?? NO_VALUE, line, batch));
    this.#values = after;
    for (const [name, { ends }] of before) {
      if (after.has(name)) continue;
      batch.push([name, undefined]);
      for (const i of ends.keys()) batch.push([`${name}/${i}`, undefined]);
    }
    return Object.fromEntries(batch);
  }
}

function whole(state: string): Map<string, string> {
  return new Map([[RAW, toAscii(state)]]);
}

function linesOf(state: string): Map<string, string> {
  if (state === '') return new Map();
  if (!isLines(state)) return whole(state);
  const lines = new Map<string, string>();
  const heads = [] as string[];
  for (let from = 0; from < state.length;) {
    const [equals, end] = [state.indexOf('=', from), state.indexOf('\n', from)];
    if (equals < 0 || equals > end) return whole(state);
    const head = state.slice(from, equals);
    const given = nameIn(head);
    const name = lines.has(given) ? `${given}#${lines.size}` : given;
    lines.set(name, state.slice(equals + 1, end));
    heads.push(name + head.slice(given.length));
    from = end + 1;
  }
  return lines.set(NAMES, JSON.stringify(heads));
}

function nameIn(head: string): string {
  return head.split(' ', 1)[0] ?? '';
}

/** Adds the differences in one value to the batch. The work depends on how many entries changed. */
function changed(name: string, before: Value, line: string, batch: [string, unknown][]): Value {
  const open = line.indexOf('\t');
  const close = open < 0 ? open : line.indexOf('\r', open);
  const text = open < 0 ? line : line.slice(0, open - 1) + LIST + line.slice(close + 2);
  const list = open < 0 ? '' : line.slice(open, close);
  if (text !== before.text) batch.push([name, shown(name, text)]);
  const ends = before.ends.slice(0, sameEntries(before, list));
  for (let from = (ends.at(-1) ?? -1) + 2; from < list.length;) {
    const i = ends.length;
    const next = list.indexOf('\t', from);
    const end = next < 0 ? list.length : next - 1;
    const entry = list.slice(from, end);
    const old = i < before.ends.length && before.list.slice((before.ends[i - 1] ?? -1) + 2, before.ends[i]);
    if (entry !== old) batch.push([`${name}/${i}`, JSON.parse(entry)]);
    ends.push(end);
    from = end + 2;
  }
  for (let i = ends.length; i < before.ends.length; i++) batch.push([`${name}/${i}`, undefined]);
  return { text, list, ends };
}

/** Returns how many entries at the start of a list are unchanged. Usually all are, so the search begins there. */
function sameEntries({ list: before, ends }: Value, list: string): number {
  let [least, most] = [0, ends.length];
  for (let count = most; least < most; count = Math.ceil((least + most) / 2)) {
    const end = ends[count - 1] ?? 0;
    const isSame =
      (list[end + 1] === '\t' || end === list.length) && list.slice(0, end) === before.slice(0, end);
    if (isSame) least = count;
    else most = count - 1;
  }
  return least;
}

/** A vote is stored as the server's name, which is how the simulator's explanations recognize it. */
function shown(name: string, text: string): unknown {
  return /^voted?For$/i.test(name) && /^\d+$/.test(text) ? `s${text}` : JSON.parse(text);
}

/** Rebuilds the saved state from the disk's contents. */
export function stateOf(disk: ReadonlyMap<string, unknown>): string {
  const raw = disk.get(RAW);
  if (typeof raw === 'string') return raw;
  const lines = ((disk.get(NAMES) ?? []) as readonly string[]).map((head) => {
    const name = nameIn(head);
    const entries: string[] = [];
    while (disk.has(`${name}/${entries.length}`))
      entries.push(toAscii(disk.get(`${name}/${entries.length}`)));
    const text = toAscii(disk.get(name)).replace(
      String.raw`["\u2026"]`,
      () => `[\t${entries.join(',\t')}\r]`,
    );
    const value = /^voted?For$/i.test(name) ? text.replace(/^"s(\d+)"$/, '$1') : text;
    return `${head.replace(/#\d+/, '')}=${value}\n`;
  });
  return lines.join('');
}
