// Creates, renames and deletes VRFs (separate address spaces). Only empty ones can be deleted.

import { because, canonicalRouteValue, isFailure } from '../../../lib/index.js'
import { changeDetails } from '../../core/catalogue/detail-checks.js'
import { checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { Vrf } from '../../core/entities.js'
import { changesNothing } from '../../core/no-change.js'
import { VRF_NUMBERS_VERSION } from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { highestAddressOf } from '../../space/address/family.js'
import { countHeld } from '../../space/networks/outside-networks.js'
import { DEFAULT_VRF_ID, rdOf } from '../../space/networks/vrf-table.js'

/** Limited because all VRFs are kept in memory. */
export const VRFS_MAX = 10_000
/** From this version, no VRF gets the route distinguisher of another. */
export const UNIQUE_RD_VERSION = 9

export function createVrf(context: CommandContext, command: Command<'vrf.create'>): Decision {
  const { name, description } = command
  const refused = checkName(context, name, null)
  if (refused !== null) return refused
  // There was no limit before command version 7, and VRFs created then are kept.
  if (context.version >= 7 && context.vrfs.size >= VRFS_MAX)
    return refuse({ code: 'too-many-vrfs', max: VRFS_MAX })
  const merged = changeDetails(context, null, command.details, 'vrf')
  if (isFailure(merged)) return merged
  const rdTaken = checkRd(context, rdOf(merged), null)
  if (rdTaken !== null) return rdTaken
  const { timeMs: createdMs, revision } = context
  const id = context.rows.nextId('vrf')
  const vrf = { id, name, description, createdMs, revision, details: merged.details }
  save(context, vrf)
  context.record('vrf.created', 'vrf', id, null, imageOf(Vrf, vrf))
  return answer({ type: 'vrf', vrf })
}

/** The default VRF keeps its name. */
export function updateVrf(context: CommandContext, command: Command<'vrf.update'>): Decision {
  const { id, set } = command
  const old = context.vrfs.get(id)
  if (old === null) return refuse({ code: 'vrf-not-found', vrf: String(id) })
  const name = set.name ?? old.name
  if (id === DEFAULT_VRF_ID && name !== old.name) return refuse({ code: 'vrf-fixed', id })
  const refused = checkRevision(command.ifRevision, old.revision) ?? checkName(context, name, id)
  if (refused !== null) return refused
  const merged = changeDetails(context, old.details, set, 'vrf')
  if (isFailure(merged)) return merged
  const rdTaken = checkRd(context, rdOf(merged), old)
  if (rdTaken !== null) return rdTaken
  const { details } = merged
  const description = set.description === undefined ? old.description : set.description
  const vrf = { ...old, name, description, revision: context.revision, details }
  if (changesNothing(context, old, vrf)) return answer({ type: 'vrf', vrf: old })
  save(context, vrf)
  context.record('vrf.updated', 'vrf', id, imageOf(Vrf, old), imageOf(Vrf, vrf))
  return answer({ type: 'vrf', vrf })
}

export function deleteVrf(context: CommandContext, command: Command<'vrf.delete'>): Decision {
  const { id } = command
  const old = context.vrfs.get(id)
  if (old === null) return refuse({ code: 'vrf-not-found', vrf: String(id) })
  if (id === DEFAULT_VRF_ID) return refuse({ code: 'vrf-fixed', id })
  const refused = checkRevision(command.ifRevision, old.revision)
  if (refused !== null) return refused
  const networks = context.space.networkCount(id)
  if (networks > 0) return refuse({ code: 'vrf-in-use', id, networks })
  const hidden = context.space.outside.ofVrf(id)
  const outside = hidden.reduce((count, node) => count + countHeld(node), 0)
  if (outside > 0) return refuse({ code: 'vrf-in-use', id, networks, outside })
  const reservations = countReservationsOutside(context, id)
  if (reservations > 0) return refuse({ code: 'vrf-in-use', id, networks, reservations })
  const zone = context.state.zones.all().find(({ vrfId }) => vrfId === id)
  if (zone !== undefined) return refuse({ code: 'vrf-has-zones', vrf: old.name, name: zone.name })
  for (const { network } of hidden) {
    context.rows.outsideNetworks.delete(network.id)
    context.space.outside.delete(network)
  }
  context.identities.access.deleteGrantsOn('vrf', id)
  context.rows.vrfs.delete(id)
  context.rows.sightings.deleteVrf(id)
  context.vrfs.delete(id)
  context.record('vrf.deleted', 'vrf', id, imageOf(Vrf, old), null)
  return done()
}

/** @param ownId the VRF being updated, which may keep its name; null for a new VRF */
function checkName(context: CommandContext, name: string, ownId: number | null): Refused | null {
  if (name === '') return invalid('name', name, because('not-empty'))
  const existing = context.vrfs.named(name)
  if (existing === null || existing.id === ownId) return null
  return refuse({ code: 'vrf-exists', name, id: existing.id })
}

/** A VRF may keep its route distinguisher, even if an older version gave it to another VRF too. */
function checkRd(context: CommandContext, rd: string | null, old: Vrf | null): Refused | null {
  const { version, vrfs } = context
  if (version < UNIQUE_RD_VERSION || !rd) return null
  const comparesValues = version >= VRF_NUMBERS_VERSION
  const isSame = (vrf: Vrf): boolean =>
    comparesValues
      ? canonicalRouteValue(rdOf(vrf) ?? '') === canonicalRouteValue(rd)
      : rdOf(vrf) === rd
  const other = vrfs.using('rd', rd).find(vrf => vrf.id !== old?.id && isSame(vrf))
  if (other === undefined) return null
  if (old === null || !isSame(old)) return refuse({ code: 'rd-exists', rd, id: other.id })
  if (comparesValues) context.warn({ code: 'rd-shared', value: rd, vrf: other.name })
  return null
}

/** Counts active reservations outside all networks, up to a limit. */
function countReservationsOutside({ rows }: CommandContext, vrfId: number): number {
  const found = ([4, 6] as const).flatMap(family => {
    const wholeFamily = { vrfId, family, first: 0n, last: highestAddressOf(family) }
    return rows.reservationsOutside(wholeFamily, COMMAND_ROWS_MAX)
  })
  return Math.min(found.length, COMMAND_ROWS_MAX)
}

function save(context: CommandContext, vrf: Vrf): void {
  context.rows.vrfs.save(vrf)
  context.vrfs.put(vrf)
}
