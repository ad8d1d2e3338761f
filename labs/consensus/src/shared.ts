import raft from '@lockstep/lab-raft';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import type { Part, Test } from '@lockstep/test-harness/suite';

/** A test from the Raft lab, with a title and points that suit any algorithm. */
export interface SharedTest extends Pick<Test<Cluster>, 'settings' | 'situations' | 'plan'> {
  /** Its id in the Raft lab. */
  readonly from: string;
  /** The last segment of its id here. The default is the same as in the Raft lab. */
  readonly name?: string;
  readonly title: string;
  /** The test's purpose, without any mention of Raft. */
  readonly about: string;
  readonly points: number;
}

const ofRaft = new Map(
  [raft.firstSteps, ...raft.parts].flatMap((part) => part?.tests ?? []).map((test) => [test.id, test]),
);

/** A part of the suite for any replicated log. Its test ids start with the part's letter. */
export interface SharedPart {
  readonly id: string;
  readonly title: string;
  readonly tests: readonly (SharedTest | Test<Cluster>)[];
}

/** Instantiates a part for one lab. */
export function partOf(lab: string, { id, title, tests }: SharedPart): Part<Cluster> {
  return {
    id,
    title,
    tests: tests.map((test) => {
      const { from, name, ...told } = 'from' in test ? test : { ...test, from: test.id, name: test.id };
      const found = 'from' in test ? ofRaft.get(from) : test;
      if (found === undefined) throw new Error(`the Raft lab has no test ${from}`);
      const { course: _, ...original } = found;
      // As in the Raft lab, persistence is required from part C on.
      const isDurable = id >= 'C';
      const settings = { ...original.settings, ...told.settings, isDurable };
      return {
        ...original,
        ...told,
        settings,
        id: `${lab}/${id}/${name ?? from.split('/').at(-1) ?? ''}`,
      };
    }),
  };
}
