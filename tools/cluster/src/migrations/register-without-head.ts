import type { Head } from '../redis/merged-layout.ts';
import type { Body } from './body-in-generations.ts';

/**
 * The first releases stored a Redis key under its own name, without a head. A counter or a set is then the body of
 * generation 0 as it is. A register becomes the value of the head, and generation 0 is used up.
 *
 * This applies whenever a key has no head, and writes nothing: a write could win over a concurrent SET or DEL.
 */
export function headOfBareRegister({ register: value }: Body): Head | undefined {
  return value === undefined ? undefined : { generation: 1, reset: [], value };
}
