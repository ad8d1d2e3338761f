import { visibleText, type LineChange } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Cursor } from './cursor.ts';
import { formatTime } from './drawing.ts';
import { LongText } from './long-text.tsx';
import type { Run } from './run.ts';
import { say } from './words.ts';

/** How many changes are shown before the list is expanded. */
const MAX_SHOWN = 6;

/** What a node's code has set. */
export interface Writers {
  readonly run: Run;
  /** The last change of each name, latest first. */
  readonly changes: readonly LineChange[];
  /** Goes to a change's step and line. */
  readonly onChange: (change: LineChange) => void;
}

/** Returns the last change of each name since the node booted, latest first. A whole value replaces its parts. */
export function lastChanges({ view, steps }: Run, node: string, cursor: Cursor): LineChange[] {
  // Several nodes can take a step at one instant, and this node's turn may come after the cursor.
  const sequence = steps[cursor.step]?.events.at(-1)?.sequence ?? 0;
  const isAhead =
    steps[cursor.step]?.node !== node &&
    (steps.some((one, i) => i > cursor.step && one.node === node && one.opener.atUs === cursor.atUs) ||
      view.states.some(([event, time, where]) => event > sequence && where === node && time === cursor.atUs));
  const atUs = cursor.atUs - Number(isAhead);
  const crash = view.trace.findLast((one) => one.kind === 'crash' && one.node === node && one.atUs <= atUs);
  const seen = new Set<string>();
  const isReplaced = (name: string): boolean =>
    [...name.matchAll(/[.[]/g)].some(({ index }) => seen.has(name.slice(0, index)));
  return (view.lines?.changes ?? [])
    .filter(([time, where]) => where === node && time <= atUs && time >= (crash?.atUs ?? 0))
    .reverse()
    .filter(([, , , name]) => !isReplaced(name) && seen.size < seen.add(name).size);
}

/** Finds the step that made a change. A saved page has only some steps. */
export function stepOfChange({ steps }: Run, [atUs, node]: LineChange): number | undefined {
  const step = steps.findIndex((one) => one.node === node && one.opener.atUs === atUs);
  return step < 0 ? undefined : step;
}

/** Links a value of a node's card to its writer, if the code last set that name to that value. */
export function Writer({
  writers,
  name,
  value,
}: {
  readonly writers: Writers;
  readonly name: string;
  readonly value: string | undefined;
}): VNode | null {
  const change = writers.changes.find(([, , , own]) => own === name || own.endsWith(`.${name}`));
  if (change === undefined || ![value, `"${value}"`].includes(change[4] ?? undefined)) return null;
  const [atUs, , line] = change;
  const time = formatTime(atUs, 10);
  return (
    <button
      type="button"
      class="link writer"
      title={
        stepOfChange(writers.run, change) === undefined
          ? say('Set at {1}, in a step that this page leaves out', time)
          : say('Set at {1}', time)
      }
      onClick={() => writers.onChange(change)}
    >
      {visibleText(writers.run.lines.nameOf(line))}
    </button>
  );
}

/** Lists what a node's code has set, and highlights the changes at the cursor. */
export function Changes({ writers, atUs }: { readonly writers: Writers; readonly atUs: number }): VNode {
  const [showsAll, setShowsAll] = useState(false);
  const shown = writers.changes.filter(([time], i) => showsAll || i < MAX_SHOWN || time === atUs);
  const hidden = writers.changes.length - shown.length;
  return (
    <>
      {shown.length > 0 && <h4>{say('Latest changes by your code')}</h4>}
      <dl>
        {shown.map((change) => {
          const [time, , , name, value] = change;
          return (
            <div key={name} class={time === atUs ? 'changed' : undefined}>
              <dt>{value === null ? <del>{visibleText(name)}</del> : visibleText(name)}</dt>
              <dd>
                <LongText text={visibleText(value ?? '')} />
              </dd>
              <Writer writers={{ ...writers, changes: [change] }} name={name} value={value ?? undefined} />
            </div>
          );
        })}
      </dl>
      {hidden > 0 && (
        <button type="button" class="link" onClick={() => setShowsAll(true)}>
          {say('Show {1} more', hidden)}
        </button>
      )}
    </>
  );
}
