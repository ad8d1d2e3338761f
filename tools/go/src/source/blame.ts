/* A compile error earns 0 points only if `go test` would report it too. */
import { msg, type Text } from '@lockstep/sentences';
import { show } from '@lockstep/test-harness/load';
import { posix } from 'node:path';
import { isConditional } from './other-systems.ts';
import { declaredNames, type Files } from './solution.ts';
import { placeOf, SUPPLIED } from './workspace.ts';

/** An error in the glue, or in a file that we add to one of the student's packages. */
const IN_OURS = /^tester:|\blockstep_\w+\.go:\d/m;
/** A package that we replace, by its path or its name. Up to 2024, the Persister is in Raft's own package. */
const OF_OURS = /["\s]lockstep\/|\b(?:tester1?|kvtest1?|labrpc|labgob|gob)\.\w+(?<!\.go)\b|\bPersister\b/;
/** The same goes for the packages in guest/net. */
const OF_NETWORK = /\b(?:net|http)"?\.[A-Z]|\brpc"?\.(?:Client|Serve|NewClient|Request|Response)/;
/** A name of the operating system. Go sometimes quotes the package of a type. */
const OF_THE_SYSTEM = /\b(?:syscall|unix)"?\.[A-Z]\w*/;
/** The names in those files of the course that a student may leave unchanged, and so not upload. */
const OF_SKELETON = new RegExp(
  String.raw`undefined: (?:OK|Err\w*|(?:Get|PutAppend)(?:Args|Reply)|` +
    'Clerk|nrand|randstring|clone|RaftElectionTimeout)$',
  'm',
);

/** Returns the reason to doubt that these errors of the compiler are the student's fault, if there is one. */
export function reasonToDoubtErrors(errors: string, files: Files): Text | undefined {
  if (errors.includes(': syntax error: ')) return undefined;
  const [name = '', path] = findExcludedDeclaration(errors, files) ?? [];
  if (path !== undefined && isConditional(path, files.get(path) ?? '')) return forOtherSystems(path);
  if (path !== undefined)
    return msg`${name} is in ${show(path)}, but Lockstep doesn't compile that file. Move it into a file of your own,
        in the package that uses it.`;
  const call = OF_THE_SYSTEM.exec(errors)?.[0].replace('"', '');
  if (call !== undefined)
    return msg`Lockstep compiles to WebAssembly (GOOS=wasip1), where ${call} is missing or differs from Linux's.
        Move the functions that use it into a file that starts with "//go:build !wasip1". Then write versions without
        it in a file such as stub_wasip1.go.`;
  if (IN_OURS.test(errors) || OF_OURS.test(errors) || OF_NETWORK.test(errors) || namesSupplied(errors, files))
    return "The code doesn't fit Lockstep's version of the course's files. It may still compile with \"go test\".";
  const isWhole = files.keys().some((one) => posix.basename(one) === 'go.mod');
  return !isWhole && (OF_SKELETON.test(errors) || errors.includes('-lang was set to'))
    ? "The code may need files of the course that weren't handed in."
    : undefined;
}

/** Reports whether the errors name a package that we supply because the submission lacks it. */
function namesSupplied(errors: string, files: Files): boolean {
  const folders = [...files.keys()].map((path) => `/${posix.dirname(path)}`);
  const supplied = SUPPLIED.filter((end) => !folders.some((folder) => folder.endsWith(`/${end}`)));
  return supplied.some((end) => new RegExp(String.raw`\b${posix.basename(end)}\.[A-Z]`).test(errors));
}

/** Explains why the package of this file doesn't compile. Without `-e`, Go can't vendor MIT's skeleton. */
export function forOtherSystems(path: string): Text {
  const folder = posix.dirname(path);
  if (`/${folder}`.includes('/vendor/'))
    return msg`Lockstep compiles to WebAssembly (GOOS=wasip1), and ${show(folder)} has no version that works there.
        Run "go mod vendor -e". Then add a file such as stub_wasip1.go to that folder, which declares the missing
        names.`;
  return msg`Lockstep compiles to WebAssembly (GOOS=wasip1), and ${show(folder)} has no version that works there.
      Add a file such as stub_wasip1.go to that folder, which declares the missing names.`;
}

/** Finds a name that the compiler misses, although a file of the right package declares it. */
export function findExcludedDeclaration(
  errors: string,
  files: Files,
): [name: string, path: string] | undefined {
  for (const [, file = '', from, name = ''] of errors.matchAll(
    /^(.+\.go):\d+:\d+: undefined: (?:(\w+)\.)?(\w+)$/gm,
  )) {
    const folder = posix.dirname(file.replaceAll('\\', '/'));
    // An import may have another name than its package.
    const [, aliased] = new RegExp(String.raw`\b${from}\s+"(?:.*/)?(.+)"`).exec(files.get(file) ?? '') ?? [];
    for (const [path, text] of files) {
      const isInPackage =
        from === undefined
          ? placeOf(posix.dirname(path)) === placeOf(folder)
          : text.includes(`package ${from}`) || posix.basename(posix.dirname(path)) === aliased;
      if (isInPackage && declaredNames([text]).has(name)) return [name, path];
    }
  }
  for (const [, type = '', name = ''] of errors.matchAll(/\b(\w+) has no field or method (\w+)\)/g)) {
    const method = new RegExp(`^func \\((?:\\w+ )?\\*?${type}\\) ${name}\\(`, 'm');
    for (const [path, text] of files) if (method.test(text)) return [name, path];
  }
  return undefined;
}
