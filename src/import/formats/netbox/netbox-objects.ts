// The objects of NetBox's API, and what all their kinds are stored with.
import { type StoredFieldDefaults, storedFieldChanges, tagsAfter } from '../../../lib/index.js'
import type { Fields } from '../../rows.js'

/** A NetBox choice field, such as a status. */
type Choice = { readonly value?: string }
export type NetboxObject = {
  /** Only what others refer to has it, and not in files of earlier releases. */
  readonly id?: number
  readonly assigned_object?: NetboxObject
  readonly status?: Choice
  readonly role?: NetboxObject & Choice
  readonly vid_ranges?: readonly (readonly number[])[]
  readonly is_pool?: boolean
  readonly custom_fields?: { readonly [name: string]: unknown }
} & {
  readonly [Text in
    | 'name'
    | 'slug'
    | 'description'
    | 'color'
    | 'rd'
    | 'dns_name'
    | 'scope_type'
    | `${'' | 'start_' | 'end_'}address`
    | 'prefix']?: string
} & { readonly [Count in 'vid' | 'asn' | 'start' | 'end' | 'min_vid' | 'max_vid']?: number } & {
  readonly [Link in
    | 'vrf'
    | 'tenant'
    | 'rir'
    | 'site'
    | 'scope'
    | 'vlan'
    | 'group'
    | 'nat_inside'
    | 'device'
    | 'virtual_machine']?: NetboxObject
} & { readonly [List in 'tags' | 'import_targets' | 'export_targets']?: readonly NetboxObject[] }

/** The objects by endpoint. */
export type Lists = { readonly [endpoint: string]: readonly NetboxObject[] }
/** Reads an endpoint's objects, or else those given here. */
export type Reader = readonly [
  endpoint: string,
  read: (object: NetboxObject, row: number) => void,
  objects?: readonly NetboxObject[],
]

const builtIn = { comments: '', date_added: null, mark_utilized: false, mark_populated: false }

/** @param stored the kind's own fields that are stored as custom fields */
export function commonFieldsOf(object: NetboxObject, stored: StoredFieldDefaults = {}) {
  const { description = null, tenant, status, role, rir, custom_fields: fields } = object
  const tags = object.tags?.map(({ slug, name }) => slug ?? name ?? '')
  const input = { tags, status: status?.value, tenant: tenant?.slug, site: siteOf(object)?.slug }
  const values = { ...fields, ...storedFieldChanges(object, { ...builtIn, ...stored }) }
  const given = Object.entries(values).filter(([, value]) => value !== null)
  return {
    description,
    ...(status?.value === 'active' && { isActive: true as const }),
    tags: tagsAfter([], input, { role: role?.slug, rir: rir?.slug, 'ip-role': role?.value }) ?? [],
    // Lists and references to objects become JSON text.
    customFields: Object.fromEntries(
      given.map(([name, value]) => [
        name,
        typeof value === 'object' ? JSON.stringify(value) : value,
      ]),
    ) as Fields,
  }
}

export function siteOf({ site, scope, scope_type: type }: NetboxObject): NetboxObject | undefined {
  return site ?? (type === 'dcim.site' ? scope : undefined)
}

/** What a nested object and its entry in a list have in common. */
export function identityOf({ id, slug, name, rd }: NetboxObject): string {
  return JSON.stringify(id ?? [slug, name, rd])
}

/** Gives each object the first of its names that no earlier one has. @returns names by `identityOf` */
export function uniqueNames(
  objects: readonly NetboxObject[],
  namesOf: (object: NetboxObject) => readonly string[],
  taken: Set<string>,
): ReadonlyMap<string, string> {
  const names = new Map<string, string>()
  for (const object of objects) {
    const wanted = namesOf(object)
    const name = wanted.find(one => !taken.has(one)) ?? `${wanted[0]} (${object.id})`
    names.set(identityOf(object), name)
    // A nested object may come without its id.
    const { id: _id, ...labels } = object
    if (!names.has(identityOf(labels))) names.set(identityOf(labels), name)
    taken.add(name)
  }
  return names
}
