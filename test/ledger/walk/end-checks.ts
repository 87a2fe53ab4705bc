// Checks the state at the end of an episode: `ipam check` finds nothing, it restores, and the ledger that is then
// loaded from its rows equals the one that wrote them.
import { createHash } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeBackup } from '../../../src/backup/index.js'
import type { LedgerState } from '../../../src/ledger/core/command-context.js'
import type { ClusterIdentity, Command } from '../../../src/ledger/index.js'
import { restoreDirectory } from '../../../src/node/offline/restore-directory.js'
import {
  checkState,
  checkStateFile,
  migrateStateFile,
  resetStateForNewCluster,
} from '../../../src/store/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { allocate, block, childNetwork, number, World } from '../world.js'
import { type Episode, requireClean } from './episode.js'
import { differenceOf, loadLedger, memoryLines } from './memory.js'

const CLUSTER_UUID = 'c0ffee00-0000-4000-8000-000000000002'

/**
 * @param throughFile whether to write a backup file and restore a data directory from it, which takes longer
 * @throws what is wrong
 */
export async function checkEnd(episode: Episode, throughFile: boolean): Promise<void> {
  episode.checkAddresses()
  const state = episode.finish()
  const folder = mkdtempSync(join(tmpdir(), 'ipam-walk-'))
  try {
    const path = throughFile ? await restoreFile(state, folder) : restoreState(state, folder)
    const difference = differenceOf(
      memoryLines(episode.ledger),
      linesAfterLoading(path, episode.ledger.cluster()?.members ?? []),
    )
    if (difference !== null) throw new Error(`memory differs from the rows: ${difference}`)
    checkChoiceWaits(path)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** What `ipam restore` does to the state in a backup. @returns the path of the restored database */
function restoreState(state: Uint8Array, folder: string): string {
  const path = join(folder, 'state.db')
  writeFileSync(path, state)
  migrateStateFile(path)
  requireClean(checkStateFile(path))
  resetStateForNewCluster(path, {
    action: 'cluster.restored',
    clusterUuid: CLUSTER_UUID,
    member: { nodeId: 1, raftAddress: '', apiAddress: '', dataUuid: 'd-2' },
    removed: [],
    effectsOff: true,
    termAbove: 1,
  })
  return path
}

async function restoreFile(state: Uint8Array, folder: string): Promise<string> {
  const [file, directory] = [join(folder, 'backup'), join(folder, 'restored')]
  const origin = { clusterId: 100, clusterUuid: CLUSTER_UUID, nodeId: 1, version: 'walk' }
  const stateSha256 = createHash('sha256').update(state).digest('hex')
  const metadata = {
    ...origin,
    index: 1,
    term: 1,
    timeMs: 0,
    stateBytes: state.length,
    stateSha256,
  }
  const read = async (offset: number, bytes: number) => state.subarray(offset, offset + bytes)
  await writeFile(file, writeBackup(metadata, { read }))
  await restoreDirectory({ file, directory, nodeId: 1 })
  const report = checkState(directory)
  requireClean(report)
  return report.databasePath
}

/** @param members those before the restore, because the next block of a pool avoids their addresses */
function linesAfterLoading(path: string, members: ClusterIdentity['members']): string[] {
  const db = openDatabase(path, { mode: 'read', cacheBytes: 1 << 20 })
  try {
    const rows = new SqliteRows(db)
    const { appliedIndex } = rows.state
    if (rows.zones.all().some(zone => zone.changed !== appliedIndex || zone.floor !== appliedIndex))
      throw new Error('a restore left a zone its serial')
    const ledger = loadLedger(db, rows)
    const state = Reflect.get(ledger, 'state') as LedgerState
    state.cluster &&= { ...state.cluster, members }
    return memoryLines(ledger)
  } finally {
    db.close()
  }
}

/** Nothing is chosen automatically in the restored state, until `data.confirm` is applied. */
function checkChoiceWaits(path: string): void {
  const db = openDatabase(path, { mode: 'write', cacheBytes: 1 << 20 })
  try {
    db.exec('BEGIN')
    const rows = new SqliteRows(db)
    const world = new World(false)
    world.ledger = loadLedger(db, rows)
    world.revision = rows.state.appliedIndex
    world.timeMs = rows.state.appliedTimeMs
    const choices: Command[] = [
      ...rows.networks
        .all()
        .flatMap(({ id, prefixLength, pool }) => [
          allocate(id),
          childNetwork(id, prefixLength + 1),
          ...(pool === null ? [] : [block(pool.name, prefixLength + 1)]),
        ]),
      ...rows.numberPools.all().map(({ name }) => number(name)),
    ]
    const early = choices.find(command => world.run(command).ok)
    if (early) throw new Error(`${early.type} chose something before the data was confirmed`)
    world.result({ type: 'data.confirm' })
    for (const outcome of choices.map(command => world.run(command)))
      if (!outcome.ok && outcome.refusal.code === 'data-unconfirmed')
        throw new Error('automatic choice waits although the data was confirmed')
  } finally {
    db.close()
  }
}
