import type { Engine } from '@lockstep/runs';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sandboxLayers, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import * as z from 'zod';
import { digest } from './store.ts';

/** Two machines must agree on these properties to produce identical runs. */
export const identitySchema = z.strictObject({
  /** Lockstep's version, plus a hash of the programs that execute runs. */
  lockstep: z.string(),
  nodeMajor: z.int(),
  processor: z.string(),
  /** True if the operating system limits a run's memory and stack. This affects how runaway code fails. */
  hasLimits: z.boolean(),
});

/** See {@link identitySchema}. */
export type Identity = z.infer<typeof identitySchema>;

/** The identity of this machine. */
export async function localIdentity(engine: Engine, labs: readonly LabInfo[]): Promise<Identity> {
  const programs = await Promise.all(
    labs.map(async (lab) => `${lab.id} ${await engine.runIdentity(lab, [])}`),
  );
  const { version } = JSON.parse(readFileSync(join(REPO_ROOT, 'package.json'), 'utf8')) as {
    version: string;
  };
  return {
    lockstep: `${version}-${digest(programs.sort().join('\n')).slice(0, 8)}`,
    nodeMajor: Number(process.versions.node.split('.')[0]),
    processor: process.arch,
    hasLimits: sandboxLayers().includes('limits'),
  };
}

/** The name of the queue for machines with this identity. Other machines never see its jobs. */
export function queueOf({ lockstep, nodeMajor, processor, hasLimits }: Identity): string {
  return `runs-${digest(JSON.stringify([lockstep, nodeMajor, processor, hasLimits])).slice(0, 16)}`;
}

/** Describes how two machines differ, or returns `undefined` if they are compatible. */
export function differenceOf(one: Identity, other: Identity): string | undefined {
  const wordsFor = ({ lockstep, nodeMajor, processor, hasLimits }: Identity): string[] => [
    `Lockstep ${lockstep}`,
    `Node ${nodeMajor}`,
    `processor ${processor}`,
    `${hasLimits ? 'with' : 'without'} prlimit`,
  ];
  const others = wordsFor(other);
  const parts = wordsFor(one).flatMap((words, i) =>
    words === others[i] ? [] : [`${words}, not ${others[i] ?? ''}`],
  );
  return parts.length === 0 ? undefined : parts.join('; ');
}
