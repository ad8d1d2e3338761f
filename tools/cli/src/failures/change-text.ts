import { visibleText, withShortNames, type HistoryEntry, type Phrases } from '@lockstep/test-harness/trace';
import { said, type Io } from '../terminal/io.ts';

/** What the texts of a run's changes depend on. */
export interface Wording {
  readonly seed: string;
  /** The states of code without lines may be sentences. */
  readonly phrases: Phrases;
}

/** Says what happened to a field or its node, without the node's name. */
export function describeEntry(io: Io, entry: HistoryEntry, { seed, phrases }: Wording): string {
  const show = (text: string): string => withShortNames(visibleText(text), seed);
  const valueOf = (text: string | undefined): string => {
    if (text === undefined) return said(io, '(none)');
    const value = phrases.of(text);
    return show(typeof value === 'string' ? value : said(io, value));
  };
  const name = show(entry.name);
  switch (entry.kind) {
    case 'change':
      if (name.endsWith('<-')) return `${name} ${valueOf(entry.after)}`;
      return `${name} ${valueOf(entry.before)} ${io.ascii ? '->' : '→'} ${valueOf(entry.after)}`;
    case 'initial':
      return said(io, `${name} starts as ${valueOf(entry.after)}`);
    case 'unreadable':
      return said(io, `${name} was written, but its value can't be read`);
    case 'repeated':
      return said(io, `${name} changes again; this line's further changes in this step are left out`);
    case 'oversized':
      return said(io, `${name}: too large to follow whole, so changes in its older parts may be missing`);
    case 'crash':
      return said(io, 'crashes');
    case 'restart':
      return said(io, 'restarts');
  }
}
