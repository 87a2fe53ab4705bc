// What can be asked about countries, regions and hosts.
import { type AllocationFacts, allocationFacts } from '../allocation-facts.js'
import { type AnyCommandOf, command } from '../records/command.js'
import { count, field, flag, maybe, number, oneOf, text, texts } from '../records/field.js'
import { commentedTypes, regionStatuses } from '../records/names.js'
import { changes, type RecordOf, record, spread } from '../records/record.js'

export const COUNTRIES_MAX = 256
export const HOSTS_OF_BATCH_MAX = 100
/** Of one region or host. */
export const COMMENTS_MAX = 1000

const target = { id: count, ifRevision: maybe(number) }
const country = { code: text, ifRevision: maybe(number) }
const countryFacts = { name: text, continent: text, xFirst: number, xLast: number }

/** What a client says of a region. */
export const RegionFacts = record({
  name: text,
  /** null: the caller (`origin.actor`), if signed in. */
  owner: maybe(text),
  description: maybe(text),
  tags: texts,
})
export type RegionFacts = RecordOf<typeof RegionFacts>

type RegionPlace = { readonly cidr: string } | { readonly country: string }
type HostChanges = AllocationFacts & {
  readonly hostname?: string
  readonly description?: string | null
  readonly tags?: readonly string[]
}

export const regionCommands = {
  'country.create': command(90, 6, { code: text, ...countryFacts }),
  'country.update': command(91, 6, { ...country, set: changes(countryFacts) }),
  /** Its regions stay, without a country. */
  'country.delete': command(92, 6, country),
  /**
   * A network with the facet; at the CIDR of a network without it, the facet is added and description and tags, where they are given,
   * replace what was there. Of a country: the lowest 10.X.Y.0/24 where there is neither network, claim nor reservation.
   */
  'region.create': command(93, 6, {
    place: field<RegionPlace>('region-place'),
    region: spread(RegionFacts),
  }),
  /** What is left out stays. */
  'region.update': command(94, 6, {
    ...target,
    set: changes({
      name: text,
      owner: maybe(text),
      status: oneOf(regionStatuses),
      description: maybe(text),
      tags: texts,
    }),
  }),
  /**
   * Deletes the region's network. `cascade`: releases its hosts first, those of networks inside too, and cancels reservations directly in it.
   * Live blocks are an obstacle in any case.
   */
  'region.retire': command(95, 6, {
    ...target,
    cascade: flag,
    /** Kept with the hosts that it releases. */
    reason: maybe(text),
  }),
  /** One host for each name, at the lowest free addresses of the region's network; all or none. A name is its region's once. */
  'hosts.create': command(96, 6, {
    regionId: count,
    hostnames: texts,
    description: maybe(text),
    tags: texts,
    facts: allocationFacts,
  }),
  /** As `allocation.update`, with a name that is its region's once. */
  'host.update': command(97, 6, { ...target, set: field<HostChanges>('host-changes') }),
  'comment.create': command(98, 6, {
    resourceType: oneOf(commentedTypes),
    resourceId: count,
    text,
  }),
}

export type RegionCommand = AnyCommandOf<typeof regionCommands>
