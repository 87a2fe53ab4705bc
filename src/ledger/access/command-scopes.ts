// What a grant must allow for each command: a level, and what the command touches. A command without a line does not
// compile. Logs are replayed against this table: changing the line of a released command needs a new command version.

import type { Command } from '../commands.js'
import type { BlockStep, ClaimStep, ImportCommand, ReserveStep } from '../imports/steps.js'
import { formatNumber, parseNumber } from '../number-space/number-format.js'
import { DEFAULT_VRF_ID } from '../rules/cluster.js'
import type { CommandContext } from '../rules/command-context.js'
import { type Refused, refuse } from '../rules/decision.js'
import { heldNumber } from '../rules/holders.js'
import { networksInVlan } from '../rules/vlan-links.js'
import { seenZone } from '../rules/zones.js'
import { isAtLeast, type Level } from './entities.js'
import { type Guarded, refuseTouches, type Touches } from './touch.js'
import * as addresses from './touch-addresses.js'
import * as networks from './touch-networks.js'
import { ofNetwork, seenNetwork, seenNumberPool, seenVrfId, using } from './touch-targets.js'

type Scoped<C> = readonly [level: Level, touches: (context: Guarded, command: C) => Touches]
/**
 * `role`: no grant allows it. `account`: a confined user may do it to their own account, as far as `refuseByToken` allows.
 * `steps`: each step is checked when its turn comes.
 */
type Unscoped = 'role' | 'account' | 'steps'

/** Imports and webhooks touch nothing by themselves. Their steps and deliveries are checked. */
const MANAGES_SOMETHING = anywhere('manage')

function anywhere(level: Level): Scoped<unknown> {
  const refused = refuse({ code: 'not-granted', level, what: 'any scope' })
  return [level, ({ rights }) => (isAtLeast(rights.levelMax, level) ? [] : refused)]
}

const scopes: { readonly [Type in Command['type']]: Scoped<Command<Type>> | Unscoped } = {
  'network.create': ['manage', networks.ofNewNetwork],
  'network.update': ['manage', networks.ofNetworkEdit],
  'network.delete': ['manage', networks.ofWholeNetwork],
  'network.resize': ['manage', networks.ofResize],
  'network.split': ['manage', networks.ofWholeNetwork],
  'network.merge': ['manage', networks.ofMerge],
  'network.move': ['manage', networks.ofMove],
  'subnet.create': ['manage', networks.ofSubnetOrPool],
  'subnet.update': ['manage', networks.ofNetworkEdit],
  'range.create': ['manage', networks.ofNewRange],
  'range.update': ['manage', networks.ofRange],
  'range.delete': ['manage', networks.ofRange],
  'range.open': ['manage', networks.ofRunOpening],
  'dhcp.set': ['manage', ofDhcp],
  'dhcp.off': ['manage', ofDhcp],
  'dhcp.resume': ['manage', ofResume],
  'sightings.record': ['manage', ofReport],
  'sightings.forget': [
    'manage',
    (context, { networkId }) => using(seenNetwork(context, networkId), node => [ofNetwork(node)]),
  ],
  'pool.create': ['manage', networks.ofSubnetOrPool],
  'pool.update': ['manage', networks.ofPool],
  'pool.delete': ['manage', networks.ofPool],
  'allocation.create': ['allocate', addresses.ofNewAllocation],
  'allocation.update': ['allocate', addresses.ofAllocation],
  'allocation.renew': ['allocate', addresses.ofAllocation],
  'allocation.release': ['allocate', addresses.ofAllocation],
  'allocation.restore': ['allocate', addresses.ofRestoration],
  'block.allocate': ['allocate', addresses.ofNewBlock],
  'block.release': ['allocate', addresses.ofBlock],
  'reservation.create': ['allocate', addresses.ofNewReservation],
  'reservation.add': ['allocate', addresses.ofNewReservation],
  'reservation.place': ['allocate', addresses.ofNewReservation],
  'reservation.update': ['allocate', addresses.ofReservation],
  'reservation.cancel': ['allocate', addresses.ofReservation],
  'reservation.dismiss': ['allocate', addresses.ofReservation],
  'reservation.convert': ['allocate', addresses.ofConversion],
  'reservation.drop': ['allocate', addresses.ofReservedAddress],
  'number.allocate': ['allocate', ofNumber],
  'number.update': ['allocate', ofNumber],
  'number.release': ['allocate', ofNumber],
  // Each holder is checked as the release or deletion of what it has.
  'holder.release': anywhere('allocate'),
  'holder.keep': anywhere('allocate'),
  'record.create': ['manage', ofZone],
  'record.delete': ['manage', ofZone],
  'import.create': MANAGES_SOMETHING,
  'import.fill': MANAGES_SOMETHING,
  'import.apply': MANAGES_SOMETHING,
  'import.undo': MANAGES_SOMETHING,
  'import.delete': MANAGES_SOMETHING,
  'webhook.create': MANAGES_SOMETHING,
  'webhook.update': MANAGES_SOMETHING,
  'webhook.delete': MANAGES_SOMETHING,
  bulk: 'steps',
  transaction: 'steps',
  ...all('account', ['user.update', 'api-token.create', 'api-token.revoke', 'access-token.revoke']),
  ...all('role', ['vrf.create', 'vrf.update', 'vrf.delete']),
  ...all('role', ['zone.create', 'zone.update', 'zone.delete']),
  ...all('role', ['number-pool.create', 'number-pool.update', 'number-pool.delete']),
  ...all('role', ['tag.create', 'tag.update', 'tag.delete', 'tags.apply', 'job.create']),
  ...all('role', ['custom-field.create', 'custom-field.update', 'custom-field.delete']),
  ...all('role', ['country.create', 'country.update', 'country.delete', 'comment.create']),
  ...all('role', [
    'region.create',
    'region.update',
    'region.retire',
    'hosts.create',
    'host.update',
  ]),
  ...all('role', ['share.create', 'share.revoke', 'filter.create', 'filter.delete']),
  ...all('role', ['preferences.merge', 'notification.read', 'notification.delete']),
  ...all('role', ['rule.create', 'rule.update', 'rule.delete']),
  ...all('role', ['user.create', 'user.delete', 'user.link', 'service-account.create']),
  ...all('role', ['team.create', 'team.update', 'team.delete', 'grant.create', 'grant.delete']),
  ...all('role', ['settings.update', 'effects.switch', 'clock.settle']),
  ...all('role', ['member.add', 'member.remove', 'member.keep']),
  // The cluster's own.
  ...all('role', ['genesis', 'clock.set', 'clock.move', 'member.update', 'member.forget']),
  ...all('role', ['user.bootstrap', 'login.record', 'login.fail', 'provider.sign-in']),
  ...all('role', ['signing-key.rotate', 'identity.tidy', 'secret.seal', 'personal.tidy']),
  ...all('role', ['access.review']),
  ...all('role', ['shares.viewed', 'rules.review', 'alerts.review', 'alert.mailed']),
  ...all('role', ['job.advance', 'job.stop', 'import.advance', 'import.stop']),
  ...all('role', ['deliveries.record', 'allocations.repair', 'row.set-aside']),
  ...all('role', ['sweep', 'expire', 'prune', 'dhcp.lease', 'dhcp.end', 'sightings.sweep']),
  ...all('role', ['dhcp.promise', 'dhcp.give-up', 'dhcp.wires']),
}

function all<Type extends Command['type']>(need: Unscoped, types: readonly Type[]) {
  return Object.fromEntries(types.map(type => [type, need])) as Record<Type, Unscoped>
}

/** How a caller can get at the command without the role for it. */
export function accessTo(type: Command['type']): 'grant' | Unscoped {
  const line = scopes[type]
  return typeof line === 'string' ? line : 'grant'
}

/** Checks one command or step against the caller's grants. `refuseCommand` has decided on the unscoped ones. */
export function refuseUngranted(context: CommandContext, command: Command): Refused | null {
  if (context.rights === null) return null
  // The cast is safe because the table pairs each command type with its function.
  const line = scopes[command.type] as Scoped<Command> | Unscoped
  if (typeof line === 'string') return null
  // To say that a device is gone can give its address to a second one.
  const level = 'force' in command && command.force === true ? 'manage' : line[0]
  return refuseTouches(context as Guarded, level, line[1](context as Guarded, command))
}

/** For a step of an import or of its undo, which no `refuseCommand` has seen. */
export function refuseUngrantedStep(
  context: CommandContext,
  step: ImportCommand | Command,
): Refused | null {
  if (context.rights === null) return null
  const guarded = context as Guarded
  if (isPlacing(step)) return refuseTouches(guarded, 'allocate', ofPlacing(guarded, step))
  if (accessTo(step.type) === 'grant') return refuseUngranted(context, step)
  return refuse({ code: 'not-permitted', permission: 'update', userId: context.rights.userId })
}

type Placing = ClaimStep | BlockStep | ReserveStep

/** These steps name their network by a VRF and an address. */
function isPlacing(step: ImportCommand | Command): step is Placing {
  return /^(allocation\.create|block\.place|reservation\.add)$/.test(step.type) && 'vrf' in step
}

function ofPlacing(context: Guarded, step: Placing): Touches {
  if (step.type === 'block.place') return addresses.ofImportedBlock(context, step)
  return step.type === 'allocation.create'
    ? addresses.ofImportedClaim(context, step)
    : addresses.ofNewReservation(context, step)
}

/** To take over is to change allocations, whoever made them. */
function ofDhcp(context: Guarded, command: Command<'dhcp.set' | 'dhcp.off'>): Touches {
  const { networkId: id } = command
  if ('takeOver' in command && command.takeOver) return networks.ofWholeNetwork(context, { id })
  return using(seenNetwork(context, id), node => [ofNetwork(node)])
}

/** To resume all scopes takes `manage` on the whole VRF. */
function ofResume(context: Guarded, { networkId }: Command<'dhcp.resume'>): Touches {
  if (networkId !== null) return using(seenNetwork(context, networkId), node => [ofNetwork(node)])
  const span = { family: 4, first: 0n, last: 0xffff_ffffn } as const
  return [{ places: [{ vrfId: DEFAULT_VRF_ID, span }], what: () => 'all scopes' }]
}

/** The rule checks each network, and ignores those that the caller does not manage. */
function ofReport(context: Guarded, command: Command<'sightings.record'>): Touches {
  const vrfId = seenVrfId(context, command.vrf)
  return typeof vrfId === 'number' ? MANAGES_SOMETHING[1](context, command) : vrfId
}

function ofZone(context: Guarded, { zone }: { readonly zone: string }): Touches {
  return using(seenZone(context, zone), ({ id, name }) => [
    { places: [{ zoneId: id }], what: () => `the zone ${name}` },
  ])
}

/** The networks in a VLAN follow it to another number, so each needs `manage`. */
function ofNumber(
  context: Guarded,
  command: Command<`number.${'allocate' | 'update' | 'release'}`>,
): Touches {
  return using(seenNumberPool(context, command.pool), pool => {
    const touch = { places: [{ poolId: pool.id }], what: () => `the pool ${pool.name}` }
    const holder = 'holder' in command ? command.holder : undefined
    const held = holder === undefined ? null : heldNumber(context, pool.id, holder)
    if (holder !== undefined && held !== null) {
      const what = () => formatNumber(pool, held.value)
      return [{ ...touch, holder, what, creators: () => [held.creatorId] }]
    }
    const value = command.type === 'number.allocate' ? null : parseNumber(pool, command.value)
    const claim = value === null ? null : context.rows.numberClaim(pool.id, value)
    if (claim === null) return [touch]
    const next = command.type === 'number.update' ? command.set.value : undefined
    const isMoved = next !== undefined && parseNumber(pool, next) !== value
    const followers = isMoved ? networksInVlan(context, { claim, pool }) : []
    const what = () => `the networks in VLAN ${value}`
    return [
      { ...touch, creators: () => [claim.creatorId] },
      ...followers.map(node => ({ ...ofNetwork(node), level: 'manage' as const, what })),
    ]
  })
}
