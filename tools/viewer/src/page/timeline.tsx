import type { ComponentChildren, RefObject, VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { compressedAxis, spreadAxis, trueAxis, type Axis } from './axis.ts';
import { cursorAtStep, cursorAtTime, isTyping, type Cursor } from './cursor.ts';
import {
  Drawing,
  formatTime,
  GUTTER,
  laneHeight,
  pictureHeight,
  TOP,
  xOf,
  type Palette,
  type Viewport,
} from './drawing.ts';
import { Find } from './find.tsx';
import { firstStep } from './first-step.ts';
import { everything, focusOn, withoutLowerLayers, type Focus } from './focus.ts';
import { Legend } from './legend.tsx';
import { titleOf, type Run } from './run.ts';
import { say } from './words.ts';

interface Props {
  readonly run: Run;
  readonly path: readonly number[];
  /** The steps to show instead of the path. */
  readonly marked?: readonly number[] | undefined;
  readonly cursor: Cursor;
  readonly onMove: (cursor: Cursor) => void;
  /** The time at which this run diverges from the original. */
  readonly partsAtUs?: number | undefined;
  /** The picture's caption. */
  readonly children?: ComponentChildren;
}

/** The visible range of the axis, from 0 to 1. */
interface Stretch {
  readonly from: number;
  readonly to: number;
}

const WHOLE: Stretch = { from: 0, to: 1 };
/** The zoom factor of one button press. */
const ZOOM = 1.6;
/** A click within this many pixels of a step selects that step. */
const NEAR = 9;

/** Shows the lanes on one timeline, with the cursor. It opens on the path to the failure, if there is one. */
export function Timeline(props: Props): VNode {
  const { run, marked, cursor, onMove } = props;
  const path = marked ?? props.path;
  const [isTrue, setTrue] = useState(false);
  const [showsAll, setShowsAll] = useState(false);
  const [showsLayers, setShowsLayers] = useState(false);
  const moments = useMemo(() => momentsOf(run, path), [run, path]);
  const axis = useMemo(
    () =>
      isTrue
        ? trueAxis(run.endUs)
        : spreadAxis(compressedAxis(run.steps, run.endUs), showsAll ? [] : moments),
    [run, isTrue, showsAll, moments],
  );
  const focus = useMemo(() => {
    const all = showsAll || path.length === 0 ? everything(run) : focusOn(run, path, marked !== undefined);
    return showsLayers || marked ? all : withoutLowerLayers(run, all);
  }, [run, path, showsAll, showsLayers]);
  const hasLayers = useMemo(() => run.messages.some((message) => run.isOfLowerLayer(message)), [run]);
  const here = axis.positionOf(cursor.atUs) / axis.length;
  const [stretch, setStretch] = useState<Stretch>(WHOLE);
  useLayoutEffect(() => setStretch(focus.isPartial ? around(axis, moments) : WHOLE), [axis]);
  // Keep the cursor in view.
  useEffect(() => setStretch((now) => including(now, here)), [here]);
  const zoom = (factor: number, around = here): void => setStretch((now) => zoomed(now, factor, around));
  const showWhole = (): void => (setStretch(WHOLE), setShowsAll(true));
  useZoomKeys(zoom, showWhole);
  const onFind = (step: number): void => {
    if (!path.includes(step)) setShowsAll(true);
    onMove(cursorAtStep(run, step));
  };
  return (
    <section class="timeline" aria-label={say('Timeline')}>
      <div class="tools">
        <button type="button" onClick={() => zoom(ZOOM)} aria-label={say('Zoom in')}>
          +
        </button>
        <button type="button" onClick={() => zoom(1 / ZOOM)} aria-label={say('Zoom out')}>
          −
        </button>
        {path.length > 0 && (
          <button
            type="button"
            aria-pressed={focus.isPartial}
            onClick={() => (setStretch(around(axis, moments)), setShowsAll(false))}
          >
            {say('Path to the failure')}
          </button>
        )}
        <button type="button" aria-pressed={!focus.isPartial} onClick={showWhole}>
          {say('Whole run')}
        </button>
        <Switch label={say('draw to scale')} isOn={isTrue} onChange={setTrue} />
        {hasLayers && (
          <Switch
            label={say('{1} messages', run.view.layers?.join(', ') ?? '')}
            isOn={showsLayers}
            onChange={setShowsLayers}
          />
        )}
        <Find run={run} cursor={cursor} onFind={onFind} />
      </div>
      <Picture {...props} path={path} axis={axis} focus={focus} stretch={stretch} onStretch={setStretch} />
      {props.children}
      <Legend />
    </section>
  );
}

function Switch(props: {
  readonly label: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}): VNode {
  return (
    <label>
      <input
        type="checkbox"
        checked={props.isOn}
        onChange={({ currentTarget }) => props.onChange(currentTarget.checked)}
      />{' '}
      {props.label}
    </label>
  );
}

interface PictureProps extends Props {
  readonly axis: Axis;
  readonly focus: Focus;
  readonly stretch: Stretch;
  readonly onStretch: (change: (now: Stretch) => Stretch) => void;
}

/** The lanes. The cursor is a separate element on top of the canvas, so moving it doesn't redraw anything. */
function Picture({
  run,
  path,
  marked,
  cursor,
  onMove,
  partsAtUs,
  axis,
  focus,
  stretch,
  onStretch,
}: PictureProps): VNode {
  const canvas = useRef<HTMLCanvasElement>(null);
  const width = useWidth(canvas);
  const palette = usePalette();
  const height = pictureHeight(run, focus);
  const view = viewportOf(axis, stretch, width, height, run.rivals.size > 0 ? TAIL : 0);
  useLayoutEffect(() => {
    const context = contextOf(canvas.current, width, height);
    if (context !== undefined)
      new Drawing(context, run, view, palette, focus).draw(path, marked === undefined);
  }, [run, axis, focus, stretch, width, height, palette, path]);

  const lanesWidth = Math.max(1, width - GUTTER);
  const pick = ({ clientX, clientY }: { clientX: number; clientY: number }): void => {
    const box = canvas.current?.getBoundingClientRect();
    if (box !== undefined) onMove(cursorNear(run, focus, view, clientX - box.left, clientY - box.top));
  };
  const pan = (pixels: number): void => onStretch((now) => moved(now, pixels / lanesWidth));
  const wheel = (event: WheelEvent): void => {
    const isZoom = event.ctrlKey || event.metaKey;
    if (!isZoom && event.deltaX === 0) return;
    event.preventDefault();
    if (!isZoom) return pan(event.deltaX);
    const left = canvas.current?.getBoundingClientRect().left ?? 0;
    const share = (event.clientX - left - GUTTER) / lanesWidth;
    const factor = event.deltaY < 0 ? ZOOM : 1 / ZOOM;
    onStretch((now) => zoomed(now, factor, now.from + share * (now.to - now.from)));
  };
  const step = run.steps[cursor.step];
  const title = step === undefined ? '' : `${step.node ?? say('the test')}: ${titleOf(step).slice(0, 120)}`;
  const x = xOf(cursor.atUs, view);
  return (
    <div
      class="picture"
      role="slider"
      tabIndex={0}
      aria-label={say('Cursor in virtual time')}
      aria-valuemin={0}
      aria-valuemax={run.endUs / 1000}
      aria-valuenow={cursor.atUs / 1000}
      aria-valuetext={`${formatTime(cursor.atUs, 100)}, ${title}`}
      onPointerDown={dragger(pick, pan)}
      onWheel={wheel}
      style={{ height: px(height) }}
    >
      <canvas ref={canvas} style={{ width: px(width), height: px(height) }} />
      {partsAtUs !== undefined && <div class="parting" style={{ left: px(xOf(partsAtUs, view)) }} />}
      {x >= GUTTER && x <= width && <div class="cursor" style={{ left: px(x) }} />}
    </div>
  );
}

/** Tracks the width of an element's parent. */
function useWidth(element: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const parent = element.current?.parentElement;
    if (parent === null || parent === undefined) return undefined;
    const observer = new ResizeObserver(() => setWidth(parent.clientWidth));
    observer.observe(parent);
    setWidth(parent.clientWidth);
    return () => observer.disconnect();
  }, [element]);
  return width;
}

/** Pixels at each end of the timeline, so that a marker on the first or last event fits. */
const MARGIN = 14;
/** A run ends as soon as it has two leaders. This many pixels after its end show them side by side. */
const TAIL = 125;

function viewportOf(
  axis: Axis,
  { from, to }: Stretch,
  width: number,
  height: number,
  tail: number,
): Viewport {
  const units = Math.max(1e-9, (to - from) * axis.length);
  const scale = Math.max(1, width - GUTTER - 2 * MARGIN - Math.min(tail, width / 4)) / units;
  return { axis, left: from * axis.length - MARGIN / scale, scale, width, height };
}

function contextOf(
  canvas: HTMLCanvasElement | null,
  width: number,
  height: number,
): CanvasRenderingContext2D | undefined {
  const context = canvas?.getContext('2d');
  if (canvas === null || context === null || context === undefined || width === 0) return undefined;
  canvas.width = width * devicePixelRatio;
  canvas.height = height * devicePixelRatio;
  context.scale(devicePixelRatio, devicePixelRatio);
  return context;
}

/** Returns the cursor for a click: the nearest step if there is one, or else the time. */
function cursorNear(run: Run, focus: Focus, view: Viewport, x: number, y: number): Cursor {
  const timeAt = (pixels: number): number => view.axis.timeAt(view.left + (pixels - GUTTER) / view.scale);
  const node = focus.nodes[Math.floor((y - TOP) / laneHeight(run, focus))];
  let best: number | undefined;
  let distance = NEAR;
  for (let i = run.stepAt(timeAt(x - NEAR)); i <= run.stepAt(timeAt(x + NEAR)); i++) {
    const step = run.steps[i];
    if (step === undefined || step.node !== node) continue;
    const away = Math.abs(xOf(step.opener.atUs, view) - x);
    if (away <= distance) [best, distance] = [i, away];
  }
  return best === undefined ? cursorAtTime(run, timeAt(x)) : cursorAtStep(run, best);
}

function zoomed({ from, to }: Stretch, factor: number, around: number): Stretch {
  const size = Math.min(1, (to - from) / factor);
  const share = Math.min(1, Math.max(0, (around - from) / (to - from)));
  return within(around - size * share, size);
}

function moved({ from, to }: Stretch, share: number): Stretch {
  return within(from + share * (to - from), to - from);
}

function within(from: number, size: number): Stretch {
  const start = Math.max(0, Math.min(1 - size, from));
  return { from: start, to: start + size };
}

/** Scrolls the visible range so that it includes a position. */
function including(stretch: Stretch, position: number): Stretch {
  const size = stretch.to - stretch.from;
  const isSeen = position >= stretch.from - 1e-9 && position <= stretch.to + 1e-9;
  return isSeen ? stretch : within(position - size / 2, size);
}

/** Returns the times of the path's steps and of the step at which the page opens. */
function momentsOf(run: Run, path: readonly number[]): number[] {
  if (path.length === 0) return [];
  const times = [...path, firstStep(run)].flatMap((step) => run.steps[step]?.opener.atUs ?? []);
  const sent = run.messages.flatMap(({ setOff, sentUs }) =>
    setOff >= 0 && path.includes(setOff) ? sentUs : [],
  );
  // The first arrow must start inside the picture.
  return [Math.min(...times, ...sent), ...times];
}

/** A path of one step still needs some context, in units of the axis. */
const CONTEXT = 40;

function around(axis: Axis, moments: readonly number[]): Stretch {
  const places = moments.map((atUs) => axis.positionOf(atUs) / axis.length);
  const [first, last] = [Math.min(...places), Math.max(...places)];
  const size = Math.min(1, Math.max(CONTEXT / axis.length, (last - first) * 1.04));
  return within((first + last - size) / 2, size);
}

/** Dragging moves the cursor. With Shift or two fingers, it scrolls the timeline. */
function dragger(
  pick: (at: { clientX: number; clientY: number }) => void,
  pan: (pixels: number) => void,
): (event: PointerEvent) => void {
  return (down) => {
    if (down.button !== 0) return;
    let lastX = down.clientX;
    if (!down.shiftKey) pick(down);
    const move = (event: PointerEvent): void => {
      if (down.shiftKey) pan(lastX - event.clientX);
      else pick(event);
      lastX = event.clientX;
    };
    const end = (): void => {
      removeEventListener('pointermove', move);
      removeEventListener('pointerup', end);
      removeEventListener('pointercancel', end);
    };
    addEventListener('pointermove', move);
    addEventListener('pointerup', end);
    addEventListener('pointercancel', end);
  };
}

function useZoomKeys(zoom: (factor: number) => void, reset: () => void): void {
  useEffect(() => {
    const heed = ({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): void => {
      if (ctrlKey || metaKey || altKey || isTyping(target)) return;
      if (key === '+' || key === '=') zoom(ZOOM);
      else if (key === '-') zoom(1 / ZOOM);
      else if (key === '0') reset();
    };
    document.addEventListener('keydown', heed);
    return () => document.removeEventListener('keydown', heed);
  });
}

/** Reads the colours from the style sheet, which follows the system's theme. */
function usePalette(): Palette {
  const [isDark, setDark] = useState(() => matchMedia('(prefers-color-scheme: dark)').matches);
  useEffect(() => {
    const query = matchMedia('(prefers-color-scheme: dark)');
    const heed = (): void => setDark(query.matches);
    query.addEventListener('change', heed);
    return () => query.removeEventListener('change', heed);
  }, []);
  return useMemo(() => {
    const style = getComputedStyle(document.documentElement);
    const colour = (name: string): string => style.getPropertyValue(`--${name}`).trim();
    return {
      ink: colour('ink'),
      soft: colour('soft'),
      line: colour('line'),
      page: colour('page'),
      bad: colour('bad'),
      some: colour('some'),
      accent: colour('link'),
      down: colour('down'),
      isDark,
    };
  }, [isDark]);
}

function px(length: number): string {
  return `${length}px`;
}
