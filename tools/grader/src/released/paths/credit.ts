export {
  CREDIT_POLICIES,
  creditFor,
  roundPoints,
  shortPoints,
  sum,
  wilson95,
  type Credit,
  type Interval,
} from '@lockstep/runs';
