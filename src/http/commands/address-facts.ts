// Schemas and parsers for the "facts" of addresses and networks: optional details such as MAC address, location and
// custom fields. Shared by all APIs.

import { Type } from '@sinclair/typebox'
import type {
  AllocationDetails,
  AllocationFacts,
  CustomFieldChanges,
  CustomFields,
} from '../../ledger/index.js'
import { becauseIt } from '../../lib/index.js'
import { factNames } from '../../service/index.js'
import { singleLineOptions, stringOrNull } from '../answer/schema-parts.js'
import { ERROR_CLAUSE } from '../request/validation.js'

const MAC_CHARS_MAX = 17
const DEVICE_TYPE_CHARS_MAX = 50
const LOCATION_CHARS_MAX = 200
const ASSIGNED_TO_CHARS_MAX = 100
const CUSTOM_FIELDS_PER_OBJECT_MAX = 50

export const macAddress = Type.String({
  maxLength: MAC_CHARS_MAX,
  nullable: true,
  description: 'Twelve hexadecimal digits, optionally separated by `:`, `-` or `.`.',
  examples: ['00:11:22:33:44:55'],
})
export const location = Type.String({ ...singleLineOptions(0, LOCATION_CHARS_MAX), nullable: true })

export const customFields = Type.Unsafe<CustomFieldChanges>(
  Type.Object(
    {},
    {
      maxProperties: CUSTOM_FIELDS_PER_OBJECT_MAX,
      additionalProperties: Type.Union(
        [Type.String(), Type.Number(), Type.Boolean(), Type.Null()],
        { [ERROR_CLAUSE]: becauseIt('scalar') },
      ),
      description:
        'Values by field name; fields need not be defined. An update keeps omitted fields; null deletes one.',
    },
  ),
)

/** Drops null values, as there is nothing to delete on creation. */
export function newCustomFields(fields: CustomFieldChanges = {}): CustomFields {
  const presentFields = Object.entries(fields).filter(([, value]) => value !== null)
  return Object.fromEntries(presentFields) as CustomFields
}

/** Schema of custom fields in responses. */
export const customFieldsResponse = Type.Unsafe<CustomFields>(
  Type.Object(
    {},
    {
      additionalProperties: Type.Unsafe({ type: ['string', 'number', 'boolean'] }),
      description: 'Values by name.',
    },
  ),
)

export const vlanId = Type.Integer({
  minimum: 1,
  maximum: 4094,
  nullable: true,
  description: 'IEEE 802.1Q.',
})

export const factInputSchemas = {
  mac_address: Type.Optional(macAddress),
  device_type: Type.Optional(
    Type.String({
      ...singleLineOptions(0, DEVICE_TYPE_CHARS_MAX),
      nullable: true,
      examples: ['server'],
    }),
  ),
  location: Type.Optional(location),
  assigned_to: Type.Optional(
    Type.String({
      ...singleLineOptions(0, ASSIGNED_TO_CHARS_MAX),
      nullable: true,
      description: 'The person or service using it.',
    }),
  ),
  custom_fields: Type.Optional(customFields),
}

type TextField = keyof typeof factNames
const textFieldNames = Object.keys(factNames) as readonly TextField[]

type FactsInput = { readonly [Name in TextField]?: string | null } & {
  readonly mac_address?: string | null
  readonly assigned_to?: string | null
  readonly custom_fields?: CustomFieldChanges
}

/** Returns only the fields present; an empty string becomes null. */
export function readFacts(body: FactsInput): AllocationFacts {
  const { mac_address, assigned_to, custom_fields } = body
  const presentFields = textFieldNames.filter(name => body[name] !== undefined)
  return {
    ...(mac_address === undefined ? {} : { mac: mac_address || null }),
    ...Object.fromEntries(presentFields.map(name => [factNames[name], body[name] || null])),
    ...(assigned_to === undefined ? {} : { owner: assigned_to || null }),
    ...(custom_fields === undefined ? {} : { customFields: custom_fields }),
  }
}

/** Response schemas of the single-line text fields. */
export const textFieldSchemas = {
  device_type: stringOrNull,
  location: stringOrNull,
} satisfies { readonly [Name in TextField]: unknown }

/** The single-line text fields, for a response. @param details null if none are set */
export function textFieldsOf(details: AllocationDetails | null): {
  readonly [Name in TextField]: string | null
} {
  return { device_type: details?.deviceType ?? null, location: details?.location ?? null }
}

/** For a new allocation, where null and absent mean the same. @returns an empty object if nothing is given */
export function readNewFacts(body: FactsInput): AllocationFacts {
  const { customFields: fields, ...facts } = readFacts(body)
  const presentFields = Object.entries(facts).filter(([, fact]) => fact !== null)
  const customFields = fields === undefined ? {} : { customFields: newCustomFields(fields) }
  return { ...Object.fromEntries(presentFields), ...customFields }
}
