import { addWords, say } from '@lockstep/viewer/page/words';
import { useEffect, useState } from 'preact/hooks';
import { messageOf } from '../../channel.ts';
import type { Move, Opening } from '../../playground/guide.ts';
import type { Script, Take } from '../../playground/take.ts';
import { loadTranslator, useSite } from '../context.ts';
import { Runner, stackOf, type Subject } from '../runner.ts';
import { isMotionReduced, usePlayback, type Playback } from './playback.ts';

/** Each move reruns the whole script, so we limit its length. */
export const LONGEST_RUN_MS = 60_000;
/** The run is simulated ahead of the picture, and grows by this much at a time. */
const GROWTH_MS = 3_000;
/** The time that a move takes. It's enough to boot, so the picture shows the effect even while it's paused. */
const MOVE_MS = 3;

/** How a game begins. */
export interface Setup extends Omit<Script, 'untilMs'>, Pick<Opening, 'startMs' | 'isPaused'> {
  readonly subject: Subject;
}

/** A run that the player can change. */
export interface Game {
  readonly take: Take | undefined;
  readonly script: Script;
  readonly error: string | undefined;
  /** True until the take includes the last move. */
  readonly isBusy: boolean;
  readonly playback: Playback;
  /** True while time waits for the first move. */
  readonly isWaiting: boolean;
  /** Makes a move now. After a rewind, this discards the later moves. */
  readonly act: (action: Omit<Move, 'atMs'>) => void;
  /** Takes back the last move, if the player has made one. */
  readonly undo: (() => void) | undefined;
  readonly reset: () => void;
}

/** Runs a system in the sandbox. A run depends only on its script, so a rerun with one more move has the same past. */
export function useGame({ subject, isPaused = false, startMs = 0, ...opening }: Setup): Game {
  const [script, setScript] = useState<Script>({ ...opening, untilMs: GROWTH_MS });
  const { take, moves, error } = useTake(subject, script);
  const isBusy = moves !== script.moves;
  const endMs = take?.endMs ?? 0;
  const playback = usePlayback(isBusy ? 0 : endMs, { isPlaying: false, nowMs: startMs });
  // A player who has used the controls of time keeps them.
  const [isUntouched, setUntouched] = useState(true);
  const isWaiting = isUntouched && !isPaused && !isMotionReduced();
  const setPlaying = (isPlaying: boolean): void => (setUntouched(false), playback.setPlaying(isPlaying));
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
    take,
    script,
    error,
    isBusy,
    playback: { ...playback, nowMs, setPlaying },
    isWaiting,
    act: (action) => {
      if (isWaiting) setPlaying(true);
      const atMs = Math.floor(nowMs) + 1;
      // A rewind to the very start must not discard the opening.
      const kept = script.moves.filter((move) => move.atMs < atMs || opening.moves.includes(move));
      change(
        [...kept, { ...action, atMs }].sort((a, b) => a.atMs - b.atMs),
        atMs - 1 + MOVE_MS,
      );
    },
    undo:
      last &&
      (() => (
        change(
          script.moves.filter((move) => move !== last),
          last.atMs - 1,
        ),
        setPlaying(false)
      )),
    reset: () => {
      change([...opening.moves], startMs, GROWTH_MS);
      playback.setPlaying(false);
      setUntouched(true);
    },
  };
}

interface Recorded {
  readonly take?: Take | undefined;
  /** The very list that the script had. The take has only a copy. */
  readonly moves?: readonly Move[];
  readonly error?: string;
}

/** Keeps the previous take until the next one is ready. */
function useTake(subject: Subject, script: Script): Recorded {
  const { labs, language } = useSite();
  const [recorded, setRecorded] = useState<Recorded>({});
  const [starting] = useState(async () => new Runner(subject.lab, await stackOf(subject, labs, '')));
  useEffect(() => () => void starting.then((runner) => runner.close()).catch(() => undefined), []);
  useEffect(() => {
    let isWanted = true;
    const play = async (): Promise<Take | undefined> => {
      const { take } = await (await starting).run({ test: say('Playground'), seed: '1', script }, false);
      addWords((await loadTranslator(language)).words(take?.phrases ?? []));
      return take;
    };
    play().then(
      (take) => isWanted && setRecorded({ take, moves: script.moves }),
      (thrown: unknown) => isWanted && setRecorded({ error: messageOf(thrown) }),
    );
    return () => void (isWanted = false);
  }, [script]);
  return recorded;
}
