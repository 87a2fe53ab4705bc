// Episodes that mix undo and restore with whatever changes the meaning of a stored object: renames, deletions, moves,
// imports and withdrawn grants. Two teams and an admin share a few networks, host names and site names.

import {
  type Command,
  type CustomFieldChanges,
  formatCidr,
  type ImportCommand,
  type Scope,
  stepText,
  type TransactionStep,
} from '../../../../src/ledger/index.js'
import { deleteSite, deleteWithContents, undoDeletion } from '../../deletion-commands.js'
import { grant } from '../../granted.js'
import { reserve, subnet, updateSubnet } from '../../office.js'
import { move, vrf } from '../../reshaping.js'
import {
  allocate,
  moveHost,
  number,
  numberPool,
  release,
  releaseNumber,
  restore,
} from '../../world.js'
import { editZone, zone } from '../../zone-commands.js'
import type { Draw } from '../draw.js'
import { drawCommand } from '../generators.js'
import type { Wish } from '../mix.js'
import { planRename, planUndo } from './product-plans.js'

type Principal = Wish['principal']
type Move = (draw: Draw, principal: Principal) => Command | null | Promise<Command | null>

const ADMIN = 1
const MIA = 2
const MAX = 3
/** The CIDR on which each member gets grants. */
const AREAS = { [MIA]: ['10.1.0.0/27', '2001:db8::/123'], [MAX]: ['10.1.0.32/27'] }
const NETWORKS = ['10.1.0.0/28', '10.1.0.16/28', '10.1.0.32/28', '10.1.0.48/28', '2001:db8::/124']
const SITES = ['a', 'b', 'c', 'd', 'e']
const ZONE = 'corp.example'
const SETTING = 'ansible_connection'
const RECENT_CHANGES = 24

/** Commands from the walk's usual generators. */
const OTHER_TYPES = [
  'network.split',
  'network.merge',
  'network.resize',
  'network.delete',
  'range.create',
  'range.update',
  'range.delete',
  'range.open',
  'reservation.update',
  'reservation.drop',
  'reservation.convert',
  'holder.release',
  'allocation.create',
  'number.update',
  'dhcp.set',
  'dhcp.off',
  'zone.create',
  'zone.delete',
  'expire',
] as const

/** Each with its weight, and the share in which a member is the caller. */
const moves: readonly (readonly [weight: number, memberRate: number, move: Move])[] = [
  [14, 0.4, newAddress],
  [7, 0.5, draw => addressEdit(draw, draw.id(draw.liveAllocations()))],
  [9, 0.4, draw => release(draw.id(draw.liveAllocations()))],
  [8, 0.8, restoration],
  [4, 0.4, draw => moveHost(draw.id(draw.liveAllocations()), { networkId: draw.network().id })],
  [2, 0.4, draw => reserve(draw.ip(), { uid: draw.uid(), details: hostFields(draw) })],
  [4, 0.8, transaction],
  [16, 0.7, undo],
  [5, 0.1, (draw, principal) => planRename(draw, principal, usedSite(draw), draw.oneOf(...SITES))],
  [4, 0.2, newNetwork],
  [3, 0.3, draw => networkEdit(draw)],
  [3, 0.3, draw => deleteWithContents(draw.network().id)],
  [1, 0.2, draw => deleteSite(usedSite(draw))],
  [6, 0.7, undoOfDeletion],
  [1, 0.7, draw => move(draw.network().id, draw.anyVrf())],
  [2, 0, draw => draw.oneOf(number, releaseNumber)('vlans', String(draw.integer(1, 2)))],
  [3, 0, changeOfGrants],
  [4, 0, changeOfZone],
  [1, 0, changeOfDefinition],
  [3, 0.6, newImport],
  [3, 0.6, undoOfImport],
  [8, 0.5, draw => drawCommand(draw, draw.oneOf(...OTHER_TYPES))],
]
const weightedMoves = moves.flatMap(one => Array<typeof one>(one[0]).fill(one))

/** What comes before anything else is drawn. Each command is drawn when its turn has come. */
export function* undoOpening(newDraw: () => Draw): Generator<Command> {
  yield drawCommand(newDraw(), 'user.bootstrap')
  for (const username of ['mia', 'max'])
    yield { type: 'service-account.create', username, role: 'member' }
  yield vrf('red')
  yield numberPool('vlans', { kind: 'vlan', format: null, administrator: null, rangeStart: 1 })
  yield number('vlans')
  for (const cidr of NETWORKS) yield networkAt(newDraw(), cidr)
  for (const userId of [MIA, MAX] as const)
    for (const cidr of AREAS[userId]) yield grant(userId, 'manage', cidr, limits(newDraw()))
  yield grant(MIA, 'manage', { kind: 'vrf', id: 2, cidr: null })
}

export async function nextUndoWish(draw: Draw): Promise<Wish> {
  const [running] = draw.reads.imports.running(1)
  if (running !== undefined && draw.chance(0.8))
    return { command: drawCommand(draw, 'import.advance'), ...callerOf(draw, null) }
  const planned = draw.reads.imports.newest().find(({ state }) => state === 'planned')
  if (planned !== undefined && draw.chance(0.8))
    return {
      command: { type: 'import.apply', uid: planned.uid },
      ...callerOf(draw, planned.userId),
    }
  for (;;) {
    const [, memberRate, make] = draw.oneOf(...weightedMoves)
    const caller = callerOf(draw, draw.chance(memberRate) ? draw.oneOf(MIA, MIA, MIA, MAX) : ADMIN)
    const command = await make(draw, caller.principal)
    if (command !== null) return { command, ...caller }
  }
}

function callerOf(draw: Draw, userId: number | null): Omit<Wish, 'command'> {
  const user = draw.reads.identities().user(userId ?? 0)
  const origin = { actor: user?.username ?? 'system', clientAddress: null, userAgent: null }
  const proof = { kind: 'access', tokenId: 'token', permission: 'read' } as const
  return {
    origin,
    principal: user && { ...proof, userId: user.id, epoch: user.epoch },
    idempotency: null,
  }
}

function undo(draw: Draw, principal: Principal): Promise<Command | null> | null {
  const change = draw.pick(draw.reads.changesBefore(null, RECENT_CHANGES))
  return change === undefined ? null : planUndo(draw, principal, change.revision)
}

/** Only the latest deletions, because the addresses of earlier ones are usually taken. */
function undoOfDeletion(draw: Draw): Command | null {
  const deletions = draw.reads
    .changesBefore(null, 4 * RECENT_CHANGES)
    .filter(({ action, entityId }) => action === 'network.deleted' && !draw.reads.network(entityId))
  const deletion = draw.pick(deletions.slice(0, 3))
  return deletion === undefined ? null : undoDeletion(deletion.revision)
}

function undoOfImport(draw: Draw, principal: Principal): Command | null {
  const mayUndo = (userId: number | null): boolean =>
    [ADMIN, userId].includes(principal?.userId ?? 0)
  const applied = draw.reads.imports
    .newest()
    .filter(one => one.state === 'applied' && mayUndo(one.userId))
  const stored = draw.pick(applied)
  return stored === undefined ? null : { type: 'import.undo', uid: stored.uid }
}

function restoration(draw: Draw): Command<'allocation.restore'> | null {
  const ended = draw.pick(draw.allocations().filter(({ status }) => status !== 'allocated'))
  return ended === undefined ? null : restore(ended.id)
}

/** Often restores an address and then changes it, which the manual offers as the way around a refusal. */
function transaction(draw: Draw): Command {
  const back = draw.chance(0.7) ? restoration(draw) : null
  const id = back?.id ?? draw.id(draw.liveAllocations())
  const step = (): TransactionStep =>
    draw.oneOf(
      addressEdit(draw, id),
      addressEdit(draw, id),
      moveHost(id, { networkId: draw.network().id }),
      release(draw.id(draw.liveAllocations())),
      newAddress(draw),
    )
  return { type: 'transaction', steps: [back ?? step(), ...draw.list(1, 2, step)] }
}

function newAddress(draw: Draw): Command<'allocation.create'> {
  const network = draw.network()
  const { customFields, ...named } = hostFields(draw)
  const place = draw.chance(0.15) ? { count: 3 } : { ip: draw.ipIn(network) }
  return { ...allocate(network.id, place, named), facts: { customFields } }
}

function addressEdit(draw: Draw, id: number): Command<'allocation.update'> {
  const { customFields, ...named } = hostFields(draw)
  const removal = draw.some({ [SETTING]: null, nat_inside: null })
  const set = draw.some({ ...named, customFields: { ...removal, ...customFields } }, 0.6)
  return { type: 'allocation.update', id, ifRevision: null, set }
}

function hostFields(draw: Draw): {
  hostname: string | null
  tags: string[]
  customFields: CustomFieldChanges
} {
  const inside = draw.pick(draw.liveAllocations())
  return {
    hostname: draw.oneOf(null, 'web', 'web', `web.${ZONE}`, 'db', 'db', `db.${ZONE}`, 'DB.'),
    tags: siteTags(draw),
    customFields: draw.some({ [SETTING]: 'local', ...(inside && { nat_inside: inside.id }) }, 0.15),
  }
}

/** Mostly a name in use, because a caller who sends a former name puts it to use again. */
function siteTags(draw: Draw): string[] {
  if (draw.chance(0.4)) return []
  return [`site=${draw.chance(0.9) ? usedSite(draw) : draw.oneOf(...SITES)}`]
}

function usedSite(draw: Draw): string {
  return draw.pick(SITES.filter(site => draw.reads.tagUses().count(`site=${site}`) > 0)) ?? 'a'
}

function newNetwork(draw: Draw): Command | null {
  const existing = draw
    .networks()
    .filter(({ vrfId }) => vrfId === 1)
    .map(formatCidr)
  const cidr = draw.pick(NETWORKS.filter(one => !existing.includes(one)))
  // A deleted network often stays away, so that its deletion can be undone.
  return cidr === undefined || (existing.length > 2 && draw.chance(0.7))
    ? null
    : networkAt(draw, cidr)
}

function networkAt(draw: Draw, cidr: string): Command<'subnet.create'> {
  const { vlanClaimId, customFields = {} } = links(draw)
  return {
    ...subnet(cidr, { customFields }),
    tags: siteTags(draw),
    ...(vlanClaimId && { vlanClaimId }),
  }
}

function networkEdit(draw: Draw): Command<'subnet.update'> {
  const unlinked = draw.some({ vlanClaimId: null, customFields: { dhcp_shares_wire_with: null } })
  const others = draw.some({ tags: siteTags(draw), holdHours: draw.oneOf(0, 24) }, 0.6)
  return updateSubnet(draw.network().id, {
    ...unlinked,
    ...links(draw),
    ...others,
  }) as Command<'subnet.update'>
}

function links(draw: Draw): {
  vlanClaimId?: number
  customFields?: { dhcp_shares_wire_with: string }
} {
  const vlan = draw.pick(draw.reads.numberPage(1, { afterId: 0, limit: 9 }))
  const customFields = { dhcp_shares_wire_with: draw.oneOf(...NETWORKS.slice(0, 4)) }
  return draw.some({ ...(vlan && { vlanClaimId: vlan.id }), customFields }, 0.25)
}

/** The zone covers only some networks, so that published and unpublished hosts meet under one name. */
function changeOfZone(draw: Draw): Command {
  const networks = NETWORKS.filter(() => draw.chance(0.5))
  const exists = draw.reads.zones().byName(ZONE) !== null
  return exists ? editZone(ZONE, { networks }) : zone(ZONE, { networks })
}

function changeOfGrants(draw: Draw): Command {
  const grants = draw.reads.identities().grants()
  if (grants.length > draw.integer(3, 6)) return { type: 'grant.delete', id: draw.id(grants) }
  const userId = draw.oneOf(MIA, MIA, MAX)
  const pool: Scope = { kind: 'number-pool', id: 1, cidr: null }
  if (draw.chance(0.15)) return grant(userId, draw.oneOf('view', 'manage'), pool)
  const cidr = draw.oneOf(...(draw.chance(0.8) ? AREAS[userId] : NETWORKS))
  return grant(userId, draw.oneOf('allocate', 'manage', 'manage', 'manage'), cidr, limits(draw))
}

function limits(draw: Draw): Parameters<typeof grant>[3] {
  const all = {
    ownOnly: true,
    addressesMax: draw.integer(1, 4),
    prefixLengthMin: draw.oneOf(29, 31),
  }
  return draw.some(all, 0.18)
}

function changeOfDefinition(draw: Draw): Command {
  const [defined] = draw.reads.rows.customFields.all()
  if (defined !== undefined)
    return { type: 'custom-field.delete', id: defined.id, ifRevision: null }
  const terms = { fieldType: 'text', isRequired: false, fieldOptions: null } as const
  return { type: 'custom-field.create', entityType: 'ip', fieldName: SETTING, ...terms }
}

function newImport(draw: Draw): Command {
  const host = (): ImportCommand => {
    const { customFields, hostname, tags } = hostFields(draw)
    const fields = { tags, facts: { customFields }, ...(hostname && { hostname }) }
    return { type: 'allocation.create', vrf: 'default', place: { ip: draw.ip() }, ...fields }
  }
  const edit = (): ImportCommand => addressEdit(draw, draw.id(draw.liveAllocations()))
  const steps = draw.list(1, 3, row =>
    stepText({ row, command: draw.oneOf(host, edit, edit, networkEdit)(draw) }, 1),
  )
  const parts = { partCount: 1, stepCount: steps.length, rows: '', steps: `[${steps.join()}]` }
  return { type: 'import.create', uid: draw.uid(), name: null, about: '{}', ...parts }
}
