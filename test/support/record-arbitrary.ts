// Builds fast-check generators from record descriptions (the declared fields of entities and commands), to test the
// code that is derived from those descriptions.
import * as fc from 'fast-check'
import {
  allocationFacts,
  DhcpScope,
  type Field,
  field,
  maybe,
  type RecordDescription,
  RegionFacts,
  record,
  text,
  texts,
} from '../../src/ledger/index.js'

/** The last millisecond of the year 9999. */
const TIME_MS_MAX = 253_402_300_799_999

const emptyRecord: RecordDescription<unknown> = { fields: [] }
const customValue = fc.oneof(
  fc.string(),
  fc.boolean(),
  // Avoids -0, which the database stores as 0.
  fc.double({ noNaN: true, noDefaultInfinity: true }).map(value => (value === 0 ? 0 : value)),
)
const customName = fc.oneof(
  fc.string({ maxLength: 5 }),
  fc.constantFrom('__proto__', 'constructor', '7'),
)

function customFieldsOf<Value>(value: fc.Arbitrary<Value>): fc.Arbitrary<unknown> {
  return fc.array(fc.tuple(customName, value), { maxLength: 5 }).map(Object.fromEntries)
}

/** The host that a reservation is converted to. */
const convertedHost = record({
  hostname: text,
  description: maybe(text),
  tags: texts,
  facts: allocationFacts,
})
const hostChanges = {
  fields: [
    ...record({ hostname: text, description: maybe(text), tags: texts }).fields,
    ...(allocationFacts.of?.fields ?? []),
  ],
}

/** Generates `{ cidr }` or `{ country }`, which say where a new network or region goes. */
function place(name: 'cidr' | 'country', form: 'text'): fc.Arbitrary<unknown> {
  return arbitraryOf({ fields: [[name, field(form)]] })
}

/** @param keys pass `{ requiredKeys: [] }` to make every field optional */
export function arbitraryOf<Value>(
  { fields }: RecordDescription<Value, unknown>,
  keys: { readonly requiredKeys?: [] } = {},
): fc.Arbitrary<Value> {
  const mandatory = fields.filter(([, { isOptional }]) => !isOptional).map(([name]) => name)
  const arbitraries = fields.map(([name, field]) => [name, arbitraryOfField(name, field)])
  const values = fc.record(Object.fromEntries(arbitraries), {
    noNullPrototype: true,
    requiredKeys: (keys.requiredKeys ?? mandatory) as never[],
  })
  return values as unknown as fc.Arbitrary<Value>
}

function arbitraryOfField(name: string, field: Field<unknown>): fc.Arbitrary<unknown> {
  const arbitrary = arbitraryOfForm(name, field)
  return field.isNullable ? fc.option(arbitrary) : arbitrary
}

/** `form` is the field's encoding, `names` the values of an enum field, and `of` its nested record. */
function arbitraryOfForm(
  name: string,
  { form, names, value, of }: Field<unknown>,
): fc.Arbitrary<unknown> {
  const enumValues = names === null ? null : fc.constantFrom(...names.names)
  switch (form) {
    case 'constant':
      return fc.constant(value)
    case 'count':
      return enumValues ?? fc.maxSafeNat()
    case 'number':
      return name.endsWith('Ms') ? fc.integer({ min: 0, max: TIME_MS_MAX }) : fc.integer()
    case 'text':
      if (name === 'dhcp') return arbitraryOf(DhcpScope).map(scope => JSON.stringify(scope))
      return fc.string({ unit: 'grapheme', maxLength: 20 })
    case 'flag':
      return fc.boolean()
    case 'texts':
      return fc.array(enumValues ?? fc.string({ maxLength: 8 }), { maxLength: 3 })
    case 'texts-or-nulls':
      return fc.array(fc.option(fc.string({ maxLength: 8 })), { maxLength: 3 })
    case 'codes':
      return fc.uniqueArray(enumValues ?? fc.constant(''), { maxLength: 3 })
    case 'address':
      return fc.bigInt({ min: 0n, max: (1n << 32n) - 1n })
    case 'position':
      return fc.record({ revision: fc.nat(), n: fc.nat(4095) }, { noNullPrototype: true })
    case 'custom-fields':
      return customFieldsOf(customValue)
    case 'custom-field-changes':
      return customFieldsOf(fc.option(customValue))
    case 'numbers':
      return fc.array(fc.maxSafeNat(), { maxLength: 3 })
    // Both are nested records.
    case 'spread':
    case 'part':
      return arbitraryOf(of ?? emptyRecord)
    case 'list':
      return fc.array(arbitraryOf(of ?? emptyRecord), { maxLength: 3 })
    case 'changes':
      return arbitraryOf(of ?? emptyRecord, { requiredKeys: [] })
    case 'network-place':
      return fc.oneof(place('cidr', 'text'), fc.constant({ parentId: 7, prefixLength: 24 }))
    case 'region-place':
      return fc.oneof(place('cidr', 'text'), place('country', 'text'))
    case 'host-changes':
      return arbitraryOf(hostChanges, { requiredKeys: [] })
    case 'conversion':
      return fc.oneof(
        fc.record({ region: arbitraryOf(RegionFacts) }, { noNullPrototype: true }),
        fc.record({ host: arbitraryOf(convertedHost) }, { noNullPrototype: true }),
      )
  }
}
