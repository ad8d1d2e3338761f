import type { Draw } from '@lockstep/test-harness/suite';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';

export interface Victim {
  readonly inputs: Input[];
  readonly place: number;
  readonly waitMs: number;
  readonly restarts: boolean;
}

export interface Cut {
  readonly inputs: Input[];
  readonly place: number;
  readonly waitMs: number;
}

export const drawCut = (draw: Draw): Cut => ({
  inputs: drawInputs(draw, { files: 5, lines: 24 }),
  place: draw.integer(0, 3),
  waitMs: draw.integer(10, 500),
});
