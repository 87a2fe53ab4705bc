// Rolls back a single command without the cost of one savepoint per command, for which SQLite would copy every page
// that the command touches. Instead, many commands share a savepoint, and their SQL writes are recorded. If the third
// command throws, for example, the journal rolls back to the savepoint and replays the recorded writes of the first
// two. Their ledger rules are not run again.
import type { Database, Statement } from './open.js'
import type { UndoScope } from './savepoint.js'

/**
 * After this many writes, the next command starts a new savepoint. The recorded values are thus short-lived, which
 * makes them cheap to garbage-collect.
 */
const WRITES_MAX = 128

type Method = 'run' | 'get' | 'all'
type Call = (...values: unknown[]) => unknown
/** A recorded statement. The values are not copied, so a buffer or object must not be changed after it is bound. */
type Write = { readonly call: Call; readonly values: unknown[] }

export class WriteJournal implements UndoScope {
  readonly #begin: Statement
  readonly #release: Statement
  readonly #rollback: Statement
  /** All writes since the savepoint began; null if there is no savepoint. */
  #writes: Write[] | null = null
  /** How many of `#writes` belong to earlier commands, and must be replayed if the current one is undone. */
  #keptCount = 0

  /** Wraps `db.prepare`, so only statements that are prepared after this call are recorded. */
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

  /**
   * Makes a writing statement record its calls. Statements that control nested savepoints count as writes. A call that
   * throws has changed nothing, and is not recorded.
   */
  #watch(statement: Statement): Statement {
    if (statement.reader && statement.readonly) return statement
    const methods: Method[] = statement.reader ? ['run', 'get', 'all'] : ['run']
    for (const method of methods) {
      const call: Call = statement[method].bind(statement)
      const watched: Call = (...values) => {
        const result = call(...values)
        // Further writes would never be replayed, because the next command starts a new savepoint.
        if (this.#writes !== null && this.#writes.length < WRITES_MAX)
          this.#writes.push({ call, values })
        return result
      }
      Object.assign(statement, { [method]: watched })
    }
    return statement
  }
}
