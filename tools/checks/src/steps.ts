import { terminalLines } from '@lockstep/handouts/site-text';
import { stepsOf, testsWithoutStep, type PartTests } from '@lockstep/handouts/steps';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

/** Lists the tests that belong to no step of a handout, and steps with the same number. */
export function checkSteps(name: string, handout: string, parts: readonly PartTests[]): string[] {
  const steps = stepsOf(handout, parts);
  return [
    ...testsWithoutStep(steps, parts).map(
      (test) => `${name}:1  No step names \`${test}\`. Add it to the "Tests:" of a step.`,
    ),
    ...steps
      .filter((step) => steps.find(({ id }) => id === step.id) !== step)
      .map(({ id, line }) => `${name}:${line}  An earlier step has the number ${id} too.`),
  ];
}

/** Lists the instructions for the terminal that the site would show. */
export function checkSiteText(name: string, document: string): string[] {
  return terminalLines(document).map((text) => {
    const line = document.slice(0, Math.max(0, document.indexOf(text))).split('\n').length;
    return `${name}:${line}  This is about the terminal, but isn't marked as labs/README.md describes: ${text.trim()}`;
  });
}

/** Checks the English handouts and the documents that the site shows with them. */
export async function checkHandouts(root: string): Promise<string[]> {
  const handouts = (await discoverLabs()).map(({ folder, firstSteps, parts }) => ({
    path: join(folder, 'README.md'),
    parts: firstSteps === undefined ? parts : [firstSteps, ...parts],
  }));
  const pages = ['course', 'short-course', 'language'].map((name) => ({
    path: join(root, `docs/${name}.md`),
    parts: [],
  }));
  return [...handouts, ...pages]
    .filter(({ path }) => existsSync(path))
    .flatMap(({ path, parts }) => {
      const [name, text] = [relative(root, path), readFileSync(path, 'utf8')];
      return [...checkSteps(name, text, parts), ...checkSiteText(name, text)];
    });
}
