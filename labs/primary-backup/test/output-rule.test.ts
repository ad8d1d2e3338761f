import type { Causality, Moment } from '@lockstep/test-harness/suite';
import { expect, test } from 'vitest';
import { outputRule } from '../judges/output-rule.ts';
import type { PrimaryBackupObservation } from '../src/seen.ts';

/** No server has heard anything of another. */
const unheard: Causality = {
  mark: (node) => ({ node, count: 1 }),
  bootOf: (node) => ({ node, count: 1 }),
  hasHeard: () => false,
  hasStored: () => false,
};

const of = { server: 'n2', boot: 3 } as const;
const won: PrimaryBackupObservation = { ...of, kind: 'won', text: '', epoch: 2 };
const hasBackup: PrimaryBackupObservation = { ...of, kind: 'has-backup', backups: ['n3'] };
/** A client's packet comes, the guest is given it and answers, and the answer leaves. */
const answered: readonly PrimaryBackupObservation[] = [
  { ...of, kind: 'delivered', packet: '07' },
  { kind: 'input', count: 1, input: { kind: 'packet', packet: new Uint8Array([7]) } },
  { kind: 'output-made', count: 2, number: 5, packet: '08' },
  { ...of, kind: 'sent', text: '', number: 5, packet: '08' },
];

test.for([
  { title: 'has just won an epoch', seen: [won, ...answered], violation: undefined },
  {
    title: 'has a backup again',
    seen: [won, hasBackup, ...answered],
    violation: 'n2 sent packet 5 before n3 had acknowledged the log up to that packet',
  },
  { title: 'has won the next epoch since', seen: [hasBackup, won, ...answered], violation: undefined },
])('a successor that $title holds its packets back as it must', ({ seen, violation }) => {
  const servers = ['n1', 'n2', 'n3'];
  const judge = outputRule({ servers, settings: { holdsOutputs: true }, causality: () => unheard });
  const moment: Moment = { node: 'n2', boot: 3, atMs: 1, sequence: 1 };
  const found = seen.map((one) => judge.observe(one, moment)).find((one) => one !== undefined);
  expect(found?.message.slice(0, violation?.length)).toBe(violation);
});
