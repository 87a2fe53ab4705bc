// Prepares a store's SQL statements at their first use. A store has hundreds, and most tests run only a few. Real nodes
// prepare all of them at the start, so a faulty statement still fails at once.
import { connect, type Database, type Statement } from '../../src/store/open.js'

type Prepare = (sql: string) => Statement

/** These set the form of a statement's results, and return the statement. */
const MODES: readonly (string | symbol)[] = ['pluck', 'raw']
const connection: Database = Object.getPrototypeOf(connect(':memory:').close())

/** `ConnectionGuard` and `WriteJournal` assign their wrappers to `db.prepare`. Each wrapper is made lazy here. */
export function withLazyStatements<Opened>(open: () => Promise<Opened>): Promise<Opened> {
  // A test may have wrapped the driver's method since this module was loaded, for example to count rows.
  const { prepare } = connection
  definePrepare(connection, prepare)
  const restored = { value: prepare, writable: true }
  return open().finally(() => Object.defineProperty(connection, 'prepare', restored))
}

function definePrepare(target: Database, prepare: Prepare): void {
  Object.defineProperty(target, 'prepare', {
    configurable: true,
    get: () => prepare,
    set(this: Database, wrapper: Prepare) {
      definePrepare(this, sql => lazy(() => wrapper(sql)))
    },
  })
}

function lazy(prepare: () => Statement): Statement {
  let statement: Statement | undefined
  return new Proxy({} as Statement, {
    get(_, name) {
      if (statement === undefined && MODES.includes(name))
        return (...values: unknown[]) => lazy(() => Reflect.get(prepare(), name)(...values))
      statement ??= prepare()
      const member = Reflect.get(statement, name)
      return typeof member === 'function' ? member.bind(statement) : member
    },
  })
}
