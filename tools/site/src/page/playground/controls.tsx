import type { PlaygroundNotice } from '@lockstep/simulator/picture';
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { nextEventMs } from '../../playground/lines.ts';
import type { Playback } from './playback.ts';

const SLOWDOWNS = [100, 30, 10, 3, 1];
const ICONS = {
  play: 'M5 3l8 5-8 5z',
  pause: 'M4 3h2v10H4zM10 3h2v10h-2z',
  back: 'M4 4v8M12 4 6.5 8l5.5 4z',
  forward: 'M12 4v8M4 4l5.5 4L4 12z',
};

interface Props {
  readonly playback: Playback;
  readonly endMs: number;
  /** The events to mark on the slider. */
  readonly lines: readonly PlaygroundNotice[];
}

/** Formats a virtual time. */
export function formatTime(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}

function IconButton(props: {
  readonly icon: keyof typeof ICONS;
  readonly label: string;
  /** Shows the label beside the icon, for a button that the hints name. */
  readonly isNamed?: boolean;
  readonly onClick: () => void;
}): VNode {
  const { icon, label, isNamed = false, onClick } = props;
  return (
    <button type="button" class={`round to-${icon}`} aria-label={label} title={label} onClick={onClick}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={ICONS[icon]} />
      </svg>
      {isNamed && label}
    </button>
  );
}

/** The play button and the time slider. At the end of a run, the button plays it again. */
export function Scrubber({ playback, endMs, lines }: Props): VNode {
  const { nowMs, isPlaying, seek, setPlaying } = playback;
  const isOver = nowMs >= endMs;
  const percent = (atMs: number): string => `${(100 * atMs) / Math.max(1, endMs)}%`;
  return (
    <>
      {isPlaying && !isOver ? (
        <IconButton icon="pause" label={say('Pause')} onClick={() => setPlaying(false)} />
      ) : (
        <IconButton
          icon="play"
          label={say('Play')}
          onClick={() => (seek(isOver ? 0 : nowMs), setPlaying(true))}
        />
      )}
      <span class="scrubber">
        <span>
          <b style={{ width: percent(nowMs) }} />
          {lines.map(
            ({ atMs, tone }) =>
              tone !== 'plain' && <i class={`tone-${tone}`} style={{ left: percent(atMs) }} />,
          )}
        </span>
        <input
          type="range"
          aria-label={say('Time')}
          aria-valuetext={formatTime(nowMs)}
          max={endMs}
          value={Math.floor(nowMs)}
          onInput={({ currentTarget }) => (setPlaying(false), seek(currentTarget.valueAsNumber))}
        />
      </span>
    </>
  );
}

/** A control that was reached with the keyboard keeps the space bar. One that was clicked doesn't. */
function useSpaceBar(onPress: () => void): void {
  const latest = useRef(onPress);
  latest.current = onPress;
  useLayoutEffect(() => {
    // The click may have come before this page, as on the link that leads here.
    let hasTabbed = document.activeElement?.matches(':focus-visible') === true;
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const onKey = (event: KeyboardEvent): void => {
      const target = event.target as HTMLElement;
      if (event.key === 'Tab') hasTabbed = true;
      if (event.key !== ' ' || target.closest('dialog, textarea, input:not([type=range])')) return;
      const isControl = target.closest('button, select, summary, [role=button]') !== null;
      if (isControl && hasTabbed) return;
      event.preventDefault();
      event.stopPropagation();
      // Some browsers press a button when the key comes up.
      if (isControl) target.blur();
      if (!event.repeat) latest.current();
    };
    addEventListener('keydown', onKey, options);
    addEventListener('pointerdown', () => (hasTabbed = false), options);
    return () => listening.abort();
  }, []);
}

/** All controls of time. */
export function TimeControls({ playback, endMs, lines }: Props): VNode {
  const { nowMs, isPlaying, slowdown, seek, setPlaying, setSlowdown } = playback;
  useSpaceBar(() => setPlaying(!isPlaying));
  const stopAt = (atMs: number): void => (setPlaying(false), seek(atMs));
  const previous = lines.findLast(({ atMs }) => atMs < nowMs)?.atMs ?? 0;
  const next = nextEventMs(lines, nowMs, endMs);
  // Marks for what the servers will do would give away the outcome.
  const marked = lines.filter(({ atMs, tone }) => atMs <= nowMs || tone === 'active');
  // Rendering the list in every frame would reset it while it's open.
  const speeds = useMemo(
    () => (
      <select
        aria-label={say('Speed')}
        title={say('Speed')}
        value={slowdown}
        onChange={({ currentTarget }) => setSlowdown(Number(currentTarget.value))}
      >
        {SLOWDOWNS.map((times) => (
          <option value={times}>{times === 1 ? '1×' : `1/${times}×`}</option>
        ))}
      </select>
    ),
    [slowdown],
  );
  return (
    <div class="transport">
      <Scrubber playback={playback} endMs={endMs} lines={marked} />
      <span class="time">{formatTime(nowMs)}</span>
      <IconButton icon="back" label={say('Previous event')} onClick={() => stopAt(previous)} />
      <IconButton icon="forward" label={say('Next event')} isNamed onClick={() => stopAt(next)} />
      {speeds}
    </div>
  );
}
