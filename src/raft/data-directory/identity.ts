// The node's identity file. It is kept outside the log, because a lost log is indistinguishable from a new one.
import { createHash } from 'node:crypto'
import type { SecretReport, SliceProgress } from '../../lib/index.js'
import type { StoredIdentity } from '../../split-brain/index.js'
import type { Index, NodeId, Term } from '../core/index.js'

/** One of the cluster's initial members. */
export type BootstrapMember = {
  readonly nodeId: NodeId
  readonly raftAddress: string
  readonly apiAddress: string
  readonly dataUuid: string
}

export type DirectoryIdentity = StoredIdentity & {
  readonly nodeId: NodeId
  /** Generated once per data directory; the membership binds it to the node id. */
  readonly dataUuid: string
  /** Set by the cluster's first entry; null until this node has applied it. */
  readonly clusterUuid: string | null
  /** A copy of the term and vote (0 = none) that the log stores. Those in the log may be newer, but never older. */
  readonly term: Term
  readonly vote: NodeId
  /** The cluster's initial members; null before bootstrap. */
  readonly bootstrap: readonly BootstrapMember[] | null
  /** A snapshot that may have replaced the state but not yet the log (see verifyLogAtStartup). */
  readonly installing: { readonly index: Index; readonly term: Term } | null
  /**
   * If set, the node refuses to start. Without `why`, its state differed from the majority's at `index`. With `why`,
   * the data is intact but conflicts with the cluster's history (as after a disk rollback), and `why` is the message.
   */
  readonly diverged?: { readonly index: Index; readonly why?: string }
  /** When this node last asked for a comparison of the states, by its wall clock. */
  readonly comparisonAskedMs?: number
  /** How far the comparisons have got through this node's history. */
  readonly comparisonProgress?: SliceProgress
  /** Since when this node's `upgrade.hold` has kept something back, by its wall clock. */
  readonly heldSinceMs?: number
  /** The minimum command version of the release that let this node start with a state that had not reached it yet. */
  readonly admittedVersion?: number
  /** Fingerprints of secrets, noted while there are two. */
  readonly sealing?: Pick<SecretReport, 'inUse' | 'retired'>
  /** Absent in a directory of a release that could lose entries from the state, until a check has found it sound. */
  readonly isStateSound?: true
  /** A recovery into a new cluster has begun; until it is finished, no daemon starts here. */
  readonly recovering?: { readonly clusterUuid: string }
}

export const identityFile = 'identity.json'
const format = 1

/** Returns indented JSON. The checksum is computed over the compact JSON of `identity`. */
export function encodeIdentity(identity: DirectoryIdentity): string {
  return `${JSON.stringify({ format, checksum: checksumOf(identity), identity }, null, 2)}\n`
}

/** @returns null when the text is not what `encodeIdentity` wrote. */
export function decodeIdentity(text: string): DirectoryIdentity | 'unknown-format' | null {
  let file: unknown
  try {
    file = JSON.parse(text)
  } catch {
    return null
  }
  if (typeof file !== 'object' || file === null || !('identity' in file)) return null
  if (!('checksum' in file) || file.checksum !== checksumOf(file.identity)) return null
  if (!('format' in file) || file.format !== format) return 'unknown-format'
  // A valid checksum means a daemon wrote it in this format, so the shape need not be validated.
  return file.identity as DirectoryIdentity
}

function checksumOf(identity: unknown): string {
  return createHash('sha256').update(JSON.stringify(identity)).digest('hex')
}
