import { Report } from '@lockstep/viewer/page/system';
import type { LocalizedFailure } from '@lockstep/viewer/run-view';
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Challenge, Guide } from '../../playground/guide.ts';
import { scriptOf, solvedAt, type PlaygroundRun } from '../../playground/take.ts';
import { loadTranslator, useLoaded, useSite } from '../context.ts';
import { Waiting } from '../run-pane.tsx';
import { Board } from './board.tsx';
import { LONGEST_RUN_MS, useGame, type Setup } from './game.ts';
import { usePlayback } from './playback.ts';
import { useSaving } from './save-test.tsx';

interface LiveProps {
  readonly guide: Guide;
  readonly setup: Setup;
  readonly challenge: Challenge | undefined;
  /** The link to offer once the challenge is solved. */
  readonly onward: VNode;
  readonly onSolved: (challenge: Challenge) => void;
}

/** A system that runs in the sandbox. */
export function LivePlayer({ guide, setup, challenge, onward, onSolved }: LiveProps): VNode {
  const { take, script, error, isBusy, isWaiting, playback, act, hasMoves, undo, reset } = useGame(setup);
  const solvedMs = challenge && take && solvedAt(challenge, take);
  const solved = playback.nowMs >= (solvedMs ?? Infinity) ? challenge : undefined;
  useEffect(() => (solved && !isBusy ? onSolved(solved) : undefined), [solved, isBusy]);
  const saving = useSaving({ lab: setup.subject.lab, guide, challenge, script, take, playback });
  if (take === undefined)
    return (
      <div class="board">
        <Waiting error={error} />
      </div>
    );
  const { verdict, endMs } = take;
  const hasFailed = verdict.status === 'fail' && playback.nowMs >= endMs;
  const isTooLong = playback.nowMs >= LONGEST_RUN_MS;
  const failure = hasFailed && take.failure && (
    <Failure
      failure={take.failure}
      isUnwritten={verdict.notImplemented === true}
      isGoal={solved !== undefined}
    />
  );
  const hasCrashes = challenge?.hasCrashes ?? true;
  const tools = (
    <>
      <span>{invitation(isWaiting, hasCrashes)}</span>
      <button type="button" disabled={undo === undefined} onClick={undo}>
        {say('Undo')}
      </button>
      <button type="button" onClick={reset}>
        {say('Start again')}
      </button>
      {guide.hasTests === true && (
        <button type="button" disabled={!hasMoves} onClick={saving.open}>
          {say('Save as a test')}
        </button>
      )}
      {saving.dialog}
    </>
  );
  return (
    <Board
      guide={guide}
      take={take}
      playback={playback}
      isBusy={isBusy}
      hasCrashes={hasCrashes}
      act={hasFailed || isTooLong ? undefined : act}
      tools={tools}
    >
      {solved && (
        <div class="ruling solved">
          <h3>✓ {say('Solved')}</h3>
          <p>{say(solved.lesson)}</p>
          {failure}
          {onward}
        </div>
      )}
      {!solved && failure}
      {isTooLong && (
        <p class="ruling">
          {say('A run ends after {1} seconds. Rewind or start again.', LONGEST_RUN_MS / 1000)}
        </p>
      )}
    </Board>
  );
}

function invitation(isWaiting: boolean, hasCrashes: boolean): string {
  if (!hasCrashes) return say('Click a button, a link or a message.');
  return isWaiting
    ? say('Paused. Click a server, a link or a button.')
    : say('Click a server, a link or a message.');
}

/** The recorded solution to a challenge. */
export function RecordedPlayer(props: {
  readonly guide: Guide;
  readonly challenge: Challenge;
  readonly take: PlaygroundRun;
}): VNode {
  const { guide, challenge, take } = props;
  const playback = usePlayback(take.endMs, {
    isPlaying: false,
    nowMs: scriptOf(guide, challenge, 0).startMs ?? 0,
  });
  const hasBodies = take.messages.some(({ body }) => body !== '');
  const tools = (
    <span>
      {hasBodies ? say('This is a recording. Click a message to read it.') : say('This is a recording.')}
    </span>
  );
  return (
    <Board guide={guide} take={take} playback={playback} tools={tools}>
      {playback.nowMs >= (solvedAt(challenge, take) ?? Infinity) && (
        <p class="ruling">{say(challenge.lesson)}</p>
      )}
    </Board>
  );
}

function Failure({
  failure,
  isUnwritten,
  isGoal,
}: {
  readonly failure: LocalizedFailure;
  readonly isUnwritten: boolean;
  /** True if the player was asked to cause it. */
  readonly isGoal: boolean;
}): VNode {
  const { language } = useSite();
  const { value: translator } = useLoaded(() => loadTranslator(language), []);
  const report = translator?.report(failure) ?? failure.report;
  if (isGoal)
    return (
      <details class="failed">
        <summary>{say('The run ends here: {1}', report.name)}</summary>
        <Report report={report} />
      </details>
    );
  return (
    <div class="ruling failed">
      <h3>
        {isUnwritten ? say("You haven't written this yet") : say('The run ends here: {1}', report.name)}
      </h3>
      <Report report={report} />
      <p class="soft">{say('Undo or rewind to play on.')}</p>
    </div>
  );
}
