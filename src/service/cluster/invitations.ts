// Makes the tokens of new invitations. Their secrets go to the admin, and only their hashes into the command.
import { createHash } from 'node:crypto'
import { type Command, type Invitation, joinsAsVoter, type Member } from '../../ledger/index.js'
import { encodeJoinToken, fingerprintOf, JOIN_SECRET_BYTES } from '../../lib/index.js'
import type { Access } from '../access.js'
import type { Admission } from '../ports.js'
import { ServiceRefused } from '../refusals.js'
import type { Service } from '../service.js'

/** Enough to outlive failures, in a token that can still be pasted. */
const ADDRESSES_MAX = 5

type InvitationRequest = {
  readonly count: number
  readonly replaces: number | null
  readonly voting?: boolean | undefined
}

/** @returns the command to submit, and the token of each of its hashes @throws ServiceRefused; as `read` */
export async function prepareInvitations(
  access: Access,
  { count, replaces, voting }: InvitationRequest,
): Promise<{ readonly command: Command<'invitation.create'>; readonly tokens: readonly string[] }> {
  const { service } = access
  const { caCert } = requireAdmission(service).readCredentials()
  await access.read()
  const addresses = addressesToAsk(service, replaces)
  if (service.cluster.mode === 'standalone' || addresses.length === 0)
    throw new ServiceRefused({ code: 'no-own-address' })
  const cluster = {
    addresses,
    caFingerprint: fingerprintOf(caCert),
  }
  const secrets = Array.from({ length: count }, () =>
    Buffer.from(service.secrets.random(JOIN_SECRET_BYTES)),
  )
  return {
    command: {
      type: 'invitation.create',
      hashes: secrets.map(sha256),
      replaces,
      ...(voting !== undefined && { voting }),
    },
    tokens: secrets.map(secret => encodeJoinToken({ ...cluster, secret })),
  }
}

/** Once the node has joined, its own setting counts, because it may have been promoted or demoted since. */
export function invitesVoter(invitation: Invitation, members: readonly Member[]): boolean {
  const member = members.find(({ nodeId }) => nodeId === invitation.use?.nodeId)
  return member === undefined ? joinsAsVoter(invitation, members) : member.nonVoting !== true
}

/**
 * This node first, as it is known to be alive. A node that is to be replaced is likely to be dead. Non-voters come last,
 * because they are often at remote sites.
 */
function addressesToAsk({ cluster, nodeView }: Service, replaces: number | null): string[] {
  const members = nodeView.reads.cluster()?.members ?? []
  const self = members.filter(({ nodeId }) => nodeId === cluster.nodeId)
  const others = members.filter(
    ({ nodeId, dataUuid, leaving }) =>
      nodeId !== cluster.nodeId && nodeId !== replaces && dataUuid !== null && leaving !== true,
  )
  const voters = others.filter(({ nonVoting }) => !nonVoting)
  const nonVoters = others.filter(({ nonVoting }) => nonVoting)
  return [...self, ...voters, ...nonVoters]
    .map(({ apiAddress }) => apiAddress)
    .filter(address => address !== '')
    .slice(0, ADDRESSES_MAX)
}

/** @throws ServiceRefused no-ca-key */
export function requireAdmission({ internal }: Service): Admission {
  if (internal.admission === undefined) throw new ServiceRefused({ code: 'no-ca-key' })
  return internal.admission
}

/** In hex. */
export function sha256(data: Buffer | string): string {
  return createHash('sha256').update(data).digest('hex')
}
