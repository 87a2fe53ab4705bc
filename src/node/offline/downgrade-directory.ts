// Makes a stopped node's directory one that the previous release can start on. This program can start on it at every point.

import { join, resolve } from 'node:path'
import { PREVIOUS_RELEASE } from '../../lib/index.js'
import {
  type DirectoryIdentity,
  DirectoryLock,
  type Entry,
  logCompactedTo,
  readIdentity,
  readStoppedLog,
  replaceIdentity,
  verifyLogAtStartup,
} from '../../raft/index.js'
import {
  assertRoomToConvert,
  convertState,
  decodeRequest,
  inspectSchema,
  type OfflineState,
  readOfflineState,
  removeDerivedFiles,
} from '../../store/index.js'
import { removeLeftovers } from '../temporary-files.js'

export type Downgrade = {
  readonly nodeId: number
  readonly to: string
  /** The one in use. */
  readonly commandVersion: number
  readonly schemaBefore: number
  readonly schemaAfter: number
  readonly appliedIndex: number
  /** Entries that only the log has. The earlier release will apply them. */
  readonly unappliedCount: number
}

/** Running the command again does not help. Nothing was changed. */
export class DowngradeRefusal extends Error {
  override readonly name = 'DowngradeRefusal'
}

const RESTORE = 'Only a backup from before the upgrade leads back'

/** @throws DowngradeRefusal, DirectoryInUseError, or a readable error after which it can be run again */
export async function downgradeDirectory(
  path: string,
  { isDryRun }: { readonly isDryRun: boolean },
): Promise<Downgrade> {
  const directory = resolve(path)
  // Before the lock, which would leave its folder in a directory that is no node's.
  await requireIdentity(directory)
  const lock = await DirectoryLock.take(directory)
  try {
    const identity = await requireIdentity(directory)
    const state = readOfflineState(directory)
    if (state === null) throw new DowngradeRefusal(`${directory} holds no state.`)
    const downgrade = await examine(directory, { identity, state })
    const { databasePath } = state
    const mustConvert = downgrade.schemaAfter < downgrade.schemaBefore
    if (!isDryRun) {
      await removeLeftovers(directory)
      removeDerivedFiles(directory, databasePath)
    }
    if (mustConvert) await assertRoomToConvert(databasePath)
    if (isDryRun) return downgrade
    if (mustConvert) {
      const converted = await convertState({
        directory,
        databasePath,
        schema: downgrade.schemaAfter,
      })
      removeDerivedFiles(directory, converted)
    }
    // An earlier release would keep the time, and the next hold would seem to have lasted since then.
    const { heldSinceMs: _, ...kept } = identity
    await replaceIdentity(directory, kept)
    return downgrade
  } finally {
    await lock.release()
  }
}

async function requireIdentity(directory: string): Promise<DirectoryIdentity> {
  const identity = await readIdentity(directory)
  if (identity === null) throw new DowngradeRefusal(`${directory} holds no node.`)
  if (identity.recovering !== undefined)
    throw new DowngradeRefusal(
      `A recovery was begun here and not finished. Finish it first: ipam cluster recover --data-dir ${directory} --yes`,
    )
  return identity
}

type StoppedNode = {
  readonly identity: DirectoryIdentity
  readonly state: OfflineState
}

/** @throws DowngradeRefusal if the previous release could not read all of it */
async function examine(directory: string, node: StoppedNode): Promise<Downgrade> {
  const release = PREVIOUS_RELEASE
  const { databasePath, cluster, applied } = node.state
  const commandVersion = cluster?.commandVersion ?? 1
  if (commandVersion > release.commandVersion) throw tooNew('The cluster uses', commandVersion)
  const entries = await readEntries(directory, node)
  // Applied ones count too: this node may have to send them to another.
  const newest = entries.reduce((highest, entry) => Math.max(highest, versionOf(entry)), 1)
  if (newest > release.commandVersion) throw tooNew('The log has an entry of', newest)
  const { schema, losses } = inspectSchema({ directory, databasePath, schema: release.schema })
  if (losses.length > 0)
    throw new DowngradeRefusal(
      `The state holds what ${release.version} cannot read: ${losses.join(', ')}. ${RESTORE}.`,
    )
  return {
    nodeId: node.identity.nodeId,
    to: release.version,
    commandVersion,
    schemaBefore: schema,
    schemaAfter: Math.min(schema, release.schema),
    appliedIndex: applied.index,
    unappliedCount: entries.filter(({ index }) => index > applied.index).length,
  }
}

/** The entries that the next start will keep. Every release finishes the install of a snapshot in the same way. */
async function readEntries(
  directory: string,
  { identity, state: { applied, cluster } }: StoppedNode,
): Promise<readonly Entry[]> {
  const loaded = await readStoppedLog(join(directory, 'raft'))
  const clusterUuid = cluster?.clusterUuid ?? null
  const verdict = verifyLogAtStartup({ loaded, identity, applied, clusterUuid })
  return (verdict === 'sound' ? loaded : logCompactedTo(loaded, applied)).entries
}

function versionOf({ kind, data }: Entry): number {
  return kind === 'command' ? decodeRequest(data).version : 1
}

function tooNew(subject: string, commandVersion: number): DowngradeRefusal {
  const release = PREVIOUS_RELEASE
  return new DowngradeRefusal(
    `${subject} command version ${commandVersion}, and ${release.version} reads only up to ${release.commandVersion}. The upgrade was not held, or the hold was lifted. ${RESTORE}.`,
  )
}
