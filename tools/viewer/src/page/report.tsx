import type { FailureReport, ReportRow } from '@lockstep/simulator/failure';
import { formatMs, visibleLines } from '@lockstep/simulator/text';
import type { ComponentChildren, VNode } from 'preact';
import { ProfileView, type Marking } from './profile.tsx';
import { say } from './words.ts';

/** Further rows are folded, so that a laptop shows the picture too. */
const UNFOLDED = 6;

interface Props {
  readonly report: FailureReport;
  /** Renders a text, for example with links to the code. */
  readonly render?: (text: string) => ComponentChildren;
  readonly marking?: Marking | undefined;
}

/** Shows a failure's first sentence, its evidence and the rule that it broke. */
export function Report({ report, render = (text) => text, marking }: Props): VNode {
  const { summary, profile, rows, rule, stack } = report;
  const list = (some: readonly ReportRow[]): VNode => (
    <ul class="evidence">
      {some.map(({ atMs, text, isViolation }) => (
        <li class={isViolation === true ? 'violation' : undefined}>
          <time>{atMs === undefined ? '•' : formatMs(atMs)}</time> <span>{render(text)}</span>
        </li>
      ))}
    </ul>
  );
  const shown = rows.length > UNFOLDED + 1 ? UNFOLDED : rows.length;
  return (
    <>
      <p class="opening">{render(summary)}</p>
      {profile && <ProfileView profile={profile} marking={marking} />}
      {shown > 0 && list(rows.slice(0, shown))}
      {shown < rows.length && (
        <details class="more-evidence">
          <summary>{say('More about this failure')}</summary>
          {list(rows.slice(shown))}
        </details>
      )}
      {stack !== undefined && stack !== '' && <pre>{render(visibleLines(stack))}</pre>}
      {rule !== undefined && <p class="rule">{rule}</p>}
    </>
  );
}
