import { messageOf, RECEIVED, visibleText, type WorkItem } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Changes, lastChanges, Writer, type Writers } from './changes.tsx';
import type { Cursor } from './cursor.ts';
import { formatTime, roleColour } from './drawing.ts';
import { firstStep } from './first-step.ts';
import type { NodeValues } from './history.ts';
import { LongText } from './long-text.tsx';
import { isRoleState } from './roles.ts';
import { titleOf, type Run } from './run.ts';
import { say, formatMessage } from './words.ts';

/** How many values of a group are shown before it is expanded. These are the last ones. */
const MAX_VALUES = 8;

/** How many received messages are listed for a node, and how many steps back the page looks for them. */
const MAX_MESSAGES = 4;
const MAX_STEPS_BACK = 2_000;

/** Titles for the groups that the harness knows. Other groups have no title. */
const TITLES: Readonly<Record<string, string>> = {
  timers: 'Timers',
  disk: 'Durable on disk',
  writing: 'Still being written; a crash may lose it',
  operations: 'Waits for',
  log: 'Log',
  inspect: 'From inspect()',
  fields: 'Fields',
  entries: 'Elements',
  applied: 'Applied entries',
  confirmed: 'Last confirmed write',
  returned: 'Last read',
};

const sortKeys = new Map<string, string>();

/**
 * Returns a sort key that puts `log/9` before `log/10`. Keys are cached, because every cursor move sorts the logs
 * again.
 */
function sortKey(name: string): string {
  let key = sortKeys.get(name);
  if (key === undefined) {
    key = name.replace(/\d+/g, (digits) => digits.padStart(16, '0'));
    sortKeys.set(name, key);
  }
  return key;
}

function byNumber(a: string, b: string): number {
  const [first, second] = [sortKey(a), sortKey(b)];
  return first < second ? -1 : first > second ? 1 : 0;
}

/** These groups come after the lab's own, in this order. */
const LAST = [
  'inspect',
  'fields',
  'entries',
  'log',
  'applied',
  'confirmed',
  'returned',
  'operations',
  'timers',
  'writing',
  'disk',
];

interface Props {
  readonly run: Run;
  readonly cursor: Cursor;
  readonly onPick: (step: number) => void;
}

/** Shows each node's state at the cursor, and highlights what the last step changed. */
export function States({ run, cursor, onPick, onChange }: Props & Pick<Writers, 'onChange'>): VNode {
  const { now, before } = useMemo(() => {
    const step = run.steps[cursor.step];
    const sequence = step?.events.at(-1)?.sequence ?? 0;
    const previous = (step?.opener.sequence ?? 1) - 1;
    return {
      now: run.history.at(sequence, cursor.atUs),
      before: run.history.at(previous, cursor.atUs),
    };
  }, [run, cursor]);
  const active = run.steps[cursor.step]?.node;
  const { near, others } = useMemo(() => nodesByInterest(run, active), [run, active]);
  // The nodes nearest to the failure come first. If the order followed the cursor, the cards would keep moving.
  const involved = useMemo(
    () => [...run.view.why.flatMap(({ from, node }) => [from, node]), run.steps[firstStep(run)]?.node],
    [run],
  );
  const cards = (nodes: readonly string[]): VNode => (
    <div class="nodes">
      {nodes.map((node) => (
        <NodeCard
          key={node}
          run={run}
          node={node}
          values={now.get(node) ?? EMPTY}
          before={before.get(node) ?? EMPTY}
          atUs={cursor.atUs}
          writers={{
            run,
            onChange,
            changes: run.isDown(node, cursor.atUs) ? [] : lastChanges(run, node, cursor),
          }}
          isActive={node === active}
          isDown={run.isDown(node, cursor.atUs)}
        >
          <Messages run={run} cursor={cursor} onPick={onPick} node={node} />
        </NodeCard>
      ))}
    </div>
  );
  return (
    <section aria-labelledby="states">
      <h2 id="states">
        {say('What each node holds')} <span class="soft">{say('at {1}', formatTime(cursor.atUs, 10))}</span>
      </h2>
      {cards(near.toSorted((a, b) => involved.lastIndexOf(b) - involved.lastIndexOf(a)))}
      {others.length > 0 && (
        <details>
          <summary>{say('{1} other nodes', others.length)}</summary>
          {cards(others)}
        </details>
      )}
    </section>
  );
}

/** If there are at most this many nodes, all of them are shown. */
const FEW_NODES = 7;

/** With many nodes, shows only the active one and those involved in the failure. The rest are collapsed. */
function nodesByInterest(
  { view: { nodes, why } }: Run,
  active: string | undefined,
): { readonly near: readonly string[]; readonly others: readonly string[] } {
  if (nodes.length <= FEW_NODES || why.length === 0) return { near: nodes, others: [] };
  const wanted = new Set([active, ...why.flatMap(({ from, node }) => [from, node])]);
  return {
    near: nodes.filter((node) => wanted.has(node)),
    others: nodes.filter((node) => !wanted.has(node)),
  };
}

/** The last messages that a node has received. A click moves the cursor there. */
function Messages({ run, cursor, onPick, node }: Props & { readonly node: string }): VNode | null {
  const first = Math.max(0, cursor.step - MAX_STEPS_BACK);
  const received = run.steps
    .slice(first, cursor.step + 1)
    .flatMap((step, i) =>
      step.node === node && step.opener.kind === 'deliver' ? [{ step, at: first + i }] : [],
    )
    .slice(-MAX_MESSAGES);
  if (received.length === 0) return null;
  return (
    <>
      <h4>{say('Latest messages on this page')}</h4>
      <ul>
        {received.map(({ step, at }) => (
          <li key={at}>
            <button type="button" class="link" title={visibleText(titleOf(step))} onClick={() => onPick(at)}>
              {formatTime(step.opener.atUs, 1_000)} {visibleText(senderFirst(step))}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

function senderFirst(step: WorkItem): string {
  const message = messageOf(step);
  return message === undefined ? titleOf(step) : `${message.from}: ${formatMessage(message)}`;
}

const EMPTY: NodeValues = new Map();

interface CardProps {
  readonly run: Run;
  readonly node: string;
  readonly values: NodeValues;
  readonly before: NodeValues;
  readonly atUs: number;
  readonly writers: Writers;
  readonly isActive: boolean;
  readonly isDown: boolean;
  readonly children: VNode;
}

function NodeCard({
  run,
  node,
  values,
  before,
  atUs,
  writers,
  isActive,
  isDown,
  children,
}: CardProps): VNode {
  const groups = groupsOf(values, before);
  const role = values.entries().find(([name]) => isRoleState(name))?.[1];
  const isRival = run.rivals
    .entries()
    .some(([{ lane, text }, sinceUs]) => lane === run.lane(node) && text === role && sinceUs <= atUs);
  const dark = matchMedia('(prefers-color-scheme: dark)').matches;
  return (
    <article class={isActive ? 'node active' : 'node'}>
      <h3>
        {visibleText(node)}
        {isDown && <span class="role down">{say('down')}</span>}
        {role !== undefined && (
          <span class="role" style={{ background: roleColour(run.role(role), dark, isRival) }}>
            {visibleText(say(role))}
          </span>
        )}
      </h3>
      {[...groups].map(([group, names]) => (
        <Group
          key={group}
          group={group}
          names={names}
          values={values}
          before={before}
          atUs={atUs}
          writers={writers}
        />
      ))}
      <Changes writers={writers} atUs={atUs} />
      {groups.size + writers.changes.length === 0 && <p class="soft">{say('No state to show')}</p>}
      {children}
    </article>
  );
}

/** Groups the names of a node's values, including those that the last step removed. */
function groupsOf(values: NodeValues, before: NodeValues): Map<string, string[]> {
  const names = new Set([...values.keys(), ...before.keys()])
    .values()
    .filter((name) => !isRoleState(name) && name !== 'machine/down' && name !== RECEIVED);
  const groups = Map.groupBy(names, (name) => name.slice(0, Math.max(0, name.indexOf('/'))));
  const rank = (group: string): number => LAST.indexOf(group);
  return new Map([...groups].sort(([a], [b]) => rank(a) - rank(b)));
}

interface GroupProps extends Pick<CardProps, 'values' | 'before' | 'atUs' | 'writers'> {
  readonly group: string;
  readonly names: readonly string[];
}

function Group({ group, names, values, before, atUs, writers }: GroupProps): VNode {
  const sorted = [...names].sort(byNumber);
  const [showsAll, setShowsAll] = useState(false);
  const hidden = showsAll || group === 'fields' ? 0 : Math.max(0, sorted.length - MAX_VALUES);
  const title = TITLES[group];
  return (
    <>
      {title !== undefined && <h4>{say(title)}</h4>}
      {hidden > 0 && (
        <button type="button" class="link" onClick={() => setShowsAll(true)}>
          {say('Show {1} more', hidden)}
        </button>
      )}
      <dl>
        {sorted.slice(hidden).map((name) => (
          <Value
            key={name}
            name={name}
            now={values.get(name)}
            before={before.get(name)}
            atUs={atUs}
            values={values}
            writers={writers}
          />
        ))}
      </dl>
    </>
  );
}

interface ValueProps extends Pick<CardProps, 'writers'> {
  readonly name: string;
  readonly now: string | undefined;
  readonly before: string | undefined;
  readonly atUs: number;
  readonly values: NodeValues;
}

function Value({ name, now, before, atUs, values, writers }: ValueProps): VNode {
  const [group = '', ...rest] = name.split('/');
  const shown = (value: string): string =>
    group === 'timers' ? describeTimer(Number(value), atUs) : visibleText(say(value));
  const hasChanged = now !== before;
  const isCommitted = group === 'log' && Number(rest[0]) <= Number(values.get('raft/commitIndex') ?? 0);
  return (
    <div class={hasChanged ? 'changed' : undefined}>
      <dt>
        {group === 'timers' || group === 'writing' || group === 'operations'
          ? ''
          : visibleText(say(rest.length === 1 && rest[0] === '' ? '""' : rest.join('/')))}
      </dt>
      <dd>
        {isCommitted && <span class="good">{say('committed ')}</span>}
        {now !== undefined && <LongText text={shown(now)} />}
        {now === undefined && (
          <del>
            <LongText text={shown(before ?? '')} />
          </del>
        )}
        {now !== undefined && hasChanged && before !== undefined && (
          <span class="soft">
            <LongText text={say(' (was {1})', shown(before))} />
          </span>
        )}
      </dd>
      {group !== 'disk' && <Writer writers={writers} name={rest.join('/')} value={now} />}
    </div>
  );
}

function describeTimer(dueUs: number, atUs: number): string {
  const left = dueUs - atUs;
  return left < 0
    ? say('was due at {1}', formatTime(dueUs, 1_000))
    : say('fires in {1}', formatTime(left, 1_000));
}
