// What makes a network a region, and the attributes that only the `/ipam` API gives a host.
import { historyAs, maybe, number, oneOf, text, time } from '../declarations/field.js'
import { regionStatuses } from '../declarations/names.js'
import { type RecordOf, record } from '../declarations/record.js'

/**
 * Makes a 10.X.Y.0/24 network in the default VRF a region. It uses the network's tags and description. `historyAs`
 * gives a field's name in history.
 */
export const RegionFacet = record({
  /** Unique in its country; case-sensitive. */
  name: historyAs('region_name', text),
  /** Who is responsible for it, as given by the client. */
  owner: historyAs('region_owner', maybe(text)),
  status: historyAs('region_status', oneOf(regionStatuses)),
  /** The creator's id and name at the time; null if anonymous. */
  createdBy: historyAs('region_created_by', maybe(number)),
  createdByName: historyAs('region_created_by_name', maybe(text)),
  createdMs: historyAs('region_created_at', time),
})

export type RegionFacet = RecordOf<typeof RegionFacet>

/** Host attributes specific to `/ipam`. */
export const hostFacts = {
  osType: maybe(text),
  application: maybe(text),
  costCenter: maybe(text),
  purpose: maybe(text),
  notes: maybe(text),
}

export const HostFacts = record(hostFacts)

export type HostFacts = RecordOf<typeof HostFacts>
