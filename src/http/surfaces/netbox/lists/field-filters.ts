// The filters whose values depend on a declaration: those for choice fields and for custom fields.
import type { CustomField } from '../../../../ledger/index.js'
import { foldCase } from '../../../../lib/index.js'
import { prepareTagUses } from '../../../../service/index.js'
import { timestamp } from '../../../answer/timestamps.js'
import { findChoice, parseFieldValue } from '../../../request/filter-values.js'
import { invalidBody, WrongValue } from '../errors.js'
import { type Field, labelOf, optionsOf } from '../fields.js'
import type { ShownKind, StoredObject } from '../object-kind.js'
import { parseTime } from '../times.js'
import { choiceText, eachValue, invalidChoice, macText } from './filter-values.js'
import {
  byNumber,
  byText,
  type Filter,
  isNegated,
  splitSuffix,
  type ValueParser,
} from './filters.js'
import { isMisspelling, misspelledName } from './misspellings.js'
import type { ListQuery } from './query.js'

export const familyFilter: Filter<{ readonly family: number }> = {
  ...byNumber(({ family }) => family),
  parse: eachValue(text => choiceText(text, ['4', '6'])),
}

/**
 * A filter that takes a choice's value or label, in any case.
 * @param tagKey the key of the tag that stores the field. Other APIs can put any value there, so those in use are valid.
 */
export function byChoice<Item>(
  read: Filter<Item>['read'],
  choices: readonly string[],
  tagKey: string | null = null,
): Filter<Item> {
  const labels = choices.map(labelOf)
  const parse: ValueParser = async (values, { call, reads }) => {
    if (values.every(text => choices.includes(text))) return values
    await prepareTagUses(call.access)
    return values.flatMap(text => {
      if (choices.includes(text)) return [text]
      const label = findChoice(text, labels)
      const choice = label ? choices[labels.indexOf(label)] : findChoice(text, choices)
      const isInUse = tagKey !== null && reads.tagUses().count(`${tagKey}=${text}`) > 0
      if (choice === undefined && !isInUse) throw invalidChoice(text, choices)
      return [...(choice === undefined ? [] : [choice]), ...(isInUse ? [text] : [])]
    })
  }
  return { ...byText(read), parse }
}

/** The filter for a status that is stored as a tag. */
export function byStatus<Item>(read: (item: Item) => string, field: Field): Filter<Item> {
  return byChoice(read, optionsOf(field) ?? [], 'status')
}

/** An address's attributes that this API shows as custom fields, and that are not plain text. */
const attributeParsers: ReadonlyMap<string, ValueParser> = new Map([
  ['mac', eachValue(macText)],
  ['expires', eachValue(text => timestamp(parseTime(text)))],
])

/** Only filters that a missing value passes are checked. @param query has parsed values @throws ApiError 400 */
export function refuseMisspelledFields(
  query: ListQuery,
  definitions: readonly CustomField[],
): void {
  const names = definitions.map(({ fieldName }) => fieldName)
  for (const [parameter, values] of query.filters) {
    const [name = '', suffix] = splitSuffix(parameter)
    const field = /^cf_(.+)$/.exec(name)?.[1]
    if (field === undefined || names.includes(field) || attributeParsers.has(field)) continue
    const selectsMissing =
      suffix === 'empty'
        ? values.includes('true')
        : isNegated(parameter) !== values.includes('null')
    const given = foldCase(field)
    const meant = names.find(one => foldCase(one) === given || isMisspelling(given, foldCase(one)))
    if (selectsMissing && meant !== undefined)
      throw invalidBody({ [parameter]: [misspelledName(field, meant).message] })
  }
}

/** The filter `cf_NAME`; undefined if the definition disables it. */
export function customFieldFilter(
  kind: ShownKind,
  name: string,
  definition: CustomField | undefined,
): Filter<StoredObject> | undefined {
  const logic = definition?.details?.customFields.filter_logic
  if (logic === 'disabled') return undefined
  const read: Filter<StoredObject>['read'] = (item, context) => {
    const { customFields } = kind.common(item, context)
    return Object.hasOwn(customFields, name) ? (customFields[name] ?? null) : null
  }
  const isAttribute =
    kind.customFieldsOf === 'ip' &&
    (definition === undefined || (name === 'mac' && logic !== 'loose'))
  const attributeParser = isAttribute ? attributeParsers.get(name) : undefined
  if (attributeParser !== undefined) return { kind: 'text', read, parse: attributeParser }
  if (definition === undefined) return { kind: 'text', read }
  if (definition.fieldType === 'text')
    return { kind: logic === 'loose' ? 'loose-text' : 'text', read }
  const parse = eachValue(text => {
    const value = parseFieldValue(text, definition)
    if (typeof value !== 'string') throw new WrongValue(`Invalid value: ${value.text}.`)
    // A value that was stored before the field got its type may still have the given spelling.
    return [value, text]
  })
  return { kind: definition.fieldType === 'number' ? 'number-text' : 'text', read, parse }
}
