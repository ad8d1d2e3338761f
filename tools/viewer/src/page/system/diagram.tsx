import type { Film, Machine, Tone, Wire } from '@lockstep/simulator/picture';
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { say } from '../words.ts';
import { piecesOf, type Still } from './reel.ts';
import { along, ArrowShape, asButton, BoxShape, MachineShape, reachOf, TokenShape } from './shapes.tsx';

/** A message on its way. */
export interface Flight {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly method: string;
  /** How far it has come, from 0 to 1. */
  readonly share: number;
  readonly tone: Tone;
  readonly isReply: boolean;
  readonly isLost?: boolean;
  /** True for a message of a lower layer. */
  readonly isMinor?: boolean;
}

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
  readonly controls?: Controls | undefined;
  readonly onPick?: (id: string) => void;
  readonly pickedId?: string | undefined;
}

/** Faulty code can send more messages than a browser can animate. */
const MAX_FLIGHTS = 80;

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
  const [below, above] = useMemo(
    () => layersOf(still, machines, blamed, controls),
    [still, controls, blamed.join()],
  );
  return (
    <svg
      class="cluster"
      viewBox={`0 0 ${film.width} ${film.height}`}
      role="group"
      aria-label={say('The system')}
    >
      {below}
      <g>
        {flights.slice(0, MAX_FLIGHTS).map((flight) => {
          const { id, from, to, method } = flight;
          const transform = placeOf(flight, machines.get(from), machines.get(to));
          const pick = onPick && (() => onPick(id));
          const name = `${from} → ${to} ${flight.isReply ? say('reply to {1}', method) : method}`;
          return (
            transform && (
              // A moving message is gone before the click ends.
              <g
                key={id}
                class={classOfFlight(flight, id === pickedId)}
                transform={transform}
                onPointerDown={pick}
                {...asButton(name, pick)}
              >
                <title>{name}</title>
                <circle class="target" r="13" />
                {flight.isLost === true ? <path class="cross" d="M-5-5 5 5M5-5-5 5" /> : <Packet />}
              </g>
            )
          );
        })}
      </g>
      {above}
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
    </svg>
  );
}

/** The shape of a message that travels to the right. */
export function Packet(): VNode {
  return <path class="shape" d="M-8-6H2L9 0 2 6H-8Z" />;
}

/** Returns the classes of a message. */
export function classOfFlight(
  { tone, isReply, isMinor }: Pick<Flight, 'tone' | 'isReply' | 'isMinor'>,
  isPicked = false,
): string {
  return `packet tone-${tone}${isReply ? ' reply' : ''}${isMinor === true ? ' minor' : ''}${isPicked ? ' picked' : ''}`;
}

/** Messages keep to the right of their link, so that the two directions don't collide. */
function placeOf(
  { share }: Flight,
  from: Machine<string> | undefined,
  to: Machine<string> | undefined,
): string | undefined {
  if (from === undefined || to === undefined || from === to) return undefined;
  const start = reachOf(from) + 9;
  const end = Math.hypot(to.x - from.x, to.y - from.y) - reachOf(to) - 9;
  return `${along(from, to)} translate(${start + share * (end - start)} 9)`;
}

/** Returns what lies below the messages, and what lies above them. */
function layersOf(
  still: Still,
  machines: ReadonlyMap<string, Machine<string>>,
  blamed: readonly (string | undefined)[],
  controls: Controls | undefined,
): [VNode, VNode] {
  const below = (
    <g>
      {piecesOf(still, 'box').map(BoxShape)}
      {piecesOf(still, 'arrow').map(ArrowShape)}
    </g>
  );
  const above = (
    <g>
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
  return [below, above];
}

interface WireProps {
  readonly wire: Wire;
  readonly from: Machine<string>;
  readonly to: Machine<string>;
  readonly onToggle: Controls['onToggleWire'] | undefined;
}

function WireShape({ wire: { ends, isCut = false }, from, to, onToggle }: WireProps): VNode {
  const label = isCut ? say('Reconnect {1}–{2}', ...ends) : say('Cut {1}–{2}', ...ends);
  return (
    <g class={isCut ? 'wire cut' : 'wire'} {...asButton(label, onToggle && (() => onToggle(ends, isCut)))}>
      {onToggle && <title>{label}</title>}
      <path class="line" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
      {(isCut || onToggle) && (
        <g class="scissors" transform={`translate(${(from.x + to.x) / 2} ${(from.y + to.y) / 2})`}>
          <circle class="target" r="15" />
          <circle class="knob" r="11" />
          <path d="M5.5-4-2 2a2 2 0 1 0 .1.1M5.5 4-2-2a2 2 0 1 1 .1-.1" />
        </g>
      )}
    </g>
  );
}
