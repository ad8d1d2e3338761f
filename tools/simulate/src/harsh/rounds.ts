import type { NodeId } from '@lockstep/api';
import { cut, mend, playShortRounds, type ShortRound } from '@lockstep/simulator/nemesis';
import type { ScriptWorld } from '@lockstep/simulator/suite';
import type { Round } from './plan.ts';
import type { EpisodeContext } from './stage.ts';

/** A round needs this long to begin, before its time counts. */
const SETUP_MS = 3;

/**
 * Plays short rounds on a system that we know nothing about. It has no `status()`, so a round that waits for a leader
 * waits for a new phase instead: a server reacts to a message by calling another method than before.
 */
export async function playRounds(context: EpisodeContext, rounds: readonly Round[]): Promise<void> {
  const { world, clients, disk } = context;
  const { servers } = world;
  const lastMethods = new Map<NodeId, string>();
  const heardAtMs = new Map<NodeId, number>();
  let phases = 0;
  let round: Round | undefined;
  let clientCuts: (readonly [NodeId[], readonly NodeId[]])[] = [];
  context.onCall((node, method) => {
    if (!servers.includes(node)) return;
    if (heardAtMs.get(node) === world.now && lastMethods.get(node) !== method) phases++;
    lastMethods.set(node, method);
  });
  const watch: ScriptWorld['watch'] = (listener) =>
    world.watch(
      listener &&
        ((arrival) => {
          if (arrival.type !== 'disk') heardAtMs.set(arrival.node, world.now);
          // If the servers never call each other, the clients run the protocol, and their messages must count.
          listener(
            lastMethods.size === 0 && context.answers() > 0 ? { ...arrival, from: undefined } : arrival,
          );
        }),
    );
  function* untilTheEnd(): Generator<ShortRound> {
    for (round of rounds) {
      if (context.leftMs() <= SETUP_MS) return;
      yield { ...round, withinMs: Math.min(round.withinMs, context.leftMs() - SETUP_MS) };
      for (const sides of clientCuts) mend(world.network, ...sides);
    }
  }
  await playShortRounds(Object.assign(Object.create(world), { watch }), untilTheEnd(), {
    servers,
    disk,
    progress: () =>
      context.answers() + (round?.awaits === 'election' || round?.awaits === 'leader' ? phases : 0),
    onRound(majority) {
      const stranded = [...(round?.stranded ?? [])];
      const minority = servers.filter((id) => !majority.includes(id));
      const others = clients.filter((id) => !stranded.includes(id));
      clientCuts =
        stranded.length === 0
          ? []
          : [
              [stranded, majority],
              [others, minority],
            ];
      for (const sides of clientCuts) cut(world.network, ...sides);
    },
  });
  context.onCall(undefined);
}
