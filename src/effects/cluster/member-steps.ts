// Picks the next step that moves the Raft configuration toward the address book, which holds the desired membership. It
// relies on applied state, so a new leader continues where the old one stopped.
import {
  type QuorumEvidence,
  type QuorumRisk,
  quorumRisk,
  quorumRiskOfRemoving,
} from '../../gateway/index.js'
import {
  awaitsPartner,
  knownAddressOf,
  type Member,
  shouldVote,
  unknownAddressOf,
} from '../../ledger/index.js'
import { canStore, isWildcardAddress, type LogProgress, preferServing } from '../../lib/index.js'

/** A connected node, as it describes itself. */
export type ConnectedNode = {
  readonly nodeId: number
  /** Identifies the node's data directory. */
  readonly dataUuid: string
  readonly raftAddress: string
  readonly apiAddress: string
  /**
   * True if the addresses come from the `nodes` list in its configuration, false if they are just its listen addresses.
   */
  readonly named: boolean
}

/** What the leader knows about the members. */
export type MembersView = {
  /** This node, which is the leader. */
  readonly nodeId: number
  readonly addressBook: readonly Member[]
  readonly voters: readonly number[]
  /** The old voters during a joint membership change; otherwise empty. */
  readonly votersOutgoing: readonly number[]
  readonly learners: readonly number[]
  /** The leader is among them. */
  readonly progress: readonly LogProgress[]
  /** The voters change only once a majority of the new ones has stored this entry. */
  readonly probeIndex: number
  /** Learners that have been caught up for long enough. */
  readonly ready: ReadonlySet<number>
  readonly connected: readonly ConnectedNode[]
  /** Nodes that recently failed to answer at the address that they claim from another member. */
  readonly unconfirmed: ReadonlySet<number>
  /** How many leadership transfers the leader has tried before removing or demoting itself. */
  readonly transfersTried: number
}

export type MemberChange = {
  readonly type: 'voter' | 'learner' | 'remove'
  readonly nodeId: number
}

/** Takes an outdated address from member `nodeId`, provided that `claimant` really answers there. */
export type VacateStep = {
  readonly type: 'vacate'
  readonly nodeId: number
  readonly set: { raftAddress: string; apiAddress?: string }
  readonly claimant: ConnectedNode
}

export type MemberStep =
  | VacateStep
  | {
      readonly type: 'update'
      readonly nodeId: number
      readonly set: { raftAddress?: string; apiAddress?: string; dataUuid?: string }
    }
  /** Drops a node that has left the Raft configuration from the address book. */
  | { readonly type: 'forget'; readonly nodeId: number }
  | { readonly type: 'change'; readonly changes: readonly MemberChange[] }
  | { readonly type: 'transfer'; readonly to: readonly number[] }
  /** A change is due, but waits until the voters have proved that their disks work. */
  | { readonly type: 'probe' }
  /** The removal or demotion is on hold, because it would leave no majority of live voters. */
  | { readonly type: 'hold'; readonly nodeId: number; readonly risk: QuorumRisk }

/** After this many leadership transfers have failed, the leader removes or demotes itself anyway and steps down. */
export const TRANSFERS_MAX = 5

/** null when there is nothing to do now. */
export function nextMemberStep(view: MembersView): MemberStep | null {
  const update = addressBookUpdateStep(view) ?? vacateStep(view)
  if (update !== null) return update
  if (view.votersOutgoing.length > 0) return null
  return forgetStep(view) ?? addLearnerStep(view) ?? promotionStep(view) ?? reductionStep(view)
}

/** Binds a node id to the first data directory seen with it, and adopts the addresses the node is configured with. */
function addressBookUpdateStep(view: MembersView): MemberStep | null {
  for (const { member, node } of connectedMembers(view)) {
    const raftAddress = changedAddress('raftAddress', member, node)
    const apiAddress = changedAddress('apiAddress', member, node)
    const isTaken = view.addressBook.some(other => other.raftAddress === raftAddress)
    const set = {
      ...(member.dataUuid === null ? { dataUuid: node.dataUuid } : {}),
      ...(raftAddress === null || isTaken ? {} : { raftAddress }),
      ...(apiAddress === null ? {} : { apiAddress }),
    }
    if (Object.keys(set).length > 0) return { type: 'update', nodeId: node.nodeId, set }
  }
  return null
}

/**
 * Frees a Raft address to which one member has moved while it is still recorded for another. Addresses are unique, so
 * members that have exchanged theirs would otherwise wait for each other for ever.
 */
function vacateStep(view: MembersView): VacateStep | null {
  const { addressBook, connected, unconfirmed } = view
  for (const { member, node } of connectedMembers(view)) {
    const address = changedAddress('raftAddress', member, node)
    const holder = addressBook.find(other => other.raftAddress === address)
    if (holder === undefined || unconfirmed.has(node.nodeId)) continue
    const { nodeId } = holder
    const isDisputed = connected.some(
      other => other.nodeId === nodeId && other.raftAddress === address,
    )
    if (isDisputed) continue
    const set = {
      raftAddress: unknownAddressOf(nodeId),
      ...(holder.apiAddress === member.apiAddress ? { apiAddress: '' } : {}),
    }
    return { type: 'vacate', nodeId, set, claimant: node }
  }
  return null
}

/** Omits a node that has a member's id but another data directory. */
function connectedMembers(view: MembersView): { member: Member; node: ConnectedNode }[] {
  return view.connected.flatMap(node => {
    const member = view.addressBook.find(({ nodeId }) => nodeId === node.nodeId)
    if (member === undefined || (member.dataUuid ?? node.dataUuid) !== node.dataUuid) return []
    return [{ member, node }]
  })
}

/** The address that should replace the recorded one; null if there is none. */
function changedAddress(
  field: 'raftAddress' | 'apiAddress',
  member: Member,
  node: ConnectedNode,
): string | null {
  const address = node[field]
  if (address === '' || address === member[field] || isWildcardAddress(address)) return null
  const recorded = field === 'raftAddress' ? knownAddressOf(member) : member.apiAddress
  return node.named || recorded === '' ? address : null
}

function forgetStep({ addressBook, voters, learners }: MembersView): MemberStep | null {
  const departed = addressBook.find(
    ({ nodeId, leaving }) =>
      leaving === true && !voters.includes(nodeId) && !learners.includes(nodeId),
  )
  return departed === undefined ? null : { type: 'forget', nodeId: departed.nodeId }
}

function addLearnerStep({ addressBook, voters, learners }: MembersView): MemberStep | null {
  const inRaft = [...voters, ...learners]
  const added = addressBook.find(
    ({ nodeId, leaving }) => leaving === undefined && !inRaft.includes(nodeId),
  )
  if (added === undefined) return null
  return { type: 'change', changes: [{ type: 'learner', nodeId: added.nodeId }] }
}

/** Promotes a learner that has caught up. If it replaces a member, the same joint change removes that member. */
function promotionStep(view: MembersView): MemberStep | null {
  const { addressBook, voters, learners, progress } = view
  const candidates = addressBook.filter(
    member => shouldVote(member) && isReadyLearner(member, view),
  )
  for (const member of candidates) {
    if (awaitsPartner(member, addressBook, voters)) continue
    const { nodeId, replaces } = member
    const removedId = [...voters, ...learners].find(id => id === replaces)
    const newVoters = [...voters.filter(id => id !== removedId), nodeId]
    if (quorumRisk(newVoters, { progress }) !== null) continue
    if (quorumRisk(newVoters, view) !== null) return { type: 'probe' }
    const promoted: MemberChange = { type: 'voter', nodeId }
    if (removedId === undefined) return { type: 'change', changes: [promoted] }
    const handOver = removedId === view.nodeId ? transferStep(view) : null
    if (handOver !== null) return handOver
    return { type: 'change', changes: [promoted, { type: 'remove', nodeId: removedId }] }
  }
  return pairStep(
    candidates.filter(member => awaitsPartner(member, addressBook, voters)),
    view,
  )
}

function isReadyLearner({ nodeId, dataUuid }: Member, view: MembersView): boolean {
  const { learners, ready, connected } = view
  if (!learners.includes(nodeId)) return false
  const isConnected = connected.some(node => node.nodeId === nodeId && node.dataUuid === dataUuid)
  return isConnected && isLive(nodeId, view) && ready.has(nodeId)
}

function isLive(nodeId: number, { progress }: QuorumEvidence): boolean {
  return canStore(progress.find(peer => peer.nodeId === nodeId))
}

/** Goes from one voter to three in one joint change. @param waiting ready learners that must not vote alone */
function pairStep(waiting: readonly Member[], view: MembersView): MemberStep | null {
  const { voters, learners } = view
  // A learner's replacement need not wait for a vote to take its place.
  const replacedId = learners.find(id => waiting.some(({ replaces }) => replaces === id))
  if (replacedId !== undefined)
    return { type: 'change', changes: [{ type: 'remove', nodeId: replacedId }] }
  if (waiting.length < 2) return null
  const pairIds = waiting.slice(0, 2).map(({ nodeId }) => nodeId)
  if (quorumRisk([...voters, ...pairIds], view) !== null) return { type: 'probe' }
  return { type: 'change', changes: pairIds.map(nodeId => ({ type: 'voter', nodeId })) }
}

/** The first removal or demotion that can proceed. One that is on hold does not delay the others. */
function reductionStep(view: MembersView): MemberStep | null {
  const { addressBook, voters, learners } = view
  if (addressBook.length === 0) return null
  const leaving = addressBook.filter(member => member.leaving && !awaitsReplacement(member, view))
  // A node is in Raft but not in the address book if its join was cancelled while a leader was adding it.
  const strayIds = [...voters, ...learners].filter(
    id => !addressBook.some(({ nodeId }) => nodeId === id),
  )
  const demoted = addressBook.filter(
    ({ nodeId, nonVoting }) => nonVoting && voters.includes(nodeId),
  )
  const steps = [
    ...leaving.map(({ nodeId, forced }) => checkedStep({ type: 'remove', nodeId }, view, forced)),
    ...strayIds.map(nodeId => checkedStep({ type: 'remove', nodeId }, view)),
    ...demoted.map(({ nodeId, forcedDemotion }) =>
      checkedStep({ type: 'learner', nodeId }, view, forcedDemotion),
    ),
  ].filter(step => step !== null)
  return steps.find(step => step.type !== 'hold') ?? steps[0] ?? null
}

/** A member that is being replaced stays until its replacement votes or, if that is a non-voter, has caught up. */
function awaitsReplacement({ nodeId }: Member, view: MembersView): boolean {
  const successor = view.addressBook.find(({ replaces }) => replaces === nodeId)
  if (successor === undefined || view.voters.includes(successor.nodeId)) return false
  return shouldVote(successor) || !isReadyLearner(successor, view)
}

/** The step toward a change that may take a node's vote; null for the last voter, which always keeps it. */
function checkedStep(change: MemberChange, view: MembersView, isForced = false): MemberStep | null {
  const { voters, progress } = view
  const { nodeId } = change
  if (voters.every(id => id === nodeId)) return null
  // Voters may have failed since the change was requested.
  const risk = isForced ? null : quorumRiskOfRemoving(nodeId, voters, { progress })
  if (risk !== null) return { type: 'hold', nodeId, risk }
  if (!isForced && quorumRiskOfRemoving(nodeId, voters, view) !== null) return { type: 'probe' }
  const handOver = nodeId === view.nodeId ? transferStep(view) : null
  return handOver ?? { type: 'change', changes: [change] }
}

function transferStep(view: MembersView) {
  const { nodeId: self, addressBook, voters, transfersTried } = view
  if (transfersTried >= TRANSFERS_MAX) return null
  const candidateIds = voters.filter(id => {
    const stays = addressBook.some(member => member.nodeId === id && shouldVote(member))
    return id !== self && isLive(id, view) && stays
  })
  const candidates = candidateIds.flatMap(id => view.progress.filter(peer => peer.nodeId === id))
  const to = preferServing(candidates).map(peer => peer.nodeId)
  return to.length === 0 ? null : ({ type: 'transfer', to } as const)
}
