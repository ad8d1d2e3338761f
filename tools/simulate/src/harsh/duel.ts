import { disk } from '@lockstep/simulator/faults';
import { cut, mend } from '@lockstep/simulator/nemesis';
import type { Duel } from './plan.ts';
import type { EpisodeContext } from './stage.ts';

/** Long enough for a restart, or for a round trip with a write. */
const STEP_MS = 30;
/** Longer than most election timeouts. */
const PAUSE_MS = 1_000;

/**
 * Lets two sides compete for the one server that both need for a majority. Randomized timers make that rare, so we
 * pause the sides until all their timers are due. The voter hears the first side, may crash, and then hears the second.
 */
export async function playDuel(
  context: EpisodeContext,
  { voter, crashesVoter, writeMs, turnMs }: Duel,
): Promise<void> {
  const { world } = context;
  const { network } = world;
  const sleep = (ms: number): Promise<void> => world.sleep(Math.min(ms, context.leftMs()));
  const rivals = world.servers.filter((id) => id !== voter);
  const [first, second] = [rivals.slice(0, rivals.length / 2), rivals.slice(rivals.length / 2)];
  // The voter falls behind, so that it has no reason to refuse. A restart deposes any leader among the rivals.
  world.crash(voter);
  await sleep(STEP_MS);
  cut(network, first, second);
  for (const id of rivals) world.crash(id);
  for (const id of rivals) world.restart(id);
  await sleep(STEP_MS);
  for (const id of rivals) world.pause(id);
  await sleep(PAUSE_MS);
  world.restart(voter);
  await sleep(STEP_MS);
  if (writeMs > 0)
    world.useDisk(voter, disk({ writeMs: [writeMs, writeMs], survival: 0, order: context.disk.order }));
  for (const id of rivals) world.resume(id);

  const held: (() => void)[] = [];
  const answered = new Promise<void>((resolve) =>
    world.watch((arrival) => {
      if (arrival.node === voter && second.includes(arrival.from ?? '')) held.push(arrival.hold());
      if (arrival.from === voter && first.includes(arrival.node)) resolve(arrival.handled());
    }),
  );
  await Promise.race([answered, sleep(PAUSE_MS)]);
  world.watch(undefined);
  cut(network, [voter], first);
  if (crashesVoter) world.crash(voter);
  if (writeMs > 0) world.useDisk(voter, context.disk);
  world.restart(voter);
  await sleep(STEP_MS);
  for (const deliver of held) deliver();

  // If both sides have won, clients must get to see both.
  await sleep(turnMs);
  mend(network, [voter], first);
  const [left, right] = [context.clients.slice(0, 1), context.clients.slice(1)];
  cut(network, left, second);
  cut(network, right, first);
  await sleep(PAUSE_MS);
  mend(network, left, second);
  mend(network, right, first);
  mend(network, first, second);
}
