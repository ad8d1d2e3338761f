import type { FailureReport, ReportRow } from '@lockstep/simulator/failure';
import { formatMs, visibleLines } from '@lockstep/simulator/text';
import type { ComponentChildren, VNode } from 'preact';
import { ProfileView, type RowSelection } from './profile.tsx';
import { say } from './words.ts';

/** Further rows are folded, except for the violation, so that a laptop shows the picture too. */
const UNFOLDED = 6;

interface Props {
  readonly report: FailureReport;
  /** Renders a text, for example with links to the code. */
  readonly render?: (text: string) => ComponentChildren;
  readonly selection?: RowSelection | undefined;
}

/** Shows a failure's first sentence, its evidence and the rule that it broke. */
export function Report({ report, render = (text) => text, selection }: Props): VNode {
  const { summary, profile, rows, ran = [], rule, stack } = report;
  const list = (some: readonly ReportRow[], show = render): VNode => (
    <ul class="evidence">
      {some.map(({ atMs, text, isViolation }) => (
        <li class={isViolation === true ? 'violation' : undefined}>
          <time>{atMs === undefined ? '•' : formatMs(atMs)}</time> <span>{show(text)}</span>
        </li>
      ))}
    </ul>
  );
  const withCode = (text: string): ComponentChildren =>
    text.split(/`(if\b.*)`/).map((part, i) => (i === 1 ? <code>{part}</code> : render(part)));
  const folded =
    rows.length > UNFOLDED + 1 ? rows.slice(UNFOLDED).filter((row) => row.isViolation !== true) : [];
  return (
    <>
      <p class="opening">{render(summary)}</p>
      {profile && <ProfileView profile={profile} selection={selection} />}
      {rows.length > 0 && list(rows.filter((row) => !folded.includes(row)))}
      {folded.length > 0 && (
        <details class="more-evidence">
          <summary>{say('More about this failure')}</summary>
          {list(folded)}
        </details>
      )}
      {ran.length > 0 && <p class="soft">{say('What some of your lines did')}</p>}
      {ran.length > 0 &&
        list(
          ran.toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0)),
          withCode,
        )}
      {stack !== undefined && stack !== '' && <pre>{render(visibleLines(stack))}</pre>}
      {rule !== undefined && <p class="rule">{rule}</p>}
    </>
  );
}
