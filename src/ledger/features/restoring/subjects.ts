// Gives a stored object and a step of an undo the same form, so that one set of checks serves both.
import type { CommandContext } from '../../core/command-context.js'
import { hostSettingsOf } from '../../core/dhcp/host.js'
import { dhcpOf } from '../../core/dhcp/scope.js'
import type { Allocation, Network } from '../../core/entities.js'
import type { ReferringEntity } from '../../core/references/stored-references.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { Family } from '../../space/address/family.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { Stored, StoredKind } from './stored.js'

/** Values by the names in `storedReferences`. */
export type Fields = { readonly [field: string]: unknown }

/** An object that is about to get old values. */
export type Subject = {
  readonly entity: ReferringEntity
  /** The VRF in which its addresses have their meaning. */
  readonly vrfId: number
  readonly old: Fields
  /** The values that are in effect now: its own, or those of the network that has absorbed it. */
  readonly current: Fields
  /** False for a step, whose values the caller could also set directly. */
  readonly isRestored: boolean
  /** For an allocation: the host as it will be. */
  readonly host?: Allocation
  /** For a network that returns only if all of its addresses are free, so that no value among them needs a check. */
  readonly freed?: Network
}

type Step = Stored['step']
type Target = Pick<Subject, 'entity' | 'host' | 'freed'> & {
  readonly vrfId?: number | undefined
  readonly current?: object | null | undefined
}

/** Where entities and commands nest further fields. */
const PARTS: readonly string[] = ['details', 'subnet', 'set', 'facts', 'scope']

/** @returns null for a step that writes no old values */
export function subjectOf(
  context: CommandContext,
  kind: StoredKind,
  stored: Stored[StoredKind],
): Subject | null {
  const old = fieldsOf(stored)
  const isRestored = kind !== 'step'
  const target = isRestored
    ? targetOfStored(context, kind, stored)
    : targetOfStep(context, stored as Step, old)
  if (target === null) return null
  const { vrfId = DEFAULT_VRF_ID, current } = target
  return { ...target, vrfId, old, current: current ? fieldsOf(current) : {}, isRestored }
}

function targetOfStored(
  { space }: CommandContext,
  entity: Exclude<StoredKind, 'step'>,
  stored: Stored[StoredKind],
): Target {
  if (entity === 'network' || entity === 'absorbed-network') {
    const network = stored as Network
    const { vrfId } = network
    if (entity === 'network') return { entity, vrfId, freed: network }
    const { exact, parent } = space.locate(vrfId, network)
    return { entity: 'network', vrfId, current: (exact ?? parent)?.network }
  }
  if (entity !== 'allocation') return { entity }
  const ended = stored as Allocation
  const vrfId = space.nodeOfClaims(ended.networkId)?.network.vrfId ?? ended.vrfId
  return { entity, vrfId, host: { ...ended, vrfId, status: 'allocated' } }
}

/** It goes by the first part of the step's type, so that a new kind of step is checked without being listed here. */
function targetOfStep(context: CommandContext, { type }: Step, fields: Fields): Target | null {
  const { rows, space, vrfs, state } = context
  const id = Number(fields.id ?? fields.networkId)
  const namedVrfId = vrfs.named(String(fields.vrf))?.id
  switch (type.slice(0, type.indexOf('.'))) {
    case 'allocation': {
      const current = type === 'allocation.update' ? rows.allocation(id) : null
      if (current === null) return null
      const host = editedHost(current, fields)
      return { entity: 'allocation', vrfId: current.vrfId, current, host }
    }
    case 'network':
    case 'subnet':
    case 'dhcp': {
      const current = space.node(id)?.network
      return { entity: 'network', vrfId: current?.vrfId ?? namedVrfId, current }
    }
    case 'vrf':
      return { entity: 'vrf', current: vrfs.get(id) }
    case 'number':
      return type === 'number.release' ? null : { entity: 'number', current: null }
    case 'zone': {
      const current = state.zones.byName(String(fields.name))
      return { entity: 'zone', vrfId: namedVrfId ?? current?.vrfId, current }
    }
    case 'record': {
      const vrfId = state.zones.byName(String(fields.zone))?.vrfId
      const current = fields.id === undefined ? null : rows.dnsRecords.byKey(id)
      return { entity: 'record', vrfId, current }
    }
    default:
      return null
  }
}

/** The host with the step's values, as far as they decide its name, its MACs and the author of its name. */
function editedHost(current: Allocation, fields: Fields): Allocation {
  const { hostname = current.hostname, mac = current.details?.mac, unpublished, namedBy } = fields
  const details = { ...current.details, mac, unpublished, namedBy }
  return { ...current, hostname, details } as Allocation
}

/** Flattens the nested records, the DHCP settings that are stored as JSON, and the custom fields. */
function fieldsOf(object: object): Fields {
  const fields: Record<string, unknown> = { ...object }
  for (const part of PARTS) Object.assign(fields, fields[part])
  const { dhcp, dhcpSettings, customFields, gateway, family } = fields
  if (typeof dhcp === 'string') Object.assign(fields, dhcpOf(object))
  if (typeof dhcpSettings === 'string')
    Object.assign(fields, hostSettingsOf({ details: { dhcpSettings } }))
  if (typeof gateway === 'bigint') fields.gateway = formatAddress(family as Family, gateway)
  for (const [name, value] of Object.entries(customFields ?? {}))
    fields[`customFields.${name}`] = value
  return fields
}
