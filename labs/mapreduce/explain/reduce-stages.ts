/* Finds a fault in a reduce attempt: in what it fetched, or in what it made of that. */
import { quote, type Finding } from '@lockstep/test-harness/explain';
import { assignmentOf, nameOf, startOf } from './attempts.ts';
import { splitIntoWords } from './contents.ts';
import { isSameBag, without, type PairFlow } from './pairs.ts';
import type { Shuffle } from './shuffle.ts';
import { combineRow, deliveryRow, listOf, quoted, reduceRow, writeRow } from './stage-rows.ts';
import { isEachTwice, outputOf } from './transfers.ts';
import { say, stage } from './words.ts';

/** Applies if the files hold the right values, and the wrong ones reached the reduce attempt. */
export function wrongDelivery(shuffle: Shuffle, key: string): Finding | undefined {
  const { reader, written, delivered, reducer } = shuffle;
  if (written === undefined || reader.compare(written, key) !== 'due') return undefined;
  if (delivered === undefined) return undefined;
  // A retry may rightly fetch a pair twice, so a surplus counts only if reduce got it too.
  const isShort = without(written.get(key) ?? [], delivered.get(key) ?? []).length > 0;
  const explainsLoss = isShort && shuffle.missingOf(key).length > 0;
  if (!explainsLoss && reader.compare(delivered, key) !== 'got') return undefined;
  const differs = ({ attempt, after }: PairFlow): boolean =>
    !isSameBag(shuffle.readDelivered(attempt).get(key), splitIntoWords(after).get(key));
  const mapper = shuffle.emittersOf(key).find(differs);
  const values = { attempt: nameOf(reducer.attempt), key: quote(key), due: listOf(written.get(key) ?? []) };
  return {
    summary: say('wrong delivery', { ...values, found: listOf(delivered.get(key) ?? []) }),
    ...fetchEvidence(shuffle, mapper, key),
  };
}

/** Applies to any format: the missing values are exactly those of the map attempts whose output wasn't fetched. */
export function neverFetched(shuffle: Shuffle, key: string): Finding | undefined {
  const { reducer } = shuffle;
  const skipped = shuffle.emittersOf(key).filter(({ attempt }) => shuffle.isUnfetched(attempt));
  const [mapper] = skipped;
  const values = skipped.flatMap(({ after }) => after.get(key) ?? []);
  if (mapper === undefined || !isSameBag(values, shuffle.missingOf(key))) return undefined;
  const names = { attempt: nameOf(reducer.attempt), source: nameOf(mapper.attempt), key: quote(key) };
  return { summary: say('never fetched', names), ...fetchEvidence(shuffle, mapper, key) };
}

/** Applies to any format: the surplus is exactly the values of the map attempts whose files were fetched twice. */
export function fetchedTwice(shuffle: Shuffle, key: string): Finding | undefined {
  const { reducer, got } = shuffle;
  const repeated = shuffle
    .emittersOf(key)
    .filter(({ attempt }) => isEachTwice(shuffle.deliveriesFrom(attempt)));
  const [mapper] = repeated;
  const values = repeated.flatMap(({ after }) => after.get(key) ?? []);
  const surplus = without(got.get(key) ?? [], reducer.after.get(key) ?? []);
  if (mapper === undefined || !isSameBag(values, surplus)) return undefined;
  const names = { attempt: nameOf(reducer.attempt), source: nameOf(mapper.attempt), key: quote(key) };
  return { summary: say('fetched twice', names), ...fetchEvidence(shuffle, mapper, key) };
}

function fetchEvidence(shuffle: Shuffle, mapper: PairFlow | undefined, key: string): Finding {
  const { attempt: reducer } = shuffle.reducer;
  const write = mapper && writeRow(shuffle, mapper, key);
  const rows = [
    write,
    startOf(reducer),
    mapper && deliveryRow(shuffle, mapper, key),
    reduceRow(shuffle, key),
    stage('fetch'),
  ];
  const appends = mapper ? outputOf(shuffle.job, mapper.attempt).flatMap((file) => file.appends) : [];
  const beganTooEarly = appends.some(
    ({ attempt, atMs }) => attempt === mapper?.attempt && atMs >= reducer.request.atMs,
  );
  if (!beganTooEarly) return { evidence: rows };
  const names = { attempt: nameOf(reducer), source: nameOf(mapper?.attempt), key: quote(key) };
  return {
    summary: say('began before the map ended', names),
    decision: assignmentOf(reducer),
    evidence: rows,
  };
}

/** Applies if the right values reached the reduce attempt. */
export function wrongGrouping(shuffle: Shuffle, key: string): Finding | undefined {
  const { reader, delivered, reducer, got } = shuffle;
  if (delivered === undefined || reader.compare(delivered, key) !== 'due') return undefined;
  const combination =
    reducer.unexpectedInputs.get(key)?.call ??
    reducer.attempt.combinations.findLast(({ seen }) => seen.key === key);
  const values = {
    attempt: nameOf(reducer.attempt),
    key: quote(key),
    due: listOf(reducer.before.get(key) ?? []),
  };
  const given = got.get(key) ?? [];
  const mapper = shuffle.emittersOf(key).at(-1);
  return {
    summary:
      given.length === 0
        ? say('fetched in vain', values)
        : say('wrong grouping', { ...values, given: listOf(given) }),
    evidence: [
      stage('reduce'),
      mapper && deliveryRow(shuffle, mapper, key),
      combination && combineRow(shuffle, combination),
      quoted(reduceRow(shuffle, key)),
    ],
  };
}
