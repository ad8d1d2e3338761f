import type { VNode } from 'preact';
import type { AskedRun, Files, Part, RunTranslator } from '../formats.ts';
import { isSame } from '../versions.ts';
import { loadTranslator, useLoaded, useSite } from './context.ts';
import type { Opened } from './code-pane.tsx';
import { firstFailure, hasPassed, type TestRun } from './testing.ts';
import { say } from '@lockstep/viewer/page/words';

interface Props {
  readonly parts: readonly Part[];
  /** The last test run. It's shown only if it covered these parts. */
  readonly run: TestRun | undefined;
  /** The code as it is now. */
  readonly files: Files;
  readonly onShow: (asked: AskedRun) => void;
  readonly onOpen: (opened: Opened) => void;
}

/** The tests of a part, each with its result. */
export function Results(props: Props): VNode {
  const { parts, files, onOpen } = props;
  const { language } = useSite();
  const { value: translator } = useLoaded(() => loadTranslator(language), []);
  const idsOf = (some: readonly Part[] = []): string => some.map(({ id }) => id).join();
  const run = idsOf(props.run?.parts) === idsOf(parts) ? props.run : undefined;
  const isStale = run !== undefined && !isSame(run.subject.files ?? {}, files);
  const tests = parts.flatMap((part) => part.tests);
  const passed = tests.filter(({ id }) => run !== undefined && hasPassed(run, id)).length;
  const failed = tests.filter(({ id }) => firstFailure(run?.outcomes.get(id)) >= 0).length;
  const seconds = ((run?.tookMs ?? 0) / 1000).toFixed(1);
  return (
    <div class="results">
      <p role="status">
        {run?.isRunning === true && say('Running…')}
        {run?.isRunning === false && run.outcomes.size > 0 && (
          <b class={passed === tests.length ? 'good' : 'bad'}>
            {say('{1} passed, {2} failed in {3} s.', passed, failed, seconds)}
          </b>
        )}{' '}
        {isStale && <span class="some">{say('The code has changed since.')}</span>}
      </p>
      {run?.error !== undefined && (
        <p class="notice" role="alert">
          <WithPlaces text={run.error} onOpen={onOpen} />
        </p>
      )}
      <ul class={isStale ? 'stale' : ''}>
        {tests.map((test) => (
          <Row key={test.id} {...props} run={run} test={test} translator={translator} />
        ))}
      </ul>
      <p class="soft">
        {say(
          'These results are for practice. The grader decides your points: ' +
            'it uses other seeds, and may have more tests.',
        )}
      </p>
    </div>
  );
}

function Row(
  props: Props & { readonly test: Part['tests'][number]; readonly translator: RunTranslator | undefined },
): VNode {
  const { test, run, translator, onShow, onOpen } = props;
  const outcomes = run?.outcomes.get(test.id) ?? [];
  const failing = firstFailure(outcomes);
  const verdict = outcomes[failing]?.verdict;
  const isPassed = run !== undefined && hasPassed(run, test.id);
  const passes = outcomes.filter((one) => one.verdict.status === 'pass').length;
  const [unreached] = outcomes.every((one) => one.unreached.length > 0) ? (outcomes[0]?.unreached ?? []) : [];
  const [mark, color] =
    failing >= 0
      ? ['✗', 'bad']
      : !isPassed
        ? ['·', 'soft']
        : unreached === undefined
          ? ['✓', 'good']
          : ['?', 'some'];
  return (
    <li data-test={test.id} data-hashes={outcomes.map(({ traceHash }) => traceHash).join(' ')}>
      <b class={color}>{mark}</b>{' '}
      <button
        type="button"
        class="link"
        title={test.about}
        disabled={outcomes.length === 0}
        onClick={() => onShow({ test: test.id, seed: String(Math.max(0, failing) + 1) })}
      >
        <code>{test.id}</code>
      </button>{' '}
      {outcomes.length > 0 && <span class={color}>{say('{1} of {2}', passes, run?.seeds ?? 0)}</span>}{' '}
      <span class="soft">{test.title}</span>
      {verdict?.status === 'fail' && (
        <p>
          <b>{translator?.text(outcomes[failing]?.headline ?? '')}</b>: {translator?.verdict(verdict)}
          {verdict.stack !== undefined && verdict.stack !== '' && (
            <pre>
              <WithPlaces text={String(verdict.stack)} onOpen={onOpen} />
            </pre>
          )}
        </p>
      )}
      {isPassed && unreached !== undefined && (
        <p>
          {say(
            'Nothing broke, but no run reached the situation that this test is about: {1}',
            translator?.text(unreached) ?? '',
          )}
        </p>
      )}
    </li>
  );
}

/** Renders a text, turning each `file.ts:12` into a link to that line. */
function WithPlaces({ text, onOpen }: { readonly text: string; readonly onOpen: Props['onOpen'] }): VNode {
  const pieces = text.split(/((?<![^\s(])[^\s(]+\.(?:m?ts|json):\d+)/).map((piece, i) => {
    const [path = '', line] = piece.split(':');
    return i % 2 === 0 ? (
      piece
    ) : (
      <button type="button" class="link" onClick={() => onOpen({ path, line: Number(line) })}>
        {piece}
      </button>
    );
  });
  return <>{pieces}</>;
}
