import { ViolationError, type ScriptWorld, type Violation } from '@lockstep/test-harness/suite';
import { expect, test } from 'vitest';
import { freshGoRun } from '../src/run/judging.ts';
import { withKill } from '../src/run/kill.ts';
import type { Output } from '../src/run/protocol.ts';
import type { GoServer } from '../src/run/server.ts';
import { yearNamed } from '../src/years.ts';

const KILL_RETURNS = { kind: 'return', id: 0 };
const SUBMIT_RETURNS = { kind: 'return', id: 1 };
const SENDS = { kind: 'call', id: 1, method: 'Raft.AppendEntries' };

/** A program sleeps, and then has an output. */
type Nap = readonly [ms: number, output?: object];

/** Crashes a server whose program does this after `Kill`, and restarts another. Returns the violation's id. */
async function failureOf(naps: readonly Nap[], invoked: number[] = []): Promise<string | undefined> {
  const rest = [...naps];
  let sleptMs = 0;
  const detach: GoServer['detach'] = (emit) => (ms) => {
    const [lengthMs = Infinity, output] = rest[0] ?? [];
    if ((sleptMs += ms) < lengthMs) return;
    sleptMs = 0;
    rest.shift();
    if (output !== undefined) emit(output as Output);
  };
  const server: Partial<GoServer> = {
    hasBooted: true,
    openCalls: new Set(),
    invoked,
    detach,
    blocked: () => [],
  };
  const run = { ...freshGoRun(), year: yearNamed('2025') };
  run.servers.set('s0', server as GoServer);
  const ignore = (): void => undefined;
  const fail = (violation: Violation): never => {
    throw new ViolationError(violation);
  };
  const world: Partial<ScriptWorld> = {
    nodes: [],
    driver: () => ({}),
    isUp: () => false,
    crash: ignore,
    restart: ignore,
    fail,
  };
  const script = async (own: ScriptWorld): Promise<void> => {
    own.crash('s0');
    own.restart('s1');
  };
  return withKill(world as ScriptWorld, run, script, { needsSilence: true }).then(
    () => undefined,
    (error: unknown) => ViolationError.violationOf(error)?.phrase?.id ?? String(error),
  );
}

const times = (count: number, nap: Nap): Nap[] => Array<Nap>(count).fill(nap);

test('a Kill that never returns is a deadlock', async () => {
  expect(await failureOf([])).toBe('go/no deadlock/Kill');
});

test('a Kill that waits for many short sleeps is no deadlock', async () => {
  expect(await failureOf([...times(2000, [1]), [1, KILL_RETURNS]])).toBeUndefined();
});

test('a server must fall silent only after Kill has returned', async () => {
  const heartbeats = times(40, [100, SENDS]);
  expect(await failureOf([...heartbeats, [1, KILL_RETURNS]])).toBeUndefined();
  expect(await failureOf([[1, KILL_RETURNS], ...heartbeats])).toBe('go/shutdown/sends');
});

test("the time for a call of Submit counts from Kill's return", async () => {
  const slowKill: Nap = [6000, KILL_RETURNS];
  expect(await failureOf([slowKill, [6000, SUBMIT_RETURNS]], [1])).toBeUndefined();
  expect(await failureOf([slowKill, [12_000, SUBMIT_RETURNS]], [1])).toBe('go/shutdown/Submit');
});
