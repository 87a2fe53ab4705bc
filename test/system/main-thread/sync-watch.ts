// Reports the fsyncs of a process's main thread, by preloading watch-syncs.c.
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../../support/processes.js'

/** One watch can serve several processes, since each report has the path of the file. */
export class SyncWatch {
  readonly #report: string
  readonly environment: Readonly<Record<string, string>>

  /** Compiles the library into the folder. */
  constructor(folder: string) {
    const library = join(folder, 'watch-syncs.so')
    const source = join(projectRoot(), 'test', 'system', 'main-thread', 'watch-syncs.c')
    execFileSync('cc', ['-shared', '-fPIC', '-o', library, source])
    this.#report = join(folder, 'main-thread-syncs')
    writeFileSync(this.#report, '')
    this.environment = {
      LD_PRELOAD: library,
      SYNCS_REPORT: this.#report,
      // Calls through io_uring would bypass the library.
      UV_USE_IO_URING: '0',
    }
  }

  /** The files that a main thread has synced since the last call. */
  takeSyncedFiles(): string[] {
    const lines = readFileSync(this.#report, 'utf8').split('\n').slice(0, -1)
    writeFileSync(this.#report, '')
    return lines
  }
}
