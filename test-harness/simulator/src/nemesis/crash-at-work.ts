import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '../suite/types.ts';

/** The part of a test's world that {@link crashAtWork} needs. */
export type CrashWorld = Pick<ScriptWorld, 'crash' | 'crashAfterEffects' | 'isUp' | 'now' | 'sleep'>;

/**
 * Crashes a node right after it has sent or written `effects` more times, or after `withinMs` at the latest. Returns
 * false if the time ran out first.
 */
export async function crashAtWork(
  world: CrashWorld,
  node: NodeId,
  effects: number,
  withinMs: number,
): Promise<boolean> {
  const latest = world.now + withinMs;
  world.crashAfterEffects(node, effects);
  while (world.isUp(node) && world.now < latest) await world.sleep(0.1);
  if (!world.isUp(node)) return true;
  world.crash(node);
  return false;
}
