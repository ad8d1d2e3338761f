import { say } from '@lockstep/viewer/page/words';
import { useEffect, useState } from 'preact/hooks';
import { messageOf } from '../../channel.ts';
import type { Action, Move, Recording, Script } from '../../playground/recording.ts';
import { useSite } from '../context.ts';
import { Runner, stackOf, type Subject } from '../runner.ts';
import { usePlayback, type Playback } from './playback.ts';

/** Each move reruns the whole script, so we limit its length. */
export const LONGEST_RUN_MS = 60_000;
/** The run is simulated ahead of the picture, and grows by this much at a time. */
const GROWTH_MS = 3_000;
/** The time that a move takes. It's enough to boot, so the picture shows the effect even while it's paused. */
const MOVE_MS = 3;

/** How a game begins. */
export interface Setup extends Omit<Script, 'untilMs'> {
  readonly subject: Subject;
  readonly isPlaying: boolean;
}

/** A run that the player can change. */
export interface Game {
  readonly recording: Recording | undefined;
  readonly error: string | undefined;
  /** True until the recording includes the last move. */
  readonly isBusy: boolean;
  readonly playback: Playback;
  /** Makes a move now. After a rewind, this discards the later moves. */
  readonly act: (action: Action) => void;
  /** Takes back the last move, if the player has made one. */
  readonly undo: (() => void) | undefined;
  readonly reset: () => void;
}

/** Runs a Raft in the sandbox. A run depends only on its script, so a rerun with one more move has the same past. */
export function useGame({ subject, isPlaying, ...opening }: Setup): Game {
  const [script, setScript] = useState<Script>({ ...opening, untilMs: GROWTH_MS });
  const { recording, moves, error } = useRecording(subject, script);
  const isBusy = moves !== script.moves;
  const endMs = recording?.endMs ?? 0;
  const playback = usePlayback(isBusy ? 0 : endMs, { isPlaying });
  const nowMs = isBusy ? playback.nowMs : Math.min(playback.nowMs, endMs);
  const isNearEnd = nowMs > script.untilMs - GROWTH_MS / 6 && script.untilMs < LONGEST_RUN_MS;
  useEffect(() => {
    if (isNearEnd) setScript((now) => ({ ...now, untilMs: script.untilMs + GROWTH_MS }));
  }, [isNearEnd, script.untilMs]);
  const change = (changed: readonly Move[], atMs: number, untilMs = script.untilMs): void => {
    setScript({ ...script, moves: changed, untilMs });
    playback.seek(atMs);
  };
  const last = script.moves.findLast((move) => !opening.moves.includes(move));
  return {
    recording,
    error,
    isBusy,
    playback: { ...playback, nowMs },
    act: (action) => {
      const atMs = Math.floor(nowMs) + 1;
      change([...script.moves.filter((move) => move.atMs < atMs), { ...action, atMs }], atMs - 1 + MOVE_MS);
    },
    undo: last && (() => (change(script.moves.slice(0, -1), last.atMs - 1), playback.setPlaying(false))),
    reset: () => {
      change([...opening.moves], 0, GROWTH_MS);
      if (!isPlaying) playback.setPlaying(false);
    },
  };
}

interface Recorded {
  readonly recording?: Recording | undefined;
  /** The very list that the script had. The recording has only a copy. */
  readonly moves?: readonly Move[];
  readonly error?: string;
}

/** Keeps the previous recording until the next one is ready. */
function useRecording(subject: Subject, script: Script): Recorded {
  const { labs } = useSite();
  const [recorded, setRecorded] = useState<Recorded>({});
  const [starting] = useState(
    async () => new Runner('raft', await stackOf(subject, labs, ''), 'playground.js'),
  );
  useEffect(() => () => void starting.then((runner) => runner.close()).catch(() => undefined), []);
  useEffect(() => {
    let isWanted = true;
    starting
      .then((runner) => runner.run({ test: say('Playground'), seed: '1', plan: script }, false))
      .then(
        ({ playground }) => isWanted && setRecorded({ recording: playground, moves: script.moves }),
        (thrown: unknown) => isWanted && setRecorded({ error: messageOf(thrown) }),
      );
    return () => void (isWanted = false);
  }, [script]);
  return recorded;
}
