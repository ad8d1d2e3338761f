import { formatMs, visibleText } from '@lockstep/simulator/text';
import type { Print, Prints } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { say } from './words.ts';

interface Props {
  readonly prints: Prints;
  /** The printed lines that the page has. A failure file keeps only some. */
  readonly known?: readonly Print[];
  /** Says where to find all lines, if the page lacks some. */
  readonly elsewhere: string;
}

/** Shows the last lines that the code printed, and a way to see all. */
export function PrintedLines({ prints: { total, last }, known = [], elsewhere }: Props): VNode {
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll && known.length >= total ? known : last;
  const width = formatMs(last.at(-1)?.atMs ?? 0).length;
  const rows = shown.map(({ atMs, node, text }) =>
    visibleText(`${formatMs(atMs).padStart(width)}  ${node}  ${text}`),
  );
  const showAll = (
    <button type="button" onClick={() => setShowsAll(true)}>
      {say('Show all printed lines')}
    </button>
  );
  return (
    <details class="prints" open>
      <summary>{say('Your code printed ({1} of {2} lines)', shown.length, total)}</summary>
      <pre tabIndex={0}>{rows.join('\n')}</pre>
      {shown.length < total && (known.length < total ? <span class="soft">{elsewhere}</span> : showAll)}
    </details>
  );
}
