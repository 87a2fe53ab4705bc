// Counts the work of this thread without a clock: statements, the rows that they give, and checks of rights. With a
// state in memory, the search index runs on this thread too.
import type { Test } from 'tap'
import { Rights } from '../../src/ledger/index.js'
import { connect } from '../../src/store/open.js'

export type Work = { steps: number; longestStatement: number }

/** @returns figures that go up until the test ends, and that the caller may reset */
export function countWork(t: Test): Work {
  const work = { steps: 0, longestStatement: 0 }
  const db = connect(':memory:')
  const statement = db.prepare('SELECT 1')
  const rows = statement.iterate()
  rows.return?.()
  db.close()
  const watch = (holder: object, name: string, note: (result: unknown, first: unknown) => void) => {
    const original = Reflect.get(holder, name)
    Reflect.set(holder, name, function (this: unknown, ...values: unknown[]) {
      const result = original.apply(this, values)
      note(result, values[0])
      return result
    })
    t.teardown(() => void Reflect.set(holder, name, original))
  }
  const count = (result: unknown) => {
    work.steps += 1 + (Array.isArray(result) ? result.length : 0)
  }
  const countOne = () => count(null)
  watch(Object.getPrototypeOf(statement), 'all', count)
  for (const name of ['get', 'run']) watch(Object.getPrototypeOf(statement), name, countOne)
  watch(Object.getPrototypeOf(rows), 'next', countOne)
  watch(Rights.prototype, 'allows', countOne)
  watch(Object.getPrototypeOf(db), 'prepare', (_, text) => {
    work.longestStatement = Math.max(work.longestStatement, String(text).length)
  })
  return work
}
