// Prepares the addition of a node, and corrects the addresses of one that was added but has never connected.
import type { AddMemberCommand, IdempotencyKey, Member, Outcome } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { WHOLE_REVISION } from '../history/changes/position.js'
import { Refused, resultOf } from '../refusals.js'

/** An invited node has stated its own address, so a request with its id must be meant for another machine. */
export function isCorrectable({ dataUuid, invited, leaving }: Member): boolean {
  return dataUuid === null && invited !== true && leaving !== true
}

/**
 * Uses `member.update`, which every release applies, so that this also works during an upgrade. That command is
 * unconditional, so it is reverted if the history shows that the node connected just before it was applied.
 * @returns null if the request is not a correction, in which case the ledger must decide on it
 * @throws Refused member-exists, GatewayError
 */
export async function correctAddresses(
  access: Access,
  request: AddMemberCommand,
  key: IdempotencyKey | null,
): Promise<Outcome | null> {
  const { nodeId } = request
  const { reads } = await access.read()
  const member = reads.cluster()?.members.find(one => one.nodeId === nodeId)
  if (member === undefined || !isCorrectionOf(member, request)) return null
  // The leader starts to replicate to a node before the ledger records that it has connected.
  const { progress } = await access.service.leaderView(access.timeoutMs)
  if (progress.some(peer => peer.nodeId === nodeId && peer.match > 0)) return null
  access.requireStillAuthorized()
  const outcome = await setAddresses(access, request, key)
  const previous = memberBefore(access, outcome.revision)
  if (previous === null) return outcome
  if (previous.hasConnected) {
    resultOf(await setAddresses(access, { ...previous, nodeId }, null))
    throw new Refused({ code: 'member-exists', nodeId, raftAddress: previous.raftAddress })
  }
  access.warn([{ code: 'member-corrected', node: nodeId, previous: previous.raftAddress }])
  return outcome
}

type Addresses = Pick<Member, 'raftAddress' | 'apiAddress'>

function isCorrectionOf(member: Member, request: AddMemberCommand): boolean {
  if (!isCorrectable(member) || (member.replaces ?? null) !== request.replaces) return false
  // A correction changes only addresses, so it must not appear to grant a request for a different vote.
  const isVoter = member.nonVoting !== true
  if ((request.voting ?? isVoter) !== isVoter) return false
  const changesApiAddress = request.apiAddress !== '' && request.apiAddress !== member.apiAddress
  return request.raftAddress !== member.raftAddress || changesApiAddress
}

/** No role may submit this command, so the node submits it in the caller's name. */
function setAddresses(
  access: Access,
  { nodeId, raftAddress, apiAddress }: Addresses & Pick<Member, 'nodeId'>,
  key: IdempotencyKey | null,
): Promise<Outcome> {
  const set = { raftAddress, apiAddress }
  return access.submitUnchecked({ type: 'member.update', nodeId, set }, access.actor, key)
}

/** Returns null if the revision changed no member, as after a refusal or a replay. */
function memberBefore(
  access: Access,
  revision: number,
): (Addresses & { readonly hasConnected: boolean }) | null {
  const [change] = access.service.nodeView.reads.changesBefore({ revision, n: WHOLE_REVISION }, 1)
  if (change?.revision !== revision || change.action !== 'member.changed' || change.before === null)
    return null
  const { addr, api_addr: apiAddress, data_uuid: dataUuid } = change.before
  return {
    raftAddress: String(addr),
    apiAddress: String(apiAddress),
    hasConnected: dataUuid !== null,
  }
}
