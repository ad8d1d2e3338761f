import { pluralize } from '@lockstep/sentences';
import { visibleText } from '@lockstep/test-harness/trace';
import type { VNode } from 'preact';
import { fullName } from '../../formats/row-names.ts';
import type { Results } from '../../formats/results.ts';
import {
  describeHeld,
  describeWouldGet,
  groupHeld,
  heldRows,
  howToSettle,
  type HeldGroup,
} from '../../settle/held.ts';
import { anchorOf, translate } from './language.ts';

/** A group with more students than this is folded, so that the other reasons stay in view. */
const MAX_OPEN = 8;

/** The held grades, grouped by reason, each with the step that settles it. */
export function HeldGrades({ results }: { readonly results: Results }): VNode | null {
  const groups = groupHeld(results.submissions);
  if (groups.length === 0) return null;
  return (
    <section class="held">
      <h2>{translate(describeHeld(heldRows(results.submissions)))}</h2>
      <p class="soft">{withCode(howToSettle(groups, results.assignment).map(translate).join(' '))}</p>
      <ol>
        {groups.map((group) => (
          <Group group={group} />
        ))}
      </ol>
    </section>
  );
}

function Group({ group: { title, text, advice, grades, accept } }: { readonly group: HeldGroup }): VNode {
  const students = (
    <ul>
      {grades.map(({ row, texts }) => (
        <li>
          <a href={`#${anchorOf(row.name)}`}>{visibleText(fullName(row))}</a>{' '}
          <span class="soft">{translate(describeWouldGet(row))}</span>
          {texts.map((one) => (
            <p>{visibleText(translate(one))}</p>
          ))}
        </li>
      ))}
    </ul>
  );
  return (
    <li class="failure odd">
      <h3>{translate(title)}</h3>
      {text !== undefined && <p>{visibleText(translate(text))}</p>}
      {grades.length <= MAX_OPEN ? (
        students
      ) : (
        <details>
          <summary>{translate(pluralize(grades.length, 'student'))}</summary>
          {students}
        </details>
      )}
      <p>
        <strong>{translate('To settle:')}</strong> {withCode(visibleText(translate(advice)))}
      </p>
      {accept !== undefined && (
        <p class="soft">
          {translate('Or accept these points:')} <code>{visibleText(accept)}</code>
        </p>
      )}
    </li>
  );
}

/** Renders a message, which puts the names of settings in backticks. */
export function withCode(text: string): (string | VNode)[] {
  return text.split('`').map((part, i) => (i % 2 === 0 ? part : <code>{part}</code>));
}
