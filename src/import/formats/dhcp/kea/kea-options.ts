// The entries of Kea's `option-data`.

import { type OptionDefinition, standardOption } from '../../../../lib/index.js'
import { clause } from '../../../clauses/clause.js'
import { type JsonObject, objectsIn, stringIn } from '../../json-values.js'
import { type Encoded, encodeOption, hexOf, plainSpelling, readHex } from '../option-values.js'
import { harms, lostSetting, type Setting, type Source, setting, subOption } from '../settings.js'

const MAIN_SPACE = 'dhcp4'
const VENDOR_SPACE = 'vendor-encapsulated-options-space'
const TYPES = new Map([
  ['ipv4-address', 'ip'],
  ['boolean', 'flag'],
  ['string', 'text'],
  ['binary', 'bytes'],
  ['fqdn', 'name'],
])

const definitionIndexes = new WeakMap<JsonObject, ReadonlyMap<string, JsonObject>>()

const keyOf = (space: unknown, nameOrCode: unknown): string => JSON.stringify([space, nameOrCode])

/** The entries of `option-def`, by their name and by their code. The first of two wins. */
function definitionsIn(level: JsonObject): ReadonlyMap<string, JsonObject> {
  return definitionIndexes.getOrInsertComputed(level, () => {
    const index = new Map<string, JsonObject>()
    for (const one of objectsIn(level['option-def'])) {
      const space = one.space ?? MAIN_SPACE
      if (typeof space !== 'string') continue
      if (typeof one.name === 'string') index.getOrInsert(keyOf(space, one.name), one)
      if (typeof one.code === 'number') index.getOrInsert(keyOf(space, one.code), one)
    }
    return index
  })
}

/** @param levels the objects whose `option-def` applies, the innermost first */
export function keaOption(
  option: JsonObject,
  levels: readonly JsonObject[],
  source: Source,
): Setting {
  const space = stringIn(option.space) ?? MAIN_SPACE
  const [name, data] = [stringIn(option.name), (stringIn(option.data) ?? '').trim()]
  const written = typeof option.code === 'number' ? option.code : null
  const key = keyOf(space, written ?? name)
  const own = levels.map(level => definitionsIn(level).get(key)).find(Boolean)
  const definition = own
    ? definitionOf(own)
    : space === MAIN_SPACE
      ? standardOption('kea', written ?? name ?? '')
      : null
  const code = written ?? definition?.code
  if (/^vendor-\d+$/.test(space) || name === 'vivso-suboptions')
    return setting(125, clause('row-loss-unfit'), source)
  if (code === undefined || !Number.isInteger(code) || code < 0)
    return lostSetting(harms.unknown, source)
  const words = data.split(/(?<!\\),/).map(word => word.trim().replaceAll('\\,', ','))
  const isRaw = option['csv-format'] === false || definition === null || data === ''
  const bytes = isRaw ? keaBytesOf(data) : encodeOption(definition.type, words, plainSpelling)
  const inner = own ? stringIn(own.encapsulate) : code === 43 && data === '' ? VENDOR_SPACE : null
  const isNested = inner !== null && (data !== '' || space !== MAIN_SPACE)
  const value = option['never-send'] === true ? null : isNested ? clause('row-loss-unfit') : bytes
  if (space !== MAIN_SPACE) return subOption(space, code, value, source)
  const one = { ...setting(code, value, source), isForced: option['always-send'] === true }
  const when = [option['client-classes'] ?? []].flat().length === 0 || 'few'
  return inner !== null && value === '' ? { ...one, when, space: inner } : { ...one, when }
}

function definitionOf({ code, type, array, 'record-types': parts }: JsonObject): OptionDefinition {
  const names = (stringIn(type === 'record' ? parts : type) ?? '')
    .split(',')
    .map(name => name.trim())
  const ours = names.map(name => TYPES.get(name) ?? name.replace('uint', 'u').replace('int', 'i'))
  return {
    code: typeof code === 'number' ? code : Number.NaN,
    type: ours.join(' ') + (array === true ? '+' : ''),
  }
}

/** A text in single quotes, or hex. */
export function keaBytesOf(text: string): Encoded {
  return /^'.*'$/s.test(text) ? hexOf(text.slice(1, -1)) : readHex(text)
}
