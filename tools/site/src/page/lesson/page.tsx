import { FilmIndex } from '@lockstep/viewer/page/system';
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { stopId, type CourseStop } from '../../formats.ts';
import { COURSE_LESSON, type Clip, type RecordedLesson } from '../../lesson/lesson.ts';
import { playgroundAsset, type Guide } from '../../playground/guide.ts';
import { loadJson } from '../assets.ts';
import { useLoaded, useSite } from '../context.ts';
import { startsWithKvIntro, lastPlaceIn } from '../progress.ts';
import { offeredLabs } from '../home/lab-order.ts';
import { isMotionReduced, usePlayback } from '../playground/playback.ts';
import { Stage } from '../playground/stage.tsx';
import { hrefOfStop } from '../stops.tsx';
import { Figures } from './figures.tsx';
import { hasOwnLesson } from './link.ts';
import { playgroundLink } from './playground-link.ts';
import { Pointer } from './pointer.tsx';

/** A press this soon after a scene has ended was meant for "Skip", and must not pass over the caption. */
const LATE_SKIP_MS = 400;

interface Props {
  /** The lab in the address. It may borrow another lab's lesson. */
  readonly id: string;
  readonly lesson: RecordedLesson;
  readonly index: number;
}

/** Returns the virtual time that a clip shows after `realMs`. */
function timeAt({ pace, take }: Clip, realMs: number): number {
  const next = pace.findIndex(([ms]) => ms > realMs);
  const [from, to] = [pace[next - 1], pace[next]];
  if (from === undefined || to === undefined) return take.endMs;
  return from[1] + ((to[1] - from[1]) * (realMs - from[0])) / (to[0] - from[0]);
}

/** A scene plays if the reader has come from the one before it. Otherwise it shows its end. */
function useClock(clip: Clip, index: number): { nowMs: number; isOver: boolean; seek(realMs: number): void } {
  const lengthMs = isMotionReduced() ? 0 : (clip.pace.at(-1)?.[0] ?? 0);
  const { nowMs, seek } = usePlayback(lengthMs, { slowdown: 1, nowMs: index === 0 ? 0 : Infinity });
  const last = useRef(index);
  // The new scene must not flash its end before it begins.
  const realMs = last.current === index ? nowMs : last.current === index - 1 ? 0 : Infinity;
  useLayoutEffect(() => {
    last.current = index;
    seek(realMs);
  }, [index]);
  return { nowMs: timeAt(clip, realMs < lengthMs ? realMs : Infinity), isOver: realMs >= lengthMs, seek };
}

/** One scene of a lesson. The picture moves, and then the caption appears and waits for the reader. */
export function LessonPage({ id, lesson, index }: Props): VNode {
  const { clips, latencyMs } = lesson;
  const clip = clips[index] as Clip;
  const { nowMs, isOver, seek } = useClock(clip, index);
  const frame = useMemo(() => new FilmIndex(clip.take.film), [clip]).at(nowMs * 1000);
  const isLast = index === clips.length - 1;
  // The browser's Back button should leave the lesson.
  const goTo = (i: number): void => void (i in clips && location.replace(hrefOfScene(id, i)));
  const endedAt = useRef(-Infinity);
  endedAt.current = isOver ? Math.min(endedAt.current, performance.now()) : Infinity;
  const onward = (): void => {
    if (!isOver) seek(Infinity);
    else if (performance.now() - endedAt.current > LATE_SKIP_MS) goTo(index + 1);
    endedAt.current = -Infinity;
  };
  const main = useRef<HTMLElement>(null);
  useKeys({ ArrowRight: onward, ArrowLeft: () => goTo(index - 1) });
  useEffect(() => {
    // A reader who is going back keeps the focus there, until there is no earlier scene.
    if (main.current?.querySelector('.back:enabled:focus') === null)
      main.current.querySelector<HTMLElement>('.onward')?.focus();
  }, [index, isLast && isOver]);
  return (
    <main class="lesson" ref={main} aria-busy={!isOver}>
      <header>
        <h1>{say(lesson.title)}</h1>
        <SceneMarks id={id} count={clips.length} index={index} onPick={goTo} />
        <span>{`${index + 1} / ${clips.length}`}</span>
      </header>
      <div class="view">
        <Figures clips={clips.slice(0, isOver ? index + 1 : index)} last={clips.at(-1)} />
        <Stage guide={{ latencyMs } as Guide} take={clip.take} frame={frame} nowMs={nowMs} />
        {isOver && (
          <Pointer key={index} targets={clip.targets} onClick={clip.isClickable ? onward : undefined} />
        )}
      </div>
      <section class="telling">
        <h2 class={clip.isNaive ? 'bad' : ''}>{say(clip.heading ?? '')}</h2>
        <div aria-live="polite">
          {clip.isNewRun === true && <p class="new-run">↺ {say('This is a new run')}</p>}
          {isOver ? (
            <Caption key={index} clip={clip} />
          ) : (
            <p class="caption soft">{say('Watch the picture…')}</p>
          )}
        </div>
        {isLast && isOver && <Ending id={id} />}
        <footer>
          {!(isLast && isOver) && (
            <button type="button" class={isOver ? 'onward primary' : 'onward'} onClick={onward}>
              {isOver ? (clip.move === undefined ? say('Next') : say(clip.move)) : say('Skip')}
            </button>
          )}
          <button type="button" class="back" disabled={index === 0} onClick={() => goTo(index - 1)}>
            ← {say('Back')}
          </button>
          <button type="button" hidden={isMotionReduced() || clip.pace.length < 2} onClick={() => seek(0)}>
            {say('Play again')}
          </button>
        </footer>
      </section>
    </main>
  );
}

function hrefOfScene(id: string, index: number): string {
  return `#/lesson/${id}/${index + 1}`;
}

function SceneMarks(props: {
  readonly id: string;
  readonly count: number;
  readonly index: number;
  readonly onPick: (index: number) => void;
}): VNode {
  return (
    <nav aria-label={say('Scenes')}>
      {Array.from({ length: props.count }, (_, i) => (
        <a
          href={hrefOfScene(props.id, i)}
          onClick={(event) => (event.preventDefault(), props.onPick(i))}
          tabIndex={-1}
          class={i <= props.index ? 'seen' : ''}
          aria-label={say('Scene {1}', i + 1)}
        />
      ))}
    </nav>
  );
}

function useKeys(actions: Readonly<Record<string, () => void>>): void {
  const latest = useRef(actions);
  latest.current = actions;
  useEffect(() => {
    const onKey = ({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): void =>
      altKey || ctrlKey || metaKey ? undefined : latest.current[key]?.();
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
}

function Caption({ clip }: { readonly clip: Clip }): VNode {
  const lab = useSite().labs.find(({ id }) => id === clip.lab);
  return (
    <>
      <p class="caption">
        {say(clip.caption)
          .split('*')
          .map((text, i) => (i % 2 === 0 ? text : <dfn>{text}</dfn>))}
      </p>
      {lab && (
        <p class="builds">
          {say('The lab for this:')} <a href={`#/lab/${lab.id}`}>{lab.title}</a>
        </p>
      )}
    </>
  );
}

/** A lab's lesson leads to its challenges and its first step. The course's lesson leads to the others. */
function Ending({ id }: { readonly id: string }): VNode {
  const { labs: all, stops = [] } = useSite();
  const labs = offeredLabs(all);
  const stop = lastVisited(stops.filter(({ lab }) => id === COURSE_LESSON || lab === id));
  const { value: guide } = useLoaded(() => loadJson<Guide>(playgroundAsset(id)), []);
  const isFirstEvening = id === COURSE_LESSON && startsWithKvIntro(labs);
  const links =
    id === COURSE_LESSON
      ? labs.filter(hasOwnLesson).map((lab) => [`#/lesson/${lab.id}`, lab.title])
      : [
          playgroundLink(id, guide?.challenges ?? []),
          ...labs.filter((lab) => lab.id === id).map(() => [`#/lab/${id}/start`, say('Start the lab')]),
        ];
  return (
    <div class="ending">
      {stop && (
        <a href={hrefOfStop(stop)} class="onward">
          {say('Back to: {1}', say('Short course'))}&nbsp;→
        </a>
      )}
      {isFirstEvening && (
        <a href="#/lab/kv/start" class={stop ? '' : 'onward'}>
          {say('Start your first evening')}&nbsp;→
        </a>
      )}
      {id === COURSE_LESSON && <p>{say('Each system has a lesson like this one:')}</p>}
      {links.map(([href = '', label], i) => (
        <a href={href} class={i === 0 && !isFirstEvening && !stop ? 'onward' : ''}>
          {label}&nbsp;→
        </a>
      ))}
    </div>
  );
}

function lastVisited(stops: readonly CourseStop[]): CourseStop | undefined {
  const visitOf = ({ lab }: CourseStop): number => lastPlaceIn(stopId(lab))?.at ?? 0;
  return stops.filter((stop) => visitOf(stop) > 0).sort((a, b) => visitOf(b) - visitOf(a))[0];
}
