// The data directory, locked by one process and bound to one node. It keeps a second copy of the term and vote in case
// the log is lost.

import { randomUUID } from 'node:crypto'
import { mkdir, readdir, readFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import type { SliceProgress } from '../../lib/index.js'
import { assert } from '../../lib/index.js'
import { changeIdentity, type IdentityChange } from '../../split-brain/index.js'
import type { Index, NodeId, Term } from '../core/index.js'
import { DirectoryLock } from './directory-lock.js'
import { replaceFile, syncDirectory } from './durable-file.js'
import {
  type BootstrapMember,
  type DirectoryIdentity,
  decodeIdentity,
  encodeIdentity,
  identityFile,
} from './identity.js'
import { rejoinRemedy } from './remedy.js'

export type DataDirectoryOptions = { readonly nodeId: NodeId }

export type DataDirectoryErrorCode =
  | 'another-node'
  | 'identity-damaged'
  | 'identity-missing'
  | 'format-unknown'
  | 'another-cluster'
  | 'recovering'
  | 'diverged'

/** This node may not start on the directory, or it belongs to another cluster. */
export class DataDirectoryError extends Error {
  override readonly name = 'DataDirectoryError'

  constructor(
    readonly code: DataDirectoryErrorCode,
    readonly directory: string,
    detail: string,
  ) {
    super(`The data directory ${directory} is refused: ${detail}`)
  }
}

/** Holds the cluster's secret if `secret_file` is not set. To restore a backup, put its secret here before starting. */
export const OWN_SECRET_FILE = 'secret'

/** Marks a directory as being restored, until its identity file is written. */
export const RESTORING_FILE = 'restoring'
/** Holds an unused node's files while `ipam cluster init` or `join` moves them aside, the identity file first. */
export const MOVING_FOLDER = 'moving-aside'
/** These hold the old and the new data while `ipam set-aside` or `ipam restore --set-aside` exchanges them. */
export const OUTGOING_FOLDER = 'moving-out'
export const INCOMING_FOLDER = 'moving-in'

/** Files that an otherwise empty directory may hold. A `.new` file is left by an interrupted write. */
const namesWithoutData = new Set([
  'lock',
  `${identityFile}.new`,
  OWN_SECRET_FILE,
  `${OWN_SECRET_FILE}.new`,
  'lost+found',
])

export class DataDirectory {
  readonly directory: string
  readonly #lock: DirectoryLock
  #identity: DirectoryIdentity
  /** The latest queued write. Writes run one at a time. */
  #lastWrite: Promise<void> = Promise.resolve()
  /** Set permanently by the first failed write, after which the contents of the disk are unknown. */
  #failure: Error | null = null

  private constructor(directory: string, lock: DirectoryLock, identity: DirectoryIdentity) {
    this.directory = directory
    this.#lock = lock
    this.#identity = identity
  }

  /**
   * Creates the directory if needed, locks it, and durably increments the start count.
   * @throws DirectoryInUseError, DataDirectoryError
   */
  static async open(directory: string, options: DataDirectoryOptions): Promise<DataDirectory> {
    const path = resolve(directory)
    const firstCreated = await mkdir(path, { recursive: true, mode: 0o700 })
    if (firstCreated !== undefined) await syncDirectory(dirname(firstCreated))
    const lock = await DirectoryLock.take(path)
    try {
      const stored = (await readIdentity(path)) ?? newIdentity(options.nodeId)
      if (stored.nodeId !== options.nodeId) {
        const detail = `it belongs to node ${stored.nodeId}, and this is node ${options.nodeId}. Correct the node id or the directory.`
        throw new DataDirectoryError('another-node', path, detail)
      }
      if (stored.recovering !== undefined) {
        const detail = `a recovery was begun in it and not finished. Finish it: ipam cluster recover --data-dir ${path} --yes`
        throw new DataDirectoryError('recovering', path, detail)
      }
      if (stored.diverged !== undefined) {
        const { index, why } = stored.diverged
        const detail = `its state differs from that of the majority at entry ${index}. ${rejoinRemedy}`
        throw new DataDirectoryError('diverged', path, why ?? detail)
      }
      const identity = changeIdentity(stored, { type: 'started' })
      await writeIdentity(path, identity)
      return new DataDirectory(path, lock, identity)
    } catch (error) {
      await lock.release()
      throw error
    }
  }

  /** The identity as last persisted. */
  get identity(): DirectoryIdentity {
    return this.#identity
  }

  /** Saves term and vote before a reply that depends on them is sent. Writes nothing if they are unchanged. */
  async recordVote({ term, vote }: { readonly term: Term; readonly vote: NodeId }): Promise<void> {
    await this.#update(identity => {
      assert(term >= identity.term, "A node's term never decreases.")
      const changesVote = term === identity.term && identity.vote !== 0 && vote !== identity.vote
      assert(!changesVote, 'A node votes only once per term.')
      return { ...identity, term, vote }
    })
  }

  /** Binds the directory to its cluster, once. @throws DataDirectoryError another-cluster */
  async recordCluster(clusterUuid: string): Promise<void> {
    await this.#update(identity => {
      if (identity.clusterUuid !== null && identity.clusterUuid !== clusterUuid) {
        const detail = `it belongs to cluster ${identity.clusterUuid}, not to ${clusterUuid}.`
        throw new DataDirectoryError('another-cluster', this.directory, detail)
      }
      return { ...identity, clusterUuid }
    })
  }

  /** Records the initial members, after which this node may vote. The list never changes. */
  async recordBootstrap(members: readonly BootstrapMember[]): Promise<void> {
    await this.#update(identity => {
      const same = JSON.stringify(identity.bootstrap) === JSON.stringify(members)
      assert(identity.bootstrap === null || same, 'A cluster is formed only once.')
      const recorded = { ...identity, bootstrap: members }
      // A node that joins later records the same list, but its own directory is not in it.
      const isAlone = members.every(({ dataUuid }) => dataUuid === identity.dataUuid)
      const isFounding = identity.bootstrap === null && isAlone
      return isFounding ? changeIdentity(recorded, { type: 'founded' }) : recorded
    })
  }

  /**
   * Set before a snapshot replaces the state, and cleared (null) once the log is compacted to match. A crash in between
   * leaves the state ahead of the log, which would otherwise look like a lost log.
   */
  async recordInstalling(
    mark: { readonly index: Index; readonly term: Term } | null,
  ): Promise<void> {
    const installing = mark && { index: mark.index, term: mark.term }
    await this.#update(identity => ({ ...identity, installing }))
  }

  /**
   * Marks the directory as permanently diverged.
   * @param why shown at each start; the default says that the state differs from the majority's
   */
  async recordDiverged(index: Index, why?: string): Promise<void> {
    const diverged = why === undefined ? { index } : { index, why }
    await this.#update(identity => ({ ...identity, diverged }))
  }

  /** Stores a decision of the split-brain rules. */
  async recordChange(change: IdentityChange): Promise<void> {
    await this.#update(identity => changeIdentity(identity, change))
  }

  /** @param nowMs null if nothing is held; an earlier time stays */
  async recordHold(nowMs: number | null): Promise<void> {
    await this.#update(identity => {
      const { heldSinceMs, ...rest } = identity
      return nowMs === null ? rest : { ...identity, heldSinceMs: heldSinceMs ?? nowMs }
    })
  }

  async recordAdmission(admittedVersion: number): Promise<void> {
    await this.#update(identity => ({ ...identity, admittedVersion }))
  }

  async recordSecretInUse(inUse: string): Promise<void> {
    await this.#update(identity => {
      const retired = identity.sealing?.inUse
      if (retired === inUse) return identity
      return { ...identity, sealing: retired === undefined ? { inUse } : { inUse, retired } }
    })
  }

  async recordComparisonAsked(comparisonAskedMs: number): Promise<void> {
    await this.#update(identity => ({ ...identity, comparisonAskedMs }))
  }

  async recordComparisonProgress(comparisonProgress: SliceProgress): Promise<void> {
    await this.#update(identity => ({ ...identity, comparisonProgress }))
  }

  async recordStateSound(): Promise<void> {
    await this.#update(identity => ({ ...identity, isStateSound: true }))
  }

  #update(change: (identity: DirectoryIdentity) => DirectoryIdentity): Promise<void> {
    const result = this.#lastWrite.then(async () => {
      if (this.#failure !== null) throw this.#failure
      const next = change(this.#identity)
      if (encodeIdentity(next) === encodeIdentity(this.#identity)) return
      try {
        await writeIdentity(this.directory, next)
      } catch (error) {
        const message = `Writing ${identityFile} in ${this.directory} failed`
        this.#failure = new Error(`${message}: ${(error as Error).message}`, { cause: error })
        throw this.#failure
      }
      this.#identity = next
    })
    const ignore = (): void => {}
    this.#lastWrite = result.then(ignore, ignore)
    return result
  }

  /** Waits for running writes, then unlocks the directory; later calls reject. */
  async close(): Promise<void> {
    await this.#lastWrite
    this.#failure ??= new Error(`The data directory ${this.directory} is closed.`)
    await this.#lock.release()
  }
}

/** The identity in a directory; null when it is empty. Takes no lock. @throws DataDirectoryError */
export async function readIdentity(directory: string): Promise<DirectoryIdentity | null> {
  let text: string
  try {
    text = await readFile(join(directory, identityFile), 'utf8')
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOENT')) throw error
    const names = await readdir(directory)
    const data = names.filter(name => !namesWithoutData.has(name) && !name.startsWith('.'))
    if (data.length === 0) return null
    throw new DataDirectoryError('identity-missing', directory, describeMissingIdentity(data))
  }
  const identity = decodeIdentity(text)
  if (identity === null) {
    const detail = `its ${identityFile} is damaged. ${rejoinRemedy}`
    throw new DataDirectoryError('identity-damaged', directory, detail)
  }
  if (identity === 'unknown-format') {
    const detail = `its ${identityFile} has a format that this release does not know. Start the release that wrote it, or a later one.`
    throw new DataDirectoryError('format-unknown', directory, detail)
  }
  return identity
}

function describeMissingIdentity(names: readonly string[]): string {
  if (names.includes(OUTGOING_FOLDER) || names.includes(INCOMING_FOLDER))
    return 'ipam set-aside or ipam restore --set-aside was interrupted. No data was lost. Run the same command again.'
  if (names.includes(RESTORING_FILE))
    return 'a restore was begun in it and not finished. Run ipam restore again.'
  if (names.includes(MOVING_FOLDER))
    return 'ipam cluster init or join was begun in it and not finished. Run that command again.'
  return `it holds ${names.join(', ')} but no ${identityFile}, so there is no telling which node's votes these are. ${rejoinRemedy}`
}

/** `dataUuid` identifies this directory. A `vote` of 0 means none. */
function newIdentity(nodeId: NodeId): DirectoryIdentity {
  return {
    nodeId,
    dataUuid: randomUUID(),
    clusterUuid: null,
    startCount: 0,
    term: 0,
    vote: 0,
    bootstrap: null,
    installing: null,
    isStateSound: true,
  }
}

function writeIdentity(directory: string, identity: DirectoryIdentity): Promise<void> {
  return replaceFile(join(directory, identityFile), encodeIdentity(identity))
}
