import { formatMs } from '@lockstep/test-harness/text';
import { describeFailure, visibleLines, type ReportInput } from '@lockstep/test-harness/trace';
import type { VNode } from 'preact';
import { translate } from './language.ts';

/** Shows a failure's first sentence and its evidence. */
export function FailureText({ failure }: { readonly failure: ReportInput }): VNode {
  const { summary, rows, stack } = describeFailure(failure, translate);
  return (
    <>
      <p>{summary}</p>
      {rows.length > 0 && (
        <ul class="soft">
          {rows.map(({ atMs, text }) => (
            <li>{atMs === undefined ? text : `${formatMs(atMs)}: ${text}`}</li>
          ))}
        </ul>
      )}
      {stack !== undefined && <pre class="stack soft">{visibleLines(stack)}</pre>}
    </>
  );
}
