// Takes back the writes of one command without a savepoint of its own, for which SQLite would copy every page that the
// command touches. Many commands share one; after a throw, the SQL of the earlier ones is run again, but not their rules.
import type { Database, Statement } from './open.js'
import type { RowGuard } from './savepoint.js'

/** The savepoint is renewed after so many writes, so that their values are collected young. */
const WRITES_MAX = 128

type Method = 'run' | 'get' | 'all'
type Call = (...values: unknown[]) => unknown
/** Nobody may change a buffer or object after binding it. */
type Write = { readonly call: Call; readonly values: unknown[] }

export class WriteJournal implements RowGuard {
  readonly #begin: Statement
  readonly #release: Statement
  readonly #rollback: Statement
  /** All since the savepoint; null if there is none. */
  #writes: Write[] | null = null
  /** How many of them came before the present command. */
  #keptCount = 0

  /** Covers the statements that are prepared from now on. */
  constructor(db: Database) {
    this.#begin = db.prepare('SAVEPOINT commands')
    this.#release = db.prepare('RELEASE commands')
    this.#rollback = db.prepare('ROLLBACK TO commands')
    const prepare = db.prepare.bind(db)
    db.prepare = ((sql: string) => this.#watch(prepare(sql))) as Database['prepare']
  }

  /** Call inside a transaction, before each command. */
  begin(): void {
    if (this.#writes === null || this.#writes.length >= WRITES_MAX) {
      if (this.#writes !== null) this.#release.run()
      this.#begin.run()
      this.#writes = []
    }
    this.#keptCount = this.#writes.length
  }

  keep(): void {}

  undo(): void {
    this.#rollback.run()
    this.#writes?.splice(this.#keptCount)
    for (const { call, values } of this.#writes ?? []) call(...values)
  }

  /** Call before the transaction ends, which ends the savepoint too. */
  end(): void {
    this.#writes = null
  }

  /** Inner savepoints count as writes. One that fails has changed nothing, and is not kept. */
  #watch(statement: Statement): Statement {
    if (statement.reader && statement.readonly) return statement
    const methods: Method[] = statement.reader ? ['run', 'get', 'all'] : ['run']
    for (const method of methods) {
      const call: Call = statement[method].bind(statement)
      const watched: Call = (...values) => {
        const result = call(...values)
        this.#writes?.push({ call, values })
        return result
      }
      Object.assign(statement, { [method]: watched })
    }
    return statement
  }
}
