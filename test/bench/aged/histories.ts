// The generated data directories and backups. Each is created when it is first needed.
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { olderBuild, thisBuild } from '../builds.js'
import { print } from '../statistics.js'
import { AgedNode } from './aged-node.js'
import { addHistory } from './history.js'
import { generatePlan } from './plan.js'
import { writeBackupOf } from './state-file.js'

/** The older build writes the files, so that both builds can open them. */
const WRITER = olderBuild ?? thisBuild

export class Histories {
  constructor(
    private readonly cache: string,
    private readonly scratch: string,
    private readonly sites: number,
  ) {}

  /** A stopped node without a search index. */
  directory(changes: number): Promise<string> {
    return this.#cached(String(changes), async data => {
      const plan = await this.#cached('plan', path => generatePlan(path, this.sites, WRITER))
      cpSync(plan, data, { recursive: true })
      await addHistory(data, changes)
    })
  }

  indexedDirectory(changes: number): Promise<string> {
    return this.#cached(`${changes}-indexed`, async data => {
      cpSync(await this.directory(changes), data, { recursive: true })
      const node = await AgedNode.start(data, WRITER)
      await node.indexed()
      await node.stop()
    })
  }

  backup(changes: number): Promise<string> {
    return this.#cached(`${changes}.backup`, async file =>
      writeBackupOf(await this.directory(changes), file),
    )
  }

  /** Runs `work` in a temporary copy of `original`, or in an empty directory if that is null. */
  async withCopy<T>(original: string | null, work: (data: string) => T | Promise<T>): Promise<T> {
    const data = mkdtempSync(join(this.scratch, 'copy-'))
    if (original !== null) cpSync(original, data, { recursive: true })
    const result = await work(data)
    rmSync(data, { recursive: true })
    return result
  }

  async #cached(name: string, create: (path: string) => Promise<void>): Promise<string> {
    const path = join(this.cache, name)
    if (existsSync(path)) return path
    print(`generating ${name}`)
    // The next run must not take interrupted work for a result.
    const partial = `${path}.partial`
    rmSync(partial, { recursive: true, force: true })
    await create(partial)
    renameSync(partial, path)
    return path
  }
}
