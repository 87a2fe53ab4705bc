// The identity a node presents in the handshake, and its validation.
import { isSecretReport, type SecretReport } from '../../lib/index.js'
import { ACTIVITIES, type Descent, type Report } from '../../split-brain/index.js'
import type { NodeId } from '../core/index.js'
import type { BootstrapMember } from '../data-directory/identity.js'
import { ADDRESS_LENGTH_MAX, LISTED_NODES_MAX, SOFTWARE_VERSION_LENGTH_MAX } from './limits.js'

/** An entry in the configured `nodes` list. */
export type ListedNode = {
  readonly nodeId: NodeId
  readonly raftAddress: string
  readonly apiAddress: string
}

export type NodeIdentity = Report & {
  /** Label of the cluster (`cluster_id`). */
  readonly clusterId: number
  /** null until the node has applied the cluster's first entry. */
  readonly clusterUuid: string | null
  readonly nodeId: NodeId
  /** Generated once per data directory. */
  readonly dataUuid: string
  /** Generated at each start, so it tells a node from its copy. Earlier releases have none. */
  readonly runId?: string
  readonly raftAddress: string
  readonly apiAddress: string
  /** No entry, no snapshot, no term and no vote on its disk. */
  readonly logEmpty: boolean
  /** The configured list, ascending by id; empty with --join and standalone. */
  readonly listed: readonly ListedNode[]
  /** Software version, for display; empty if not reported. */
  readonly program: string
  /** Highest command version the node supports; 1 if not reported. */
  readonly commandVersion: number
  /** It has `upgrade.hold`. `commandVersion` is what its program can apply, all the same. */
  readonly holdsUpgrade?: true
  /** Its cluster's initial members, sorted by id; null before bootstrap. */
  readonly beginning: readonly BootstrapMember[] | null
  /** Earlier releases do not say. */
  readonly secrets?: SecretReport
}

const UUID = /^[0-9A-Za-z-]{1,64}$/
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it keeps out
const CONTROL = /[\u0000-\u001f\u007f]/

/** The identity in a parsed handshake body, or null when any field is missing or out of range. */
export function parseNodeIdentity(value: unknown): NodeIdentity | null {
  if (!isObject(value)) return null
  const { clusterId, clusterUuid, nodeId, dataUuid, raftAddress, apiAddress, logEmpty } = value
  if (!isCount(clusterId) || !isNodeId(nodeId)) return null
  if (clusterUuid !== null && !isUuid(clusterUuid)) return null
  if (!isUuid(dataUuid) || !isAddress(raftAddress) || !isAddress(apiAddress)) return null
  if (typeof logEmpty !== 'boolean') return null
  const { program = '', commandVersion = 1 } = value
  if (!isProgram(program) || !isCount(commandVersion)) return null
  const listed = readList(value.listed, readListedNode)
  const beginning = value.beginning === null ? null : readList(value.beginning, readMember)
  if (listed === null || (beginning === null && value.beginning !== null)) return null
  const activity = ACTIVITIES.find(known => known === value.activity)
  const descent = readDescent(value.descent)
  const { runId, secrets, ignoredRecoveries, highestId } = value
  return {
    clusterId,
    clusterUuid,
    nodeId,
    dataUuid,
    raftAddress,
    apiAddress,
    logEmpty,
    program,
    commandVersion,
    listed,
    beginning,
    ...(activity !== undefined && { activity }),
    ...(value.holdsUpgrade === true && { holdsUpgrade: true }),
    ...(isUuid(runId) && { runId }),
    ...(isSecretReport(secrets) && { secrets }),
    ...(isNodeId(highestId) && { highestId }),
    ...(descent !== null && { descent }),
    ...(value.isUnusedFounder === true && { isUnusedFounder: true }),
    ...(isUuidList(ignoredRecoveries) && { ignoredRecoveries }),
  }
}

function readDescent(value: unknown): Descent | null {
  if (!isObject(value)) return null
  const { oldClusterUuid, term, index, formerId, highestId, isRecovered, isUnused } = value
  if (!isUuid(oldClusterUuid) || !isCount(term) || !isCount(index)) return null
  if (!isNodeId(formerId) || !isNodeId(highestId)) return null
  if (typeof isRecovered !== 'boolean' || typeof isUnused !== 'boolean') return null
  return { oldClusterUuid, term, index, formerId, highestId, isRecovered, isUnused }
}

function readListedNode(value: Readonly<Record<string, unknown>>): ListedNode | null {
  const { nodeId, raftAddress, apiAddress } = value
  if (!isNodeId(nodeId) || !isAddress(raftAddress) || !isAddress(apiAddress)) return null
  return { nodeId, raftAddress, apiAddress }
}

function readMember(value: Readonly<Record<string, unknown>>): BootstrapMember | null {
  const node = readListedNode(value)
  return node !== null && isUuid(value.dataUuid) ? { ...node, dataUuid: value.dataUuid } : null
}

/** Requires strictly ascending node ids. */
function readList<T extends ListedNode>(
  value: unknown,
  read: (item: Readonly<Record<string, unknown>>) => T | null,
): T[] | null {
  if (!Array.isArray(value) || value.length > LISTED_NODES_MAX) return null
  const nodes: T[] = []
  for (const item of value) {
    const node = isObject(item) ? read(item) : null
    if (node === null || node.nodeId <= (nodes.at(-1)?.nodeId ?? 0)) return null
    nodes.push(node)
  }
  return nodes
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

export function isNodeId(value: unknown): value is NodeId {
  return isCount(value) && value > 0
}

function isUuid(value: unknown): value is string {
  return typeof value === 'string' && UUID.test(value)
}

function isUuidList(value: unknown): value is string[] {
  return Array.isArray(value) && value.length <= LISTED_NODES_MAX && value.every(isUuid)
}

function isProgram(value: unknown): value is string {
  return (
    typeof value === 'string' && value.length <= SOFTWARE_VERSION_LENGTH_MAX && !CONTROL.test(value)
  )
}

function isAddress(value: unknown): value is string {
  return typeof value === 'string' && value.length <= ADDRESS_LENGTH_MAX && !CONTROL.test(value)
}
