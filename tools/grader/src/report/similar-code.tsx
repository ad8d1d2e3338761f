import { visibleText } from '@lockstep/test-harness/trace';
import type { VNode } from 'preact';
import { count } from '../count.ts';
import type { Results } from '../results.ts';
import type { Excerpt } from '../similarity/passages.ts';
import type { Similarity, SimilarPair } from '../similarity/similarity.ts';
import { anchorOf, peopleOf, say } from './language.ts';

/** Lists the closest pairs, each with its longest passages side by side. */
export function SimilarCode({
  results,
  similarity,
}: {
  readonly results: Results;
  readonly similarity: Similarity;
}): VNode {
  const { compared, unread, pairs } = similarity;
  const people = new Map(results.submissions.map((row) => [row.name, peopleOf(row)]));
  const linkTo = (name: string): VNode => (
    <a href={`#${anchorOf(name)}`}>{people.get(name) ?? visibleText(name)}</a>
  );
  return (
    <>
      <h2 id="similar">{say('Similar code')}</h2>
      <p class="soft">
        {say(`Compared ${count(compared, 'submission')}, and found ${count(pairs.length, 'similar pair')}.`)}{' '}
        {pairs.length > 0 &&
          say(
            'The figure is how much of the smaller solution the two share. A match changes no points, and students ' +
              "don't see it. It isn't proof, so read the passages and talk to the students.",
          )}
      </p>
      {unread.length > 0 && (
        <p>
          {visibleText(
            say(`These submissions have a file that is too complex to compare: ${unread.join(', ')}.`),
          )}
        </p>
      )}
      {pairs.map((pair) => {
        const other = pair.isKnown ? visibleText(say(pair.other)) : linkTo(pair.other);
        const title = (
          <>
            <strong>{Math.round(pair.share * 100)} %</strong>{' '}
            {results.labs.length > 1 && <code>{pair.lab} </code>}
            {linkTo(pair.submission)} ↔ {other}
          </>
        );
        return pair.passages.length === 0 ? <p class="pair">{title}</p> : <Pair pair={pair} title={title} />;
      })}
    </>
  );
}

function Pair({ pair, title }: { readonly pair: SimilarPair; readonly title: VNode }): VNode {
  return (
    <details class="pair">
      <summary>{title}</summary>
      {pair.passages.map(([one, other]) => (
        <div class="passage">
          <Code excerpt={one} />
          <Code excerpt={other} />
        </div>
      ))}
    </details>
  );
}

function Code({ excerpt: { path, line, lines, isCut } }: { readonly excerpt: Excerpt }): VNode {
  const text = lines.map((one) => visibleText(one.replaceAll('\t', '  ').trimEnd())).join('\n');
  return (
    <figure>
      <figcaption class="soft">
        {visibleText(path)}:{line}
      </figcaption>
      <pre tabindex={0}>
        <code>{isCut ? `${text}\n…` : text}</code>
      </pre>
    </figure>
  );
}
