import type { Profile, ProfileRow } from '@lockstep/simulator/failure';
import { formatMs } from '@lockstep/simulator/text';
import type { VNode } from 'preact';
import { say } from './words.ts';

/** Lets the user mark one row of a profile. */
export interface RowSelection {
  readonly row: ProfileRow | undefined;
  readonly onMark: (row: ProfileRow | undefined) => void;
}

interface Props {
  readonly profile: Profile;
  readonly selection?: RowSelection | undefined;
}

/** Shows what used up a limit: as a table, and added up over time. */
export function ProfileView({ profile, selection }: Props): VNode {
  const { heads, rows } = profile;
  const names = rows.some(({ line }) => line > 0) ? 2 : 1;
  return (
    <div class={selection === undefined ? 'profile' : 'profile marks'}>
      <table>
        <thead>
          <tr>
            {heads.map((head, i) => (
              <th class={i < names ? undefined : 'figure'}>{head}</th>
            ))}
          </tr>
        </thead>
        {rows.map((row, i) => (
          <tbody {...clickable(selection, row, i)}>
            <tr>
              <td>
                {selection ? (
                  <button type="button" aria-pressed={selection.row === row}>
                    {row.cells[0]}
                  </button>
                ) : (
                  <span>{row.cells[0]}</span>
                )}
              </td>
              {row.cells.slice(1).map((cell, at) => (
                <td class={at + 1 < names ? undefined : 'figure'}>{cell}</td>
              ))}
            </tr>
            {row.note !== '' && (
              <tr>
                <td class="note" colSpan={heads.length}>
                  {row.note}
                </td>
              </tr>
            )}
          </tbody>
        ))}
      </table>
      <Chart profile={profile} selection={selection} />
    </div>
  );
}

/** Stacks the rows on top of each other, so that the upper edge is the total. */
function Chart({ profile: { rows, fromMs, toMs, limit }, selection }: Props): VNode {
  const sumsOf = (count: number): number[] =>
    rows[0]?.series.map((_, at) =>
      rows.slice(0, count).reduce((sum, { series }) => sum + (series[at] ?? 0), 0),
    ) ?? [];
  const top = 1.15 * Math.max(limit, ...sumsOf(rows.length), Number.MIN_VALUE);
  const yOf = (amount: number): number => 100 - (100 * amount) / top;
  const pointsOf = (count: number): string[] =>
    sumsOf(count).map((sum, at, { length }) => `${(100 * at) / (length - 1)},${yOf(sum)}`);
  return (
    <figure>
      <div>
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={say('The total over time')}
        >
          {rows.map((row, i) => (
            <polygon
              {...clickable(selection, row, i)}
              points={[...pointsOf(i + 1), ...pointsOf(i).reverse()].join(' ')}
            />
          ))}
        </svg>
        {limit > 0 && (
          <span class="limit" style={{ bottom: `${100 - yOf(limit)}%` }}>
            {say('limit')}
          </span>
        )}
      </div>
      <figcaption>
        <span>{formatMs(fromMs)}</span> <span>{formatMs(toMs)}</span>
      </figcaption>
    </figure>
  );
}

function clickable(
  selection: Props['selection'],
  row: ProfileRow,
  i: number,
): { class: string; onClick(): void } {
  const isMarked = selection?.row === row;
  return {
    class: `cost-${i}${isMarked ? ' marked' : ''}`,
    onClick: () => selection?.onMark(isMarked ? undefined : row),
  };
}
