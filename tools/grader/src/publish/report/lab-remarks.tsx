import { msg } from '@lockstep/sentences';
import {
  ADVICE_TITLE,
  describeAdvice,
  describeRace,
  describeRaceCheck,
  describeSkipped,
  usefulAdvice,
} from '@lockstep/runs';
import { visibleText } from '@lockstep/test-harness/trace';
import type { VNode } from 'preact';
import type { LabResult } from '../../formats/results.ts';
import { translate } from './language.ts';

/** The facts about a submission in another language besides its tests. */
export function LabRemarks({ result }: { readonly result: LabResult }): VNode {
  const { dialect, warnings = [], skippedTests = [], raceCheck } = result;
  const advice = usefulAdvice(result.advice);
  return (
    <>
      {warnings.map((warning) => (
        <div class="failure odd">
          <p>{visibleText(translate(warning))}</p>
        </div>
      ))}
      {raceCheck !== undefined && <p>{visibleText(translate(describeRaceCheck(raceCheck)))}</p>}
      {raceCheck?.races.map((race) => (
        <div class="failure odd">
          {describeRace(race, translate)
            .split('\n')
            .map((line) => (
              <p>{visibleText(line)}</p>
            ))}
        </div>
      ))}
      {advice.length > 0 && (
        <>
          <p>{translate(ADVICE_TITLE)}</p>
          <ul>
            {advice.map((one) => (
              <li>{describeAdvice(one, translate)}</li>
            ))}
          </ul>
        </>
      )}
      {dialect !== undefined && (
        <p class="soft">
          {translate(
            msg`Written in Go, for MIT's interface of ${dialect.edition}. The compiler was ${dialect.compiler}.`,
          )}
        </p>
      )}
      {describeSkipped(skippedTests).map((line) => (
        <p class="soft">{translate(line)}</p>
      ))}
    </>
  );
}
