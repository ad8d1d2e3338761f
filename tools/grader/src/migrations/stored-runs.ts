/*
 * Up to 1.9.0, a file of stored runs was named after a hash that mixed Lockstep's programs with the student's code and
 * the teacher's suites. The frozen list lets us compute that name, unless the runs had hidden suites. Runs that we
 * can't find are repeated once.
 */
import type { Job } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import * as z from 'zod';
import { digest } from '../formats/digest.ts';
import { readLines } from '../run/stored/lines.ts';
import { storedRunSchema, type Runs, type StoredRun } from '../run/stored/run-cache.ts';
import { FROZEN_VERSIONS, frozenRunKeys } from './frozen-list.ts';

/** A failure is repeated, so its verdict needn't be in today's format. */
const oldLine = z.object({
  ...storedRunSchema.omit({ version: true, programs: true }).shape,
  verdict: z.object({ status: z.enum(['pass', 'fail']) }),
});

const FAILED = { status: 'fail', kind: 'crash', property: '', message: '', atMs: 0 } as const;

/** Returns the runs that 1.6.0 to 1.9.0 stored for a job's code, newest first. */
export function runsUpTo190(folder: string, job: Job, ownLayers: Readonly<Record<string, string>>): Runs[] {
  return FROZEN_VERSIONS.toReversed().flatMap((version) => {
    const salt = saltIn(version, job, ownLayers);
    if (salt === undefined) return [];
    const file = join(
      folder,
      `${job.lab.id}-${job.implementation.hash.slice(0, 12)}-${salt.slice(0, 12)}.ndjson`,
    );
    const lines = readLines(file, oldLine).map(({ verdict, ...line }): StoredRun => ({
      ...line,
      version,
      programs: salt,
      verdict: verdict.status === 'pass' ? { status: 'pass' } : FAILED,
    }));
    return lines.length === 0 ? [] : { salt, lines };
  });
}

function saltIn(version: string, job: Job, ownLayers: Readonly<Record<string, string>>): string | undefined {
  const { lab, implementation, layers, references = {} } = job;
  const keys = frozenRunKeys(lab.id, version);
  const inGo =
    lab.dialect && keys?.goIdentity && `${keys.goIdentity} ${lab.dialect.edition} ${lab.dialect.compiler}`;
  const identity = lab.dialect === undefined ? keys?.identity : inGo;
  const referenceOf = (id: string): string | undefined => frozenRunKeys(id, version)?.reference;
  const below = [
    ...Object.keys(layers).map((id) => [id, ownLayers[id] ?? referenceOf(id)]),
    ...Object.keys(references).map((id) => [id, referenceOf(id)]),
  ];
  return identity && digest(identity, implementation.hash, below);
}
