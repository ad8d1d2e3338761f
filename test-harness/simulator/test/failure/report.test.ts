import { expect, test } from 'vitest';
import { describeFailure } from '../../src/failure/report.ts';

const summaryOf = (message: string) =>
  describeFailure({
    verdict: { kind: 'safety', property: 'right input', message, atMs: 1 },
    seed: '1',
  }).summary;

test('a sentence ends with the full stop of its own language, whatever it quotes', () => {
  expect(summaryOf('n1 called map with "数据"')).toBe('n1 called map with "数据".');
  expect(summaryOf('n1 调用了 map，参数是 "data"')).toBe('n1 调用了 map，参数是 "data"。');
});
