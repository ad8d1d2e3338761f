/*
 * Go may end MIT's whole test if two servers use a global map at once. As with a server's own maps, a writer pauses in
 * its access, and the run fails if another machine makes an access meanwhile. See guest/bridge/global_maps.go.
 */
import { raiseDoubt } from './doubts.ts';
import { Fatal } from './machine.ts';
import { ownFrames } from './stacks.ts';
import { say } from './words.ts';

/** An access to a global map by a machine that holds no global lock. */
export interface MapAccess {
  /** Stands for one boot. */
  readonly boot: object;
  readonly node: string;
  readonly map: number;
  readonly isWrite: boolean;
  readonly nowMs: number;
}

interface Pause {
  readonly access: MapAccess;
  readonly trace: string;
  readonly untilMs: number;
}

/** The unguarded accesses to the global maps in one run. */
export class GlobalMaps {
  readonly #writers = new Map<number, Set<object>>();
  readonly #pauses = new Map<number, Pause>();

  /** Records an access, and returns true if the program should call {@link pause}. */
  meets(access: MapAccess, mayPause: boolean): boolean {
    if (this.#overlapped(access) !== undefined) return true;
    if (!access.isWrite) return false;
    const writers = this.#writers.getOrInsertComputed(access.map, () => new Set()).add(access.boot);
    return mayPause && writers.size > 1;
  }

  /** Notes that a write lasts for a while. If it overlaps another machine's, this throws {@link Fatal}. */
  pause(access: MapAccess, name: string, trace: string, ms: number): void {
    const other = this.#overlapped(access);
    if (other === undefined) {
      this.#pauses.set(access.map, { access, trace, untilMs: access.nowMs + ms });
      return;
    }
    const error = `fatal error: concurrent map ${access.isWrite ? 'writes' : 'read and map write'}`;
    const place = ownFrames(other.trace)[0]?.replace(/^.*\(|\)$/g, '') ?? '';
    raiseDoubt(({ message }) => (message.includes(error) ? say('globals/map', { name }) : undefined));
    throw new Fatal(error, [
      `${access.node} ${access.isWrite ? 'writes' : 'reads'} the global map ${name}`,
      ...ownFrames(trace),
      `meanwhile, ${other.access.node} writes it on line ${place}`,
    ]);
  }

  #overlapped({ boot, map, nowMs }: MapAccess): Pause | undefined {
    const pause = this.#pauses.get(map);
    return pause !== undefined && pause.access.boot !== boot && nowMs < pause.untilMs ? pause : undefined;
  }
}
