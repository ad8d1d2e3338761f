import { expect, test } from 'vitest';
import { inVocabulary, reword, sentences } from '../src/index.ts';

const words = { term: 'epoch', 'a term': 'an epoch', 任期: '纪元' };

test('rewording replaces whole words, prefers the longest match, keeps capitals and skips placeholders', () => {
  expect(reword(['A term ends. Term {term} ', "is a terminal's term."], words)).toBe(
    "An epoch ends. Epoch {term} is a terminal's epoch.",
  );
  expect(reword('在任期 {term}', words)).toBe('在纪元 {term}');
});

test('a reworded sentence keeps its id and its quoted data', () => {
  const { say } = sentences('lab', { outer: '{node} sent {data}: {role}', inner: 'leader of term {term}' });
  const original = say('outer', { node: 'n1', data: '{term: 3}', role: [say('inner', { term: 3 })] });
  const sentence = inVocabulary(original, { name: 'zab', words });
  expect(String(sentence)).toBe('n1 sent {term: 3}: leader of epoch 3');
  expect(sentence.id).toBe(original.id);
  expect(sentence.values['role']).toMatchObject([
    { id: 'lab/inner', values: { term: 3, vocabulary: 'zab' } },
  ]);
});
