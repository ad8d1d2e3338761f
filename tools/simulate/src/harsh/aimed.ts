import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/simulator/faults';
import type { Arrival } from '@lockstep/simulator/suite';
import { bareQuorums } from './bare-quorums.ts';
import type { AimedFault, Episode } from './plan.ts';
import type { EpisodeContext } from './stage.ts';

/** Heartbeats and a steady load repeat sooner than this. */
const UNUSUAL_AFTER_MS = 300;
/** After this long, any message will do. */
const PATIENCE_MS = 700;

type Heal = () => void;

/** Injects each fault at its message. Faults may overlap, and all have healed when the promise resolves. */
export async function playAimed(
  context: EpisodeContext,
  { aimed = [], slowDisks = [], spareDelaysMs = [] }: Episode,
): Promise<void> {
  const { world } = context;
  const sleep = (ms: number): Promise<void> => world.sleep(Math.min(ms, context.leftMs()));
  const seenAtMs = new Map<string, number>();
  const waiting = [...aimed];
  const healed: Promise<void>[] = [];
  let readyAtMs = world.now;
  let skipped = 0;
  const inject = async (fault: AimedFault, arrival: Arrival, from: NodeId): Promise<void> => {
    const deliver =
      fault.kind === 'delay' ? arrival.hold() : fault.kind === 'duplicate' ? arrival.copy() : undefined;
    await arrival.handled();
    const heal =
      deliver ??
      (fault.victim === 'sender'
        ? hit(context, fault, from, arrival.node)
        : hit(context, fault, arrival.node, from));
    await sleep(fault.forMs);
    heal();
  };
  const slow = disk({ writeMs: [20, 100], survival: 0.3, order: context.disk.order });
  for (const id of slowDisks) world.useDisk(id, slow);
  const holdIfSpare = bareQuorums(context, spareDelaysMs);
  const allInjected = new Promise<void>((resolve) => {
    if (waiting.length + spareDelaysMs.length === 0) return;
    world.watch((arrival) => {
      const delivered = holdIfSpare(arrival);
      if (delivered !== undefined) return void healed.push(delivered);
      const [{ node, from }, [fault]] = [arrival, waiting];
      if (from === undefined || fault === undefined) return;
      const kind = `${from} ${arrival.kind}`;
      const matches = {
        any: true,
        early: arrival.type === 'reply' && world.isWriting?.(from),
        answer: context.clients.includes(node),
        unusual: world.now - (seenAtMs.get(kind) ?? -Infinity) > UNUSUAL_AFTER_MS,
      };
      seenAtMs.set(kind, world.now);
      if (world.now < readyAtMs || !(matches[fault.awaits] || world.now > readyAtMs + PATIENCE_MS)) return;
      if (skipped++ < fault.skips) return;
      [skipped, readyAtMs] = [0, world.now + fault.restMs];
      waiting.shift();
      healed.push(world.spawn(() => inject(fault, arrival, from)));
      if (waiting.length === 0 || context.leftMs() <= 0) resolve(healed.at(-1));
    });
  });
  await Promise.race([allInjected, sleep(Infinity)]);
  world.watch(undefined);
  await Promise.all(healed);
  for (const id of slowDisks) world.useDisk(id, context.disk);
}

/** @param other the node at the message's other end. */
function hit(context: EpisodeContext, { kind, forMs }: AimedFault, victim: NodeId, other: NodeId): Heal {
  const { world } = context;
  const { servers, network } = world;
  const server = [victim, other].filter((id) => servers.includes(id)).slice(0, 1);
  const block = (from: readonly NodeId[], to: readonly NodeId[], isMutual = false): Heal => {
    const links = from.flatMap((a) => to.filter((b) => b !== a).map((b) => [a, b] as const));
    const all = isMutual ? [...links, ...links.map(([a, b]) => [b, a] as const)] : links;
    return onEach(
      all,
      (link) => network.block(...link),
      (link) => network.unblock(...link),
    );
  };
  switch (kind) {
    case 'crash':
    case 'crash all':
      return onEach((kind === 'crash' ? server : servers).filter(world.isUp), world.crash, world.restart);
    case 'pause':
    case 'pause all':
      return onEach((kind === 'pause' ? [victim] : servers).filter(world.isUp), world.pause, world.resume);
    case 'isolate':
      return block([victim], world.nodes, true);
    case 'cut from servers':
      return block(server, servers, true);
    case 'cut link':
      return block([victim], [other], true);
    case 'mute':
      return block([victim], servers);
    case 'deafen':
      return block(servers, [victim]);
    default:
      world.bendClock(victim, { skewMs: forMs });
      return () => undefined;
  }
}

function onEach<Item>(
  items: readonly Item[],
  inject: (item: Item) => void,
  heal: (item: Item) => void,
): Heal {
  for (const item of items) inject(item);
  return () => items.forEach((item) => heal(item));
}
