// Picks the caller of a simulated request. Most callers are anonymous, and some signed-in users are deactivated before
// their request is applied.
import type { SubmitContext } from '../../../src/gateway/index.js'
import type { Command, Permission, Reservation, User } from '../../../src/ledger/index.js'
import type { World } from '../world/world.js'

export type Caller = Required<Pick<SubmitContext, 'origin' | 'principal'>>

/** For commands that anyone may send, the fraction of callers that are signed in. */
const SIGNED_IN_RATE = 0.35
/** For commands that require a user, the fraction of callers that are anonymous anyway. */
const ANONYMOUS_RATE = 0.1
/** For users who were signed out at some point, the fraction of requests that still use the old token. */
const STALE_RATE = 0.3

export function randomCaller({ random, pick, observer }: World, command: Command): Caller {
  const rate = requiresUser(command) ? 1 - ANONYMOUS_RATE : SIGNED_IN_RATE
  const user = random() < rate ? pick(observer.ledger.users) : undefined
  if (user === undefined) return anonymous(random() < 0.8 ? 'alice' : 'bob')
  // A user's epoch starts at 1 and rises whenever all their sessions are ended. A token of an earlier epoch is invalid.
  const isStale = user.epoch > 1 && random() < STALE_RATE
  return signedIn(user, isStale ? user.epoch - 1 : user.epoch, permissionFor(command))
}

/** The reservation's holder as a caller; anonymous if that user no longer exists. */
export function holderOf(
  { observer }: World,
  { holder, holderId }: Reservation,
  command: Command,
): Caller {
  const user = observer.ledger.users.find(({ id }) => id === holderId)
  return user === undefined ? anonymous(holder) : signedIn(user, user.epoch, permissionFor(command))
}

function anonymous(actor: string): Caller {
  return { origin: { actor, clientAddress: null, userAgent: null }, principal: null }
}

export function signedIn(
  { id: userId, username }: Pick<User, 'id' | 'username'>,
  epoch: number,
  permission: Permission,
): Caller {
  const token = { kind: 'access', tokenId: `token-${userId}-${epoch}`, epoch } as const
  const principal = { ...token, userId, permission }
  return { ...anonymous(username), principal }
}

/** Whether the command is refused to anonymous callers. */
function requiresUser({ type }: Command): boolean {
  return ['tags.apply', 'job.create', 'share.create', 'rule.create'].includes(type)
}

function permissionFor({ type }: Command): Permission {
  if (type.startsWith('user.')) return 'admin'
  if (type === 'allocation.release') return 'release'
  return type === 'allocation.create' || type === 'reservation.create' ? 'allocate' : 'update'
}
