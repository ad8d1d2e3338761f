import { msg } from '@lockstep/sentences';
import {
  placeOfStack,
  visibleText,
  withShortNames,
  type HistoryEntry,
  type LineIndex,
  type Phrases,
} from '@lockstep/test-harness/trace';
import { localize, type Io } from '../terminal/io.ts';

/** What the texts of a run's changes depend on. */
export interface Wording {
  readonly seed: string;
  /** The states of code without lines may be sentences. */
  readonly phrases: Phrases;
}

/** Says what happened to a field or its node, without the node's name. */
export function describeEntry(
  io: Io,
  entry: HistoryEntry,
  { seed, phrases }: Wording,
  index: LineIndex,
): string {
  const show = (text: string): string => withShortNames(visibleText(text), seed);
  const valueOf = (text: string | undefined): string => {
    if (text === undefined) return localize(io, '(none)');
    const value = phrases.of(text);
    return show(typeof value === 'string' ? value : localize(io, value));
  };
  const name = show(entry.name);
  const { key = '', atUs = 0, stack = [] } = entry.write ?? {};
  const place = placeOfStack(index, stack);
  const stored = show(JSON.stringify(key));
  const when = `${(atUs / 1000).toFixed(2)} ms${place === undefined ? '' : ` (${place})`}`;
  const had = `${name} = ${valueOf(entry.before)}`;
  const access = `"${name}" = ${valueOf(entry.after)}`;
  switch (entry.kind) {
    case 'change':
      if (name.endsWith('<-')) return `${name} ${valueOf(entry.after)}`;
      return `${name} ${valueOf(entry.before)} ${io.ascii ? '->' : '→'} ${valueOf(entry.after)}`;
    case 'initial':
      return localize(io, msg`${name} starts as ${valueOf(entry.after)}`);
    case 'unreadable':
      return localize(io, msg`${name} was written, but its value can't be read`);
    case 'repeated':
      return localize(io, msg`${name} changes again; this line's further changes in this step are left out`);
    case 'oversized':
      return localize(
        io,
        msg`${name}: too large to follow whole, so changes in its older parts may be missing`,
      );
    case 'crash':
      return localize(io, 'crashes');
    case 'restart':
      return localize(io, 'restarts');
    case 'write':
      return localize(io, msg`writes ${access} to its disk`);
    case 'removal':
      return localize(io, msg`removes "${name}" from its disk`);
    case 'read':
      if (entry.write !== undefined) return localize(io, msg`reads ${access}, written at ${when}`);
      if (entry.after === undefined)
        return localize(io, msg`reads "${name}" from its disk, and finds nothing`);
      return localize(io, msg`reads ${access} from its disk`);
    case 'more keys':
      return localize(io, msg`does the same for ${valueOf(entry.after)} more of its keys, up to "${name}"`);
    case 'never saved':
      return localize(io, msg`never saved: it had ${had}, but no write to the disk has that value`);
    case 'save lost':
      return localize(
        io,
        msg`lost: it wrote ${had} to ${stored} at ${when}, but the disk didn't keep that write`,
      );
    case 'save removed':
      return localize(io, msg`removed: it had saved ${had}, but removed ${stored} at ${when}`);
    case 'save replaced':
      return localize(io, msg`overwritten: it had saved ${had}, but wrote ${stored} without it at ${when}`);
    case 'never loaded':
      return localize(
        io,
        msg`never loaded: it saved ${had} in ${stored} at ${when}, but doesn't read that now`,
      );
    case 'loaded':
      return localize(io, msg`on disk: it saved ${had} in ${stored} at ${when}, and reads that now`);
  }
}
