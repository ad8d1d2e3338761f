import { violations } from '@lockstep/test-harness/suite';

const ENGLISH = {
  'not implemented/package': 'There is no package rsm with MakeRSM, RSM, StateMachine and Op',
  'contract/request': '{node} called DoOp with a value of type {type}. Pass it the request that Submit got.',
  'contract/result':
    'Submit(Inc) on {node} returned OK and a value of type {type}. Return the result of DoOp.',
  'contract/snapshot': "{node} called Restore with {bytes} bytes that Snapshot() didn't return",
  'progress/gave up': [
    'All calls of Submit on {node} gave up within {ms} ms, while it was still cut off. ',
    "MIT's test expects them to wait until the server sees a new term.",
  ],
  'commitment needs a majority/DoOp':
    '{node} executed a Dec, which was submitted only to a leader without a majority',
  'commitment needs a majority/Submit': [
    'Submit(Dec) on {node} returned OK, although that request never reached a majority. ',
    'Return OK only if the applied entry is the one that this call has started.',
  ],
  'exactly once/counter': "{node}'s counter reached {counter}, but the number of submitted Incs is {incs}",
  'wrong result/repeated': 'Submit(Inc) on {node} returned {counter}, which is the result of another Inc',
  'progress/Submit': "Submit(Inc) on {node} hasn't returned for {seconds} s",
  'progress/MakeRSM': "MakeRSM on {node} hasn't returned for {seconds} s",
  'progress/rejected': 'No server has returned OK from Submit(Inc) for {seconds} s',
  'progress/healed': [
    '{calls} calls of Submit on {node} were still waiting {seconds} s after the partition had healed. ',
    'They must all return once the server sees a new term, even if no entry is applied at their index.',
  ],
  'progress/counter': [
    "{node}'s counter is still {counter} instead of {expected} after {seconds} s. ",
    'Every server must call DoOp for each committed request, even if no Submit waits for it.',
  ],
  'progress/new term': [
    "Submit(Inc) on {node} hasn't returned for {seconds} s, although that server has seen a new term. ",
    'It must then return, even if no further entry is applied.',
  ],
  'progress/missed': [
    '{node} executed the Inc, but Submit missed its result. Raft can apply an entry as soon as Start returns. ',
    'Check that Submit is ready for the result by then.',
  ],
  retried: '{node} was still the leader, so that Inc may take effect, and so may its retry',
  submitted: '{node}: Submit({request}) returned {result}',
  executed: '{node}: DoOp({request}) left the counter at {counter}',
  restored: '{node}: Restore set the counter to {counter}',
} as const;

/** The sentences for failures of `rsm`. */
export const RSM = violations('go-rsm', ENGLISH, { 'wrong result': { headline: 'wrong result' } });

export const { broken, say } = RSM;
