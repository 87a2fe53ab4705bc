// Optional details of an allocation. Part of the slow reference model that the ledger is compared with. The tests send
// only valid values, with MAC addresses in canonical form, and further MACs only together with a first.
import type {
  AllocationDetails,
  AllocationFacts,
  CreateAllocationCommand,
  CustomFieldChanges,
  CustomFields,
  HostFacts,
  Reservation,
} from '../../src/ledger/index.js'

const FORMER_MACS_MAX = 8

export function noDetails(): AllocationDetails {
  const nothing = { mac: null, formerMacs: [], deviceType: null, location: null }
  return { ...nothing, customFields: {}, allocatedBy: null, releaseReason: null, host: null }
}

/**
 * The details after an update. The owner is not part of them, so setting only the owner returns `old`.
 * @param old null if the allocation has no details yet
 */
export function detailsAfter(
  old: AllocationDetails | null,
  { mac, deviceType, location, customFields, host, shared, otherMacs }: AllocationFacts,
): AllocationDetails | null {
  const isSilent = [mac, deviceType, location, customFields, host].every(fact => fact === undefined)
  if (isSilent && !shared) return old
  const { otherMacs: had = [], ...before } = old ?? noDetails()
  const others = otherMacs ?? had
  return {
    ...before,
    ...(shared && { shared }),
    ...(others.length > 0 && { otherMacs: others }),
    mac: mac === undefined ? before.mac : mac,
    formerMacs: formerMacs(before, mac).filter(one => !others.includes(one)),
    deviceType: deviceType === undefined ? before.deviceType : deviceType,
    location: location === undefined ? before.location : location,
    customFields: fieldsAfter(before.customFields, customFields),
    host: hostAfter(before.host, host),
  }
}

type Said = Pick<CreateAllocationCommand, 'hostname' | 'description' | 'tags' | 'facts'>

/** A request for a reserved address gets from the reservation what it does not say itself. */
export function carriedOver<Request extends Said>(said: Request, from?: Reservation): Request {
  if (!from?.details) return said
  const { hostname, description, tags, mac, owner, customFields } = from.details
  const facts = {
    ...said.facts,
    mac: said.facts?.mac ?? mac,
    owner: said.facts?.owner ?? owner,
    customFields: { ...customFields, ...said.facts?.customFields },
  }
  return {
    ...said,
    hostname: said.hostname ?? hostname,
    description: said.description ?? description,
    tags: said.tags.length === 0 ? tags : said.tags,
    facts,
  }
}

/** Omitted fields stay; null removes a field. */
export function fieldsAfter(old: CustomFields, set: CustomFieldChanges = {}): CustomFields {
  const fields = new Map(Object.entries(old))
  for (const [name, value] of Object.entries(set))
    if (value === null) fields.delete(name)
    else fields.set(name, value)
  return Object.fromEntries(fields)
}

/** Merges the fields that an update sent (`said`) into the old ones. The tests never send empty strings. */
function hostAfter(old: HostFacts | null, said: Partial<HostFacts> = {}): HostFacts | null {
  const nothing = { osType: null, application: null, costCenter: null, purpose: null, notes: null }
  const host = { ...nothing, ...old, ...said }
  return Object.values(host).every(fact => fact === null) ? null : host
}

/** A new MAC adds the previous one to the list. Removing the MAC, or setting the same one again, clears the list. */
function formerMacs(
  { mac: old, formerMacs: former }: AllocationDetails,
  mac: string | null | undefined,
): readonly string[] {
  if (mac === undefined) return former
  if (mac === null || mac === old) return []
  const all = old === null ? former : [old, ...former]
  return all.filter(each => each !== mac).slice(0, FORMER_MACS_MAX)
}
