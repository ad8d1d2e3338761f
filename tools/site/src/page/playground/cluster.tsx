import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { electionTimerAt, isCutAt, LATENCY_MS, serversAt } from '../../playground/recording.ts';
import type { Action, Message, Recording, ServerState } from '../../playground/recording.ts';
import { isMotionReduced } from './playback.ts';

type Point = readonly [x: number, y: number];

const RING_RADIUS = 39;
/** Messages start and end this far from a server's centre. */
const CLEARANCE = 48;
/** How long a cross marks the place where a message was lost. */
const LOSS_MS = 15;
/** Faulty code can send more messages than a browser can animate. */
const MAX_DRAWN = 80;
const TRIANGLE: readonly Point[] = [
  [220, 70],
  [374, 284],
  [66, 284],
];
const PENTAGON: readonly Point[] = [
  [220, 70],
  [380, 170],
  [320, 330],
  [120, 330],
  [60, 170],
];

interface Props {
  readonly recording: Recording;
  readonly nowMs: number;
  /** Absent if the run can't be changed. */
  readonly act?: ((action: Action) => void) | undefined;
  readonly onPick?: (message: Message) => void;
  readonly picked?: Message | undefined;
}

/** The picture of the servers, their links and the messages in flight. */
export function Cluster({ recording, nowMs, act, onPick, picked }: Props): VNode {
  const { nodes, moves, messages, timers } = recording;
  const places = nodes.length > TRIANGLE.length ? PENTAGON : TRIANGLE;
  const placeOf = (node: string): Point => places[nodes.indexOf(node)] ?? [0, 0];
  const links = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => [a, b] as const));
  const flying = messages.filter(
    ({ atMs, endMs, isLost }) => atMs <= nowMs && nowMs < endMs + (isLost ? LOSS_MS : 0),
  );
  const servers = serversAt(recording, nowMs);
  return (
    <svg
      class="cluster"
      viewBox={`0 0 440 ${places === TRIANGLE ? 354 : 400}`}
      role="group"
      aria-label={say('Servers')}
    >
      {flying.slice(0, MAX_DRAWN).map((message) => (
        <g
          key={message.id}
          class={`packet ${kindOf(message)} ${message.id === picked?.id ? 'picked' : ''}`}
          // A moving message is gone before the click ends.
          onPointerDown={() => onPick?.(message)}
          transform={positionOf(message, placeOf(message.from), placeOf(message.to), nowMs)}
          {...asButton(
            `${message.from} → ${message.to} ${message.method}`,
            onPick && (() => onPick(message)),
          )}
        >
          <circle class="target" r="13" />
          {nowMs < message.endMs ? <Packet /> : <path class="cross" d="M-5-5 5 5M5-5-5 5" />}
        </g>
      ))}
      {links.map((link) => (
        <Link
          link={link}
          from={placeOf(link[0])}
          to={placeOf(link[1])}
          isCut={isCutAt(moves, link, nowMs)}
          act={act}
        />
      ))}
      {servers.map((server) => {
        const timer = server.role === 'leader' ? undefined : electionTimerAt(timers, server.node, nowMs);
        const left = timer === undefined ? 0 : (timer.dueMs - nowMs) / (timer.dueMs - timer.atMs);
        return <Server server={server} place={placeOf(server.node)} left={left} all={servers} act={act} />;
      })}
    </svg>
  );
}

/** The shape of a message that travels to the right. */
export function Packet(): VNode {
  return <path class="shape" d="M-8-6H2L9 0 2 6H-8Z" />;
}

/** Picks a colour. Students name their own methods and fields, so any list with items counts as entries. */
function kindOf({ method, body, isReply }: Message): string {
  const kind = /vote/i.test(method) ? 'vote' : /\[[^\]]/.test(body) ? 'entries' : 'heartbeat';
  return isReply ? `${kind} reply` : kind;
}

/** Messages keep to the right of their link, so that the two directions don't collide. */
function positionOf({ atMs, endMs }: Message, [x1, y1]: Point, [x2, y2]: Point, nowMs: number): string {
  const share = isMotionReduced() ? 0.15 : (Math.min(nowMs, endMs) - atMs) / LATENCY_MS;
  const distance = CLEARANCE + share * (Math.hypot(x2 - x1, y2 - y1) - 2 * CLEARANCE);
  const degrees = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
  return `translate(${x1} ${y1}) rotate(${degrees}) translate(${distance} 9)`;
}

/** Returns the attributes that make a shape work like a button. */
function asButton(label: string, onClick: (() => void) | undefined): object {
  if (onClick === undefined) return {};
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onClick();
  };
  return { role: 'button', tabindex: 0, 'aria-label': label, onClick, onKeyDown };
}

interface LinkProps extends Pick<Props, 'act'> {
  readonly link: readonly [string, string];
  readonly from: Point;
  readonly to: Point;
  readonly isCut: boolean;
}

function Link({ link, from, to, isCut, act }: LinkProps): VNode {
  const label = isCut ? say('Reconnect {1}–{2}', ...link) : say('Cut {1}–{2}', ...link);
  const line = `M${from.join()}L${to.join()}`;
  return (
    <g
      class={isCut ? 'wire cut' : 'wire'}
      {...asButton(label, act && (() => act({ kind: isCut ? 'mend' : 'cut', link })))}
    >
      {act && <title>{label}</title>}
      <path class="line" d={line} />
      {(isCut || act) && (
        <g class="scissors" transform={`translate(${(from[0] + to[0]) / 2} ${(from[1] + to[1]) / 2})`}>
          <circle class="target" r="17" />
          <circle class="knob" r="11" />
          <path d="M5.5-4-2 2a2 2 0 1 0 .1.1M5.5 4-2-2a2 2 0 1 1 .1-.1" />
        </g>
      )}
    </g>
  );
}

interface ServerProps extends Pick<Props, 'act'> {
  readonly server: ServerState;
  readonly place: Point;
  /** The share of its election timeout that is left. */
  readonly left: number;
  readonly all: readonly ServerState[];
}

function Server({ server, place: [x, y], left, all, act }: ServerProps): VNode {
  const { node, role, term, votedFor } = server;
  const [kind, verb] =
    role === 'down' ? (['restart', say('Restart')] as const) : (['crash', say('Crash')] as const);
  const shown = isMotionReduced() ? Math.ceil(left * 4) / 4 : left;
  const inTerm = all.filter((one) => one.term === term);
  const hasRival = role === 'leader' && inTerm.some((one) => one !== server && one.role === role);
  const hasVoted = role === 'follower' && votedFor !== undefined && votedFor !== node;
  return (
    <g
      class={`server is-${role} ${hasRival ? 'rival' : ''}`}
      transform={`translate(${x} ${y})`}
      {...asButton(`${verb} ${node}`, act && (() => act({ kind, node })))}
    >
      {act && <title>{`${verb} ${node}`}</title>}
      <circle class="track" r={RING_RADIUS} />
      <circle
        class="timer"
        r={RING_RADIUS}
        pathLength={1}
        stroke-dasharray={`${shown} 1`}
        transform="rotate(-90)"
      />
      <circle class="disc" r="33" />
      <text class="id" y="-1">
        {node}
      </text>
      <text class="term" y="15">
        {say('term {1}', term)}
      </text>
      {role === 'candidate' &&
        all.map((voter, i) => (
          <circle
            class={inTerm.includes(voter) && voter.votedFor === node ? 'ballot cast' : 'ballot'}
            cx={7 * i - 3.5 * (all.length - 1)}
            cy="23"
            r="2.4"
          />
        ))}
      <text class="caption" y={y < 200 ? -50 : 60}>
        {hasVoted ? say('voted for {1}', votedFor) : sayRole(role)}
      </text>
    </g>
  );
}

/** Names a role in the reader's language. */
export function sayRole(role: ServerState['role']): string {
  return { follower: say('follower'), candidate: say('candidate'), leader: say('leader'), down: say('down') }[
    role
  ];
}
