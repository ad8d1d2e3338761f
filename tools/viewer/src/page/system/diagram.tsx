import type { Film, Machine, Point, Wire } from '@lockstep/simulator/picture';
import type { VNode } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { say } from '../words.ts';
import { InFlightMessages, type InFlightMessage } from './flights.tsx';
import { piecesOf, type FilmFrame } from './film-index.ts';
import {
  ArrowShape,
  asButton,
  BoxShape,
  isSecondClick,
  MachineShape,
  reachOf,
  TokenShape,
} from './shapes.tsx';
import { layoutOfWire, SCISSORS_RADIUS, type Obstacle, type Segment } from './wire-layout.ts';

/** What a player can do in the picture. */
export interface Controls {
  readonly onToggleMachine: (node: string, isDown: boolean) => void;
  readonly onToggleWire: (ends: Wire['ends'], isCut: boolean) => void;
}

interface Props {
  readonly film: Film;
  readonly frame: FilmFrame;
  readonly flights: readonly InFlightMessage[];
  /** The nodes on which the run has gone wrong. */
  readonly blamed?: readonly (string | undefined)[];
  /** Returns the share of a node's timer that is left. */
  readonly timerOf?: (node: string) => number;
  /** It must stay the same object, or else the whole picture is rendered in each frame. */
  readonly controls?: Partial<Controls> | undefined;
  readonly onPick?: (id: string) => void;
  readonly pickedId?: string | undefined;
}

/** The drawing of a system at one moment. */
export function Diagram({
  film,
  frame,
  flights,
  blamed = [],
  timerOf,
  controls,
  onPick,
  pickedId,
}: Props): VNode {
  const machines = useMemo(() => new Map(piecesOf(frame, 'machine').map((one) => [one.id, one])), [frame]);
  const shapes = useMemo(() => shapesOf(frame, machines, blamed, controls), [frame, controls, blamed.join()]);
  return (
    <svg
      class="cluster"
      viewBox={`0 0 ${film.width} ${film.height}`}
      role="group"
      aria-label={say('The system')}
    >
      {shapes}
      {[...machines.values()].map(
        (machine) =>
          timerOf !== undefined &&
          machine.hasTimer === true &&
          machine.outage !== 'down' && (
            <circle
              class={`timer tone-${machine.tone}`}
              r={reachOf(machine)}
              pathLength={1}
              stroke-dasharray={`${timerOf(machine.id)} 1`}
              transform={`translate(${machine.x} ${machine.y}) rotate(-90)`}
            />
          ),
      )}
      {/* Messages come last, so that a click reaches them whatever they fly over. */}
      <InFlightMessages flights={flights} machines={machines} onPick={onPick} pickedId={pickedId} />
    </svg>
  );
}

/** Returns everything that stands still between two pictures. */
function shapesOf(
  frame: FilmFrame,
  machines: ReadonlyMap<string, Machine<string>>,
  blamed: readonly (string | undefined)[],
  controls: Partial<Controls> | undefined,
): VNode {
  const wires = piecesOf(frame, 'wire').flatMap((wire) => {
    const [from, to] = wire.ends.map((end) => machines.get(end));
    return from && to ? [{ wire, segment: [pointOf(from), pointOf(to)] as const }] : [];
  });
  const obstacles = [...machines.values()].map((one) => ({ ...pointOf(one), radius: reachOf(one) }));
  return (
    <g>
      {piecesOf(frame, 'box').map(BoxShape)}
      {piecesOf(frame, 'arrow').map(ArrowShape)}
      {wires.map(({ wire, segment }) => (
        <WireShape
          key={wire.id}
          wire={wire}
          segment={segment}
          others={wires.flatMap((other) => (other.wire === wire ? [] : [other.segment]))}
          obstacles={obstacles}
          onToggle={controls?.onToggleWire}
        />
      ))}
      {[...machines.values()].map((machine) => (
        <MachineShape
          key={machine.id}
          machine={machine}
          isBlamed={blamed.includes(machine.id)}
          onToggle={controls?.onToggleMachine}
        />
      ))}
      {piecesOf(frame, 'token').map((token) => (
        <TokenShape key={token.id} token={token} />
      ))}
    </g>
  );
}

function pointOf({ x, y }: Point): Point {
  return { x, y };
}

interface WireProps {
  readonly wire: Wire;
  readonly segment: Segment;
  readonly others: readonly Segment[];
  readonly obstacles: readonly Obstacle[];
  readonly onToggle: Controls['onToggleWire'] | undefined;
}

/** A link shows its scissors under the mouse and with the focus. A finger can't hover, so its first tap shows them. */
function WireShape({ wire, segment, others, obstacles, onToggle }: WireProps): VNode {
  const { id, ends, isCut = false } = wire;
  const layout = useMemo(
    () => layoutOfWire(segment, others, obstacles),
    [JSON.stringify([segment, others, obstacles])],
  );
  const label = isCut ? say('Reconnect {1}–{2}', ...ends) : say('Cut {1}–{2}', ...ends);
  const scissors = useRef<SVGGElement>(null);
  const press = useRef({ isTap: false, isBlind: false });
  const onPointerDown = ({ pointerType }: PointerEvent): void => {
    const isHidden = scissors.current !== null && getComputedStyle(scissors.current).opacity === '0';
    press.current = { isTap: pointerType === 'touch', isBlind: isHidden };
  };
  const onClick = (click: MouseEvent & { currentTarget: SVGGElement }): void => {
    const { isTap, isBlind } = press.current;
    if (isTap && isBlind) return click.currentTarget.focus();
    click.currentTarget.blur();
    if (isTap || !isSecondClick(click)) onToggle?.(ends, isCut);
  };
  const through = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`;
  return (
    <g
      class={isCut ? 'wire cut' : 'wire'}
      data-id={id}
      {...(onToggle && { ...asButton(label, () => onToggle(ends, isCut)), onPointerDown, onClick })}
    >
      {onToggle && <title>{label}</title>}
      {onToggle && <path class="target" d={through(layout.area)} />}
      <path class="line" d={through(segment)} />
      {(isCut || onToggle) && (
        <g class="scissors" ref={scissors} transform={`translate(${layout.scissors.x} ${layout.scissors.y})`}>
          <circle class="target" r={SCISSORS_RADIUS} />
          <circle class="knob" r="11" />
          <path d="M5.5-4-2 2a2 2 0 1 0 .1.1M5.5 4-2-2a2 2 0 1 1 .1-.1" />
        </g>
      )}
    </g>
  );
}
