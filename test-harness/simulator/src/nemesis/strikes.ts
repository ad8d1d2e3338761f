import type { NodeId } from '@lockstep/api';
import type { AwaitedEvent, MatchedEvent } from '../suite/awaited.ts';
import type { Draw, ScriptWorld } from '../suite/types.ts';
import { drawEach } from '../draws/drawn.ts';
import type { Drawn } from '../draws/drawn.ts';

/**
 * A strike is a fault that is injected at one specific event. We select the event by counting rather than by time, so
 * the fault still hits its target after a small change elsewhere (based on PCT, Burckhardt et al. 2010).
 */
const STRIKES = {
  /** See `ScriptWorld.event`. */
  kind: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9],
  /** Which occurrence of that kind of event triggers the fault, counted from the previous fault. */
  count: [1, 1, 1, 2, 3, 6],
  /** The fault to inject. It affects the message, one of the two servers, or the link between them. */
  fault: ['hold', 'hold', 'again', 'crash', 'crash', 'crash', 'pause', 'cut', 'block'],
  whom: ['receiver', 'receiver', 'sender'],
  /**
   * The fault lasts until this many more faults have been injected. With 0, a crashed server restarts immediately and
   * a held message is lost.
   */
  lasts: [0, 0, 1, 1, 2, 4],
} as const;

/** See {@link STRIKES}. */
export type EventFault = Drawn<typeof STRIKES>;

/** A fault is skipped if its event doesn't happen within this time, which is longer than an election. */
const WITHIN_MS = 700;

/** The faults that hold a message back and deliver it later. */
const KEEPS: Partial<Record<EventFault['fault'], Pick<AwaitedEvent, 'keeps'>>> = {
  hold: { keeps: 'it' },
  again: { keeps: 'a copy' },
};

/** Draws strikes. */
export function drawEventFaults(draw: Draw, count: number): readonly EventFault[] {
  return Array.from({ length: count }, () => drawEach(draw, STRIKES));
}

/** Injects the faults one after another at events on these servers, and undoes them all at the end. */
export async function injectEventFaults(
  world: ScriptWorld,
  servers: readonly NodeId[],
  strikes: readonly EventFault[],
): Promise<void> {
  let lasting: { readonly until: number; readonly end: () => void }[] = [];
  const endAll = (at: number): void => {
    for (const { until, end } of lasting) if (until <= at) end();
    lasting = lasting.filter(({ until }) => until > at);
  };
  for (const [at, { kind, count, fault, whom, lasts }] of strikes.entries()) {
    const met = await world.event(servers, { kind, count, withinMs: WITHIN_MS, ...KEEPS[fault] });
    if (met !== undefined) lasting.push({ until: at + lasts, end: begin(world, met, fault, whom, lasts) });
    endAll(at);
  }
  endAll(Infinity);
}

/** Starts a fault and returns a function that ends it. */
function begin(
  world: ScriptWorld,
  { node, from = node, release }: MatchedEvent,
  fault: EventFault['fault'],
  whom: EventFault['whom'],
  lasts: number,
): () => void {
  const victim = whom === 'sender' ? from : node;
  switch (fault) {
    case 'hold':
      return () => {
        if (lasts > 0) release();
      };
    case 'again':
      return release;
    case 'crash':
      if (world.isUp(victim)) world.crash(victim);
      return () => {
        if (!world.isUp(victim)) world.restart(victim);
      };
    case 'pause':
      world.pause(victim);
      return () => world.resume(victim);
    case 'cut':
      world.network.disconnect(victim);
      return () => world.network.connect(victim);
    case 'block':
      world.network.block(from, node);
      return () => world.network.unblock(from, node);
  }
}
