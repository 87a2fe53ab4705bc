// Cleans and truncates imported text to fit the stored fields, noting what was changed.

import { isDhcpField, withoutDhcpFields } from '../../ledger/index.js'
import { type Clause, clause, uncoded } from '../clauses/clause.js'
import type { Fields, Item, Labelled } from '../rows.js'

const HOSTNAME_MAX = 255
const DESCRIPTION_MAX = 4096
const OWNER_MAX = 100
const LOCATION_MAX = 200
const DEVICE_TYPE_MAX = 50
const TAGS_MAX = 64
const TAG_MAX = 100
export const FIELDS_MAX = 50

const LABEL = '[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?'
const HOSTNAME = new RegExp(`^${LABEL}(?:\\.${LABEL})*\\.?$`)

/** Short ASCII words with single spaces between them, which need no cleaning. */
const CLEAN = /^[!-~]{1,100}(?: [!-~]{1,100}){0,30}$/

/** The longest VRF name, title or name of an allocated number (such as a VLAN's). */
const NAME_MAX = 100
const FIELD_NAME_MAX = 100
export const FIELD_VALUE_MAX = 1000

type TextFields = {
  readonly vrf?: string | null
  readonly name?: string | null
  readonly title?: string | null
  readonly hostname?: string | null
  readonly description?: string | null
  readonly holder?: string | null
  readonly owner?: string | null
  readonly location?: string | null
  readonly deviceType?: string | null
  readonly tags?: readonly string[]
  readonly customFields?: Fields
} & Labelled

type Cleaner = (text: string | null) => string | null

/**
 * A copy of the item whose texts fit the stored fields, with a note for each change.
 * @param isExact only what cannot be stored is changed; otherwise white space is tidied too. A network's DHCP
 * settings then stay whole, as the ledger has other limits for them
 */
export function fitToStoredFields<
  ItemType extends Pick<Item, 'type'> & { readonly details?: TextFields },
>(item: ItemType, isExact = false): { readonly item: ItemType; readonly notes: Clause[] } {
  const notes: Clause[] = []
  const input = item as TextFields
  const [line, lines] = isExact ? [storableLine, storableLines] : [cleanLine, cleanMultiline]
  const fitted: { -readonly [Name in keyof TextFields]: TextFields[Name] } = {}
  let description = lines(input.description ?? null)
  if (typeof input.hostname === 'string') {
    const hostname = input.hostname.trim()
    if (isHostname(hostname)) fitted.hostname = hostname
    else {
      fitted.hostname = null
      if (hostname !== '') {
        description = joinTexts(hostname, description)
        notes.push(clause('row-not-hostname', { text: excerptOf(hostname) }))
      }
    }
  }
  if (input.description !== undefined || description !== null)
    fitted.description = truncate('description', description, DESCRIPTION_MAX, notes)
  if (input.owner !== undefined)
    fitted.owner = truncate('owner', line(input.owner), OWNER_MAX, notes)
  if (input.location !== undefined)
    fitted.location = truncate('location', line(input.location), LOCATION_MAX, notes)
  if (input.deviceType !== undefined)
    fitted.deviceType = truncate('device type', line(input.deviceType), DEVICE_TYPE_MAX, notes)
  if (input.tags !== undefined) fitted.tags = fitTags(input.tags, line, notes)
  if (input.labels !== undefined) fitted.labels = fitLabels(input.labels, notes)
  if (input.customFields !== undefined)
    fitted.customFields =
      isExact && item.type === 'network'
        ? fitBesideSettings(input.customFields, notes)
        : fitFields(input.customFields, isExact, notes)
  if (typeof input.vrf === 'string') fitted.vrf = truncate('VRF', line(input.vrf), NAME_MAX, notes)
  if (typeof input.holder === 'string')
    fitted.holder = truncate('owner', line(input.holder), OWNER_MAX, notes)
  if (typeof input.title === 'string')
    fitted.title = truncate('title', line(input.title), NAME_MAX, notes)
  const nameMax = item.type === 'named-range' ? HOSTNAME_MAX : NAME_MAX
  if (typeof input.name === 'string')
    fitted.name = truncate('name', line(input.name), nameMax, notes) ?? ''
  if (item.details !== undefined) {
    const host = fitToStoredFields({ ...item.details, type: item.type }, isExact)
    const { type: _type, ...details } = host.item
    return { item: { ...item, ...fitted, details }, notes: [...notes, ...host.notes] }
  }
  return { item: { ...item, ...fitted }, notes }
}

export function isHostname(text: string): boolean {
  return text.length <= HOSTNAME_MAX && HOSTNAME.test(text)
}

function fitTags(tags: readonly string[], clean: Cleaner, notes: Clause[]): string[] {
  if (tags.length === 0) return []
  const cleaned = tags.map(tag => truncate('tag', clean(tag), TAG_MAX, notes) ?? '').filter(Boolean)
  const kept = storableTags(cleaned)
  const lost = cleaned.filter(tag => !kept.includes(tag))
  if (lost.length > 0) notes.push(clause('row-tags-left-out', { tags: excerptOf(lost.join(', ')) }))
  return kept
}

export function keyOfTag(tag: string): string {
  const end = tag.indexOf('=')
  return end < 0 ? tag : tag.slice(0, end)
}

/** Of several tags with one key, the first counts. */
export function storableTags(tags: readonly string[]): string[] {
  const byKey = new Map<string, string>()
  for (const tag of tags) if (!byKey.has(keyOfTag(tag))) byKey.set(keyOfTag(tag), tag)
  byKey.delete('')
  return [...byKey.values()].slice(0, TAGS_MAX)
}

function fitLabels(labels: object, notes: Clause[]): { [key: string]: string } {
  const entries = Object.entries(labels).map(([key, name]) => [
    key,
    truncate(key, cleanLine(name), TAG_MAX - `${key}=`.length, notes),
  ])
  return Object.fromEntries(entries.filter(([, name]) => name !== null))
}

function fitBesideSettings(fields: Fields, notes: Clause[]): Fields {
  const settings = Object.entries(fields).filter(([name]) => isDhcpField(name))
  return { ...fitFields(withoutDhcpFields(fields), true, notes), ...Object.fromEntries(settings) }
}

function fitFields(fields: Fields, isExact: boolean, notes: Clause[]): Fields {
  const entries = Object.entries(fields)
  if (entries.length === 0) return fields
  if (entries.length > FIELDS_MAX)
    notes.push(uncoded(`custom fields beyond ${FIELDS_MAX} are left out`))
  const fitted = entries.slice(0, FIELDS_MAX).map(([name, value]) => {
    const shortName = cutAt((isExact ? storableLine : cleanLine)(name) || 'field', FIELD_NAME_MAX)
    if (typeof value !== 'string') return [shortName, value] as const
    const clean = /^(?:comments|(?:physical|shipping)_address)$/.test(name)
      ? cleanMultiline
      : cleanLine
    const text = isExact ? value.replace(/\p{Cs}/gu, ' ') : clean(value)
    const cut = truncate(shortName, text, FIELD_VALUE_MAX, notes) ?? ''
    // The beginning of a route target would be another route target.
    const splitsTarget = /^(?:im|ex)port_targets$/.test(name) && /\S/.test(text?.[cut.length] ?? '')
    return [
      shortName,
      splitsTarget ? cut.slice(0, Math.max(0, cut.lastIndexOf(' '))) : cut,
    ] as const
  })
  return Object.fromEntries(fitted.filter(([, value]) => isExact || value !== ''))
}

/** Joins two texts with a newline. If one is null or both are equal, returns just one. */
export function joinTexts(first: string | null, second: string | null): string | null {
  if (first === null || second === null || first === second) return first ?? second
  return `${first}\n${second}`
}

/** Shortens a text for quoting in a message. */
export function excerptOf(text: string): string {
  const plain = cleanLine(text) ?? ''
  return plain.length > 60 ? `${plain.slice(0, 60)}…` : plain
}

function truncate(what: string, text: string | null, max: number, notes: Clause[]): string | null {
  if (text === null) return null
  const cut = cutAt(text, max)
  if (cut !== text) notes.push(uncoded(`the ${what} is cut at ${max} characters`))
  return cut
}

/** Counts code points, as the API does. */
function cutAt(text: string, max: number): string {
  return text.length <= max ? text : [...text.slice(0, 2 * max)].slice(0, max).join('')
}

const storableLine: Cleaner = text => text?.replace(/[\p{Cc}\p{Cs}]/gu, ' ') ?? null
const storableLines: Cleaner = text => text?.replace(/(?![\t\n\r])[\p{Cc}\p{Cs}]/gu, ' ') ?? null

/** Collapses text to one line, without control characters or lone surrogates. */
function cleanLine(text: string | null): string | null {
  if (text !== null && CLEAN.test(text)) return text
  return (
    text
      ?.normalize('NFC')
      .replace(/[\p{Cc}\p{Cs}\p{Zs}]+/gu, ' ')
      .trim() || null
  )
}

/** Like `cleanLine`, but keeps line breaks and tabs. */
function cleanMultiline(text: string | null): string | null {
  if (text !== null && CLEAN.test(text)) return text
  return (
    text
      ?.normalize('NFC')
      .replace(/\r\n?/g, '\n')
      .replace(/(?![\t\n])[\p{Cc}\p{Cs}\p{Zs}]/gu, ' ')
      .trim() || null
  )
}
