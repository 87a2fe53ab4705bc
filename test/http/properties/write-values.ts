// Chooses a value for a field of an edit from the field's schema.
import type { Reading, Row } from './write-lists.js'
import type { Json } from './write-plan.js'

/** NetBox's fields that refer to another object, and the list of those objects. */
const referenceLists: { readonly [field: string]: string } = {
  tenant: '/api/tenancy/tenants/',
  site: '/api/dcim/sites/',
  scope_id: '/api/dcim/sites/',
  role: '/api/ipam/roles/',
  rir: '/api/ipam/rirs/',
  vlan: '/api/ipam/vlans/',
  group: '/api/ipam/vlan-groups/',
  nat_inside: '/api/ipam/ip-addresses/',
  tags: '/api/extras/tags/',
  import_targets: '/api/ipam/route-targets/',
  export_targets: '/api/ipam/route-targets/',
}

export class Values {
  #count = 0

  constructor(private readonly random: () => number) {}

  pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.random() * items.length)] as T
  }

  /** @param mayClear whether the value may be null */
  choose(field: string, schema: Json, row: Row, reading: Reading, mayClear: boolean): Json {
    const isNullable = [schema.type].flat().includes('null') || schema.type === undefined
    if (mayClear && isNullable && this.random() < 0.25) return null
    this.#count += 1
    const isNetbox = row.list.path.endsWith('/')
    const referenceList = isNetbox && schema.enum === undefined && referenceLists[field]
    if (!referenceList) return this.#ofSchema(field, schema, row)
    const candidates = [...reading.values()].filter(({ list }) => list.path === referenceList)
    const { id } = this.pick(candidates).json
    return schema.type === 'array' ? [id] : id
  }

  #ofSchema(field: string, schema: Json, row: Row): Json {
    const [type] = [schema.type].flat()
    if (schema.enum !== undefined) return this.pick(schema.enum.filter(Boolean))
    if (type === 'array') return [this.#ofSchema(field, schema.items, row)]
    const formatted = this.#formatted(field, type, row)
    if (formatted !== undefined) return formatted
    if (type === 'boolean') return row.json[field] !== true
    if (type === 'integer' || type === 'number') return (schema.minimum ?? 1) + (this.#count % 50)
    if (type !== 'object') return `v${this.#count}`
    const entries = Object.entries<Json>(schema.properties ?? { rack: { type: 'string' } })
    const given = entries.filter(([name], index) => index === 0 || schema.required?.includes(name))
    return Object.fromEntries(given.map(([name, one]) => [name, this.#ofSchema(name, one, row)]))
  }

  /** Values whose format the schema describes only in words or by a pattern. @returns undefined for other fields */
  #formatted(field: string, type: string, row: Row): Json {
    const count = this.#count
    const octet = 10 + (count % 80)
    if (/mac/.test(field)) return `02:00:00:00:01:${octet}`
    if (/email|smtp_from/.test(field)) return `v${count}@example.com`
    if (/url$/.test(field)) return `http://127.0.0.1/${count}`
    if (/^(?:dns|ntp)_servers$|^secondaries$/.test(field)) return `192.0.2.${octet}`
    if (/^(?:rd|.*_targets)$/.test(field)) return `64998:${count}`
    if (/^(?:domain|search|ns|contact)$/.test(field)) return `v${count}.example`
    const byField: { readonly [field: string]: Json } = {
      // A required custom field would make the node refuse most other edits.
      required: false,
      is_required: false,
      lease_time: 600 + count,
      router: `10.1.1.${octet}`,
      first: `10.1.1.${90 + (count % 20)}`,
      last: `10.1.1.${120 + (count % 20)}`,
      until: `21${octet}-01-01T00:00:00Z`,
      tenant: this.pick(['tenant1', 'tenant2']),
      site: this.pick(['site1', 'site2']),
      role: this.pick(['role1', 'role2']),
      status: this.pick(['active', 'reserved', 'deprecated']),
      gateway: this.pick(['first', 'last']),
      color: `${row.list.path.endsWith('/') ? '' : '#'}${octet}00aa`,
      date_added: `2020-01-${10 + (count % 18)}`,
      time_zone: this.pick(['UTC', 'Europe/Berlin']),
      users: this.pick(['reader', 'manager']),
      password: `a long password ${count}`,
      custom_fields: { [this.pick(['field1', 'field2'])]: `v${count}` },
      ...(type === 'object' ? { tags: { [this.pick(['rack', 'floor'])]: `v${count}` } } : {}),
    }
    return byField[field]
  }
}
