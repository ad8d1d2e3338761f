import assert from 'node:assert';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, vi } from 'vitest';
import { SimulationFailure } from '../src/index.ts';

/** Gives each test of a file its own folder for pages, and its own seeds. */
export function isolateTests(): void {
  const home = process.cwd();
  beforeEach(() => {
    process.chdir(mkdtempSync(join(tmpdir(), 'simulate-')));
    vi.stubEnv('LOCKSTEP_SEED', '').stubEnv('LOCKSTEP_SEEDS', '');
  });
  afterEach(() => {
    process.chdir(home);
    vi.unstubAllEnvs();
  });
}

/** Waits for a simulation that must fail. */
export async function failureOf(running: Promise<unknown>): Promise<SimulationFailure> {
  const error = await running.catch((thrown: unknown) => thrown);
  assert(error instanceof SimulationFailure, String(error));
  return error;
}
