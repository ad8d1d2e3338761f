import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { LostDisks } from '../src/lost-disks.ts';
import type { LostDisksOptions, ServerStatus } from '../src/lost-disks.ts';
import type { Settings } from '../src/messages.ts';

const data = mkdtempSync(join(tmpdir(), 'lockstep-lost-'));
afterAll(() => rmSync(data, { recursive: true, force: true }));

test('an empty disk is used only after all other servers have applied a command from a later term', () => {
  const group = { name: 'the store', servers: ['n1', 'n2', 'n3'] };
  const statuses = new Map<string, ServerStatus>();
  const done: string[] = [];
  const note = (what: string) => (about: string | Settings) =>
    void done.push(`${what} ${typeof about === 'string' ? about : about.id}`);
  const folder = mkdtempSync(join(data, 'unit-'));
  writeFileSync(join(folder, 'disks-made'), 'n2');
  const options: LostDisksOptions = {
    data: folder,
    groups: [group],
    isSpread: false,
    statusOf: (id) => statuses.get(id),
    start: note('start'),
    kill: note('kill'),
    lost: note('lost'),
  };
  const lostDisks = new LostDisks(options);
  const n2 = {
    role: 'server',
    id: 'n2',
    folder: join(folder, 'n2'),
    place: { group },
  } as unknown as Settings;
  const tell = (id: string, term: number, appliedTerm: number, isLeader = false): void => {
    statuses.set(id, { kind: 'status', term, appliedTerm, isLeader });
    lostDisks.heardOf(id);
  };

  expect(lostDisks.holdsBack(n2)).toBe(true);
  tell('n3', 4, 3);
  expect(done).toEqual(['lost n2']);
  tell('n1', 3, 3, true);
  expect(done.splice(0)).toEqual(['lost n2', 'kill n1']);
  tell('n1', 5, 5, true);
  tell('n3', 5, 4);
  expect(done).toEqual([]);
  tell('n3', 5, 5);
  expect(done).toEqual(['start n2']);
  expect(lostDisks.holdsBack(n2)).toBe(false);

  const spread = new LostDisks({ ...options, isSpread: true });
  expect(() => spread.holdsBack(n2)).toThrow('take a backup from another node');
});
