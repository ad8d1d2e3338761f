import { msg } from '@lockstep/sentences';
import { visibleText } from '@lockstep/test-harness/trace';
import type { ComponentChildren, VNode } from 'preact';
import { fullName } from '../../formats/row-names.ts';
import type { Results } from '../../formats/results.ts';
import { describeCoverage, describeGroup, type Wording } from '../../similarity/describe.ts';
import type { Excerpt } from '../../similarity/passages.ts';
import { groupsOf } from '../../similarity/rings.ts';
import type { Similarity, SimilarPair } from '../../similarity/similarity.ts';
import { anchorOf, translate } from './language.ts';

/** Lists the groups of similar solutions with their passages, and says what was and wasn't compared. */
export function SimilarCode({
  results,
  similarity: { pairs },
}: {
  readonly results: Results;
  readonly similarity: Similarity;
}): VNode {
  const people = new Map(results.submissions.map((row) => [row.name, visibleText(fullName(row))]));
  const nameOf = (name: string): string => people.get(name) ?? visibleText(name);
  const linkTo = (name: string): VNode => <a href={`#${anchorOf(name)}`}>{nameOf(name)}</a>;
  const wording: Wording = { translate, list: (names) => names.map(nameOf).join(', ') };
  const labOf = (lab: string): VNode | false => results.labs.length > 1 && <code>{lab} </code>;
  return (
    <>
      <h2 id="similar">{translate('Similar code')}</h2>
      {pairs.length > 0 && (
        <p class="soft">
          {translate(
            msg`The figure is how much of the smaller solution the two share. A match changes no points, and students
              don't see it. It isn't proof, so read the passages and talk to the students.`,
          )}{' '}
          {translate(
            msg`A group lists the closest pairs that connect its members, each with up to five passages.
              Lines that students were given are in gray italics.`,
          )}
        </p>
      )}
      {groupsOf(pairs).map((group) => (
        <div class="group">
          <p>
            {labOf(group[0].lab)}
            <strong>{visibleText(describeGroup(group, wording))}</strong>
          </p>
          {group.map((pair) => (
            <Pair pair={pair}>
              {Math.round(pair.share * 100)} % {linkTo(pair.submission)} ↔{' '}
              {pair.isKnown ? visibleText(translate(pair.other)) : linkTo(String(pair.other))}
            </Pair>
          ))}
        </div>
      ))}
      {results.similarity?.map((coverage) => (
        <>
          {coverage.compared.length > 0 && !pairs.some(({ lab }) => lab === coverage.lab) && (
            <p>
              {labOf(coverage.lab)}
              {translate('No similar code was found in what was compared.')}
            </p>
          )}
          {describeCoverage(coverage, wording).map((line) => (
            <p class="pair">
              {labOf(coverage.lab)}
              {line}
            </p>
          ))}
          {coverage.compared.length > 0 && (
            <details class="pair soft">
              <summary>{translate('What was compared')}</summary>
              {wording.list([...coverage.compared, ...coverage.known.map(translate)])}
            </details>
          )}
        </>
      ))}
    </>
  );
}

function Pair({
  pair,
  children,
}: {
  readonly pair: SimilarPair;
  readonly children: ComponentChildren;
}): VNode {
  return (
    <details class="pair">
      <summary>{children}</summary>
      {pair.passages.length === 0 && (
        <p>
          {translate('The report has no passages for this pair. To read the code, grade with --sources.')}
        </p>
      )}
      {pair.passages.map(([one, other]) => (
        <div class="passage">
          <Code excerpt={one} />
          <Code excerpt={other} />
        </div>
      ))}
    </details>
  );
}

function Code({ excerpt: { path, line, lines, isCut, given = [] } }: { readonly excerpt: Excerpt }): VNode {
  const text = lines.map((one) => `${visibleText(one.replaceAll('\t', '  ').trimEnd())}\n`);
  return (
    <figure>
      <figcaption class="soft">
        {visibleText(path)}:{line}
      </figcaption>
      <pre tabindex={0}>
        <code>
          {text.map((one, i) => (given.includes(i) ? <i class="soft">{one}</i> : one))}
          {isCut && '…'}
        </code>
      </pre>
    </figure>
  );
}
