import { say } from '@lockstep/viewer/page/words';
import { useEffect, useState } from 'preact/hooks';
import { messageOf } from '../../channel.ts';
import { isOwnTestFile, type Files } from '@lockstep/handouts/files';
import { OWN_TESTS, type LabContent, type Part } from '../../formats.ts';
import { useSite } from '../context.ts';
import { Runner, stackOf, type CodeUnderTest } from '../runner.ts';
import { partsIn, type Scope } from './outline.ts';

/** The student's own tests. Only running their files shows which tests they declare. */
export interface OwnTests {
  /** The lab's content, with a part for these tests if the work has such files. */
  readonly content: LabContent;
  /** Why the tests couldn't be listed. */
  readonly error: string | undefined;
  /** Lists the tests again, and resolves with those in a scope. */
  list(code: CodeUnderTest, scope: Scope): Promise<Part[]>;
}

/** Lists the student's own tests when the page opens, and when asked to. */
export function useOwnTests(content: LabContent, files: Files, subjectOf: () => CodeUnderTest): OwnTests {
  const { labs } = useSite();
  const [{ tests, error }, setListed] = useState<{ tests: Part['tests']; error?: string }>({ tests: [] });
  const hasFiles = Object.keys(files).some(isOwnTestFile);
  const withTests = (listed: Part['tests']): LabContent => ({
    ...content,
    parts: [...content.parts, { id: OWN_TESTS, title: say('Your own tests (not graded)'), tests: listed }],
  });
  const refresh = async (code: CodeUnderTest): Promise<LabContent> => {
    let runner: Runner | undefined;
    try {
      runner = new Runner(code.lab, await stackOf(code, labs, say('your code')));
      const listed = await runner.ownTests();
      setListed({ tests: listed });
      return withTests(listed);
    } catch (thrown) {
      setListed({ tests: [], error: messageOf(thrown) });
      return withTests([]);
    } finally {
      runner?.close();
    }
  };
  useEffect(() => void (hasFiles && refresh(subjectOf())), [hasFiles]);
  return {
    content: hasFiles ? withTests(tests) : content,
    error: hasFiles ? error : undefined,
    list: async (code, scope) => partsIn(await refresh(code), scope, undefined),
  };
}
