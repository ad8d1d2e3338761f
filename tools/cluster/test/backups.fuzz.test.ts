import * as fc from 'fast-check';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { fuzz } from '../../../test-harness/test/fuzz.ts';
import { joinEntries } from '../src/backup/entries.ts';
import { readGroup } from '../src/backup/file.ts';
import { BACKUP_LIMITS } from '../src/backup/header.ts';
import { findParts, partFile } from '../src/backup/parts.ts';
import { checkRestored } from '../src/backup/restore.ts';
import { runningGroups } from '../src/groups/membership.ts';
import { checkBackup, ClusterRefused } from '../src/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-backups-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = partFile(folder, 1);

const samples = ['1.9.0/kv', '1.9.0/shardkv', '1.4.0/shardkv'].map((name) =>
  readFileSync(join(import.meta.dirname, `samples/${name}.backup`)),
);

/** Reads a backup as `run` and its servers do. Returns the entries, or the reason for a refusal. */
async function read(bytes: Uint8Array): Promise<Uint8Array[] | string> {
  writeFileSync(file, bytes);
  try {
    const parts = await findParts(folder);
    const { kind, membership } = parts.last ?? (await checkBackup(file)).header;
    if (membership !== undefined) runningGroups(membership);
    const { groups } = checkRestored(folder, parts, kind);
    return (await Promise.all(groups.map((group) => readGroup(file, group)))).flat();
  } catch (error) {
    if (error instanceof ClusterRefused) return error.message;
    throw error;
  }
}

/** Returns a file with the right checksum, so that the reader gets past that check. */
function sealed(header: string, data: Uint8Array): Buffer {
  const body = Buffer.concat([Buffer.from(`lockstep-backup/1\n${header}\n`), data]);
  return Buffer.concat([body, Buffer.from(`${createHash('sha256').update(body).digest('hex')}\n`)]);
}

function headerFor(bytes: number): string {
  return JSON.stringify({
    taken: '2026-01-01T00:00:00.000Z',
    kind: { system: 'shardkv', servers: ['c1'], code: { shardkv: 'reference' } },
    history: 'one',
    membership: { founded: 1, members: [1], highest: 1, changing: 1 },
    groups: [{ group: 'group 1', from: 0, index: 1, term: 1, bytes }],
  });
}

const splice = fc.record({ at: fc.nat(), removed: fc.nat(100), added: fc.uint8Array({ maxLength: 20 }) });

fuzz(
  'a backup with any changed bytes is refused',
  fc.tuple(fc.constantFrom(...samples), fc.array(splice, { maxLength: 3 })),
  async ([sample, splices]) => {
    let bytes: Buffer = sample;
    for (const { at, removed, added } of splices) {
      const start = at % (bytes.length + 1);
      bytes = Buffer.concat([bytes.subarray(0, start), added, bytes.subarray(start + removed)]);
    }
    expect(typeof (await read(bytes)) === 'string').toBe(!bytes.equals(sample));
  },
);

const FIELDS = [...headerFor(0).matchAll(/"(\w+)":/g)].map(([, name]) => name);

/** JSON texts, some of them too deep for `JSON.stringify`. */
const json = fc.oneof(
  fc.json(),
  fc.maxSafeInteger().map(String),
  fc.integer({ min: 1, max: 600_000 }).map((depth) => '['.repeat(depth) + ']'.repeat(depth)),
  fc.integer({ min: 1, max: 600_000 }).map((length) => `[${'0,'.repeat(length)}0]`),
);

fuzz(
  'any value in any field of the header is accepted or refused',
  fc.tuple(fc.constantFrom('', ...FIELDS), json),
  async ([field, value]) => {
    const entry = Uint8Array.of(7);
    const data = joinEntries([entry]);
    const marked = JSON.stringify(JSON.parse(headerFor(data.length)), (name, old: unknown) =>
      name === field ? '?' : old,
    );
    const result = await read(
      sealed(
        marked.replace('"?"', () => value),
        data,
      ),
    );
    if (typeof result === 'string') expect(result).toMatch(/is damaged|is missing/);
    else expect(result.map((bytes) => [...bytes])).toEqual([[7]]);
  },
  40,
);

fuzz(
  "a group's data is split without loss, or refused",
  fc.tuple(fc.array(fc.uint8Array()), fc.uint8Array({ maxLength: 6, max: 2 })),
  async ([entries, rest]) => {
    const data = Buffer.concat([joinEntries(entries), rest]);
    const result = await read(sealed(headerFor(data.length), data));
    if (typeof result !== 'string') expect(data.equals(joinEntries(result))).toBe(true);
    else expect(rest.length > 0 || entries.some(({ length }) => length === 0)).toBe(true);
  },
);

test.each(
  [
    [
      headerFor(BACKUP_LIMITS.groupBytes + 1),
      `groups.0.bytes is past the limit of ${BACKUP_LIMITS.groupBytes}`,
    ],
    [
      headerFor(0).replace('"highest":1', '"highest":1e9'),
      `highest is past the limit of ${BACKUP_LIMITS.groups}`,
    ],
    [headerFor(0).padEnd(BACKUP_LIMITS.headerBytes), `within ${BACKUP_LIMITS.headerBytes} bytes`],
    [headerFor(0).replace('shardkv', '../up'), 'kind.system is invalid'],
  ].map(([header = '', reason = '']) => ({ header, reason })),
)('a refusal says that $reason', async ({ header, reason }) => {
  expect(await read(sealed(header, new Uint8Array()))).toContain(reason);
});

test('a folder is no backup', () => expect(checkBackup(folder)).rejects.toThrow('not a regular file'));
