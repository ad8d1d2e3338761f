import type { NodeId } from '@lockstep/api';
import type { DiskModel } from '@lockstep/simulator/faults';
import type { ScriptWorld } from '@lockstep/simulator/suite';

/** What a source of faults gets for one episode. */
export interface EpisodeContext {
  /** Its `crash` respects the option `maxDown`. */
  readonly world: ScriptWorld;
  readonly clients: readonly NodeId[];
  readonly disk: DiskModel;
  /** The time until the episode ends. */
  leftMs(): number;
  /** How many of the script's calls have returned. */
  answers(): number;
  /** Sets the listener for the nodes' calls to each other. */
  onCall(listener: ((node: NodeId, method: string) => void) | undefined): void;
}
