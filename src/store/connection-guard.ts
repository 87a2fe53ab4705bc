// Records a fatal failure of the SQLite connection, and blocks all statements after it. Reads share the connection with
// writes, and after a disk error SQLite may roll back the open transaction, even if the statement was a SELECT. The
// ledger's in-memory data is then ahead of the database. No statement may run again, even if the code that got the
// error caught it.
import { type Database, isDiskError, type Statement } from './open.js'

type Call = (...values: unknown[]) => unknown

export class ConnectionGuard {
  readonly #db: Database
  readonly #onFailure: (error: Error) => void
  #failure: Error | null = null
  /** Whether applied entries wait in an open transaction. */
  expectsTransaction = false

  /**
   * Wraps `db.prepare`, so only statements that are prepared after this call are guarded.
   * @param onFailure called once, before the error is thrown
   */
  constructor(db: Database, onFailure: (error: Error) => void) {
    this.#db = db
    this.#onFailure = onFailure
    const driver: Database = Object.getPrototypeOf(db)
    const prepare = this.#guarded(sql => driver.prepare.call(db, sql as string))
    db.prepare = ((sql: string) => this.#watch(prepare(sql) as Statement)) as Database['prepare']
  }

  get hasFailed(): boolean {
    return this.#failure !== null
  }

  /** Only the first failure counts. */
  fail(error: Error): void {
    if (this.#failure !== null) return
    this.#failure = error
    this.#onFailure(error)
  }

  /** Throws if the connection has failed, or if the transaction has ended unexpectedly outside a guarded statement. */
  assertNotFailed(): void {
    if (this.expectsTransaction && !this.#db.inTransaction)
      this.fail(new Error('SQLite rolled back the open transaction'))
    if (this.#failure !== null) throw stateFailedError(this.#failure)
  }

  #watch(statement: Statement): Statement {
    const iterate = this.#guarded(statement.iterate.bind(statement))
    return Object.assign(statement, {
      run: this.#guarded(statement.run.bind(statement)),
      get: this.#guarded(statement.get.bind(statement)),
      all: this.#guarded(statement.all.bind(statement)),
      iterate: (...values: unknown[]) => this.#watchRows(iterate(...values) as Iterator<unknown>),
    })
  }

  #watchRows(rows: Iterator<unknown>): IterableIterator<unknown> {
    const next = this.#guarded(() => rows.next())
    const end = () => rows.return?.() ?? { done: true as const, value: undefined }
    return {
      next: () => {
        // `for...of` does not close an iterator that throws, and an open iterator would keep the connection from
        // closing.
        if (this.hasFailed) end()
        return next() as IteratorResult<unknown>
      },
      return: end,
      [Symbol.iterator]() {
        return this
      },
    }
  }

  #guarded(call: Call): Call {
    return (...values) => {
      if (this.#failure !== null) throw stateFailedError(this.#failure)
      try {
        return call(...values)
      } catch (error) {
        const isRolledBack = this.expectsTransaction && !this.#db.inTransaction
        if (isDiskError(error) || isRolledBack) this.fail(error as Error)
        throw error
      }
    }
  }
}

/** What every use of a failed state throws. */
export function stateFailedError(cause: Error): Error {
  return new Error(`The state of this node failed: ${cause.message}`, { cause })
}
