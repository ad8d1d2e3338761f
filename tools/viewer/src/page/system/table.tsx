import type { Row } from '@lockstep/simulator/picture';
import type { ComponentChildren, VNode } from 'preact';
import { say } from '../words.ts';
import { piecesOf, type Still } from './reel.ts';
import { classOf, sayOutage } from './shapes.tsx';

interface Props {
  readonly still: Still;
  /** Returns a row's buttons. `node` is set if the row belongs to a machine. */
  readonly buttonsOf?:
    | ((row: Row<string>, node: string | undefined, isDown: boolean) => ComponentChildren)
    | undefined;
}

/** The table beside a drawing: logs, attempts, versions and requests. */
export function Table({ still, buttonsOf }: Props): VNode {
  const machines = piecesOf(still, 'machine');
  const rows = piecesOf(still, 'row').sort((a, b) => (a.place ?? 0) - (b.place ?? 0));
  return (
    <section class="logs">
      {rows.map((row) => {
        const { id, title, note, tone = 'plain', chips, columns } = row;
        const machine = machines.find((one) => id === `row ${one.id}`);
        const isDown = machine?.outage === 'down';
        const remarks = [
          note !== undefined && !isDown && say(note),
          machine?.outage && sayOutage(machine.outage),
        ];
        const remark = remarks.filter(Boolean).join(', ');
        return (
          <div
            key={id}
            class={isDown ? 'tone-plain is-down' : `tone-${tone}`}
            role="group"
            aria-label={say(title)}
          >
            <h3 title={remark}>
              {say(title)} <span>{remark}</span>
            </h3>
            {buttonsOf && <p>{buttonsOf(row, machine?.id, isDown)}</p>}
            <ol class={columns === undefined ? '' : 'slots'} style={{ '--columns': columns }}>
              {chips.map((chip) => (
                <li
                  class={classOf(chip)}
                  title={chip.title && say(chip.title)}
                  aria-hidden={chip.look === 'empty'}
                >
                  {say(chip.text)}
                  {chip.sub !== undefined && <sub>{chip.sub}</sub>}
                </li>
              ))}
            </ol>
          </div>
        );
      })}
    </section>
  );
}
