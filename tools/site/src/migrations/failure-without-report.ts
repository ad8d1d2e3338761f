import type { FailureView, WordedFailure } from '@lockstep/viewer/run-view';
import type { Result, Results } from '../page/lab/scores.ts';

type BareFailure = Pick<FailureView, 'headline' | 'message' | 'phrase'>;

/** The first releases saved only a failure's message. It becomes the summary of a report without evidence. */
export function withReports(saved: Results): Results {
  return Object.fromEntries(
    Object.entries(saved).map(([test, result]) => [test, result && withReport(result)]),
  );
}

function withReport(result: Result): Result {
  const failure = result.failure as BareFailure | Result['failure'];
  if (failure === undefined || 'report' in failure) return result;
  return { ...result, failure: { ...failure, ...wordsOf(failure) } };
}

function wordsOf({ headline, message, phrase }: BareFailure): WordedFailure {
  return {
    report: {
      name: headline,
      summary: message,
      rows: [],
      rule: undefined,
      stack: undefined,
      isComplete: false,
    },
    reported: { verdict: { kind: 'violation', property: headline, message, phrase } },
  };
}
