import { formatMs } from '@lockstep/test-harness/text';
import {
  headline,
  renderTimeline,
  timelineLegend,
  visibleText,
  type Failure,
} from '@lockstep/test-harness/trace';
import { renderDocument } from './document.tsx';
import { FailureText } from './failure-text.tsx';

/**
 * Renders a failing run as a static page with a text timeline. `lockstep grade` writes the interactive page of
 * `@lockstep/viewer` instead.
 *
 * @param links relative paths of the class report and of the failure file.
 */
export function renderFailurePage(
  failure: Failure,
  links: { readonly report: string; readonly file: string },
): string {
  const { test, seed, verdict, trace, implementation } = failure;
  const timeline = trace && renderTimeline(trace.events, { nodes: trace.nodes, width: 150, rows: 80 });
  return renderDocument(
    `${test.id}, seed ${seed}`,
    <main>
      <p>
        <a href={links.report}>Back to the report</a>
      </p>
      <h1>{test.title}</h1>
      <p class="soft">
        <code>{test.id}</code> on {visibleText(implementation.name)}, seed {seed}, at {formatMs(verdict.atMs)}
      </p>
      <div class="failure">
        <h4>{headline(verdict)}</h4>
        <FailureText failure={failure} />
      </div>
      <p>
        To replay <a href={encodeURI(links.file)}>this run</a>:{' '}
        <code>npx lockstep replay {links.file} --impl FOLDER</code>
      </p>
      <h2>What happened</h2>
      {timeline === null ? (
        <p class="soft">This run has no recording, so there are no events to list.</p>
      ) : (
        <pre>{[...timeline, timelineLegend()].join('\n')}</pre>
      )}
      <h2>About the test</h2>
      <p>{test.about}</p>
    </main>,
  );
}
