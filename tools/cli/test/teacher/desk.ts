import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { EXIT, UsageError } from '../../src/terminal/exit.ts';
import type { Io } from '../../src/terminal/io.ts';
import { makeFolder, quietIo, writeFiles } from '../run-cli.ts';
import { stopped, type Stop } from './interruption.ts';
import { Model } from './model.ts';
import { engine, LABS, STUDENTS } from './world.ts';

/** What a teacher sees of a command. A killed one has no status. */
export interface Seen {
  readonly status: number | undefined;
  readonly text: string;
}

/** A teacher's folder for one term. */
export class Desk {
  readonly model = new Model();
  readonly folder = makeFolder(
    Object.fromEntries(STUDENTS.flatMap((name) => LABS.map((lab) => [`class/${name}/${lab}.ts`, '']))),
  );

  in(...path: string[]): string {
    return join(this.folder, ...path);
  }

  read(...path: string[]): string | undefined {
    return existsSync(this.in(...path)) ? readFileSync(this.in(...path), 'utf8') : undefined;
  }

  write(path: string, text: string): void {
    if (this.read(path) !== text) writeFiles(this.folder, { [path]: text });
  }

  async run(command: (io: Io) => Promise<number> | number, stop?: Stop): Promise<Seen> {
    this.write('grading.yaml', this.model.settings);
    const { io, said } = quietIo();
    try {
      const status = await stopped(stop, () => command({ ...io, err: (text) => io.out(text) }));
      return { status, text: said.join('\n') };
    } catch (error) {
      if (error instanceof UsageError) return { status: EXIT.usage, text: error.message };
      throw error;
    }
  }

  clear(): void {
    engine.jobs.length = 0;
    rmSync(this.folder, { recursive: true });
  }
}
