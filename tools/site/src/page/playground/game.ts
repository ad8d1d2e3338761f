import { addWords, say } from '@lockstep/viewer/page/words';
import { useEffect, useState } from 'preact/hooks';
import { messageOf } from '../../channel.ts';
import type { Move, Opening } from '../../playground/guide.ts';
import { MOVE_MS, withMove, withoutLastMove } from '../../playground/moves.ts';
import type { Script, PlaygroundRun } from '../../playground/take.ts';
import { loadTranslator, useSite } from '../context.ts';
import { Runner, stackOf, type CodeUnderTest } from '../runner.ts';
import { isMotionReduced, usePlayback, type Playback } from './playback.ts';

/** Each move reruns the whole script, so we limit its length. */
export const LONGEST_RUN_MS = 60_000;
/** The run is simulated ahead of the picture, and grows by this much at a time. */
const GROWTH_MS = 3_000;

/** How a game begins. */
export interface Setup extends Omit<Script, 'untilMs'>, Pick<Opening, 'startMs' | 'isPaused'> {
  readonly subject: CodeUnderTest;
  /** Tells this game from those of other labs, challenges and code. */
  readonly id: string;
}

/** A run that the player can change. */
export interface Game {
  readonly take: PlaygroundRun | undefined;
  readonly script: Script;
  readonly error: string | undefined;
  /** True until the run includes the last move. */
  readonly isBusy: boolean;
  readonly playback: Playback;
  /** True while time waits for the first move. */
  readonly isWaiting: boolean;
  /** Makes a move now. After a rewind, this discards the later moves. */
  readonly act: (action: Omit<Move, 'atMs'>) => void;
  readonly hasMoves: boolean;
  /** Goes back to before the last move that the picture shows, and discards the moves from there on. */
  readonly undo: (() => void) | undefined;
  readonly reset: () => void;
}

/** Where a game stands. */
interface Position {
  /** The script has these very objects, which tells them from the player's moves. */
  readonly opening: Omit<Script, 'untilMs'>;
  readonly script: Script;
  readonly nowMs: number;
  readonly isUntouched: boolean;
}

/** The game that was shown last. A change of language rebuilds the whole page, and the game goes on from here. */
let latest: (Position & { readonly id: string; readonly language: string }) | undefined;

/** Runs a system in the sandbox. A run depends only on its script, so a rerun with one more move has the same past. */
export function useGame({ id, subject, isPaused = false, startMs = 0, ...given }: Setup): Game {
  const { language } = useSite();
  const [first] = useState((): Position =>
    latest?.id === id && latest.language !== language
      ? latest
      : { opening: given, script: { ...given, untilMs: GROWTH_MS }, nowMs: startMs, isUntouched: true },
  );
  const { opening } = first;
  const [script, setScript] = useState(first.script);
  const { take, moves, error } = usePlaygroundRun(subject, script);
  const isBusy = moves !== script.moves;
  const endMs = take?.endMs ?? 0;
  const playback = usePlayback(isBusy ? 0 : endMs, { isPlaying: false, nowMs: first.nowMs });
  // A player who has used the controls of time keeps them.
  const [isUntouched, setUntouched] = useState(first.isUntouched);
  const isWaiting = isUntouched && !isPaused && !isMotionReduced();
  const setPlaying = (isPlaying: boolean): void => (setUntouched(false), playback.setPlaying(isPlaying));
  const nowMs = isBusy ? playback.nowMs : Math.min(playback.nowMs, endMs);
  latest = { id, language, opening, script, nowMs, isUntouched };
  const isNearEnd = nowMs > script.untilMs - GROWTH_MS / 6 && script.untilMs < LONGEST_RUN_MS;
  useEffect(() => {
    if (isNearEnd) setScript((now) => ({ ...now, untilMs: script.untilMs + GROWTH_MS }));
  }, [isNearEnd, script.untilMs]);
  const change = (changed: readonly Move[], atMs: number, untilMs = script.untilMs): void => {
    setScript({ ...script, moves: changed, untilMs });
    playback.seek(atMs);
  };
  // A late verdict can end the run before the move that brought it about.
  const undone = withoutLastMove(script.moves, opening.moves, nowMs < endMs ? nowMs : Infinity);
  return {
    take,
    script,
    error,
    isBusy,
    playback: { ...playback, nowMs, setPlaying },
    isWaiting,
    act: (action) => {
      // Until the picture shows a crash or a cut, its controls still offer that same move.
      if (isBusy && script.moves.at(-1)?.call.join() === action.call.join()) return;
      if (isWaiting) setPlaying(true);
      change(withMove(script.moves, opening.moves, action, nowMs), Math.floor(nowMs) + MOVE_MS);
    },
    hasMoves: script.moves.length > opening.moves.length,
    undo: undone && (() => (change(undone.moves, Math.min(nowMs, undone.atMs)), setPlaying(false))),
    reset: () => {
      change([...opening.moves], startMs, GROWTH_MS);
      playback.setPlaying(false);
      setUntouched(true);
    },
  };
}

interface Recorded {
  readonly take?: PlaygroundRun | undefined;
  /** The very list that the script had. The run has only a copy. */
  readonly moves?: readonly Move[];
  readonly error?: string;
}

/** Keeps the previous take until the next one is ready. */
function usePlaygroundRun(code: CodeUnderTest, script: Script): Recorded {
  const { labs, language } = useSite();
  const [recorded, setRecorded] = useState<Recorded>({});
  const [starting] = useState(async () => new Runner(code.lab, await stackOf(code, labs, '')));
  useEffect(() => () => void starting.then((runner) => runner.close()).catch(() => undefined), []);
  useEffect(() => {
    let isWanted = true;
    const play = async (): Promise<PlaygroundRun | undefined> => {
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
