// Lets a test of the rules check the SQLite rows as well.
import type { Test } from 'tap'
import { Ledger } from '../../src/ledger/index.js'
import { openSqliteRows } from './open-sqlite-rows.js'
import { World } from './world.js'

/** Mirrors every request to a second ledger on SQLite, reloaded after each one, and compares the results. */
export function mirrorToSqlite(t: Test, world = new World()): World {
  const sqlite = openSqliteRows()
  let ledger = new Ledger(sqlite.rows)
  const apply = world.apply.bind(world)
  world.apply = request => {
    const outcome = apply(request)
    const at = { revision: world.revision, timeMs: world.timeMs }
    t.strictSame(ledger.execute(request, at), outcome, `${request.command.type} on SQLite`)
    ledger = new Ledger(sqlite.rows)
    for (const _slice of ledger.load(sqlite.image())) void _slice
    const changes = sqlite.changes().filter(({ revision }) => revision === world.revision)
    t.strictSame(changes, world.lastChanges(), 'the same history on SQLite')
    return outcome
  }
  t.teardown(() => sqlite.close())
  return world
}
