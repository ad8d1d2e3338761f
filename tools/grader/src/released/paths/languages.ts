export {
  ADVICE_TITLE,
  adviceOf,
  describeAdvice,
  describeSkipped,
  holdsGo,
  inDialect,
  isInOtherLanguage,
  languageOf,
  listAdvice,
  otherLanguage,
  usefulAdvice,
} from '@lockstep/runs';
