/* Renames everything in a solution that MIT leaves to the student. */
import { tokensOf, applyEdits } from '../src/source/tokens.ts';
import { planted, type Edit } from './example.ts';

const LANGUAGE = `_ init break case chan const continue default defer else for func go goto if import interface
  map package range return select struct switch type var any bool byte error float64 int int32 int64 uint32 uint64
  string true false nil iota append cap clear close copy delete len make max min new panic recover`;
/** The methods and fields of Go's library that the example uses. */
const LIBRARY = `Add After Before Broadcast Bytes Close Decode Delete Encode Load Lock Name Signal Store String
  Sub Sum32 Unlock Wait Write WriteString`;
/** What MIT's testers call or read, and the members of the packages that Lockstep replaces. */
const COURSE = `Make Start GetState Snapshot PersistBytes Kill ApplyMsg Command CommandValid CommandIndex SnapshotValid
  SnapshotIndex SnapshotTerm Call Persister Save ReadRaftState ReadSnapshot RaftStateSize SnapshotSize StartKVServer
  MakeClerk Get Put Append Key Value Version Err MakeLock Acquire Release MakeCoordinator Done Worker KeyValue
  StartServerShardGrp MakeShardCtrler InitConfig InitController ChangeConfigTo Query MakeShardConfig ShardConfig Tnum
  Num Shards Groups`;
/** Up to 2024, the testers also know these. */
export const EARLIER_COURSE = 'Raft rf StartServer ShardKV Join Leave Move';

/** Returns edits that give each of the student's own identifiers in the edited example a meaningless name. */
export async function renaming(edits: readonly Edit[], alsoKept = ''): Promise<Edit[]> {
  const sources = [...(await planted(edits)).files].filter(([path]) => path.endsWith('.go'));
  const kept = new Set([LANGUAGE, LIBRARY, COURSE, alsoKept].flatMap((words) => words.split(/\s+/)));
  const own = new Set(sources.map(([, text]) => tokensOf(text)[1]?.text));
  const names = new Map<string, string>();
  const rename = (name: string): string => {
    if (!kept.has(name) && !names.has(name))
      names.set(name, `${/^[A-Z]/.test(name) ? 'Q' : 'q'}${names.size}`);
    return names.get(name) ?? name;
  };
  // A call names its receiver and its method in strings, sometimes in two.
  const declarations = sources.flatMap(([, text]) => [...text.matchAll(/^func \(\w+ \*?(\w+)\) (\w+)\(/gm)]);
  const callable = new Set(declarations.flatMap((groups) => groups.slice(1)));
  return sources.map(([path, source]) => {
    const tokens = tokensOf(source);
    const imports = [
      ...source.matchAll(/^\t(?:(\w+) )?"(?:[\w/]+\/)?(\w+)"$|^import (?:(\w+) )?"(?:[\w/]+\/)?(\w+)"$/gm),
    ];
    const packages = new Set(imports.map((groups) => groups.slice(1).find(Boolean)));
    const changes = tokens.map(({ text, at }, i) => {
      const qualifier =
        tokens[i - 1]?.text === '.' && tokens[i - 3]?.text !== '.' ? tokens[i - 2]?.text : undefined;
      const isForeign = packages.has(qualifier) && !own.has(qualifier);
      const isPackage =
        i === 1 ||
        (packages.has(text) && /^[."]/.test(tokens[i + 1]?.text ?? '') && tokens[i - 1]?.text !== '.');
      const isName = /^[A-Za-z_]\w*$/.test(text) && !isForeign && !isPackage;
      const isMethodOfRpc =
        /^"[A-Z][\w.]+"$/.test(text) && text.match(/\w+/g)?.every((word) => callable.has(word));
      return { at, length: text.length, text: isName || isMethodOfRpc ? text.replace(/\w+/g, rename) : text };
    });
    return [source, applyEdits(source, changes), path];
  });
}
