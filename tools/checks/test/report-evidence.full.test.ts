import { engine } from '@lockstep/runs';
import { describeFailure } from '@lockstep/test-harness/trace';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { loadImplementation } from '../../cli/src/code/load.ts';
import { runRecorded } from '../../cli/src/failures/run-again.ts';
import { findLab } from '../../cli/src/labs/choose.ts';
import { readLessons, withMistake } from '../src/solutions/lessons.ts';

const labs = await engine.discoverLabs();

/** A mistake in a worked solution or a bug of the catalogue, the test that it fails, and what its report must say. */
type Case = [mistake: string, test: string, report: RegExp];

/** Returns the summary, the rows and the rule, one on each line. */
async function reportOn(id: string, [name, testId]: Case): Promise<string> {
  const lab = findLab(labs, id);
  const impl = mkdtempSync(join(tmpdir(), 'lockstep-mistake-'));
  onTestFinished(() => rmSync(impl, { recursive: true }));
  const [files] = readLessons(lab).lessons.flatMap((lesson) =>
    lesson.mistakes.filter(({ id: own }) => own === name).map((mistake) => withMistake(lesson, mistake)),
  );
  for (const [path, text] of Object.entries(files ?? {})) writeFileSync(join(impl, path), text);
  const source = files === undefined ? { patch: join(lab.folder, 'bugs', `${name}.json`) } : { impl };
  const loaded = await loadImplementation(labs, lab, source);
  const { verdict } = (await runRecorded(loaded, { test: `${id}/${testId}`, seed: '1' })) ?? {};
  if (verdict?.status !== 'fail') return 'passes';
  const { summary, rows, rule } = describeFailure({ verdict, seed: '1' });
  return [summary, ...rows.map(({ text }) => text), rule].join('\n');
}

/** The labs' tables have only a report's first sentence. These cases also check its evidence. */
const CASES: Readonly<Record<string, readonly Case[]>> = {
  dynamo: [
    [
      'sent-before-durable',
      'A/sent-is-durable',
      /^n1 stored v3 with the same dot[^]*sent v2 to a peer before/,
    ],
    ['loop-awaited', 'A/alone', /^n\d hasn't finished starting[^]*never got past it \(dynamo\.ts:\d+/],
  ],
  mapreduce: [
    [
      'files-named-after-task',
      'A/crash',
      /^Two attempts wrote to the same file "out-1\/tmp-1"[^]*append.*files\.ts:\d+/,
    ],
    [
      'split-starts-mid-line',
      'A/word-count',
      /only a part of line 26 of in\/0[^]*cut at byte 600\.\n.*at the input stage.*\nA whole line/,
    ],
    ['first-line-dropped', 'A/splits', /^No worker called map for line 9 of in\/1[^]*where its split starts/],
    ['no-heartbeats', 'A/job-count', /^n4 sent the coordinator nothing for a worker timeout/],
    ['restart-unnoticed', 'A/crash', /^The job is stuck after n3 began map 0, attempt 1[^]*n3 crashed/],
    ['gives-up-at-once', 'B/short-break', /^The task map 0 ran 2 times[^]*map.done went from 8 to 5/],
    ['ignores-reports', 'B/workers-apart', /^n\d keeps calling n1[^]*never arrived/],
    [
      'merges-in-default-order',
      'C/partition-and-order',
      /which is the wrong order[^]*has a compare function/,
    ],
    ['counters-lost-with-output', 'B/lost-after-fetch', /^The counter "records" is 17[^]*records went from/],
    ['old-timer-runs', 'A/silent-worker', /^The coordinator handed out map 0 again[^]*latest message/],
    ['only-first-input', 'A/many-splits', /No worker read any part of in.1/],
    ['one-reduce-task', 'A/many-outputs', /c answered n1's requestTask with \{kind: "exit"/],
    ['exits-when-idle', 'A/map-parallelism', /and got the reply \{kind: "wait"\}/],
  ],
  kv: [
    ['numbered-in-the-loop', 'A/lost-reply', /^c1's append #2 took effect twice\.[^]*changed \.sequence/],
    ['short-timeout', 'A/slow-link', /time out after 200[^]*although the server was reachable/],
  ],
  shardkv: [
    ['shared-groups', 'A/one-server', /^Configuration 1 changed after n1 had first returned it/],
    ['random-ties', 'A/same-on-all-servers', /^n\d's configuration 4 doesn't follow .* of another server/],
    ['random-ties', 'A/historical', /^n\d and n\d returned different contents/],
    ['shard-without-sessions', 'B/retries', /Group 2 applied index \d+: shard 0, with[^]*that data has/],
    ['new-number-after-rejection', 'B/retries', /^c1's append #5 took effect twice[^]*changed \.id/],
    ['no-log', 'A/restart', /n1 hadn't stored it/],
    ['query-from-memory', 'A/deposed-leader', /^query[^]*must see every change/],
    ['incoming-created-empty', 'B/join-leave', /^Group 2 answered for shard/],
    ['first-outstanding-goes-back', 'A/late-copies', /, a copy of index \d/],
    ['serves-everything', 'B/rejection', /^g1. served "k\d+" for group 1, although configuration 1/],
    ['configuration-applied-again', 'B/late-configuration', /has configuration 2 again/],
    ['outgoing-not-saved', 'B/missed-handover', /g1a restarted with a snapshot .*outgoing: \{\}/],
    ['snapshot-merged', 'B/lagging-server', /snapshot for index \d+, compared with g1.'s/],
  ],
  raft: [
    ['old-timer-runs', 'A/initial-election', /^n\d started an election only[^]*restarts the election timer/],
    ['peers-in-turn', 'A/leader-crash', /^n\d started a new term[^]*only once its call to n1 had failed/],
    ['voter-keeps-term', '0/three-servers', /^A connected majority elected no leader[^]*voteGranted: false/],
    ['own-vote-not-recorded', 'A/two-candidates', /voted for both[^]*vote for itself/],
    ['command-shared', 'B/lone-leader', /had changed since start[^]*Keep your own copy/],
    ['applied-at-once', 'B/basic-agree', /only after a majority has stored it/],
  ],
  'primary-backup': [
    [
      'early-entries-dropped',
      'A/reordered',
      /^The guest on n2 never got the packet[^]*got a later request first/,
    ],
    ['acknowledged-past-a-gap', 'A/unreliable', /No request that reached n2 contained/],
    ['machine-not-stopped', 'A/busy-guest', /still running without it/],
    ['count-read-after-inject', 'A/inputs', /n2 kept calling machine\.run.*backup\.ts/],
    ['loop-not-woken', 'A/busy-guest', /although its guest isn't running/],
    ['one-packet-received', 'A/busy-guest', /hasn't taken that packet/],
    ['old-timer-in-the-inbox', 'A/timer', /for 2 ms[^]*for 100 ms[^]*latest timer/],
    ['backup-sends', 'A/inputs', /Only the primary talks to clients/],
    [
      'acknowledges-while-claiming',
      'B/late-log',
      /and got the reply \{next[^]*replays that before going live/,
    ],
    ['held-outputs-forgotten', 'C/held-outputs', /n1 won epoch 2[^]*never called network.send for number 1/],
    ['reads-not-reissued', 'C/reads-pending', /disk read 5[^]*n2 never called storage.execute for number 5/],
  ],
};

describe.each(Object.entries(CASES))('the report on a mistake in %s', (id, cases) => {
  for (const one of cases)
    test(`goes back to its cause: ${one[0]}`, async () => {
      expect(await reportOn(id, one)).toMatch(one[2]);
    });
});
