/* Explains an input that a live guest got too late or too early. */
import { leadOf, observationsOf, type Finding } from '@lockstep/test-harness/explain';
import { row, type Run } from './service.ts';
import { say } from './words.ts';

/** A running machine reports its progress more often than this, in ms. */
const RUNNING_MS = 1;

/** Says where a packet is stuck on its way to the guest of a lone server. */
export function stuckPacket(run: Run): Finding[] {
  if (leadOf(run, 'stuck packet') === undefined) return [];
  const [node = ''] = run.servers;
  // Packets are injected in the order in which the server takes them, so the next one is the one that is stuck.
  const injected = observationsOf(run, 'input').filter(({ seen }) => seen.input.kind === 'packet');
  const taken = observationsOf(run, 'delivered')[injected.length];
  if (taken === undefined) return [{ evidence: [say('not taken', { node })] }];

  const lastRanMs = observationsOf(run, 'ran').at(-1)?.atMs ?? 0;
  const isRunning = lastRanMs > run.endMs - RUNNING_MS;
  const sentence = say(isRunning ? 'taken while running' : 'taken while stopped', { node });
  return [{ evidence: [row({ atMs: taken.atMs }, sentence)] }];
}

/** Shows the timer that fired early, and the timer that the guest had armed before. */
export function earlyTimer(run: Run): Finding[] {
  if (leadOf(run, 'early timer') === undefined) return [];
  const { node = '' } = run.violation;
  const timers = observationsOf(run, 'timer-armed').filter((timer) => timer.node === node);
  const evidence = timers
    .slice(-2)
    .map((timer) => row(timer, say('armed', { node, ms: timer.seen.delayUs / 1000 })));
  return [{ summary: say('fired early', { node }), evidence, rule: say('rule/timer', {}) }];
}
