// A cluster member whose data is older than the previous release's starts only if all nodes were stopped.
import type { Test } from 'tap'
import { COMMAND_VERSION_MIN } from '../../../src/ledger/index.js'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
import { assertUpgradeWindow } from '../../../src/node/cluster/upgrade-window.js'
import { createStateFolder, setCurrentDatabase } from '../../../src/store/directory-layout.js'
import { readOfflineState, SCHEMA_VERSION } from '../../../src/store/index.js'
import { migrate } from '../../../src/store/migrations/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { temporaryDirectory } from '../../store/support.js'
import { t } from '../../support/tap.js'

const TOO_OLD = /too old for a rolling upgrade.*not been migrated.*IPAM_UPGRADE_ALL_STOPPED=true/s

type Data = { readonly schema: number; readonly commandVersion: number; readonly members: number }

async function directoryWith(t: Test, { schema, commandVersion, members }: Data): Promise<string> {
  const directory = temporaryDirectory(t)
  const path = createStateFolder(directory)
  const db = openDatabase(path, { mode: 'create', cacheBytes: 1 << 20 })
  migrate(db, schema)
  const nodes = Array.from({ length: members }, (_, at) => ({ nodeId: at + 1 }))
  db.prepare('UPDATE state SET cluster = ?').run(JSON.stringify({ commandVersion, members: nodes }))
  db.close()
  await setCurrentDatabase(directory, path)
  return directory
}

function start(dataDirectory: string, areAllNodesStopped = false): void {
  assertUpgradeWindow({ dataDirectory, areAllNodesStopped }, { bootstrap: null })
}

t.test('a member with older data is refused until the operator confirms', async t => {
  const directory = await directoryWith(t, { schema: 8, commandVersion: 6, members: 3 })
  t.throws(() => start(directory), TOO_OLD)
  t.equal(readOfflineState(directory)?.schema, 8)
  t.doesNotThrow(() => start(directory, true))
})

t.test('a member of the previous release is refused unless its upgrade is final', async t => {
  const final = { ...PREVIOUS_RELEASE, members: 3 }
  const held = await directoryWith(t, { ...final, commandVersion: COMMAND_VERSION_MIN - 1 })
  t.throws(() => start(held), TOO_OLD)
  const finalised = await directoryWith(t, final)
  t.doesNotThrow(() => start(finalised))
})

t.test('a node that restarts while it replays an old log is not refused', async t => {
  const directory = await directoryWith(t, {
    schema: SCHEMA_VERSION,
    commandVersion: 6,
    members: 3,
  })
  t.doesNotThrow(() => start(directory))
})

t.test('a standalone node and an empty directory need no confirmation', async t => {
  const directory = await directoryWith(t, { schema: 8, commandVersion: 6, members: 1 })
  t.doesNotThrow(() => start(directory))
  t.doesNotThrow(() => start(temporaryDirectory(t)))
})
