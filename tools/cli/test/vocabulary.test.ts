import { inVocabulary, reword } from '@lockstep/sentences';
import { describe, expect, it } from 'vitest';
import { vocabulary as paxos } from '../../../labs/paxos/src/vocabulary.ts';
import { RAFT } from '../../../labs/raft/src/words.ts';
import { vocabulary as zab } from '../../../labs/zab/src/vocabulary.ts';
import { translate } from '../src/language/translate.ts';

describe.each([
  { vocabulary: paxos, chinese: '成为提案编号 3 的领导者' },
  { vocabulary: zab, chinese: '成为纪元 3 的领导者' },
])('the messages of $vocabulary.name', ({ vocabulary, chinese }) => {
  it("don't use Raft's words", () => {
    for (const words of Object.values(RAFT.english)) {
      const text = reword(words, vocabulary.words).replace(/\{[^}]*\}/g, '');
      expect(text).not.toMatch(/\b(terms?|currentTerm|entry|entries|vote[sd]?|candidates?|a epoch)\b/i);
    }
  });

  it("use the handout's words in Chinese too", () => {
    const sentence = inVocabulary(RAFT.say('becomes leader', { term: 3 }), vocabulary);
    expect(translate(sentence, 'zh-CN')).toBe(chinese);
  });
});
