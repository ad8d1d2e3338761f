/** What to change if a test records that one of its demands was missed. */
interface Advice {
  /** Matches the ids of the tests. */
  readonly tests: RegExp;
  /** The name under which the run records the demand. */
  readonly missed: string;
  readonly sentence: string;
}

/**
 * Only a test with one narrow demand can tell what to change. Most finished solutions miss a limit in some other test,
 * such as a burst of commands, and lose nothing by that in any of MIT's labs.
 */
const ADVICE: readonly Advice[] = [
  {
    tests: /^raft\/A\/(?:initial-election|leader-crash)$/,
    missed: 'leader stability',
    sentence:
      'A healthy leader was replaced. Send heartbeats as soon as a server wins, to all peers at once, and ' +
      'several times in each election timeout.',
  },
  {
    tests: /^raft\/(?:B\/latency|E\/prompt)$/,
    missed: 'ms for each command',
    sentence:
      'Send an entry as soon as Start is called, and apply it as soon as it commits. The key/value lab ' +
      'needs that speed.',
  },
  {
    tests: /^raft\/(?:B\/outdated-candidate|E\/deaf-candidate|E\/stale-leader)$/,
    missed: 'leader election',
    sentence:
      'An outdated server blocked the elections. Reset the election timer only when you grant a vote or ' +
      'hear from the current leader.',
  },
  {
    tests: /^mapreduce\//,
    missed: 'Done() never true',
    sentence: 'Make Done return true once the last reduce task has finished.',
  },
  {
    tests: /^mapreduce\//,
    missed: 'Done() too early',
    sentence: 'Make Done return true only when all output files are complete.',
  },
  {
    tests: /^mapreduce\//,
    missed: 'early exit',
    sentence: 'Keep the coordinator and the workers running until all output files are complete.',
  },
  {
    tests: /^mapreduce\//,
    missed: "workers don't exit",
    sentence: "Make a worker exit when the job is done, or when it can't reach the coordinator.",
  },
  {
    tests: /^mapreduce\//,
    missed: 'a process failed',
    sentence: 'The coordinator crashed after the output was complete. Make it exit normally.',
  },
  {
    tests: /^mapreduce\//,
    missed: 'repeated work',
    sentence: 'Hand out a task again only after its worker has had ten seconds.',
  },
  {
    tests: /^mapreduce\//,
    missed: 'leftover file',
    sentence: "Give temporary files a name that doesn't start with mr-out, or they count as output.",
  },
  {
    tests: /^shardkv\/A\/minimal-transfers$/,
    missed: 'configurations',
    sentence: 'Move fewer shards in Join and Leave: let the groups that have the most keep the spare ones.',
  },
  {
    tests: /^shardkv\/B\/challenge-deletion$/,
    missed: 'snapshot size',
    sentence: 'For the first challenge, delete a shard once its new owner has it.',
  },
  {
    tests: /^shardkv\/B\/challenge-availability$/,
    missed: 'progress',
    sentence:
      'For the second challenge, serve each shard as soon as you have it, without waiting for the others.',
  },
];

/** Says what to change after a run of this test has missed a demand, if the test can tell. */
export function adviceFor(test: string, demand: string): string | undefined {
  return ADVICE.find(({ tests, missed }) => missed === demand && tests.test(test))?.sentence;
}
