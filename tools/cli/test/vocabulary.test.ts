import { inVocabulary, reword } from '@lockstep/sentences';
import { describe, expect, it } from 'vitest';
import { vocabulary as paxos } from '../../../labs/paxos/src/vocabulary.ts';
import { RAFT } from '../../../labs/raft/src/words.ts';
import { vocabulary as zab } from '../../../labs/zab/src/vocabulary.ts';
import { vocabulary as go } from '../../go/src/run/vocabulary.ts';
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

it('messages about a Go solution have no names from TypeScript', () => {
  // Our adapter keeps these parts of the contract for the solution.
  const ofAdapter = /onLeader|^no (?:Raft|method)$|^apply in apply$|^shared object$/;
  const left = Object.entries(RAFT.english).filter(([id, words]) => {
    const text = reword(words, go.words);
    return (
      !ofAdapter.test(id) &&
      /\b(?:start|status|snapshot)\(\)|await\b|promise|onLeader|factory|apply (?:got|was)/.test(text)
    );
  });
  expect(left).toEqual([]);
});
