import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { reliable } from '../shared/networks.ts';

interface Shape {
  readonly inputs: Input[];
  readonly splitBytes: number;
}

/** Draws awkward files: empty ones, ones without a final newline, and ones with empty or very long lines. */
function drawShape(draw: Draw): Shape {
  const plain = drawInputs(draw, { files: 2, lines: 25 });
  const long = Array.from({ length: 120 }, (_, i) => `word${'abcdefgh'.charAt(i % 8)}`).join(' ');
  const forms = [
    '',
    '\n',
    'alone without an end',
    '\n\n\nempty lines before and after\n\n',
    `1 short\n2 ${long}\n3 short\n`,
    `1 ${long} ${long}`,
    'été Ωμέγα 数据 𝄞\n'.repeat(draw.integer(1, 40)),
  ];
  return {
    inputs: [...plain, ...forms.map((text, i) => ({ path: `in/form-${i}`, text }))],
    splitBytes: draw.integer(7, 300),
  };
}

export const splits = defineTest<Cluster, Shape>({
  id: 'mapreduce/A/splits',
  title: 'Splits yield whole lines',
  about:
    'A split may end anywhere: inside a line, inside a character, or exactly at a newline. A line ' +
    'belongs to the split in which it starts, and each record must be mapped once, in full (paper §3.1). ' +
    'The input includes empty files, empty lines, and lines longer than a split.',
  points: 2,
  servers: 3,
  network: reliable,
  situations: { 'every record was mapped once': 'always' },
  plan: drawShape,
  async run(cluster, { inputs, splitBytes }) {
    const { records } = cluster.post({ app: 'word-count', inputs, job: { splitBytes } });
    await cluster.succeed(20_000);
    cluster.world.bound('repeated map calls', cluster.watch.mapCalls - records, {
      atMost: 0,
    });
    cluster.reached('every record was mapped once');
  },
});

export const splitAtLineEnd = defineTest<Cluster, number>({
  id: 'mapreduce/A/split-at-line-end',
  title: 'A split ends exactly at a newline',
  about: 'Every line is half as long as a split, so each split ends exactly where a line ends (paper §3.1).',
  points: 2,
  servers: 2,
  network: reliable,
  situations: { 'every record was mapped once': 'always' },
  plan: (draw) => draw.integer(8, 40),
  async run(cluster, length) {
    const lines = Array.from(
      { length: 40 },
      (_, i) => `${String(i).padStart(2, '0')} ${'x'.repeat(length - 4)}\n`,
    );
    const { records } = cluster.post({
      app: 'word-count',
      inputs: [{ path: 'in/0', text: lines.join('') }],
      job: { splitBytes: 2 * length },
    });
    await cluster.succeed(20_000);
    cluster.world.bound('repeated map calls', cluster.watch.mapCalls - records, {
      atMost: 0,
    });
    cluster.reached('every record was mapped once');
  },
});
