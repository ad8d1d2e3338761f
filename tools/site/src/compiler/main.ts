/* The compiler's worker. It parses code and never runs it, so it needs no sandbox. */
import '../polyfills.ts';
import { serve } from '../channel.ts';
import type { Types } from '../formats.ts';
import { compile, compileTests } from './compile.ts';
import { useModules } from './imported-modules.ts';
import { LanguageService } from './language-service.ts';

/** The methods of the compiler's worker. */
export interface Compiler extends Pick<
  LanguageService,
  'problems' | 'completions' | 'explain' | 'imports' | 'definition' | 'parameters'
> {
  compile: typeof compile;
  compileTests: typeof compileTests;
  useModules: typeof useModules;
  /** Call this before any request that needs types. */
  useTypes(types: Types): void;
}

addEventListener('message', ({ ports: [port] }: MessageEvent) => {
  if (port === undefined) return;
  let service: LanguageService | undefined;
  serve<Compiler>(port, {
    compile,
    compileTests,
    useModules,
    useTypes: (types) => void (service = new LanguageService(types)),
    problems: (place) => service?.problems(place) ?? [],
    completions: (place) => service?.completions(place) ?? [],
    explain: (place, name) => service?.explain(place, name),
    imports: (place, name) => service?.imports(place, name) ?? [],
    definition: (place) => service?.definition(place),
    parameters: (place) => service?.parameters(place),
  });
});
