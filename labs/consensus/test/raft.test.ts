import { buildReference, discoverLabs, runJob } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';

const OWN = [
  'A/rivals',
  'A/late-promise',
  'B/stored-promise',
  'B/kept-promise',
  'B/restarts',
  'B/takeover',
  'B/overruled',
  'B/repeated',
  'B/late-takeover',
  'B/order',
  'B/adopted',
  'B/only-missing',
  'C/adopted-copy',
  'A/deposed',
  'B/rejected',
  'B/old-promises',
  'B/split-vote',
  'B/slow-boot',
  'B/leads-again',
  'B/old-requests',
  'C/kept-ballot',
  'C/busy-follower',
  'C/stalled-write',
  'C/former-leader',
  'C/cut-takeover',
  'D/old-snapshot',
  'D/torn-snapshot',
  'D/newest-snapshot',
  'D/slow-snapshot-boot',
  'E/costs',
];

// All others are tests of Raft's own suite; its reference is tried on them there.
test('Raft passes the tests that only this suite has', async () => {
  const labs = [...(await discoverLabs('raft')), ...(await discoverLabs('paxos'))];
  const [raft, paxos] = ['raft', 'paxos'].map((id) => labs.find((lab) => lab.id === id));
  if (raft === undefined || paxos === undefined) throw new Error('a lab is missing');
  const built = await buildReference(raft);
  if (!built.ok) throw new Error(String(built.message));
  const runs = OWN.map((id) => ({ test: `paxos/${id}`, seed: '1' }));
  const job = { lab: paxos, implementation: built.bundle, layers: {}, runs };
  const { rows } = await runJob(job, () => undefined);
  expect(rows.map(({ verdict }) => verdict)).toEqual(OWN.map(() => ({ status: 'pass' })));
});
