// A member's writes are checked by the ledger, and under an upgrade hold before they are proposed.
import type { Test } from 'tap'
import { COMMAND_VERSION, HOST_GUARD_VERSION } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'

/** Runs the test at a command version for each of the two checks. */
export function testBoth(name: string, run: (t: Test, version: number) => Promise<void>): void {
  for (const version of [HOST_GUARD_VERSION - 1, COMMAND_VERSION])
    t.test(`${name}, version ${version}`, t => run(t, version))
}
