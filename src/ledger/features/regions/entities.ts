// The entities of `/ipam`: countries (ranges of X in 10.X.Y.Z), regions (10.X.Y.0/24 networks with extra attributes)
// and comments. A region's country is derived from X, never stored.

import { count, maybe, number, oneOf, text, time } from '../../declarations/field.js'
import type { NameOf } from '../../declarations/name-codes.js'
import {
  commentedTypes,
  type regionStatuses,
  type resourceTypes,
} from '../../declarations/names.js'
import { type RecordOf, record } from '../../declarations/record.js'

/** Countries can be edited. Until the first edit, the built-in list (`defaultCountries`) applies. */
export const Country = record({
  id: count,
  /** ISO 3166-1 alpha-2, capital letters; unique. */
  code: text,
  /** Unique, ignoring case. */
  name: text,
  continent: text,
  /** First and last X, inclusive, 0 to 255; no two countries share one. */
  xFirst: count,
  xLast: count,
  createdMs: time,
  updatedMs: time,
  /** 0 for an unedited default country. */
  revision: count,
})
export type Country = RecordOf<typeof Country>

/** A region with the status Reserved refuses all allocations, for every user and API. */
export type RegionStatus = NameOf<typeof regionStatuses>

/** The target of a share, tag, comment or notification. Its id is a country, network or allocation id. */
export type ResourceType = NameOf<typeof resourceTypes>

/** A comment on a region or host. Once the resource is deleted, the comment is kept only for history. */
export const Comment = record({
  id: count,
  resourceType: oneOf(commentedTypes),
  resourceId: count,
  userId: maybe(number),
  /** The username at the time. */
  author: text,
  text,
  createdMs: time,
})
export type Comment = RecordOf<typeof Comment>
