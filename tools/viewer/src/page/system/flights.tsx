import type { Machine, Tone } from '@lockstep/simulator/picture';
import type { VNode } from 'preact';
import { say } from '../words.ts';
import { asButton, truncateToWidth, reachOf, widthOfText } from './shapes.tsx';

/** A message on its way. */
export interface InFlightMessage {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly method: string;
  /** What it says, in a few words. */
  readonly label?: string | undefined;
  /** How far it has come, from 0 to 1. */
  readonly share: number;
  readonly tone: Tone;
  readonly isReply: boolean;
  readonly isLost?: boolean;
  /** True for a message of a lower layer. */
  readonly isMinor?: boolean;
}

interface Props {
  readonly flights: readonly InFlightMessage[];
  readonly machines: ReadonlyMap<string, Machine<string>>;
  readonly onPick: ((id: string) => void) | undefined;
  readonly pickedId: string | undefined;
}

/** Faulty code can send more messages than a browser can animate. */
const MAX_FLIGHTS = 80;
const LABEL = { size: 11, height: 18, widest: 136 };
const ASIDE = [0, 10, -10, 20, -20, 30, -30];

/** The messages in flight. A label steps aside for another one, and is left out if there is no room. */
export function InFlightMessages({ flights, machines, onPick, pickedId }: Props): VNode {
  const taken: { x: number; y: number; half: number }[] = [];
  const trains = new Set<string>();
  const shapes = flights.slice(0, MAX_FLIGHTS).map((message) => {
    const { id, method, isLost = false } = message;
    const [from, to] = [machines.get(message.from), machines.get(message.to)];
    if (from === undefined || to === undefined || from === to) return undefined;
    const text = truncateToWidth(say(message.label ?? ''), LABEL.widest, LABEL.size);
    const wanted = text === '' ? 9 : 13 + widthOfText(text, LABEL.size) / 2;
    const { x, y: onWay, degrees } = placeOf(message, from, to, wanted);
    const isFree = (y: number): boolean =>
      taken.every((one) => Math.abs(one.x - x) >= one.half + wanted || Math.abs(one.y - y) >= LABEL.height);
    // Of several messages that travel together, one is enough to say what is going on.
    const train = `${from.id} ${to.id} ${method} ${Math.round(message.share * 20)}`;
    const free = text === '' || trains.has(train) ? undefined : ASIDE.map((by) => onWay + by).find(isFree);
    trains.add(train);
    const [hasLabel, y] = [free !== undefined, free ?? onWay];
    const half = hasLabel ? wanted : 9;
    if (hasLabel) taken.push({ x, y, half });
    // The arrowhead is at the end that leads.
    const side = hasLabel ? (to.x < from.x ? -1 : 1) : 0;
    const pick = onPick && !isLost ? () => onPick(id) : undefined;
    const name = `${from.id} → ${to.id} ${message.isReply ? say('reply to {1}', method) : method}`;
    const shape = (
      // A moving message is gone before the click ends.
      <g
        key={id}
        class={classOfInFlightMessage(message, id === pickedId)}
        data-id={id}
        transform={`translate(${x} ${y})`}
        onPointerDown={pick}
        {...asButton(hasLabel ? `${name}: ${text}` : name, pick)}
      >
        <title>{text === '' ? name : `${name}: ${say(message.label ?? '')}`}</title>
        <rect class="target" x={-half - 3} y="-12" width={2 * half + 6} height="24" rx="12" />
        {hasLabel && <rect class="pill" x={-half} y="-9" width={2 * half} height={LABEL.height} rx="9" />}
        {hasLabel && (
          <text x={-7 * side} y="3.8">
            {text}
          </text>
        )}
        <g transform={`translate(${side * (half - 10)}) rotate(${degrees}) scale(${hasLabel ? 0.6 : 1})`}>
          {isLost ? <path class="cross" d="M-5-5 5 5M5-5-5 5" /> : <Packet />}
        </g>
      </g>
    );
    return { hasLabel, shape };
  });
  return (
    <g>{[false, true].flatMap((top) => shapes.flatMap((one) => (one?.hasLabel === top ? one.shape : [])))}</g>
  );
}

/** The shape of a message that travels to the right. */
export function Packet(): VNode {
  return <path class="shape" d="M-8-6H2L9 0 2 6H-8Z" />;
}

/** Returns the classes of a message. */
export function classOfInFlightMessage(
  { tone, isReply, isMinor }: Pick<InFlightMessage, 'tone' | 'isReply' | 'isMinor'>,
  isPicked = false,
): string {
  return `packet tone-${tone}${isReply ? ' reply' : ''}${isMinor === true ? ' minor' : ''}${isPicked ? ' picked' : ''}`;
}

/** Messages keep to the right of their link, so that the two directions don't collide, and clear of both machines. */
function placeOf(
  { share }: InFlightMessage,
  from: Machine<string>,
  to: Machine<string>,
  halfWidth: number,
): { x: number; y: number; degrees: number } {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const free = Math.hypot(to.x - from.x, to.y - from.y) - reachOf(from) - reachOf(to);
  const margin = Math.min(9 + (halfWidth - 9) * Math.abs(cos), 0.42 * free);
  const way = reachOf(from) + margin + share * (free - 2 * margin);
  return {
    x: from.x + way * cos - 10 * sin,
    y: from.y + way * sin + 10 * cos,
    degrees: (angle * 180) / Math.PI,
  };
}
