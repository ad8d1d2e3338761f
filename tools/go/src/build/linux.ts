/*
 * Go's library can do less in WebAssembly than on Linux. Each edit here either closes such a gap, or tells the host
 * that a program has met it. A failure of that run then has a doubt that names the call.
 */
import { EXECUTABLE } from '../files/descriptors.ts';
import { first, type Patch } from './overlay.ts';

/** Edits a file that may then call the host. Each file has its own import, so that no edit depends on another. */
function reporting(
  path: string,
  patches: (lacks: (call: string) => string) => readonly Patch[],
): Record<string, readonly Patch[]> {
  const name = `lockstepLacks_${path.replace(/\W/g, '_')}`;
  const declared: Patch = [/$/, () => `\n//go:wasmimport lockstep lacks\nfunc ${name}(call string)\n`];
  return { [path]: [...patches((call) => `${name}("${call}")`), declared] };
}

/** Reports each call of one function. */
function reportingCalls(path: string, start: RegExp, call: string): Record<string, readonly Patch[]> {
  return reporting(path, (lacks) => [[start, first(lacks(call))]]);
}

/** Matches a function from its name to a statement that returns ENOSYS. */
const UP_TO_ENOSYS = /^func (\w+)\(.*\{\n(?:(?:\t.*)?\n)*?\t+(?=return .*\bENOSYS$)/gm;

function reportingEnosys(lacks: (call: string) => string): Patch {
  return [UP_TO_ENOSYS, (start, name = '') => `${start}${lacks(`syscall.${name}`)}; `];
}

/** `-trimpath` puts the module's name in place of its folder. src/run/own-files.ts sets the two variables. */
const REAL_PATH = `
func lockstepRealPath(file string) string {
	if from := gogetenv("LOCKSTEP_COMPILED"); from != "" && len(file) > len(from) && file[:len(from)] == from {
		return gogetenv("LOCKSTEP_SUPPLIED") + file[len(from):]
	}
	return file
}
`;

/** The edits, in groups that work without each other. */
export const AS_ON_LINUX: readonly Readonly<Record<string, readonly Patch[]>>[] = [
  reporting('syscall/fs_wasip1.go', (lacks) => [reportingEnosys(lacks)]),
  reporting('syscall/net_wasip1.go', (lacks) => [reportingEnosys(lacks)]),
  reporting('syscall/syscall_wasip1.go', (lacks) => [
    reportingEnosys(lacks),
    // Signal 0 only asks whether a process exists.
    [
      /^func Kill\(.*\{/m,
      first(`if pid == Getpid() && signum == 0 { return nil }; ${lacks('syscall.Kill')}`),
    ],
  ]),
  // Solutions look for words such as "connection refused" in an error. On Linux, those begin in lower case.
  { 'syscall/tables_wasip1.go': [[/(?<=^\tE\w+: +")[A-Z](?=[a-z ])/gm, (letter) => letter.toLowerCase()]] },
  reportingCalls('os/exec/lp_wasm.go', /^func [lL]ookPath\(.*\{/m, 'os/exec'),
  reportingCalls('os/pipe_wasm.go', /^func Pipe\(.*\{/m, 'os.Pipe'),
  // Package net asks for the time of /etc/hosts, which never changes.
  reporting('os/types_unix.go', (lacks) => [
    [
      /^func \(fs \*fileStat\) ModTime\(.*?\{/m,
      first(`if fs.name != "hosts" { ${lacks('FileInfo.ModTime')} }`),
    ],
  ]),
  reportingCalls('plugin/plugin_stubs.go', /^func open\(.*\{/m, 'plugin.Open'),
  {
    'os/executable_wasm.go': [[/^func executable\(.*\{/m, first(`if true { return "${EXECUTABLE}", nil }`)]],
  },
  // No signal ever arrives, and Go would wait for one in a busy loop.
  {
    'os/signal/signal.go': [
      [/\bgo watchSignalLoop\(\)/, () => ''],
      [/(?<=^\t)signalWaitUntilIdle\(\)$/m, () => ''],
    ],
  },
  {
    'runtime/extern.go': [
      [/(?<=return frame\.PC, )frame\.File/, (file) => `lockstepRealPath(${file})`],
      [/$/, () => REAL_PATH],
    ],
  },
  // From 2026, one program serves both the clerks in MIT's test and the servers outside it.
  {
    'testing/testing.go': [
      [/return testBinary == "1"/, () => 'return lockstepIsInTester() != 0'],
      [/$/, () => '\n//go:wasmimport lockstep isInTester\nfunc lockstepIsInTester() int32\n'],
    ],
  },
];
