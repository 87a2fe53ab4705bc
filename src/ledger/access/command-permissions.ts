// The permission that each command needs, whichever protocol brings it. A command without a line does not compile.
// Logs are replayed against this table: changing the line of a released command needs a new command version.
import type { Command, TransactionStep } from '../commands.js'
import type { Permission, Principal } from '../identity/entities.js'
import type { IdentityView } from '../identity/identities.js'

/** `cluster`: no role has it. The nodes issue such commands themselves, without a principal. */
export type Need = Permission | 'cluster'

type ByTarget<C> = (command: C, principal: Principal, identities: IdentityView) => Permission

type Needs = {
  readonly [Type in Exclude<
    Command['type'],
    'bulk' | 'transaction'
  >]: Type extends TransactionStep['type'] ? Permission : Need | ByTarget<Command<Type>>
}

/**
 * For a user's own things. Their rules answer "not found" for another's (`rules/ownership.ts`), as a refusal here would
 * tell that they exist. The same holds, with higher permissions, for webhooks, imports and reservations.
 */
const OWNER = 'read'

const needs: Needs = {
  genesis: 'cluster',
  'effects.switch': 'admin',
  'clock.set': 'cluster',
  'clock.move': 'cluster',
  'clock.settle': 'admin',
  'member.add': 'admin',
  'member.remove': 'admin',
  'member.keep': 'admin',
  'member.update': 'cluster',
  'member.forget': 'cluster',
  'vrf.create': 'update',
  'vrf.update': 'update',
  'vrf.delete': 'update',
  'network.create': 'update',
  'network.update': 'update',
  'network.delete': 'update',
  'network.resize': 'update',
  'network.split': 'update',
  'network.merge': 'update',
  'network.move': 'update',
  'subnet.create': 'update',
  'subnet.update': 'update',
  'range.create': 'update',
  'range.update': 'update',
  'range.delete': 'update',
  'range.open': 'allocate',
  'allocation.create': 'allocate',
  'allocation.renew': 'allocate',
  'allocation.restore': 'allocate',
  'allocation.update': 'update',
  'allocation.release': 'release',
  'allocations.repair': 'cluster',
  'holder.release': 'release',
  'holder.keep': 'release',
  'zone.create': 'update',
  'zone.update': 'update',
  'zone.delete': 'update',
  'record.create': 'update',
  'record.delete': 'update',
  'dhcp.set': 'update',
  'dhcp.off': 'update',
  'dhcp.lease': 'cluster',
  'dhcp.end': 'cluster',
  'dhcp.promise': 'cluster',
  'dhcp.give-up': 'cluster',
  'dhcp.wires': 'cluster',
  'dhcp.resume': 'update',
  'sightings.record': 'update',
  'sightings.forget': 'update',
  'sightings.sweep': 'cluster',
  'pool.create': 'update',
  'pool.update': 'update',
  'pool.delete': 'update',
  'block.allocate': 'allocate',
  'block.release': 'release',
  'number-pool.create': 'update',
  'number-pool.update': 'update',
  'number-pool.delete': 'update',
  'number.allocate': 'allocate',
  'number.update': 'update',
  'number.release': 'release',
  'user.bootstrap': 'cluster',
  'user.create': 'admin',
  'user.update': ({ id, set }, { userId }) =>
    ownOrAdmin(id === userId && set.role === undefined && set.isActive === undefined),
  'user.delete': 'admin',
  'user.link': 'admin',
  'service-account.create': 'admin',
  'team.create': 'admin',
  'team.update': 'admin',
  'team.delete': 'admin',
  'grant.create': 'admin',
  'grant.delete': 'admin',
  'provider.sign-in': 'cluster',
  'login.record': 'cluster',
  'login.fail': 'cluster',
  'api-token.create': (command, { userId }) => ownOrAdmin(command.userId === userId),
  // A token that is gone is nobody else's: a retry gets its stored outcome, a new request "not found".
  'api-token.revoke': ({ id }, { userId }, identities) =>
    ownOrAdmin((identities.apiToken(id)?.userId ?? userId) === userId),
  'access-token.revoke': ({ tokenId }, principal) =>
    ownOrAdmin(principal.kind === 'access' && principal.tokenId === tokenId),
  'signing-key.rotate': 'cluster',
  'identity.tidy': 'cluster',
  'access.review': 'cluster',
  'tag.create': 'update',
  'tag.update': 'update',
  'tag.delete': 'update',
  'custom-field.create': 'update',
  'custom-field.update': 'update',
  'custom-field.delete': 'update',
  'settings.update': 'admin',
  'secret.seal': 'cluster',
  'reservation.create': 'allocate',
  'reservation.add': 'allocate',
  'reservation.place': 'allocate',
  'reservation.update': 'allocate',
  'reservation.convert': 'allocate',
  'reservation.drop': 'release',
  'reservation.cancel': 'release',
  'reservation.dismiss': 'release',
  'country.create': 'admin',
  'country.update': 'admin',
  'country.delete': 'admin',
  'region.create': 'allocate',
  'region.update': 'update',
  'region.retire': 'release',
  'hosts.create': 'allocate',
  'host.update': 'update',
  'comment.create': 'update',
  'share.create': OWNER,
  'share.revoke': OWNER,
  'shares.viewed': 'cluster',
  'preferences.merge': OWNER,
  'filter.create': OWNER,
  'filter.delete': OWNER,
  'notification.read': OWNER,
  'notification.delete': OWNER,
  'rule.create': OWNER,
  'rule.update': OWNER,
  'rule.delete': OWNER,
  'rules.review': 'cluster',
  'personal.tidy': 'cluster',
  'webhook.create': 'update',
  'webhook.update': 'update',
  'webhook.delete': 'update',
  'deliveries.record': 'cluster',
  'tags.apply': 'update',
  'job.create': 'update',
  'job.advance': 'cluster',
  'job.stop': 'cluster',
  'import.create': 'update',
  'import.fill': 'update',
  'import.apply': 'update',
  'import.undo': 'update',
  'import.delete': 'update',
  'import.advance': 'cluster',
  'import.stop': 'cluster',
  'alerts.review': 'cluster',
  'alert.mailed': 'cluster',
  sweep: 'cluster',
  expire: 'cluster',
  prune: 'cluster',
  'row.set-aside': 'cluster',
}

function ownOrAdmin(isOwn: boolean): Permission {
  return isOwn ? 'read' : 'admin'
}

export function permissionOfStep({ type }: Pick<TransactionStep, 'type'>): Permission {
  return needs[type]
}

/** All that the command needs; for a bulk or a transaction, in the order of its steps. */
export function needsOf(
  command: Command,
  principal: Principal,
  identities: IdentityView,
): readonly Need[] {
  if (command.type === 'bulk' || command.type === 'transaction')
    return command.steps.map(permissionOfStep)
  // The cast is safe because `Needs` pairs each command type with its function.
  const need = needs[command.type] as Need | ByTarget<Command>
  return [typeof need === 'string' ? need : need(command, principal, identities)]
}
