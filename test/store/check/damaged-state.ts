// Helpers for tests of `ipam check`: build a valid state on disk, then tamper with copies of it.
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import type { Command } from '../../../src/ledger/index.js'
import { type CheckReport, checkState } from '../../../src/store/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { EntryMaker, openStore, temporaryDirectory } from '../support.js'

/** Path within the data directory of a node that has never installed a snapshot. */
export const STATE_FILE = join('state', '0-0', 'state.db')

/** @returns the data directory of a stopped node that has applied the commands */
export async function dataDirectoryAfter(t: Test, commands: readonly Command[]): Promise<string> {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const entries = new EntryMaker()
  store.apply(commands.map(command => entries.command(command)))
  await store.close()
  return directory
}

/** Copies the valid data directory, runs the SQL on the copy, and returns the check's report. */
export function checkDamagedCopy(t: Test, validDirectory: string, sql: string): CheckReport {
  const directory = temporaryDirectory(t)
  cpSync(validDirectory, directory, { recursive: true })
  const db = openDatabase(join(directory, STATE_FILE), { mode: 'write', cacheBytes: 1 << 20 })
  db.exec(sql)
  const changes = db.prepare('SELECT total_changes()').pluck().get() as number
  db.close()
  t.ok(changes > 0, `${sql} changes a row`)
  return checkState(directory)
}

export type Damage = {
  readonly sql: string
  readonly area: string
  readonly message: RegExp
}

/** Asserts that, after the SQL, the check reports a matching finding in the given area. */
export function assertDamageFound(
  t: Test,
  validDirectory: string,
  { sql, area, message }: Damage,
): void {
  const { ok, findings } = checkDamagedCopy(t, validDirectory, sql)
  t.equal(ok, false, sql)
  const found = findings.some(finding => finding.area === area && message.test(finding.message))
  t.ok(found, `${sql}: ${JSON.stringify(findings)}`)
}
