import type { PlaygroundNotice, Row } from '@lockstep/simulator/picture';
import {
  classOfInFlightMessage,
  isSecondClick,
  Packet,
  FilmIndex,
  Table,
  type Controls,
} from '@lockstep/viewer/page/system';
import { say } from '@lockstep/viewer/page/words';
import type { ComponentChildren, VNode } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { Guide, Move } from '../../playground/guide.ts';
import { linesOf } from '../../playground/lines.ts';
import { dropOf, shortMethod, type Message, type PlaygroundRun } from '../../playground/take.ts';
import { formatTime, TimeControls } from './controls.tsx';
import type { Playback } from './playback.ts';
import { Stage } from './stage.tsx';

const MAX_LINES = 60;

type Act = (action: Omit<Move, 'atMs'>) => void;

interface Props {
  readonly guide: Guide;
  readonly take: PlaygroundRun;
  readonly playback: Playback;
  readonly isBusy?: boolean;
  readonly hasCrashes?: boolean;
  /** Absent if the run can't be changed. */
  readonly act?: Act | undefined;
  /** What to show above the picture. */
  readonly tools: ComponentChildren;
  /** The verdicts. */
  readonly children: ComponentChildren;
}

/** A run at one time: the picture, the controls, the table and the events so far. */
export function Board(props: Props): VNode {
  const { guide, take, playback, isBusy = false, hasCrashes = true, act, tools, children } = props;
  const { nowMs } = playback;
  const lines = useMemo(() => linesOf(take), [take]);
  const frame = useMemo(() => new FilmIndex(take.film), [take]).at(nowMs * 1000);
  const [pickedId, setPickedId] = useState<string>();
  const picked = take.messages.find(
    ({ id, atMs, endMs }) => id === pickedId && atMs <= nowMs && nowMs < endMs,
  );
  // `act` is new in each frame, and the picture should be rendered only when it changes.
  const latest = useRef(act);
  latest.current = act;
  const steady = useMemo(
    (): Act | undefined => act && ((action) => latest.current?.(action)),
    [act === undefined],
  );
  const controls = useMemo(() => steady && controlsFor(steady, hasCrashes), [steady]);
  const table = useMemo(
    () => (
      <Table
        frame={frame}
        buttonsOf={steady && ((...row) => buttonsOf({ act: steady, hasCrashes, isBusy }, ...row))}
      />
    ),
    [frame, steady, isBusy],
  );
  const count = lines.findLastIndex(({ atMs }) => atMs <= nowMs) + 1;
  const events = useMemo(() => <Events lines={lines.slice(0, count)} playback={playback} />, [lines, count]);
  const onPick = (id: string): void => (playback.setPlaying(false), setPickedId(id));
  return (
    <div class="board" aria-busy={isBusy}>
      <section class="stage">
        <h2 class="unseen">{say('The system')}</h2>
        <header>{tools}</header>
        <Stage
          guide={guide}
          take={take}
          frame={frame}
          nowMs={nowMs}
          controls={controls}
          onPick={onPick}
          pickedId={picked?.id}
        />
        <Legend guide={guide} hasTimers={take.timers.length > 0} />
        <TimeControls playback={playback} endMs={take.endMs} lines={lines} />
      </section>
      <div class="readout">
        <div class="rulings" role="status">
          {children}
          {picked && (
            <Contents
              message={picked}
              onDrop={act && (() => act(dropOf(picked, take)))}
              onClose={() => setPickedId(undefined)}
            />
          )}
        </div>
        {table}
        {events}
      </div>
    </div>
  );
}

function controlsFor(act: Act, hasCrashes = true): Partial<Controls> {
  const { onToggleMachine, onToggleWire }: Controls = {
    onToggleMachine: (node, isDown) => act({ call: [isDown ? 'restart' : 'crash', node] }),
    onToggleWire: (ends, isCut) => act({ call: [isCut ? 'mendLink' : 'cutLink', ...ends] }),
  };
  return hasCrashes ? { onToggleMachine, onToggleWire } : { onToggleWire };
}

function buttonsOf(
  { act, hasCrashes, isBusy }: { readonly act: Act; readonly hasCrashes: boolean; readonly isBusy: boolean },
  { offers = [] }: Row<string>,
  node: string | undefined,
  isDown: boolean,
): VNode {
  // Until the run includes the last move, a button still offers that move's value.
  const isRepeat = (click: MouseEvent): boolean => isSecondClick(click) || isBusy;
  return (
    <>
      {hasCrashes && node !== undefined && (
        <button
          type="button"
          onClick={(click) => isSecondClick(click) || controlsFor(act).onToggleMachine?.(node, isDown)}
        >
          {isDown ? say('Restart') : say('Crash')}
        </button>
      )}
      {offers.map(({ label, isOff = false, ...action }) => (
        // A disabled button would lose the keyboard's focus.
        <button
          type="button"
          aria-disabled={isOff || isDown}
          onClick={(click) => isOff || isDown || isRepeat(click) || act(action)}
        >
          {say(label)}
        </button>
      ))}
    </>
  );
}

function Legend({ guide, hasTimers }: { readonly guide: Guide; readonly hasTimers: boolean }): VNode {
  const kinds = [
    ...guide.messages.map((kind) => ({ ...kind, name: say(kind.name), isReply: false })),
    { name: say('reply'), tone: 'active', isReply: true } as const,
  ];
  return (
    <ul class="symbols">
      {kinds.map((kind) => (
        <li>
          <svg class={classOfInFlightMessage(kind)} viewBox="-11 -11 22 22" aria-hidden="true">
            <Packet />
          </svg>
          {kind.name}
        </li>
      ))}
      {hasTimers && (
        <li>
          <i />
          {say('election timer')}
        </li>
      )}
    </ul>
  );
}

interface ContentsProps {
  readonly message: Message;
  readonly onDrop: (() => void) | undefined;
  readonly onClose: () => void;
}

function Contents({ message, onDrop, onClose }: ContentsProps): VNode {
  const { from, to, isReply, body, isLost } = message;
  return (
    <div class="ruling">
      <h3>
        {from} → {to}: {isReply ? say('reply to {1}', shortMethod(message)) : shortMethod(message)}
      </h3>
      <p>
        <code>{body}</code>
      </p>
      {onDrop && !isLost && (
        <button type="button" onClick={onDrop}>
          {say('Drop this message')}
        </button>
      )}{' '}
      <button type="button" onClick={onClose}>
        {say('Close')}
      </button>
    </div>
  );
}

function Events({
  lines,
  playback,
}: {
  readonly lines: readonly PlaygroundNotice[];
  readonly playback: Playback;
}): VNode {
  return (
    <section class="events">
      <h2>{say('What has happened')}</h2>
      <ol aria-live="polite">
        {[...lines.entries()]
          .slice(-MAX_LINES)
          .reverse()
          .map(([i, { atMs, text, tone }]) => (
            <li key={i} class={`tone-${tone}`}>
              <button
                type="button"
                title={say('Rewind to here')}
                onClick={() => (playback.setPlaying(false), playback.seek(atMs))}
              >
                <span class="time">{formatTime(atMs)}</span> {text}
              </button>
            </li>
          ))}
      </ol>
    </section>
  );
}
