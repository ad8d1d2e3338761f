import { say } from '@lockstep/viewer/page/words';
import type { ComponentChildren, VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { narrate, type Line } from '../../playground/narration.ts';
import { serversAt } from '../../playground/recording.ts';
import type { Action, Message, Recording, ServerState } from '../../playground/recording.ts';
import { Cluster, Packet, sayRole } from './cluster.tsx';
import { sayTime, TimeControls } from './controls.tsx';
import type { Playback } from './playback.ts';

/** The logs have at least this many slots. */
const MIN_SLOTS = 8;
const MAX_LINES = 60;

interface Props {
  readonly recording: Recording;
  readonly playback: Playback;
  readonly isBusy?: boolean;
  /** Absent if the run can't be changed. */
  readonly act?: ((action: Action) => void) | undefined;
  /** What to show above the picture. */
  readonly tools: ComponentChildren;
  /** The verdicts. */
  readonly children: ComponentChildren;
}

/** A run at one time: the picture, the controls, the logs and the events so far. */
export function Board({ recording, playback, isBusy = false, act, tools, children }: Props): VNode {
  const { nowMs } = playback;
  const lines = useMemo(() => narrate(recording), [recording]);
  const [pickedId, setPickedId] = useState<string>();
  const picked = recording.messages.find(
    ({ id, atMs, endMs }) => id === pickedId && atMs <= nowMs && nowMs < endMs,
  );
  const onPick = ({ id }: Message): void => (playback.setPlaying(false), setPickedId(id));
  const servers = serversAt(recording, nowMs);
  const slots = Math.max(MIN_SLOTS, ...servers.map(({ log }) => log.length));
  const value = nthValue(
    recording.moves.filter(({ kind, atMs }) => kind === 'write' && atMs <= nowMs).length,
  );
  return (
    <div class="board" aria-busy={isBusy}>
      <section class="stage">
        <header>{tools}</header>
        <Cluster recording={recording} nowMs={nowMs} act={act} onPick={onPick} picked={picked} />
        <Legend />
        <TimeControls playback={playback} recording={recording} lines={lines} />
      </section>
      <div class="readout">
        <div class="rulings" role="status">
          {children}
          {picked && <Contents message={picked} act={act} onClose={() => setPickedId(undefined)} />}
        </div>
        <section class="logs">
          {servers.map((server) => (
            <ServerRow server={server} slots={slots} value={value} act={act} />
          ))}
        </section>
        <Events lines={lines} playback={playback} />
      </div>
    </div>
  );
}

/** Counts a to z, then a1 to z1 and so on. */
function nthValue(count: number): string {
  return String.fromCharCode(97 + (count % 26)) + (count < 26 ? '' : Math.floor(count / 26));
}

function Legend(): VNode {
  const kinds = {
    vote: say('vote request'),
    heartbeat: say('heartbeat'),
    entries: say('log entries'),
    'heartbeat reply': say('reply'),
  };
  return (
    <ul class="symbols">
      {Object.entries(kinds).map(([kind, name]) => (
        <li>
          <svg class={`packet ${kind}`} viewBox="-11 -11 22 22" aria-hidden="true">
            <Packet />
          </svg>
          {name}
        </li>
      ))}
      <li>
        <i />
        {say('election timer')}
      </li>
    </ul>
  );
}

function Contents(
  props: Pick<Props, 'act'> & { readonly message: Message; readonly onClose: () => void },
): VNode {
  const { id, from, to, method, isReply, body } = props.message;
  const { act, onClose } = props;
  return (
    <div class="ruling">
      <h3>
        {from} → {to}: {isReply ? say('reply to {1}', method) : method}
      </h3>
      <p>
        <code>{body}</code>
      </p>
      {act && (
        <button type="button" onClick={() => act({ kind: 'drop', link: [from, to], message: id })}>
          {say('Drop this message')}
        </button>
      )}{' '}
      <button type="button" onClick={onClose}>
        {say('Close')}
      </button>
    </div>
  );
}

interface RowProps extends Pick<Props, 'act'> {
  readonly server: ServerState;
  readonly slots: number;
  /** The next value to write. */
  readonly value: string;
}

function ServerRow({ server: { node, role, log, commitIndex }, slots, value, act }: RowProps): VNode {
  const isDown = role === 'down';
  const button = (label: string, action: Action, isOff: boolean): VNode => (
    <button type="button" disabled={isOff} onClick={() => act?.(action)}>
      {label}
    </button>
  );
  return (
    <div class={`is-${role}`} role="group" aria-label={node}>
      <h3>
        {node} <span>{sayRole(role)}</span>
      </h3>
      {act && (
        <p>
          {button(
            isDown ? say('Restart') : say('Crash'),
            { kind: isDown ? 'restart' : 'crash', node },
            false,
          )}
          {button(say('Time out'), { kind: 'timeout', node }, isDown || role === 'leader')}
          {button(say('Write "{1}"', value), { kind: 'write', node, value }, isDown)}
        </p>
      )}
      <ol aria-label={say('Log')}>
        {log.map(([term, text], i) => (
          <li
            class={i < commitIndex ? 'committed' : 'pending'}
            title={`${say('term {1}', term)}, ${i < commitIndex ? say('committed') : say('not committed')}`}
          >
            {text}
            <sub>{term}</sub>
          </li>
        ))}
        {Array.from({ length: slots - log.length }, (_, i) => (
          <li aria-hidden="true">{log.length + i + 1}</li>
        ))}
      </ol>
    </div>
  );
}

function Events({
  lines,
  playback,
}: {
  readonly lines: readonly Line[];
  readonly playback: Playback;
}): VNode {
  const past = [...lines.entries()].filter(([, { atMs }]) => atMs <= playback.nowMs);
  return (
    <section class="events">
      <h2>{say('What has happened')}</h2>
      <ol aria-live="polite">
        {past
          .slice(-MAX_LINES)
          .reverse()
          .map(([i, { atMs, text, tone }]) => (
            <li key={i} class={`tone-${tone}`}>
              <button
                type="button"
                title={say('Rewind to here')}
                onClick={() => (playback.setPlaying(false), playback.seek(atMs))}
              >
                <span class="time">{sayTime(atMs)}</span> {text}
              </button>
            </li>
          ))}
      </ol>
    </section>
  );
}
