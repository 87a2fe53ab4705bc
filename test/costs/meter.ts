// Counts SQL statements, function calls and bytes written. It changes the driver and V8, so it needs its own process.
import { statSync } from 'node:fs'
import { Session } from 'node:inspector/promises'
import { connect, type Database } from '../../src/store/open.js'
import type { Cost } from './figures.js'

const OWN_CODE = new URL('../../src/', import.meta.url).href
/** What tsx adds to each file; the compiled files do not have it. */
const LOADER_HELPER = '__name'
const RUNNING_METHODS = ['run', 'get', 'all', 'iterate'] as const

export const oneLine = (sql: string): string => sql.replace(/\s+/g, ' ').trim()

export class Meter {
  readonly #session = new Session()
  readonly #runs = new Map<string, number>()
  #db: Database | null = null
  #countsCalls = false

  /** Call it before the code to measure is loaded: V8 may not count functions that have already run. */
  async start({ countsCalls }: { readonly countsCalls: boolean }): Promise<void> {
    this.#watchDriver()
    this.#countsCalls = countsCalls
    if (!countsCalls) return
    this.#session.connect()
    await this.#session.post('Profiler.enable')
    await this.#session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false })
  }

  /** The connection that last wrote to a file. */
  get db(): Database {
    if (this.#db === null) throw new Error('no state is open')
    return this.#db
  }

  /** @param work does `count` operations, and causes no checkpoint */
  async measure(count: number, work: () => Promise<void>): Promise<Cost> {
    const walBytes = () => (this.#db?.open ? statSync(`${this.#db.name}-wal`).size : 0)
    const each = (total: number) => Number((total / count).toFixed(4))
    const bytesBefore = walBytes()
    await this.#takeCalls()
    this.#runs.clear()
    await work()
    const runs = [...this.#runs].sort(([a], [b]) => (a < b ? -1 : 1))
    return {
      statements: each(runs.reduce((sum, [, times]) => sum + times, 0)),
      calls: each(await this.#takeCalls()),
      bytes: each(walBytes() - bytesBefore),
      texts: Object.fromEntries(runs.map(([sql, times]) => [sql, each(times)])),
    }
  }

  /** @returns the calls since it was last asked */
  async #takeCalls(): Promise<number> {
    if (!this.#countsCalls) return 0
    const { result } = await this.#session.post('Profiler.takePreciseCoverage')
    return result
      .filter(script => script.url.startsWith(OWN_CODE))
      .flatMap(script => script.functions)
      .filter(({ functionName }) => functionName !== LOADER_HELPER)
      .reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0)
  }

  #watchDriver(): void {
    const sample = connect(':memory:')
    const driver: Database = Object.getPrototypeOf(sample)
    sample.close()
    const { prepare, exec, transaction } = driver
    const count = (sql: string) => this.#runs.set(sql, (this.#runs.get(sql) ?? 0) + 1)
    const notice = (db: Database) => {
      if (!db.memory && !db.readonly) this.#db = db
    }
    driver.exec = function (this: Database, sql: string) {
      count(oneLine(sql))
      return exec.call(this, sql)
    }
    // The driver prepares these two statements itself.
    driver.transaction = function (this: Database, work: (...parameters: unknown[]) => unknown) {
      return transaction.call(this, (...parameters: unknown[]) => {
        count('BEGIN')
        count('COMMIT')
        return work(...parameters)
      })
    } as Database['transaction']
    driver.prepare = function (this: Database, sql: string) {
      notice(this)
      const [statement, text] = [prepare.call(this, sql), oneLine(sql)]
      for (const name of RUNNING_METHODS) {
        const method = statement[name]
        const value = (...parameters: unknown[]) => {
          count(text)
          return Reflect.apply(method, statement, parameters)
        }
        Object.defineProperty(statement, name, { value, writable: true })
      }
      return statement
    } as Database['prepare']
  }
}
