import type { Arrow, Box, Chip, Machine, Point, Token } from '@lockstep/simulator/picture';
import type { VNode } from 'preact';
import { say } from '../words.ts';

/** The width of an average character, as a share of the font's size. Wide fonts come close to it. */
const CHARACTER = 0.58;
/** Discs of these sizes have room for a detail, and for a caption. */
const RADIUS = { detail: 25, caption: 30 };

/** Shortens a text to a width. SVG can't do that by itself, and measuring would cost a layout in each frame. */
export function truncateToWidth(text: string, width: number, size = 12): string {
  let room = width / (size * CHARACTER);
  const kept = Array.from(text).filter((character) => (room -= widthOf(character)) >= 0);
  return room >= 0 ? text : `${kept.slice(0, -1).join('')}…`;
}

/** Like {@link truncateToWidth}, but a label such as "ballot 1024" loses its words before it loses a digit. */
export function truncateLabel(text: string, width: number, size: number): string {
  const number = /^\D+ (\d+)$/.exec(text)?.[1];
  return truncateToWidth(
    number !== undefined && widthOfText(text, size) > width ? `#${number}` : text,
    width,
    size,
  );
}

/** Like {@link truncateToWidth}, but keeps a quoted value at the end, because the value is what differs. */
export function truncateToken(text: string, width: number): string {
  const [, words = '', value = ''] = /^([^"]*)("[^"]*")$/.exec(text) ?? [];
  const kept = Array.from(words.trimEnd());
  const shorter = kept.map(
    (_, cut) =>
      `${kept
        .slice(0, -1 - cut)
        .join('')
        .trimEnd()}… ${value}`,
  );
  return (
    [text, ...shorter].find((one) => truncateToWidth(one, width) === one) ??
    truncateToWidth(value || text, width)
  );
}

/** Estimates the width of a text. */
export function widthOfText(text: string, size: number): number {
  return Array.from(text).reduce((sum, character) => sum + widthOf(character), 0) * size * CHARACTER;
}

/** Returns a character's width, in average characters. A value may have a wide `#` for each of its writes. */
function widthOf(character: string): number {
  if (character > '\u2e7f') return 1.75;
  return '#@%→…'.includes(character) ? 1.45 : 1;
}

/** True for the second half of a double click, which must not make a second move. */
export function isSecondClick({ detail }: MouseEvent): boolean {
  return detail === 2;
}

/** Returns the attributes that make a shape work like a button. */
export function asButton(label: string, onPress: (() => void) | undefined): object {
  if (onPress === undefined) return {};
  const onClick = (click: MouseEvent): void => void (isSecondClick(click) || onPress());
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onPress();
  };
  return { role: 'button', tabindex: 0, 'aria-label': label, onClick, onKeyDown };
}

/** Returns the classes of a chip or a token. */
export function classOf({ tone = 'plain', look }: Chip<string>): string {
  return `tone-${tone} look-${look ?? 'tinted'}`;
}

/** Names what is wrong with a machine. */
export function formatOutage(outage: NonNullable<Machine['outage']>): string {
  return { down: say('down'), paused: say('paused'), 'cut off': say('cut off') }[outage];
}

/** The distance from a machine's centre to the outside of its ring. */
export function reachOf({ radius }: Machine<string>): number {
  return radius < RADIUS.detail ? radius + 1 : radius + 6;
}

interface MachineProps {
  readonly machine: Machine<string>;
  /** True if the run has gone wrong on this machine. */
  readonly isBlamed: boolean;
  readonly onToggle: ((node: string, isDown: boolean) => void) | undefined;
}

/** A server or a client. */
export function MachineShape({ machine, isBlamed, onToggle }: MachineProps): VNode {
  const { id, x, y, radius, outage, dots = [] } = machine;
  const isDown = outage === 'down';
  const label = `${isDown ? say('Restart') : say('Crash')} ${id}`;
  const reach = reachOf(machine);
  const detail = radius >= RADIUS.detail ? machine.detail : undefined;
  const caption = outage === undefined || outage === 'cut off' ? machine.caption : formatOutage(outage);
  const size = Math.min(19, Math.round(radius * 0.7), Math.floor((2 * radius - 4) / (id.length * 0.68)));
  const outline = (name: string, half: number, attributes?: object): VNode => (
    <rect
      {...attributes}
      class={name}
      x={-half}
      y={-half}
      width={2 * half}
      height={2 * half}
      rx={machine.isClient === true ? half / 3 : half}
    />
  );
  const classes = [
    `machine tone-${isDown ? 'plain' : (machine.tone ?? 'plain')}`,
    machine.isSolid === true && !isDown ? 'is-solid' : '',
    outage === undefined ? '' : `is-${outage.replace(' ', '-')}`,
  ];
  return (
    <g class={classes.join(' ')} data-id={id} transform={`translate(${x} ${y})`}>
      <title>
        {onToggle
          ? label
          : [id, outage && formatOutage(outage), machine.caption && say(machine.caption)]
              .filter(Boolean)
              .join(', ')}
      </title>
      {isBlamed && outline('blame', reach + 5)}
      {outline(radius < RADIUS.detail ? 'track thin' : 'track', reach)}
      {outline('disc', radius)}
      <text class="id" y={detail === undefined ? size * 0.36 : -2} font-size={size}>
        {id}
      </text>
      {detail !== undefined && (
        <text class="detail" y="14" font-size={radius < RADIUS.caption ? 10 : 12}>
          {truncateLabel(say(detail), 2 * radius + 2, radius < RADIUS.caption ? 10 : 12)}
        </text>
      )}
      {dots.slice(0, 7).map((isSet, i, all) => (
        <circle
          class={isSet ? 'ballot cast' : 'ballot'}
          cx={7 * i - 3.5 * (all.length - 1)}
          cy={radius - 10}
          r="2.4"
        />
      ))}
      {caption !== undefined && radius >= RADIUS.caption && (
        <text class="caption" y={machine.isCaptionAbove === true ? -reach - 11 : reach + 21}>
          {truncateToWidth(say(caption), 112, 13)}
        </text>
      )}
      {/* Screen readers would skip the texts if they were inside the button. */}
      {onToggle &&
        outline(
          'target',
          reach + 2,
          asButton(label, () => onToggle(id, isDown)),
        )}
    </g>
  );
}

/** A titled area. */
export function BoxShape({ id, x, y, width, height, title, tone = 'plain', isRound }: Box<string>): VNode {
  return (
    <g class={`box tone-${tone} ${isRound === true ? 'is-round' : ''}`} data-id={id}>
      <rect x={x} y={y} width={width} height={height} rx={isRound === true ? width / 2 : 10} />
      {title !== undefined && (
        <text x={x + 9} y={y + 18}>
          {truncateToWidth(say(title), width - 14)}
        </text>
      )}
    </g>
  );
}

/** A chip in the picture. */
export function TokenShape({ token }: { readonly token: Token<string> }): VNode {
  const { id, x, y, width, text, sub, title, isLocked } = token;
  const room = width - 2 - (sub === undefined ? 0 : 2 + 5.4 * sub.length);
  return (
    <g class={`token ${classOf(token)}`} data-id={id} style={{ transform: `translate(${x}px, ${y}px)` }}>
      <title>{say(title ?? text)}</title>
      <rect x={-width / 2} y="-11" width={width} height="22" rx="6" />
      <text y="4.2" style={{ '--fitting-size': `${room / widthOfText(say(text), 1)}px` }}>
        {truncateToken(say(text), Math.max(room, 14))}
        {sub !== undefined && <tspan dx="2">{sub}</tspan>}
      </text>
      {isLocked === true && (
        <path
          class="lock"
          transform={`translate(${width / 2 - 2} -9)`}
          d="M-5-1h10v8h-10zM-3.8-1v-2.5a3.8 3.8 0 0 1 7.6 0v2.5h-1.5v-2.5a2.3 2.3 0 0 0-4.6 0v2.5zM-.8 1.5v3h1.6v-3z"
        />
      )}
    </g>
  );
}

/** Returns the transform that puts the origin on `from`, with the x axis towards `to`. */
export function along(from: Point, to: Point): string {
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return `translate(${from.x} ${from.y}) rotate(${degrees})`;
}

/** An arrow. */
export function ArrowShape({ id, from, to, tone = 'plain' }: Arrow): VNode {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  return (
    <path
      class={`arrow tone-${tone}`}
      data-id={id}
      transform={along(from, to)}
      d={`M0 0H${length}m-7-4.5 7 4.5-7 4.5`}
    />
  );
}
