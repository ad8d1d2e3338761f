import type { Film, Machine, Wire } from '@lockstep/simulator/picture';
import type { VNode } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { say } from '../words.ts';
import { Flights, type Flight } from './flights.tsx';
import { piecesOf, type Still } from './reel.ts';
import { ArrowShape, asButton, BoxShape, MachineShape, reachOf, TokenShape } from './shapes.tsx';

/** What a player can do in the picture. */
export interface Controls {
  readonly onToggleMachine: (node: string, isDown: boolean) => void;
  readonly onToggleWire: (ends: Wire['ends'], isCut: boolean) => void;
}

interface Props {
  readonly film: Film;
  readonly still: Still;
  readonly flights: readonly Flight[];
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
  still,
  flights,
  blamed = [],
  timerOf,
  controls,
  onPick,
  pickedId,
}: Props): VNode {
  const machines = useMemo(() => new Map(piecesOf(still, 'machine').map((one) => [one.id, one])), [still]);
  const shapes = useMemo(() => shapesOf(still, machines, blamed, controls), [still, controls, blamed.join()]);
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
      <Flights flights={flights} machines={machines} onPick={onPick} pickedId={pickedId} />
    </svg>
  );
}

/** Returns everything that stands still between two pictures. */
function shapesOf(
  still: Still,
  machines: ReadonlyMap<string, Machine<string>>,
  blamed: readonly (string | undefined)[],
  controls: Partial<Controls> | undefined,
): VNode {
  return (
    <g>
      {piecesOf(still, 'box').map(BoxShape)}
      {piecesOf(still, 'arrow').map(ArrowShape)}
      {piecesOf(still, 'wire').map((wire) => {
        const [from, to] = wire.ends.map((end) => machines.get(end));
        return (
          from &&
          to && <WireShape key={wire.id} wire={wire} from={from} to={to} onToggle={controls?.onToggleWire} />
        );
      })}
      {[...machines.values()].map((machine) => (
        <MachineShape
          key={machine.id}
          machine={machine}
          isBlamed={blamed.includes(machine.id)}
          onToggle={controls?.onToggleMachine}
        />
      ))}
      {piecesOf(still, 'token').map((token) => (
        <TokenShape key={token.id} token={token} />
      ))}
    </g>
  );
}

interface WireProps {
  readonly wire: Wire;
  readonly from: Machine<string>;
  readonly to: Machine<string>;
  readonly onToggle: Controls['onToggleWire'] | undefined;
}

/** A link shows its scissors under the mouse and with the focus. A finger can't hover, so its first tap shows them. */
function WireShape({ wire: { id, ends, isCut = false }, from, to, onToggle }: WireProps): VNode {
  const label = isCut ? say('Reconnect {1}–{2}', ...ends) : say('Cut {1}–{2}', ...ends);
  const scissors = useRef<SVGGElement>(null);
  const isBlindTap = useRef(false);
  const onPointerDown = ({ pointerType }: PointerEvent): void => {
    isBlindTap.current =
      pointerType === 'touch' &&
      scissors.current !== null &&
      getComputedStyle(scissors.current).opacity === '0';
  };
  const onClick = ({ currentTarget }: { currentTarget: SVGGElement }): void => {
    if (isBlindTap.current) return currentTarget.focus();
    currentTarget.blur();
    onToggle?.(ends, isCut);
  };
  const line = `M${from.x} ${from.y}L${to.x} ${to.y}`;
  return (
    <g
      class={isCut ? 'wire cut' : 'wire'}
      data-id={id}
      {...(onToggle && { ...asButton(label, () => onToggle(ends, isCut)), onPointerDown, onClick })}
    >
      {onToggle && <title>{label}</title>}
      {onToggle && <path class="target" d={line} />}
      <path class="line" d={line} />
      {(isCut || onToggle) && (
        <g
          class="scissors"
          ref={scissors}
          transform={`translate(${(from.x + to.x) / 2} ${(from.y + to.y) / 2})`}
        >
          <circle class="target" r="15" />
          <circle class="knob" r="11" />
          <path d="M5.5-4-2 2a2 2 0 1 0 .1.1M5.5 4-2-2a2 2 0 1 1 .1-.1" />
        </g>
      )}
    </g>
  );
}
