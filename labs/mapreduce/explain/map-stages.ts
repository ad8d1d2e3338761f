/* Finds a fault in a map attempt: in its input, in its calls of combine, or in the files that it wrote. */
import { quote, type Finding } from '@lockstep/test-harness/explain';
import { nameOf, startOf } from './attempts.ts';
import { splitIntoWords } from './contents.ts';
import type { Call } from './job.ts';
import { isSameBag, without, type PairFlow } from './pairs.ts';
import type { Shuffle } from './shuffle.ts';
import { combineRow, emitRow, listOf, mapRow, quoted, reduceRow, writeRow } from './stage-rows.ts';
import { say, stage } from './words.ts';

/** Finds a line that map got more often than the input has it. */
export function mappedTwice(shuffle: Shuffle): Finding | undefined {
  const callsByLine = new Map<unknown, Call[]>();
  for (const { attempt } of shuffle.mappers) {
    for (const call of attempt.calls) {
      const { line, hasReturned } = call;
      if (!hasReturned || line === undefined || !line.pairs?.some(([key]) => shuffle.got.has(key))) continue;
      const calls = callsByLine.getOrInsert(line, []);
      calls.push(call);
      if (calls.length <= line.copies) continue;
      return {
        summary: say('mapped twice', { number: line.number, path: line.task.path }),
        evidence: [stage('input'), calls[0] && mapRow(shuffle, calls[0]), quoted(mapRow(shuffle, call))],
      };
    }
  }
  return undefined;
}

/** Finds a call of combine with a value that nobody emitted, or that an earlier call had merged already. */
export function invalidCombineInput(shuffle: Shuffle, key: string): Finding | undefined {
  // In a reduce attempt, such a value may have come from any earlier stage.
  const mapper = shuffle.mappers.find(({ unexpectedInputs }) => unexpectedInputs.has(key));
  const { call, surplus = [] } = mapper?.unexpectedInputs.get(key) ?? {};
  if (mapper === undefined || call === undefined) return undefined;
  const { combinations } = mapper.attempt;
  const previous = combinations.slice(0, combinations.indexOf(call)).findLast(({ seen }) => seen.key === key);
  return {
    summary: say('combined too much', {
      attempt: nameOf(mapper.attempt),
      key: quote(key),
      surplus: listOf(surplus),
    }),
    evidence: [
      stage('combine'),
      emitRow(shuffle, mapper, key),
      previous && combineRow(shuffle, previous),
      quoted(combineRow(shuffle, call)),
    ],
  };
}

/** Finds map attempts that wrote nothing after they had emitted the very values that are missing. */
export function emittedAfterLastWrite(shuffle: Shuffle, key: string): Finding | undefined {
  const { job, reducer } = shuffle;
  const late = shuffle.emittersOf(key).flatMap((mapper) => {
    const appends = job.files
      .flatMap((file) => file.appends)
      .filter(({ attempt }) => attempt === mapper.attempt);
    // An attempt without any file may keep its pairs in memory.
    if (appends.length === 0) return [];
    const lastMs = Math.max(...appends.map(({ atMs }) => atMs));
    const calls = mapper.attempt.calls.filter(({ returnedMs = 0 }) => returnedMs > lastMs);
    const pairs = calls.flatMap(({ line }) => line?.pairs ?? []).filter(([other]) => other === key);
    return pairs.map(([, value]) => ({ mapper, value }));
  });
  const [first] = late;
  if (
    first === undefined ||
    without(
      late.map(({ value }) => value),
      shuffle.missingOf(key),
    ).length > 0
  )
    return undefined;
  const { mapper } = first;
  return {
    summary: say('not written', { attempt: nameOf(mapper.attempt), key: quote(key) }),
    evidence: [
      stage('map'),
      writeRow(shuffle, mapper),
      emitRow(shuffle, mapper, key),
      startOf(reducer.attempt),
      reduceRow(shuffle, key),
    ],
  };
}

/** Applies if reduce got every result of combine, and lacks exactly the values that those calls left out. */
export function leftOutOfCombine(shuffle: Shuffle, key: string): Finding | undefined {
  const leftOut = [...shuffle.emittersOf(key), shuffle.reducer].flatMap((account) => {
    const calls = account.attempt.combinations.filter(({ seen }) => seen.key === key);
    const last = calls.at(-1);
    const values = without(
      account.after.get(key) ?? [],
      calls.map(({ seen }) => seen.result),
    );
    return last === undefined || values.length === 0 ? [] : [{ account, last, values }];
  });
  const [first] = leftOut;
  if (first === undefined || first.account === shuffle.reducer) return undefined;
  if (
    !isSameBag(
      leftOut.flatMap(({ values }) => values),
      shuffle.missingOf(key),
    )
  )
    return undefined;
  const { account, last, values } = first;
  return {
    summary: say('combined too little', {
      attempt: nameOf(account.attempt),
      key: quote(key),
      missing: listOf(values),
    }),
    evidence: [
      stage('combine'),
      emitRow(shuffle, account, key),
      quoted(combineRow(shuffle, last)),
      reduceRow(shuffle, key),
    ],
  };
}

/** Applies if the map attempts' files hold the very values that reduce got. */
export function wrongFile(shuffle: Shuffle, key: string): Finding | undefined {
  const { reader, written } = shuffle;
  if (written === undefined || reader.compare(written, key) !== 'got') return undefined;
  const differs = ({ attempt, after }: PairFlow): boolean =>
    !isSameBag(reader.read(shuffle.bytesOf(attempt)).get(key), splitIntoWords(after).get(key));
  const mapper = shuffle.mappers.find(differs);
  if (mapper === undefined) return undefined;

  const found = reader.read(shuffle.bytesOf(mapper.attempt)).get(key) ?? [];
  const combination = mapper.attempt.combinations.findLast(({ seen }) => seen.key === key);
  const values = {
    attempt: nameOf(mapper.attempt),
    key: quote(key),
    due: listOf(mapper.after.get(key) ?? []),
  };
  return {
    summary: say('wrong file', { ...values, found: listOf(found) }),
    evidence: [
      stage('map'),
      emitRow(shuffle, mapper, key),
      combination && combineRow(shuffle, combination),
      writeRow(shuffle, mapper, key),
      reduceRow(shuffle, key),
    ],
  };
}
