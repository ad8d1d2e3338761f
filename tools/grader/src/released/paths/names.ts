export { squeeze, tokensOf, withoutZeros, wordsOf } from '@lockstep/runs';
