// A cluster member whose data is older than the previous release's starts only if all nodes were stopped.
import type { Test } from 'tap'
import { COMMAND_VERSION_MIN } from '../../../src/ledger/index.js'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
import { admitToUpgradeWindow } from '../../../src/node/cluster/upgrade-window.js'
import { DataDirectory } from '../../../src/raft/index.js'
import { createStateFolder, setCurrentDatabase } from '../../../src/store/directory-layout.js'
import { readOfflineState, SCHEMA_VERSION } from '../../../src/store/index.js'
import { migrate } from '../../../src/store/migrations/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { temporaryDirectory } from '../../store/support.js'
import { t } from '../../support/tap.js'

const TOO_OLD = /too old for a rolling upgrade.*not been migrated.*IPAM_UPGRADE_ALL_STOPPED=true/s

type Data = { readonly schema: number; readonly commandVersion: number; readonly members: number }

async function emptyDirectory(t: Test): Promise<DataDirectory> {
  const directory = await DataDirectory.open(temporaryDirectory(t), { nodeId: 1 })
  t.teardown(() => directory.close())
  return directory
}

async function directoryWith(t: Test, data: Data): Promise<DataDirectory> {
  const directory = await emptyDirectory(t)
  await writeState(directory, data)
  return directory
}

async function writeState(
  { directory }: DataDirectory,
  { schema, commandVersion, members }: Data,
): Promise<void> {
  const path = createStateFolder(directory)
  const db = openDatabase(path, { mode: 'create', cacheBytes: 1 << 20 })
  migrate(db, schema)
  const nodes = Array.from({ length: members }, (_, at) => ({ nodeId: at + 1 }))
  db.prepare('UPDATE state SET cluster = ?').run(JSON.stringify({ commandVersion, members: nodes }))
  db.close()
  await setCurrentDatabase(directory, path)
}

function start(directory: DataDirectory, areAllNodesStopped = false): Promise<void> {
  return admitToUpgradeWindow({ dataDirectory: directory.directory, areAllNodesStopped }, directory)
}

t.test('a member with older data is refused until the operator has confirmed once', async t => {
  const directory = await directoryWith(t, { schema: 8, commandVersion: 6, members: 3 })
  await t.rejects(start(directory), TOO_OLD)
  await t.rejects(start(directory), TOO_OLD, 'a refusal is no admission')
  t.equal(readOfflineState(directory.directory)?.schema, 8)
  await t.resolves(start(directory, true))
  await t.resolves(start(directory))
})

t.test('the refusal names the commit of the release to install', async t => {
  const { version, commit } = PREVIOUS_RELEASE
  const directory = await directoryWith(t, { schema: 18, commandVersion: 20, members: 3 })
  await t.rejects(start(directory), {
    message: `install ${version} (commit ${commit}) on this node`,
  })
})

t.test('a member of the previous release is refused unless its upgrade is final', async t => {
  const final = { ...PREVIOUS_RELEASE, members: 3 }
  const held = await directoryWith(t, { ...final, commandVersion: COMMAND_VERSION_MIN - 1 })
  await held.recordAdmission(COMMAND_VERSION_MIN - 1)
  await t.rejects(start(held), TOO_OLD)
  await t.resolves(start(await directoryWith(t, final)))
})

t.test('a new node that restarts while it replays an old log is not refused', async t => {
  const directory = await emptyDirectory(t)
  await start(directory)
  await writeState(directory, { schema: SCHEMA_VERSION, commandVersion: 6, members: 3 })
  await t.resolves(start(directory))
})

t.test('a standalone node needs no confirmation', async t => {
  await t.resolves(start(await directoryWith(t, { schema: 8, commandVersion: 6, members: 1 })))
})
