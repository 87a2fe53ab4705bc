// Lets the holder of an invitation join. All is checked before anything enters the log, so a refusal uses up nothing.
import {
  awaitsPartner,
  COMMAND_VERSION,
  type Command,
  checkJoining,
  INVITATION_TTL_MS,
  invitationId,
  type Joining,
  type Member,
} from '../../ledger/index.js'
import { hasCaughtUp, keepsUp, softwareVersion } from '../../lib/index.js'
import type { Access } from '../access.js'
import type { Admission, Credentials } from '../ports.js'
import { Refused, resultOf, ServiceRefused } from '../refusals.js'
import type { Service } from '../service.js'
import { invitesVoter, requireAdmission, sha256 } from './invitations.js'

const CLOCKS_APART_MS_MAX = 60_000

export type Newcomer = {
  readonly secret: Buffer
  /** Random, and stored by the newcomer before it asks. */
  readonly nonce: string
  readonly raftAddress: string
  readonly apiAddress: string
  readonly version: string
  readonly commandVersion: number
  /** By its own clock. */
  readonly timeMs: number
}

export type Welcome = {
  /** null in a dry run, unless this newcomer has joined before. */
  readonly nodeId: number | null
  /** Its id, or the one that it would get now. */
  readonly expectedNodeId: number
  /** Whether a data directory is bound to that id. No other can take its place. */
  readonly hasConnected: boolean
  /** Whether it votes, and the member that it replaces is gone. */
  readonly hasVote: boolean
  /** False for a non-voting node. */
  readonly isVoting: boolean
  /** Like `hasVote`, except that a non-voter only has to catch up. */
  readonly isComplete: boolean
  /** When the invitation ends, and with it the member if it has not connected. */
  readonly expiresMs: number
  readonly replaces: number | null
  /** Whether it gets no vote until another node has joined. */
  readonly staysLearner: boolean
  /** Those that it must be able to reach. */
  readonly others: readonly Member[]
  /** Whether a member has an upgrade hold, which the newcomer should inherit. */
  readonly isUpgradeHeld: boolean
  readonly options: Admission['options']
  /** null in a dry run. */
  readonly credentials: Credentials | null
}

export type JoinRefusal =
  | { readonly code: 'no-ca-key' }
  | { readonly code: 'no-own-address' }
  | {
      readonly code: 'join-version'
      readonly isNewer: boolean
      readonly version: string
      readonly commandVersion: number
      readonly ownVersion: string
      readonly ownCommandVersion: number
    }
  | { readonly code: 'join-clock'; readonly aheadMs: number; readonly nodeId: number }
  | {
      readonly code: 'join-unreachable'
      readonly address: string
      readonly nodeId: number
      readonly why: string
    }

/** A dry run also tries the newcomer's Raft port. @throws Refused, ServiceRefused, GatewayError */
export async function admit(
  access: Access,
  newcomer: Newcomer,
  { isDryRun }: { readonly isDryRun: boolean },
): Promise<Welcome> {
  const { service } = access
  const { secret, nonce, raftAddress, apiAddress } = newcomer
  const aheadMs = newcomer.timeMs - service.internal.clock.wallMs()
  const hashes = { hash: sha256(secret), nonceHash: sha256(nonce) }
  const command = { type: 'invitation.use', ...hashes, raftAddress, apiAddress } as const
  // The invitation comes first: a stranger learns nothing, and makes this node connect nowhere.
  const joining = await readJoining(access, command)
  const admission = requireAdmission(service)
  requireFit(service, newcomer, aheadMs)
  await requireCertifiable(admission, raftAddress)
  if (isDryRun) {
    await requireReachable(service, joining, command)
    return { ...(await placeOf(access, joining)), options: admission.options, credentials: null }
  }
  const credentials = admission.readCredentials()
  resultOf(await access.submitUnchecked(command, invitationId(joining.invitation)))
  // Another newcomer may have taken the id meanwhile.
  const joined = await readJoining(access, command)
  return { ...(await placeOf(access, joined)), options: admission.options, credentials }
}

async function readJoining(access: Access, command: Command<'invitation.use'>): Promise<Joining> {
  const { reads } = await access.read()
  const state = { cluster: reads.cluster(), identities: reads.identities() }
  const joining = checkJoining(state, command, access.service.nowMs())
  if (!joining.ok) throw new Refused(joining.refusal)
  return joining
}

function requireFit({ cluster, nodeView }: Service, newcomer: Newcomer, aheadMs: number): void {
  const { version, commandVersion } = newcomer
  // During an upgrade, any program between the version in use and this node's will do.
  const isOlder = commandVersion < (nodeView.reads.cluster()?.commandVersion ?? 1)
  const isNewer = commandVersion > COMMAND_VERSION
  const own = { ownVersion: softwareVersion, ownCommandVersion: COMMAND_VERSION }
  if (isOlder || isNewer)
    throw new ServiceRefused({ code: 'join-version', isNewer, version, commandVersion, ...own })
  if (Math.abs(aheadMs) > CLOCKS_APART_MS_MAX)
    throw new ServiceRefused({ code: 'join-clock', aheadMs, nodeId: cluster.nodeId })
}

/** The newcomer cannot find that out, as it gets the CA only by using the invitation. */
async function requireCertifiable(admission: Admission, raftAddress: string): Promise<void> {
  if (await admission.mayCertify(raftAddress)) return
  const reason =
    "the name constraints of the cluster's CA do not permit that host. Join with an --address that they permit"
  throw new Refused({ code: 'invalid', field: 'addr', value: raftAddress, reason })
}

/** The newcomer greets with the hash of its nonce, which tells it from whatever else may listen there. */
async function requireReachable(
  service: Service,
  { nodeId }: Joining,
  { raftAddress: address, nonceHash }: Command<'invitation.use'>,
): Promise<void> {
  // It passed this check before, and its node may have the port by now.
  if (membersOf(service).some(each => each.nodeId === nodeId && each.raftAddress === address))
    return
  const why = await requireAdmission(service).expectGreeting(address, nonceHash)
  if (why === null) return
  throw new ServiceRefused({
    code: 'join-unreachable',
    address,
    nodeId: service.cluster.nodeId,
    why,
  })
}

async function placeOf(
  access: Access,
  { invitation, nodeId }: Joining,
): Promise<Omit<Welcome, 'options' | 'credentials'>> {
  const { service } = access
  const { use, replaces, createdMs } = invitation
  const members = membersOf(service)
  const isVoting = invitesVoter(invitation, members)
  const { voters, votersOutgoing } = service.raft.status().membership
  const others = members.filter(
    each =>
      each.nodeId !== nodeId && each.nodeId !== replaces && each.dataUuid !== null && !each.leaving,
  )
  const self = { invited: true, ...(replaces === null ? {} : { replaces }) } as const
  const hasPartner = others.some(other => !other.nonVoting && !voters.includes(other.nodeId))
  const staysLearner =
    isVoting && !voters.includes(nodeId) && !hasPartner && awaitsPartner(self, members, voters)
  const hasConnected = members.some(each => each.nodeId === nodeId && each.dataUuid !== null)
  const expiresMs = createdMs + INVITATION_TTL_MS
  const isChanging = votersOutgoing.length > 0 || members.some(each => each.nodeId === replaces)
  const hasVote = voters.includes(nodeId) && !isChanging
  const isComplete = isVoting
    ? hasVote
    : hasConnected && !isChanging && (await isUpToDate(access, nodeId))
  const progress = { hasConnected, hasVote, isVoting, isComplete, staysLearner }
  return {
    nodeId: use?.nodeId ?? null,
    expectedNodeId: nodeId,
    ...progress,
    expiresMs,
    replaces,
    // Non-voters do not replicate to each other, and branch offices often have no route between them.
    others: others.filter(other => isVoting || !other.nonVoting),
    isUpgradeHeld: (service.cluster.upgradeHolders?.() ?? []).length > 0,
  }
}

async function isUpToDate({ service, timeoutMs }: Access, nodeId: number): Promise<boolean> {
  const { progress, lastIndex } = await service.leaderView(timeoutMs)
  const peer = progress.find(each => each.nodeId === nodeId)
  return (
    peer !== undefined && keepsUp(peer) && hasCaughtUp({ ...peer, lag: lastIndex - peer.match })
  )
}

function membersOf({ nodeView }: Service): readonly Member[] {
  return nodeView.reads.cluster()?.members ?? []
}
