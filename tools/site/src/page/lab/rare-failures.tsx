import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import type { RunTranslator, TestSummary } from '../../formats.ts';
import { useLabPage } from './bench.ts';
import { seedsToSettle } from './failure-status.ts';
import { SEED_SEARCH_MINUTES, useOtherSeeds } from './known-failures.ts';

interface Props {
  readonly tests: readonly TestSummary[];
  readonly translator: RunTranslator | undefined;
}

/** The known failures of tests that pass the usual seeds, and the button that looks for more. */
export function RareFailures({ tests, translator }: Props): VNode | null {
  const { labTests, showTimeline } = useLabPage();
  const { known, doing, passed, progress, error, look, stop, forget } = useOtherSeeds(tests);
  // A failure stays in view while the student edits the code.
  const passing = tests.filter(({ id }) => labTests.results[id]?.status === 'pass');
  if (labTests.run?.isRunning === true || passing.length === 0 || labTests.choice.seed !== undefined)
    return null;
  if (doing === 'repeating') return <p class="rare soft">{say('Repeating known failures…')}</p>;
  const shown = passing
    .flatMap(({ id }) => (known[id] === undefined ? [] : { test: id, ...known[id] }))
    .sort((a, b) => Number(b.isUnsafe) - Number(a.isUnsafe));
  const failing = shown.filter(({ status }) => status === 'fail');
  const doubted = shown.filter(
    (one) => one.status === 'pass' && (passed?.[one.test] ?? 0) < seedsToSettle(one),
  );
  const counts = Object.values(passed ?? {});
  const total = counts.reduce((sum, runs) => sum + runs, 0);
  const forgetButton = (test: string): VNode => (
    <button type="button" class="link" onClick={() => forget(test)}>
      {say('Forget it')}
    </button>
  );
  return (
    <div class="rare">
      {failing.map(({ test, seed, headline }) => (
        <p key={test} role="alert">
          <b class="bad">
            {say('{1} fails with seed {2}: {3}', test, seed, translator?.text(headline) ?? '')}
          </b>
          <button type="button" class="link" onClick={() => showTimeline({ test, seed })}>
            {say('Show the timeline')}
          </button>
          {forgetButton(test)}
        </p>
      ))}
      {failing.length > 0 && (
        <p>{say('Ticks and points count only the usual seeds, so your grade may be lower.')}</p>
      )}
      {doubted.map((one) => (
        <p key={one.test} class="some">
          {say(
            '{1} passes seed {2} now, but that may be luck. It takes {3} new seeds to tell.',
            one.test,
            one.seed,
            seedsToSettle(one),
          )}
          {forgetButton(one.test)}
        </p>
      ))}
      {tests.every(({ id }) => labTests.passesNow(id)) && (
        <p>
          <button type="button" class="link" onClick={doing === 'looking' ? stop : look}>
            {doing === 'looking'
              ? say('Stop looking')
              : say('Look for a rare failure ({1} minutes)', SEED_SEARCH_MINUTES)}
          </button>
          {doing === 'looking' && <progress value={progress} aria-label={say('Running…')} />}
          {passed !== undefined && (
            <span>
              {counts.length === 1
                ? say('New seeds passed: {1}.', total)
                : say('New seeds passed: {1}, and at least {2} in each test.', total, Math.min(...counts))}
            </span>
          )}
        </p>
      )}
      {error !== undefined && <p class="notice">{error}</p>}
    </div>
  );
}
