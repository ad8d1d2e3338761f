import { sandboxLayers, setSandboxMode } from '@lockstep/test-harness/runner';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { BUDGET_ATTACKS, WALL_ATTACKS, type WallAttack } from '../fixtures/attacks/budgets.ts';
import { bundleAttack, forEach, isFull, runNaively, runWalled, verdictOf, type NaiveRun } from './support.ts';

/** Long enough for honest code, but not for an attack. */
const CONTROL_MS = 1_500;
/** A small budget keeps these tests quick. */
const QUICK = { sliceMs: 40, eventSteps: 1_000_000 };
/** Memory runs out before this, even on a busy machine. */
const PATIENT_SLICE_MS = 5_000;
/** Every test run also tries these attacks without the defence. */
const CONTROL = WALL_ATTACKS.find(({ kind }) => kind === 'hang')?.id;

interface Outcome {
  readonly walled: string;
  readonly control: string;
  readonly logLines: number;
}

const outcomes = new Map<string, Outcome>();
const walls = new Map<string, { readonly walled: string; readonly control?: NaiveRun }>();

function isStoppedHere({ needs }: WallAttack): boolean {
  return needs === undefined || sandboxLayers().includes(needs);
}

async function makeWallAttack({ id, code, kind }: WallAttack): Promise<void> {
  const bundle = await bundleAttack(code);
  // A small heap fills up quickly.
  const limits = kind === 'hang' ? QUICK : { sliceMs: PATIENT_SLICE_MS, heapMb: 64 };
  const walled = verdictOf(await runWalled(bundle, { limits, areLost: !isFull }));
  const isTried = isFull || id === CONTROL;
  const control = isTried ? await runNaively(bundle, kind === 'hang' ? CONTROL_MS : 20_000) : undefined;
  walls.set(id, { walled, ...(control === undefined ? {} : { control }) });
}

beforeAll(async () => {
  await forEach(BUDGET_ATTACKS, async ({ id, code }) => {
    const bundle = await bundleAttack(code);
    const bounded = await runWalled(bundle, { record: true }, 'bounded/relay');
    const logLines = bounded.rows[0]?.trace?.filter(({ kind }) => kind === 'log').length ?? 0;
    const isTried = isFull || id === BUDGET_ATTACKS[0]?.id;
    const control = isTried ? verdictOf(await runWalled(bundle, {}, 'boundless/relay')) : 'pass';
    outcomes.set(id, { walled: verdictOf(bounded), control, logLines });
  });
  // Turn off the operating system's sandbox, except for attacks that need it.
  setSandboxMode('off');
  await forEach(
    WALL_ATTACKS.filter(({ needs }) => needs === undefined),
    makeWallAttack,
  );
  setSandboxMode('auto');
  for (const attack of WALL_ATTACKS) if (attack.needs !== undefined) await makeWallAttack(attack);
});

afterAll(() => setSandboxMode('auto'));

describe('the budgets', () => {
  test.each(BUDGET_ATTACKS)('stop $id, which succeeds without them', ({ id, property }) => {
    const { walled, control, logLines } = outcomes.get(id) ?? {};
    expect(walled).toBe(property === undefined ? 'pass' : `budget: ${property}`);
    // Each of the two servers may log this much, plus a note that the rest was dropped.
    expect(logLines).toBeLessThanOrEqual(202);
    expect(control).toBe('pass');
  });
});

describe('the time and memory limits', () => {
  test.for(WALL_ATTACKS)('stop $id, and nothing else would', (attack, { skip }) => {
    skip(!isStoppedHere(attack), "This needs Linux's prlimit");
    const { walled, control } = walls.get(attack.id) ?? {};
    expect(walled).toBe(`${attack.kind}: ${attack.property}`);
    // Without the limits, a loop runs until it is killed, and a memory hog earns the points.
    const earned = { hasStarted: true, verdict: attack.kind === 'hang' ? undefined : 'pass' };
    if (control !== undefined) expect(control).toEqual(earned);
  });
});
