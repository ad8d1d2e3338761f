import type { Draw, ScriptWorld } from '../suite/types.ts';

/**
 * What every lab's `Cluster` offers to a test's script. A cluster drives the machines and waits for progress. The
 * judges check safety.
 */
export abstract class BaseCluster<Driver> {
  /** The simulated world, for anything that has no helper here. */
  readonly world: ScriptWorld<Driver>;

  constructor(world: ScriptWorld<Driver>) {
    this.world = world;
  }

  get draw(): Draw {
    return this.world.draw;
  }

  sleep(ms: number): Promise<void> {
    return this.world.sleep(ms);
  }

  reached(situation: string): void {
    this.world.reached(situation);
  }
}
