import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseBug } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';

/** The main safety properties of the logs and the stores. */
const SAFETY = new Set([
  'state machine safety',
  'leader completeness',
  'election safety',
  'linearizability',
  'exactly once',
  'atomicity',
  'durability',
  'no resurrection',
]);

/** A bug of a lab's catalogue that can break safety. */
export interface SafetyBug {
  /** Such as `raft/figure-8-commit`. */
  readonly id: string;
  readonly file: string;
  /** Faults may be tuned only on one half. The other half shows how they do on a bug that they weren't made for. */
  readonly half: 'tuning' | 'held-out';
}

/**
 * Lists a lab's safety bugs, except those in a lower layer. A bug's name decides its half, so the same mistake is in
 * the same half in every lab.
 */
export function safetyBugs(lab: LabInfo): SafetyBug[] {
  const names = readdirSync(join(lab.folder, 'bugs')).filter((name) => name.endsWith('.json'));
  return names.sort().flatMap((name) => {
    const file = join(lab.folder, 'bugs', name);
    const { id, breaks, layer } = parseBug(readFileSync(file, 'utf8'), name);
    const half = createHash('sha256').update(id).digest().readUInt8() % 2 === 0 ? 'tuning' : 'held-out';
    return layer === undefined && breaks.some((property) => SAFETY.has(property))
      ? [{ id: `${lab.id}/${id}`, file, half }]
      : [];
  });
}
