import { SHIPPED_APPS } from '@lockstep/mr';
import { EXIT } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';

/** Lists the built-in applications. */
export function mrApps(io: Io): number {
  const width = Math.max(...Object.keys(SHIPPED_APPS).map((name) => name.length));
  for (const [name, what] of Object.entries(SHIPPED_APPS))
    io.out(`${io.colors.bold(name.padEnd(width))}  ${localize(io, what)}`);
  return EXIT.ok;
}
