/**
 * What to change, by a pattern for the ids of tests and the name under which a run records the missed demand.
 *
 * Only a test with one narrow demand can tell what to change. Most finished solutions miss a limit in some other test,
 * such as a burst of commands, and lose nothing by that in any of MIT's labs.
 */
const ADVICE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'raft/A/(?:initial-election|leader-crash)$': {
    'leader stability':
      'A healthy leader was replaced. Send heartbeats as soon as a server wins, to all peers at once, and ' +
      'several times in each election timeout.',
  },
  'raft/(?:B/latency|E/prompt)$': {
    'ms per command':
      'Send an entry as soon as Start is called, and apply it as soon as it commits. The key/value lab ' +
      'needs that speed.',
  },
  'raft/(?:B/outdated-candidate|E/deaf-candidate|E/stale-leader)$': {
    'leader election':
      'An outdated server blocked the elections. Reset the election timer only when you grant a vote or ' +
      'hear from the current leader.',
  },
  'mapreduce/': {
    'Done() never true': 'Make Done return true once the last reduce task has finished.',
    'Done() too early': 'Make Done return true only when all output files are complete.',
    'early exit': 'Keep the coordinator and the workers running until all output files are complete.',
    "workers don't exit": "Make a worker exit when the job is done, or when it can't reach the coordinator.",
    'a process failed': 'The coordinator crashed after the output was complete. Make it exit normally.',
    'repeated work': 'Hand out a task again only after its worker has had ten seconds.',
    'leftover file': "Give temporary files a name that doesn't start with mr-out, or they count as output.",
  },
  '(?:kv|shardkv)/': {
    'Get of a missing key': "Get returned OK for a key that doesn't exist. Return ErrNoKey, as kvsrv does.",
    'Put of a missing key':
      "Put returned ErrVersion for a key that doesn't exist. Return ErrNoKey, as kvsrv does.",
    'Put of another version':
      "Put returned ErrNoKey for a key that exists. If the versions don't match, return ErrVersion.",
    'ErrMaybe without a retry':
      'Put returned ErrMaybe after a single RPC. If the first RPC gets ErrVersion, return ErrVersion.',
  },
  '(?:raft|kv|shardkv)/': {
    'global state':
      'One machine changes a global variable that another uses. Each has a copy here, but go test shares it, ' +
      "and may fail. Keep a server's state in its own struct.",
  },
  'shardkv/A/minimal-transfers$': {
    configurations:
      'Move fewer shards in Join and Leave: let the groups that have the most keep the spare ones.',
  },
  'shardkv/B/challenge-deletion$': {
    'snapshot size': 'For the first challenge, delete a shard once its new owner has it.',
  },
  'shardkv/B/challenge-availability$': {
    progress:
      'For the second challenge, serve each shard as soon as you have it, without waiting for the others.',
  },
};

/** Says what to change after a run of this test has missed a demand, if the test can tell. */
export function adviceFor(test: string, demand: string): string | undefined {
  return Object.entries(ADVICE).find(
    ([tests, own]) => demand in own && new RegExp(`^${tests}`).test(test),
  )?.[1][demand];
}
