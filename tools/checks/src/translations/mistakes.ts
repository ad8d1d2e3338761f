import { explainedMistakes } from '@lockstep/cli/labs/mistakes';
import { readWithheldTranslations } from '@lockstep/cli/labs/withheld-translations';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { checkDictionaries } from './dictionaries.ts';
import type { EnglishText } from './texts.ts';

/** Lists the explanations of a lab's mistakes whose Chinese is missing or left over. */
export function checkMistakeExplanations({ id, folder }: Pick<LabInfo, 'id' | 'folder'>): string[] {
  const path = `labs/${id}/steps/mistakes.zh-CN.json`;
  const texts = explainedMistakes(folder).map(({ why }): EnglishText => ({
    text: why,
    place: path,
    dictionary: 'program',
    isRequired: true,
  }));
  const entries = Object.fromEntries(readWithheldTranslations(folder, 'mistakes', 'zh-CN'));
  return checkDictionaries(texts, [{ path, kind: 'program', entries }]);
}
