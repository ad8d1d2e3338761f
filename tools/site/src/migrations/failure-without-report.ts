import type { FailureView, LocalizedFailure } from '@lockstep/viewer/run-view';

type BareFailure = Pick<FailureView, 'headline' | 'message' | 'phrase'>;

/** A failure as any earlier site saved it. */
export type OldFailure = BareFailure | LocalizedFailure;

/** The first releases saved only a failure's message. It becomes the summary of a report without evidence. */
export function withReport(failure: OldFailure): LocalizedFailure {
  return 'report' in failure ? failure : { ...failure, ...wordsOf(failure) };
}

function wordsOf({ headline, message, phrase }: BareFailure): LocalizedFailure {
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
