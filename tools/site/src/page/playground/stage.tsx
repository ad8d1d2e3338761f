import { Diagram, type Controls, type InFlightMessage, type FilmFrame } from '@lockstep/viewer/page/system';
import type { VNode } from 'preact';
import type { Guide } from '../../playground/guide.ts';
import { shortMethod, type PlaygroundRun } from '../../playground/take.ts';
import { isMotionReduced } from './playback.ts';

/** How long a cross marks the place where a message was lost. */
const LOSS_MS = 15;

interface Props {
  readonly guide: Guide;
  readonly take: PlaygroundRun;
  readonly frame: FilmFrame;
  readonly nowMs: number;
  /** Absent if the run can't be changed. */
  readonly controls?: Partial<Controls> | undefined;
  readonly onPick?: (id: string) => void;
  readonly pickedId?: string | undefined;
}

/** The lab's picture, with the messages in flight and the timers. */
export function Stage({ guide, take, nowMs, ...rest }: Props): VNode {
  const { film, messages, timers, verdict, endMs } = take;
  const flights = messages
    .filter((one) => one.atMs <= nowMs && nowMs < one.endMs + (one.isLost ? LOSS_MS : 0))
    .map((message): InFlightMessage => {
      // A lost message ends part of the way.
      const wayMs = message.isLost ? guide.latencyMs : message.endMs - message.atMs;
      const share = isMotionReduced() ? 0.15 : (Math.min(nowMs, message.endMs) - message.atMs) / wayMs;
      const label = film.labels?.[message.id];
      return { ...message, method: shortMethod(message), label, share, isLost: nowMs >= message.endMs };
    });
  // Code doesn't label its timers, so we take the latest long one.
  const timerOf = (node: string): number => {
    const timer = timers.findLast((one) => one.node === node && one.atMs <= nowMs && nowMs < one.endMs);
    const left = timer === undefined ? 0 : (timer.dueMs - nowMs) / (timer.dueMs - timer.atMs);
    return isMotionReduced() ? Math.ceil(left * 4) / 4 : left;
  };
  const blamed = verdict.status === 'fail' && nowMs >= endMs ? [verdict.node] : [];
  return <Diagram {...rest} film={film} flights={flights} timerOf={timerOf} blamed={blamed} />;
}
