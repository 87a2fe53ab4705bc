// Tells a member from a second process with its ID, as on a cloned machine. Both have the secret and the same data, so
// the only evidence is that both are alive at once. The one that was there first stays the member.
import { isWildcardAddress } from '../lib/index.js'
import type { Peer } from './peers.js'
import { FORGOTTEN_AFTER_MS } from './queries.js'

const COPIES_MAX = 100

export type RefusedCopy = {
  readonly nodeId: number
  readonly memberAddress: string
  readonly copyAddress: string
}

/** `address` is the one that was dialed, or the IP address from which the peer has called. */
export type Way = { readonly direction: 'dialed' | 'accepted'; readonly address: string }

export type AdmissionState = {
  /** The process that was last admitted under each ID. */
  readonly members: ReadonlyMap<number, Peer>
  /** A copy is remembered while its member restarts, when it would otherwise be taken for a move. */
  readonly copies: readonly {
    readonly name: string
    readonly copy: RefusedCopy
    readonly atMs: number
  }[]
}

/** Look for a sign of life from another process: ping the links to that ID, and ask who is at `askAt`. */
export type Probe = {
  readonly type: 'probe'
  readonly askAt: string | null
  /** The admitted process when the probe began. */
  readonly member: Peer | undefined
}

/** A process claims a member's ID in a handshake. After a probe, the claim is presented again with the result. */
export type Claim = {
  readonly peer: Peer
  readonly way: Way
  readonly recordedAddress: string | undefined
  readonly nowMs: number
  readonly probed?: { readonly probe: Probe; readonly isAnotherAlive: boolean } | undefined
}

export type Admission = {
  readonly state: AdmissionState
  readonly effect:
    | Probe
    /** If the process is new, the links to its predecessor must be dropped. */
    | { readonly type: 'admit'; readonly isNewProcess: boolean }
    | { readonly type: 'refuse'; readonly message: string }
}

export const NO_ADMISSIONS: AdmissionState = { members: new Map(), copies: [] }

export function admit(state: AdmissionState, claim: Claim): Admission {
  const { peer, way, recordedAddress, probed } = claim
  const { nodeId, runId } = peer
  if (peer.activity === 'copy' || probed?.isAnotherAlive) return refuse(state, claim)
  const member = state.members.get(nodeId)
  if (member !== undefined && member.runId === runId)
    return { state, effect: { type: 'admit', isNewProcess: false } }
  // A probe says nothing about a process that was admitted while it ran.
  if (probed !== undefined && probed.probe.member === member) {
    const members = new Map(state.members).set(nodeId, peer)
    const copies = state.copies.filter(({ name }) => name !== runId)
    return { state: { members, copies }, effect: { type: 'admit', isNewProcess: true } }
  }
  const isAtRecordedAddress = way.direction === 'dialed' && way.address === recordedAddress
  const isKnownCopy = state.copies.some(({ name }) => name === runId)
  if (isKnownCopy && !isAtRecordedAddress) return refuse(state, claim)
  // This node may have no link to the member yet, as after its own restart.
  const askAt = isAtRecordedAddress || runId === undefined ? null : (recordedAddress ?? null)
  return { state, effect: { type: 'probe', askAt, member } }
}

/** Whether the answer from a probe's `askAt` is a sign of life from another process with the claimant's data. */
export function isAnotherProcess(answer: Peer | null, claimant: Peer): boolean {
  if (answer === null || answer.activity === 'copy') return false
  return answer.dataUuid === claimant.dataUuid && answer.runId !== claimant.runId
}

/** Whether another process has been admitted under the peer's ID. */
export function isRival({ members }: AdmissionState, { nodeId, runId }: Peer): boolean {
  const member = members.get(nodeId)
  return member !== undefined && member.runId !== runId
}

/** The copies that have called recently. */
export function refusedCopies({ copies }: AdmissionState, nowMs: number): RefusedCopy[] {
  return copies.filter(({ atMs }) => nowMs - atMs <= FORGOTTEN_AFTER_MS).map(({ copy }) => copy)
}

/**
 * Lists a copy in the status without holding it against that process, which has not asked to be admitted. For example,
 * clones of nodes 1 and 2 have elected their own leader, and the clone of node 1 runs at the address of the lost node 3.
 * Every handshake with it fails because another node was expected, yet that is the only sign of the split brain.
 * @param member a process with the same ID that is known to be alive
 */
export function reportCopy(state: AdmissionState, claim: Claim, member: Peer): AdmissionState {
  const copy = describeCopy(claim, member)
  return withCopy(state, { name: `${copy.nodeId} ${copy.copyAddress}`, copy, atMs: claim.nowMs })
}

function refuse(state: AdmissionState, claim: Claim): Admission {
  const { nodeId, runId } = claim.peer
  const copy = describeCopy(claim, state.members.get(nodeId))
  const name = runId ?? `${nodeId} ${copy.copyAddress}`
  const message = `node ${nodeId} runs at ${copy.memberAddress}, so the process with its id at ${copy.copyAddress} is taken for a copy`
  return {
    state: withCopy(state, { name, copy, atMs: claim.nowMs }),
    effect: { type: 'refuse', message },
  }
}

function describeCopy(
  { peer, way, recordedAddress }: Claim,
  member: Peer | undefined,
): RefusedCopy {
  const { nodeId, raftAddress } = peer
  const own = member?.raftAddress
  const isOwnUseful = own !== undefined && !isWildcardAddress(own)
  const memberAddress = isOwnUseful ? own : (recordedAddress ?? 'another address')
  // A clone whose configuration is unchanged claims the member's address.
  const isClaimUseful = raftAddress !== memberAddress && !isWildcardAddress(raftAddress)
  return { nodeId, memberAddress, copyAddress: isClaimUseful ? raftAddress : way.address }
}

function withCopy(state: AdmissionState, added: AdmissionState['copies'][number]): AdmissionState {
  const others = state.copies.filter(({ name }) => name !== added.name)
  return { ...state, copies: [...others, added].slice(-COPIES_MAX) }
}
