import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { solvedAt, type ChallengeId } from '../../playground/challenges.ts';
import type { Recording } from '../../playground/recording.ts';
import { loadTranslator, useLoaded, useSite } from '../context.ts';
import { Waiting } from '../run-pane.tsx';
import { Board } from './board.tsx';
import { LONGEST_RUN_MS, useGame, type Setup } from './game.ts';
import { usePlayback } from './playback.ts';
import { tasks } from './tasks.ts';

interface LiveProps {
  readonly setup: Setup;
  readonly challenge: ChallengeId | undefined;
  /** The link to offer once the challenge is solved. */
  readonly onward: VNode;
  readonly onSolved: (challenge: ChallengeId) => void;
}

/** A Raft that runs in the sandbox. */
export function Live({ setup, challenge, onward, onSolved }: LiveProps): VNode {
  const { recording, error, isBusy, playback, act, undo, reset } = useGame(setup);
  const solvedMs = useMemo(() => challenge && recording && solvedAt(challenge, recording), [recording]);
  const solved = playback.nowMs >= (solvedMs ?? Infinity) ? challenge : undefined;
  useEffect(() => (solved && !isBusy ? onSolved(solved) : undefined), [solved, isBusy]);
  if (recording === undefined)
    return (
      <div class="board">
        <Waiting error={error} />
      </div>
    );
  const { verdict, endMs } = recording;
  const hasFailed = verdict.status === 'fail' && playback.nowMs >= endMs;
  const isTooLong = playback.nowMs >= LONGEST_RUN_MS;
  const tools = (
    <>
      <span>{say('Click a server, a message or the scissors.')}</span>
      <button type="button" disabled={undo === undefined} onClick={undo}>
        {say('Undo')}
      </button>
      <button type="button" onClick={reset}>
        {say('Start again')}
      </button>
    </>
  );
  return (
    <Board
      recording={recording}
      playback={playback}
      isBusy={isBusy}
      act={hasFailed || isTooLong ? undefined : act}
      tools={tools}
    >
      {solved && (
        <div class="ruling solved">
          <h3>✓ {say('Solved')}</h3>
          <p>{tasks()[solved].lesson}</p>
          {onward}
        </div>
      )}
      {hasFailed && <Failure verdict={verdict} />}
      {isTooLong && (
        <p class="ruling">
          {say('A run ends after {1} seconds. Rewind or start again.', LONGEST_RUN_MS / 1000)}
        </p>
      )}
    </Board>
  );
}

/** The recorded solution to a challenge. */
export function Recorded(props: { readonly challenge: ChallengeId; readonly recording: Recording }): VNode {
  const { challenge, recording } = props;
  const playback = usePlayback(recording.endMs, {});
  const tools = <span>{say('This is a recording. Click a message to read it.')}</span>;
  return (
    <Board recording={recording} playback={playback} tools={tools}>
      {playback.nowMs >= (solvedAt(challenge, recording) ?? Infinity) && (
        <p class="ruling">{tasks()[challenge].lesson}</p>
      )}
    </Board>
  );
}

function Failure({
  verdict,
}: {
  readonly verdict: Extract<Recording['verdict'], { status: 'fail' }>;
}): VNode {
  const { language } = useSite();
  const { value: translator } = useLoaded(() => loadTranslator(language), []);
  return (
    <div class="ruling failed">
      <h3>
        {verdict.notImplemented
          ? say("You haven't written this yet")
          : say('The run ends here: {1}', translator?.text(verdict.property) ?? verdict.property)}
      </h3>
      <p>{translator?.verdict(verdict) ?? verdict.message}</p>
      {verdict.stack && <pre>{verdict.stack}</pre>}
      <p class="soft">{say('Undo or rewind to play on.')}</p>
    </div>
  );
}
