import type { Row } from '@lockstep/simulator/picture';
import type { ComponentChildren, VNode } from 'preact';
import { say } from '../words.ts';
import { piecesOf, type FilmFrame } from './film-index.ts';
import { classOf, formatOutage } from './shapes.tsx';

interface Props {
  readonly frame: FilmFrame;
  /** Returns a row's buttons. `node` is set if the row belongs to a machine. */
  readonly buttonsOf?:
    | ((row: Row<string>, node: string | undefined, isDown: boolean) => ComponentChildren)
    | undefined;
}

/** The table beside a drawing: logs and buttons. What the drawing shows already is there only for screen readers. */
export function Table({ frame, buttonsOf }: Props): VNode {
  const machines = piecesOf(frame, 'machine');
  const rows = piecesOf(frame, 'row').sort((a, b) => (a.place ?? 0) - (b.place ?? 0));
  const isUnseen = ({ id, isInPicture, offers = [] }: Row<string>): boolean =>
    isInPicture === true &&
    (buttonsOf === undefined || (offers.length === 0 && !machines.some((one) => id === `row ${one.id}`)));
  return (
    <section class={rows.every(isUnseen) ? 'logs unseen' : 'logs'}>
      {rows.map((row) => {
        const { id, title, note, tone = 'plain', chips, columns } = row;
        const repeated = row.isInPicture === true ? 'unseen' : '';
        const machine = machines.find((one) => id === `row ${one.id}`);
        const isDown = machine?.outage === 'down';
        const remarks = [
          note !== undefined && !isDown && say(note),
          machine?.outage && formatOutage(machine.outage),
        ];
        const remark = remarks.filter(Boolean).join(', ');
        return (
          <div
            key={id}
            class={`${isDown ? 'tone-plain is-down' : `tone-${tone}`} ${isUnseen(row) ? 'unseen' : ''}`}
            data-id={id}
            role="group"
            aria-label={say(title)}
          >
            <h3 title={remark}>
              {say(title)} <span class={repeated}>{remark}</span>
            </h3>
            {buttonsOf && <p>{buttonsOf(row, machine?.id, isDown)}</p>}
            <ol class={repeated || (columns === undefined ? '' : 'slots')} style={{ '--columns': columns }}>
              {chips.map((chip) => (
                <li
                  class={classOf(chip)}
                  title={chip.title && say(chip.title)}
                  aria-hidden={chip.look === 'empty'}
                >
                  <span style={{ '--digits': chip.sub?.length }}>{say(chip.text)}</span>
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
