// What `/ipam` is about: countries by ranges of X in 10.X.Y.Z, regions (networks 10.X.Y.0/24 with a facet), and
// comments. A country is never stored with a region: it follows from X.

import { count, maybe, number, oneOf, text, time, toldAs } from '../records/field.js'
import type { NameOf } from '../records/name-codes.js'
import { commentedTypes, regionStatuses, type resourceTypes } from '../records/names.js'
import { type RecordOf, record } from '../records/record.js'

/** An editable row; while nobody has edited the table, the default rows are there (`defaultCountries`). */
export const Country = record({
  id: count,
  /** ISO 3166-1 alpha-2, capital letters; unique. */
  code: text,
  /** Unique, whatever the case of its letters. */
  name: text,
  continent: text,
  /** First and last X, both included, 0 to 255; no two countries share one. */
  xFirst: count,
  xLast: count,
  createdMs: time,
  updatedMs: time,
  /** 0 of a default row that nobody has edited. */
  revision: count,
})
export type Country = RecordOf<typeof Country>

/** A Reserved region allocates nothing, to nobody and on no surface. */
export type RegionStatus = NameOf<typeof regionStatuses>

/** Facet of a network that is 10.X.Y.0/24 of the default VRF. Its tags and description are the network's. */
export const RegionFacet = record({
  /** Unique in its country; case-sensitive. */
  name: toldAs('region_name', text),
  /** Who answers for it, as the client says. */
  owner: toldAs('region_owner', maybe(text)),
  status: toldAs('region_status', oneOf(regionStatuses)),
  /** The user who made it, and his name then; null: nobody had signed in. */
  createdBy: toldAs('region_created_by', maybe(number)),
  createdByName: toldAs('region_created_by_name', maybe(text)),
  createdMs: toldAs('region_created_at', time),
})
export type RegionFacet = RecordOf<typeof RegionFacet>

/** What /ipam keeps of a host beside what every surface does. */
export const hostFacts = {
  osType: maybe(text),
  application: maybe(text),
  costCenter: maybe(text),
  purpose: maybe(text),
  notes: maybe(text),
}
export const HostFacts = record(hostFacts)
export type HostFacts = RecordOf<typeof HostFacts>

/** What is shared, tagged, commented on, and told of: a country's, a network's or an allocation's id. */
export type ResourceType = NameOf<typeof resourceTypes>

/** Said of a region or a host; kept until that is gone, and then for history's sake only. */
export const Comment = record({
  id: count,
  resourceType: oneOf(commentedTypes),
  resourceId: count,
  userId: maybe(number),
  /** The user's name then. */
  author: text,
  text,
  createdMs: time,
})
export type Comment = RecordOf<typeof Comment>
