// An allocation's attributes ("facts") besides name, description and tags, shared by all create and update commands.
import { customFieldChanges, flag, maybe, text } from './records/field.js'
import { changes, type ValueOf } from './records/record.js'
import { hostFacts } from './regions/entities.js'

/**
 * `changes` makes every field optional. For a new allocation, omitted values default to null and custom fields to
 * empty.
 */
export const allocationFacts = changes({
  mac: maybe(text),
  deviceType: maybe(text),
  location: maybe(text),
  customFields: customFieldChanges,
  owner: maybe(text),
  /** The attributes that only the `/ipam` API uses. Omitted fields are unchanged. */
  host: changes(hostFacts),
  /** Only of a single address: more holders may join it. */
  shared: flag,
  /** For undo and imports, which bring a host name back as it was: true keeps it out of DNS. */
  unpublished: flag,
  /** For undo: false gives a lease its host name as its client's choice. */
  isNamed: flag,
})
export type AllocationFacts = ValueOf<typeof allocationFacts>

/** The command version that introduced each attribute. */
export const factCommandVersions: { readonly [Fact in keyof Required<AllocationFacts>]: number } = {
  mac: 5,
  deviceType: 5,
  location: 5,
  customFields: 5,
  owner: 5,
  host: 6,
  shared: 11,
  unpublished: 13,
  isNamed: 13,
}

/** Single-line text attributes, with their API names and maximum lengths in code points. */
export const singleLineFacts: {
  readonly [Fact in Exclude<
    keyof AllocationFacts,
    'mac' | 'customFields' | 'host' | 'shared' | 'unpublished' | 'isNamed'
  >]: {
    readonly name: string
    readonly charactersMax: number
  }
} = {
  deviceType: { name: 'device_type', charactersMax: 50 },
  location: { name: 'location', charactersMax: 200 },
  owner: { name: 'assigned_to', charactersMax: 100 },
}
export type FactLine = keyof typeof singleLineFacts
export const singleLineFactNames = Object.keys(singleLineFacts) as readonly FactLine[]
