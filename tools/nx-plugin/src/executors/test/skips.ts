import { relative } from 'node:path';
import type { TestModule } from 'vitest/node';

/** Returns a line for each file with tests that belong to this run's tier, but didn't run. */
export function skipsIn(modules: readonly TestModule[], root: string): string[] {
  return modules.flatMap(({ project, children, moduleId }) => {
    const higher = new Set(project.config.tags.filter(({ skip }) => skip === true).map(({ name }) => name));
    const skipped = children
      .allTests('skipped')
      .filter(({ tags }) => !tags.some((tag) => higher.has(tag)))
      .toArray();
    const [first] = skipped;
    if (first === undefined) return [];
    const { note = first.fullName } = first.result() as { readonly note?: string };
    return `${relative(root, moduleId)}: skipped ${skipped.length} (${note})`;
  });
}
