// Commands for the `/ipam` API. A region is a 10.X.Y.0/24 network, a country is a range of X values, and a host is an
// address allocated in a region.
import { allocationFacts, factFields } from '../../core/allocation-facts.js'
import { type AnyCommandOf, command } from '../../declarations/command.js'
import { REVERSAL_VERSION } from '../../declarations/command-versions.js'
import { count, field, flag, maybe, number, oneOf, text, texts } from '../../declarations/field.js'
import { commentedTypes, regionStatuses } from '../../declarations/names.js'
import { changes, inlinedRecord, type RecordOf, record } from '../../declarations/record.js'

export const COUNTRIES_MAX = 256
export const HOSTS_OF_BATCH_MAX = 100
/** The most comments per region or host. */
export const COMMENTS_MAX = 1000

/** The entity to change and, optionally, the revision it must still have. `count` is a non-negative integer. */
const target = { id: count, ifRevision: maybe(number) }
const country = { code: text, ifRevision: maybe(number) }
const countryFields = { name: text, continent: text, xFirst: number, xLast: number }

/** Client-supplied region attributes. */
export const RegionFacts = record({
  name: text,
  /** null: the caller (`origin.actor`), if signed in. */
  owner: maybe(text),
  description: maybe(text),
  tags: texts,
})
export type RegionFacts = RecordOf<typeof RegionFacts>

type RegionPlace = { readonly cidr: string } | { readonly country: string }
const hostChanges = changes({
  hostname: text,
  description: maybe(text),
  tags: texts,
  ...factFields,
})

export const regionCommands = {
  'country.create': command(90, 6, 'admin', { code: text, ...countryFields }),
  'country.update': command(91, 6, 'admin', { ...country, set: changes(countryFields) }),
  /** The country's regions remain, without a country. */
  'country.delete': command(92, 6, 'admin', country),
  /**
   * Creates a network that is a region. If the network already exists, makes it a region and overwrites its
   * description and tags where given. Given a country, it picks the lowest 10.X.Y.0/24 with no network, allocation or
   * reservation.
   */
  'region.create': command(93, 6, 'allocate', {
    place: field<RegionPlace>('region-place'),
    region: inlinedRecord(RegionFacts),
  }),
  /** Omitted fields are unchanged. */
  'region.update': command(94, 6, 'update', {
    ...target,
    set: changes({
      name: text,
      owner: maybe(text),
      status: oneOf(regionStatuses),
      description: maybe(text),
      tags: texts,
    }),
  }).asStep(REVERSAL_VERSION),
  /**
   * Deletes the region's network. `cascade` first releases its hosts, including those in nested networks, and cancels
   * reservations directly in it. Always refused if blocks (CIDRs) are allocated in it.
   */
  'region.retire': command(95, 6, 'release', {
    ...target,
    cascade: flag,
    /** Recorded on the released hosts. */
    reason: maybe(text),
  }),
  /** Atomically creates one host per name at the region's lowest free addresses. Names must be unique in the region. */
  'hosts.create': command(96, 6, 'allocate', {
    regionId: count,
    hostnames: texts,
    description: maybe(text),
    tags: texts,
    facts: allocationFacts,
  }),
  /** Like `allocation.update`, but the hostname must be unique in the region. */
  'host.update': command(97, 6, 'update', {
    ...target,
    set: { ...hostChanges, form: 'host-changes' } as typeof hostChanges,
  }),
  'comment.create': command(98, 6, 'update', {
    resourceType: oneOf(commentedTypes),
    resourceId: count,
    text,
  }),
}

export type RegionCommand = AnyCommandOf<typeof regionCommands>
