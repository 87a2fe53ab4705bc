// Checks the types in a NetBox download once, so that its readers can rely on them. The file may have been edited, or
// written by a script.
import { excerptOf } from '../../cells/field-limits.js'
import { FileRefused } from '../../refusal.js'
import { isObject } from '../json-values.js'
import type { Lists, NetboxObject } from './netbox-objects.js'

type Download = {
  readonly netbox: Lists
  /** How many objects NetBox has of the kinds that are not stored here. */
  readonly not_kept?: { readonly [endpoint: string]: number }
  /** The endpoints that the token may not read. */
  readonly forbidden?: readonly string[]
}

/** Returns the value that the readers get. `path` names the value in a refusal. */
type Check = (value: unknown, path: string) => unknown

function refuse(path: string, expected: string): never {
  throw new FileRefused(
    'file-not-readable',
    `The NetBox data cannot be read: ${path} must be ${expected}.`,
  )
}

function checkThat(fits: (value: unknown) => boolean, expected: string): Check {
  return (value, path) => (fits(value) ? value : refuse(path, expected))
}

function listOf(check: Check): Check {
  return (value, path) =>
    Array.isArray(value)
      ? value.map((one, at) => check(one, `${path}[${at}]`))
      : refuse(path, 'a list')
}

/** A field that is null counts as missing. The object is changed in place, because a download may be large. */
function objectOf(checkOf: (field: string) => Check | undefined): Check {
  return (value, path) => {
    if (!isObject(value)) refuse(path, 'an object')
    const fields: { [field: string]: unknown } = value
    for (const [field, inner] of Object.entries(fields)) {
      const check = checkOf(field)
      if (check === undefined) continue
      if (inner === null) delete fields[field]
      else fields[field] = check(inner, path === '' ? field : `${path}.${excerptOf(field)}`)
    }
    return fields
  }
}

function objectWith(checks: { readonly [field: string]: Check }): Check {
  return objectOf(field => (Object.hasOwn(checks, field) ? checks[field] : undefined))
}

const text: Check = checkThat(value => typeof value === 'string', 'a string')
const integer: Check = checkThat(Number.isSafeInteger, 'a whole number')
const textOrInteger: Check = checkThat(
  value => typeof value === 'string' || Number.isSafeInteger(value),
  'a string or a whole number',
)
const range: Check = checkThat(
  value => Array.isArray(value) && value.length === 2 && value.every(Number.isSafeInteger),
  'a pair of whole numbers',
)
const object: Check = (value, path) => objectWithKnownFields(value, path)
/** Old versions of NetBox list only the names of tags. */
const tag: Check = (value, path) =>
  object(typeof value === 'string' ? { name: value } : value, path)

const fieldChecks: { readonly [Field in keyof NetboxObject | 'value']-?: Check } = {
  id: textOrInteger,
  value: textOrInteger,
  name: text,
  slug: text,
  description: text,
  color: text,
  rd: text,
  dns_name: text,
  scope_type: text,
  address: text,
  start_address: text,
  end_address: text,
  prefix: text,
  vid: integer,
  asn: integer,
  start: integer,
  end: integer,
  min_vid: integer,
  max_vid: integer,
  vid_ranges: listOf(range),
  is_pool: checkThat(value => typeof value === 'boolean', 'true or false'),
  custom_fields: checkThat(isObject, 'an object'),
  status: object,
  role: object,
  assigned_object: object,
  vrf: object,
  tenant: object,
  rir: object,
  site: object,
  scope: object,
  vlan: object,
  group: object,
  nat_inside: object,
  device: object,
  virtual_machine: object,
  tags: listOf(tag),
  import_targets: listOf(object),
  export_targets: listOf(object),
}
const objectWithKnownFields: Check = objectWith(fieldChecks)
const download: Check = objectWith({
  netbox: objectOf(() => listOf(object)),
  not_kept: objectOf(() => integer),
  forbidden: listOf(text),
})

/** @throws FileRefused */
export function checkedDownload(document: unknown): Download {
  const checked = download(document, '') as Partial<Download>
  return { ...checked, netbox: checked.netbox ?? refuse('netbox', 'an object') }
}
