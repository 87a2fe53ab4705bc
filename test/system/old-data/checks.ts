// What the tests of old data share. Each kind of deployment has its own file, so that they run in parallel.
import type { Test } from 'tap'
import { needsLab } from '../../dhcp/lab.js'
import type { Daemon } from '../../support/processes.js'
import { RELEASES, type Release } from '../../support/releases.js'
import { killOnTeardown, temporaryDirectory } from '../cluster-of-three.js'
import { differencesAfterRestore, readListsAfterRestore } from '../upgrade-features.js'
import { historyDifferences, readHistory } from '../upgrade-lists.js'
import { LAST_OLD_CIDR } from '../upgrade-older.js'
import { type Expected, type Stored, setClockOfChildren, unpack } from './stored-data.js'

type Unpacked = { readonly release: Release; readonly directory: string; readonly stored: Stored }

/** Declares one test for each release. It gets that release's data, and runs just after the deployment was stopped. */
export function testEachRelease(
  t: Test,
  deployment: keyof Expected,
  check: (t: Test, unpacked: Unpacked) => Promise<void>,
): void {
  const options = needsLab('faketime')
  for (const release of RELEASES)
    t.test(`${release.version} (${release.commit.slice(0, 8)})`, options, t => {
      const directory = temporaryDirectory(t)
      const stored = unpack(release, directory)[deployment]
      setClockOfChildren(stored.stoppedMs)
      return check(t, { release, directory, stored })
    })
}

/** Some checks see little but migrated data, which is alike for all releases. They use the oldest and the newest. */
export function isOldestOrNewest(release: Release): boolean {
  return release === RELEASES[0] || release === RELEASES.at(-1)
}

export async function start(t: Test, daemons: readonly Daemon[]): Promise<void> {
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  for (const daemon of daemons) await daemon.ready()
}

/** Stopping all nodes is an outage, which may extend DHCP leases as a restore does. */
export async function checkNothingLost(
  t: Test,
  url: string,
  { token, older }: Stored,
): Promise<void> {
  const lists = await readListsAfterRestore({ url, token }, older.paths)
  t.same(differencesAfterRestore(older.lists, lists), [], `the lists of ${url}`)
  const history = await readHistory({ url, token }, LAST_OLD_CIDR)
  t.same(historyDifferences(older.history, history), [], `the history of ${url}`)
}
