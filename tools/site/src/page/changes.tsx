import { say } from '@lockstep/viewer/page/words';
import { structuredPatch } from 'diff';
import type { VNode } from 'preact';
import type { Files } from '@lockstep/handouts/files';

/** Comparing takes quadratic time, so we give up on files with more changed lines. */
const OPTIONS = { context: 3, maxEditLength: 3_000, stripTrailingCr: true };

/** The diff between two versions of the code. Its signs come from the style, so they aren't copied with the code. */
export function Changes({ from, to }: { readonly from: Files; readonly to: Files }): VNode {
  const changed = Object.keys({ ...from, ...to }).filter((path) => from[path] !== to[path]);
  return (
    <div class="changes">
      {changed.sort().map((path) => {
        const patch = structuredPatch('', '', from[path] ?? '', to[path] ?? '', '', '', OPTIONS);
        return (
          <>
            <h3>{path}</h3>
            {patch === undefined && <p>{say('There are too many changes to show.')}</p>}
            {patch?.hunks.map(({ lines }) => (
              <pre>
                {lines
                  .filter((line) => !line.startsWith('\\'))
                  .map((line) => (
                    <Line line={line} />
                  ))}
              </pre>
            ))}
          </>
        );
      })}
    </div>
  );
}

/** A long line wraps below its own indentation. */
function Line({ line }: { readonly line: string }): VNode {
  const code = line.slice(1);
  return (
    <span data-change={line[0]} style={`--indent: ${code.search(/\S|$/) + 2}ch`}>
      {`${code}\n`}
    </span>
  );
}
