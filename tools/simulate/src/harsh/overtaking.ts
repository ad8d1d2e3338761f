import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/simulator/faults';
import type { Overtaking } from './plan.ts';
import type { EpisodeContext } from './stage.ts';

/** Longer than most election timeouts. */
const PATIENCE_MS = 1_500;
/** Long enough for a restart, or for the rest of a broadcast to arrive. */
const STEP_MS = 12;

/**
 * Holds back one node's requests until a rival has got a reply and starts its next phase. The other servers may then
 * crash. They hear the overtaken node first, so they must remember what they have told its rival.
 */
export async function playOvertaking(
  context: EpisodeContext,
  { skips, crashes, writeMs, leadMs }: Overtaking,
): Promise<void> {
  const { world } = context;
  const { servers } = world;
  const sleep = (ms: number): Promise<void> => world.sleep(Math.max(0, Math.min(ms, context.leftMs())));
  const slow = writeMs > 0 ? servers : [];
  const answered = new Map<NodeId, string>();
  // The overtaken node comes first.
  const held = new Map<NodeId, (() => void)[]>();
  let seen = 0;
  for (const id of slow)
    world.useDisk(id, disk({ writeMs: [writeMs, writeMs], survival: 0, order: context.disk.order }));
  const overtaken = new Promise<void>((resolve) =>
    world.watch((arrival) => {
      const { node, from = '', type, method } = arrival;
      if (type === 'reply' && held.size > 0) answered.set(node, method);
      if (type !== 'request' || !servers.includes(node)) return;
      const isChosen = held.size === 0 ? seen++ >= skips : (answered.get(from) ?? method) !== method;
      if (isChosen && held.size < 2 && !held.has(from)) held.set(from, []);
      held.get(from)?.push(arrival.hold());
      if (held.size === 2) resolve(arrival.handled());
    }),
  );
  await Promise.race([overtaken, sleep(PATIENCE_MS)]);
  const victims = servers.filter((id) => crashes && held.size === 2 && !held.has(id) && world.isUp(id));
  for (const id of victims) world.crash(id);
  for (const id of slow) world.useDisk(id, context.disk);
  for (const id of victims) world.restart(id);
  await sleep(STEP_MS);
  world.watch((arrival) => {
    if (arrival.type === 'request') held.get(arrival.from ?? '')?.push(arrival.hold());
  });
  for (const [sender, requests] of held) {
    held.delete(sender);
    for (const deliver of requests) deliver();
    await sleep(leadMs);
  }
  world.watch(undefined);
}
