import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import type { Clip } from '../../lesson/lesson.ts';

/** A smaller change isn't worth a mention. */
const NOISE = 0.1;

interface Props {
  /** The scenes so far. */
  readonly clips: readonly Clip[];
  /** The lesson's last scene. Its figures keep their places from the start, so that the picture never jumps. */
  readonly last: Clip | undefined;
}

/** What the runs have measured. Each figure has a bar for every scene, to show what a step gained or cost. */
export function Figures({ clips, last }: Props): VNode | null {
  if (last === undefined || last.figures.length === 0) return null;
  // A scene without a run of its own has measured nothing new.
  const measured = clips.filter(
    ({ figures, pace }, i) => pace.length > 1 || figures.length > (clips[i - 1]?.figures.length ?? 0),
  );
  return (
    <dl class="figures">
      {last.figures.map(({ id, title }) => {
        const values = measured.flatMap(({ figures }) => figures.find((one) => one.id === id)?.note ?? []);
        const [now, before] = [values.at(-1), values.at(-2)];
        const numbers = values.map((value) => Number.parseFloat(value));
        const [latest = 0, earlier = latest] = numbers.toReversed();
        const hasChanged = Math.abs(latest - earlier) > NOISE * earlier;
        return (
          <div data-id={id} class={now === undefined ? 'ahead' : ''}>
            <dt>{say(title)}</dt>
            <dd>
              <b>{now}</b>
              <span aria-hidden="true">
                {numbers.map((value) => (
                  <i style={{ height: `${(100 * value) / Math.max(1, ...numbers)}%` }} />
                ))}
              </span>
              <small>{hasChanged ? say('was {1}', before ?? '') : ''}</small>
            </dd>
          </div>
        );
      })}
    </dl>
  );
}
