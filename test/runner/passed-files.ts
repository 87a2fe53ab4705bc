// The list of the test files that have passed, which `--resume` leaves out. An entry holds only while the program, the
// test with its imports, and the settings of the run stay the same.
import { createHash } from 'node:crypto'
import { appendFileSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Imports } from './imports.js'

const PROGRAM_FOLDERS = ['bin', 'client', 'program', 'web']
/** The program's folders also hold source maps, and code caches that appear when it first runs. */
const PROGRAM_FILE = /\.(c?js|css|html)$/
const NOT_PASSED = '-'

export class PassedFiles {
  readonly #path: string
  /** The hash of each file of this run. */
  readonly #hashes: ReadonlyMap<string, string>

  /**
   * The hashes are taken now, because another build may replace the files during the run.
   * @param dist the folder of the build, which also holds the list
   * @param settings whatever else changes what the tests do, such as the depth
   */
  constructor(dist: string, files: readonly string[], settings: string) {
    this.#path = join(dist, 'passed-tests.txt')
    const program = hashOfProgram(dist)
    const imports = new Imports()
    const hashOf = (file: string): string =>
      createHash('sha256')
        .update([program, settings, imports.hashOf(file)].join())
        .digest('hex')
    this.#hashes = new Map(files.map(file => [file, hashOf(file)]))
  }

  /** @returns the files of this run that have passed as they are now, and have not failed since */
  read(): Set<string> {
    const lines = existsSync(this.#path) ? readFileSync(this.#path, 'utf8').split('\n') : []
    const passed = new Set<string>()
    for (const [file = '', hash] of lines.map(line => line.split('\t'))) {
      if (hash === NOT_PASSED) passed.delete(file)
      else if (hash !== undefined && hash === this.#hashes.get(file)) passed.add(file)
    }
    return passed
  }

  /** Each result is appended at once, so that a run that is killed loses none. */
  note(file: string, hasPassed: boolean): void {
    const hash = this.#hashes.get(file)
    if (hash !== undefined)
      appendFileSync(this.#path, `${file}\t${hasPassed ? hash : NOT_PASSED}\n`)
  }
}

function hashOfProgram(dist: string): string {
  const hash = createHash('sha256')
  for (const folder of PROGRAM_FOLDERS.map(name => join(dist, name)).filter(existsSync))
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort())
      if (PROGRAM_FILE.test(name)) hash.update(readFileSync(join(folder, name)))
  return hash.digest('hex')
}
