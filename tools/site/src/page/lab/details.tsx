import type { BoundResult } from '@lockstep/simulator/suite';
import { PrintedLines, Report } from '@lockstep/viewer/page/system';
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import type { Files } from '@lockstep/handouts/files';
import type { RunTranslator, TestSummary } from '../../formats.ts';
import { useLabPage } from './bench.ts';
import { lineAfterEdits, movedLines } from './moved-lines.ts';
import { limitsPage, partsIn, stepOfTest } from './outline.ts';
import type { Result } from './scores.ts';

interface Props {
  readonly test: TestSummary;
  readonly result: Result | undefined;
  readonly translator: RunTranslator;
  readonly onHints: () => void;
}

/** What a test does or why it failed, and what the student can do next. */
export function Details({ test, result, translator, onHints }: Props): VNode {
  const { content, labTests, run, showTimeline, href } = useLabPage();
  const { failure, unreached, seed = '1' } = result ?? {};
  const step = stepOfTest(content, test.id)?.step;
  const limits = result?.breaksLimit === true ? limitsPage(content) : undefined;
  const written = async (): Promise<Files | undefined> => (await labTests.subjectOf(test.id)).files;
  // A stop can't choose the tests of earlier steps.
  const canRun = partsIn(labTests.own.content, test.id, undefined).length > 0;
  return (
    <div class={`details ${failure === undefined ? '' : 'failure'}`}>
      <p>{failure === undefined ? test.about : <b>{translator.text(failure.headline)}</b>}</p>
      {failure !== undefined && (
        <Report
          report={translator.report(failure)}
          render={(text) => <WithPlaces {...{ text, written }} />}
        />
      )}
      {failure?.prints && (
        <PrintedLines prints={failure.prints} elsewhere={say('To see all, show the timeline.')} />
      )}
      {failure === undefined && unreached !== undefined && (
        <p class="some">
          {say(
            "Nothing broke, but a run didn't reach the situation that this test is about: {1}",
            translator.text(unreached),
          )}
        </p>
      )}
      {result?.bounds.map((bound) => (
        <p class="soft">{`${translator.text(bound.name)}: ${formatBound(bound)}`}</p>
      ))}
      <p class="ways-on">
        {result !== undefined && (
          <button type="button" class="to-timeline" onClick={() => showTimeline({ test: test.id, seed })}>
            {say('Show the timeline')}
          </button>
        )}
        {failure !== undefined && step !== undefined && (
          <a href={href(`hints-${step.id}`)} onClick={onHints}>
            {step.hasHints ? say('Hints for step {1}', step.id) : say('Help for step {1}', step.id)}
          </a>
        )}
        {limits !== undefined && (
          <a href={href(limits.id)} onClick={onHints}>
            {limits.title}
          </a>
        )}
        {canRun && (
          <button type="button" onClick={() => run({ scope: test.id, seed })}>
            {say('Run only this test, seed {1}', seed)}
          </button>
        )}
      </p>
    </div>
  );
}

function formatBound({ value, atLeast, atMost }: BoundResult): string {
  const rounded = (number: number): number => Math.round(number * 100) / 100;
  const limits = [
    ...(atLeast === undefined ? [] : [say('at least {1}', rounded(atLeast))]),
    ...(atMost === undefined ? [] : [say('at most {1}', rounded(atMost))]),
  ];
  return `${rounded(value)} (${limits.join(', ')})`;
}

interface PlacesProps {
  readonly text: string;
  /** Returns the files that the text is about, so that its links can follow the edits since. */
  readonly written: () => Promise<Files | undefined>;
}

/** Renders a text, turning each `file.ts:12` of the student's own files into a link to that line. */
export function WithPlaces({ text, written }: PlacesProps): VNode {
  const { work, open } = useLabPage();
  const show = async (path: string, line: number): Promise<void> => {
    const old = (await written())?.[path];
    const now = work.files()[path] ?? '';
    open({ path, line: lineAfterEdits(movedLines(old ?? now, now), line) });
  };
  const pieces = text.split(/((?<![^\s(（：，])[^\s(（：，]+\.(?:m?ts|json):\d+)/).map((piece, i) => {
    const [path = '', line] = piece.split(':');
    if (i % 2 === 0 || !Object.hasOwn(work.files(), path)) return piece;
    return (
      <button type="button" class="link" onClick={() => void show(path, Number(line))}>
        {piece}
      </button>
    );
  });
  return <>{pieces}</>;
}
