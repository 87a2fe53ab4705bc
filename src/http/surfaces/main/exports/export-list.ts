// GET /api/v1/export?format=list: one CIDR a line, for firewalls. A short list is an outage or a hole, so it is sent
// whole and with its length, or not at all.
import { createHash } from 'node:crypto'
import { type Static, Type } from '@sinclair/typebox'
import type { EntryKind } from '../../../../export/index.js'
import { blocksOf, type Cidr, formatCidr, labelKeys, type Span } from '../../../../ledger/index.js'
import { assert } from '../../../../lib/index.js'
import {
  ADDRESS_LIST_ENTRIES_MAX,
  type AskingList,
  findOtherVrf,
  hadEntries,
  isKnownFieldValue,
  isKnownOwner,
  labelHistoryOf,
  type NameHistory,
  readAddressList,
  tagHistoryOf,
  visitInSlices,
  wasLabelLost,
} from '../../../../service/index.js'
import { ApiError, invalidValueError, quoted } from '../../../answer/api-error.js'
import { sendText } from '../../../answer/send.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { pathAndParameters, withLongListSlot } from '../../../lists/lists.js'
import { requestedTags, splitCommaList } from '../../../lists/tag-filter.js'
import { isNotModified } from '../../../request/request-headers.js'
import { fieldConditionOf } from '../addresses/detail-filter.js'
import { wantedLabelsOf } from '../sites/inherited-labels.js'
import {
  ExportQuery,
  type Query,
  requireLabelsInOneVrf,
  selectionOf,
  vrfNeeded,
} from './export-selection.js'

const KINDS: readonly EntryKind[] = ['address', 'range', 'block', 'network', 'named-range']
/** With networks, a site's list would open all of its /16. */
const DEFAULT_ENTRIES = 'address,range'
const STATES = ['used', 'conflict', 'block']
const MEDIA_TYPE = 'text/plain; charset=utf-8'
/** pfSense treats a download of zero bytes as a failure, and keeps its old table. */
const EMPTY_COMMENT = '# empty list\n'

/** The parameters of every export, and those that only a list reads. */
export const ListQuery = Type.Object({
  ...ExportQuery.properties,
  empty: Type.Optional(
    Type.String({
      enum: ['comment'],
      description:
        '`comment`: an empty `list` is sent as one comment line, for firewalls that ignore an empty download. Other formats are not affected.',
    }),
  ),
})

export function asksForList(call: Call): boolean {
  const [, parameters] = pathAndParameters(call)
  return parameters.getAll('format').join() === 'list'
}

/** @throws ApiError 400, 404, 413, 503 */
export async function sendList(
  call: Call,
  query: Static<typeof ListQuery>,
  cidr: Cidr | null,
): Promise<null> {
  if (query.pool !== undefined)
    throw invalidValueError('pool', query.pool, "a list takes the pool's CIDR as network")
  const neverListed = query.state?.split(',').find(state => !STATES.includes(state))
  if (neverListed !== undefined)
    throw invalidValueError('state', neverListed, `a list has only ${STATES.join(', ')}`)
  refuseEmptyFilters(call, query)
  refuseInexactFilters(query)
  const select = () => listSelectionOf(call, query, cidr)
  await withLongListSlot(call, async () => {
    const list = await withSignal(call, async signal => {
      const read = await readAddressList(call.access, select, signal)
      // This comes first, because a tag also looks unknown once all of its hosts are hidden.
      if ('cidr' in read) throw beyondScope(read.cidr, read.failure === 'outside-scope')
      await requireKnownNames(call, query, cidr, hasEntries(read), signal)
      await requireLabelsInOneVrf(call, query, select())
      if (!hasEntries(read)) await refuseWrongVrf(call, query, select(), signal)
      return read
    })
    if ('failure' in list) throw list.failure === 'too-long' ? tooLong() : keepsChanging()
    const needsComment = list.spans.length === 0 && query.empty === 'comment'
    const text = needsComment ? EMPTY_COMMENT : await textOf(call, list.spans)
    const etag = createHash('sha256').update(text).digest('base64url')
    const headers = ['ETag', `"${etag}"`]
    call.access.revision = list.revision
    if (isNotModified(call, etag)) sendText(call, 304, null, MEDIA_TYPE, headers)
    else sendText(call, 200, text, MEDIA_TYPE, headers)
  })
  return null
}

function listSelectionOf(call: Call, query: Query, cidr: Cidr | null): AskingList['selection'] {
  const format = { kinds: KINDS, isSingleVrf: true } as const
  const selection = selectionOf(call, { entries: DEFAULT_ENTRIES, ...query }, cidr, format)
  assert(selection.vrf !== null, 'a list is of one VRF')
  return { ...selection, vrf: selection.vrf }
}

function hasEntries(list: Awaited<ReturnType<typeof readAddressList>>): boolean {
  return 'spans' in list ? list.spans.length > 0 : list.failure === 'too-long'
}

/** An unset variable in a script must not give a list of everything. */
function refuseEmptyFilters(call: Call, query: Query): void {
  const [, parameters] = pathAndParameters(call)
  // Elsewhere an empty parameter counts as none.
  for (const [name, text] of parameters)
    if (text.trim() === '') throw invalidValueError(name, text, 'a list takes no empty filter')
  if (query.tags !== undefined && splitCommaList(query.tags).length === 0)
    throw invalidValueError('tags', query.tags, 'it names no tag')
}

/** These filters would list hosts that were not meant, or could never list any. */
function refuseInexactFilters(query: Query): void {
  const { q, field, value, state, owner, expires_before: before, entries = DEFAULT_ENTRIES } = query
  if (q !== undefined)
    throw invalidValueError(
      'q',
      q,
      'a search also finds parts of words; filter a list by tags, site, tenant, role, owner or field',
    )
  if (field !== undefined && value === undefined)
    throw invalidValueError(
      'field',
      field,
      'a list needs its value too, because the field alone also matches "no"',
    )
  const kinds = entries.split(',')
  const hasAddressFilter = (state ?? owner ?? field ?? before) !== undefined
  if (hasAddressFilter && (kinds.includes('network') || kinds.includes('named-range')))
    throw invalidValueError(
      'entries',
      entries,
      'state, owner, field and expires_before select only addresses, ranges and blocks',
    )
  if (state?.split(',').includes('block') && !kinds.includes('block'))
    throw invalidValueError('state', state, 'a list has blocks only with entries=block')
  for (const key of labelKeys)
    if (query[key] !== query[key]?.trim())
      throw invalidValueError(
        key,
        query[key],
        'it begins or ends with a space; write a + in a URL as %2B',
      )
}

/** A list that was never filled is probably meant for another VRF. One that has become empty must be sent. */
async function refuseWrongVrf(
  { access }: Call,
  query: Query,
  selection: AskingList['selection'],
  signal: AbortSignal,
): Promise<void> {
  const { vrf, network, tags, owner, field } = query
  if (vrf !== undefined || (network ?? tags ?? owner ?? field) === undefined) return
  const other = await findOtherVrf(access, selection, signal)
  const names = { tags: requestedTags(tags), owner }
  if (other !== null && !(await hadEntries(access, selection, names, signal)))
    throw vrfNeeded(other)
}

/** A typing error must not give an empty list. */
async function requireKnownNames(
  call: Call,
  query: Query,
  cidr: Cidr | null,
  isFilled: boolean,
  signal: AbortSignal,
): Promise<void> {
  const { access } = call
  const parts = splitCommaList(query.tags)
  const tags = requestedTags(query.tags)
  const list = { selection: listSelectionOf(call, query, cidr), hasEntries: async () => isFilled }
  const historyOf = (tag: string): Promise<NameHistory> => {
    if (parts.length === 1) return tagHistoryOf(access, tag, list, signal)
    // The entries of the other tags must not hide that this one has lost all of its own.
    const select = () => listSelectionOf(call, { ...query, tags: tag }, cidr)
    const hasOwnEntries = async () =>
      isFilled && hasEntries(await readAddressList(access, select, signal))
    return tagHistoryOf(access, tag, { selection: select(), hasEntries: hasOwnEntries }, signal)
  }
  // After its parts comes the whole text, which may be one tag with a comma in it.
  const whole = tags[parts.length]
  const isOneTag = whole !== undefined && (await historyOf(whole)) !== 'unknown'
  for (const tag of isOneTag ? [whole] : tags.slice(0, parts.length))
    requireKnown(await historyOf(tag), 'tag', tag)
  for (const label of wantedLabelsOf(query, call.view.reads)) {
    const { key, value } = label
    const text = query[key] ?? value
    // The list of a deleted tenant `c` must not pass to `C#`, whose short slug is the same.
    if (!label.matches(text) && (await wasLabelLost(access, key, text, signal)))
      throw invalidValueError(
        key,
        text,
        `it could mean a former ${key} or ${quoted(value)}; use the full name`,
      )
    requireKnown(await labelHistoryOf(access, label, list, signal), key, value)
  }
  const { owner } = query
  if (owner !== undefined && !isFilled && !(await isKnownOwner(access, owner, signal)))
    requireKnown('unknown', 'owner', owner)
  if (!isFilled) await requireKnownField(call, query, signal)
}

async function requireKnownField(
  { access, view }: Call,
  query: Query,
  signal: AbortSignal,
): Promise<void> {
  const field = fieldConditionOf(query, view.reads)
  if (field === null) return
  // The definition of such a field lists its values, and `fieldConditionOf` has refused any other.
  const type = view.reads.catalogue().customFieldNamed('ip', field.name)?.fieldType
  if (type === 'boolean' || type === 'select') return
  if (!(await isKnownFieldValue(access, field, signal)))
    requireKnown('unknown', 'field value', `${field.name}=${field.value}`)
}

async function textOf({ access }: Call, spans: readonly Span[]): Promise<string> {
  let text = ''
  await visitInSlices(access, spans, span => {
    for (const cidr of blocksOf(span.family, span, 0)) text += `${formatCidr(cidr)}\n`
  })
  return text
}

function requireKnown(history: NameHistory, what: string, name: string): void {
  if (history === 'known') return
  const hint =
    what === 'tag' && !name.includes('=')
      ? ` To match any value, write ${quoted(`${name}=*`)}.`
      : ''
  const message =
    history === 'renamed'
      ? `The ${what} ${quoted(name)} was renamed. Use the new name in this URL.`
      : `Nothing has the ${what} ${quoted(name)}, or had it as far as history goes back.${hint}`
  throw new ApiError(404, 'tag-not-found', message)
}

function beyondScope(cidr: Cidr, isOutside: boolean): ApiError {
  const cause = isOutside
    ? 'is not entirely inside your scope. Ask for a network that is, or use'
    : 'belongs to a larger network that is outside your scope. Use'
  const message = `The list could be incomplete, because ${formatCidr(cidr)} ${cause} a token or grant that covers the whole network.`
  return new ApiError(403, 'list-incomplete', message)
}

function tooLong(): ApiError {
  const message = `A list has at most ${ADDRESS_LIST_ENTRIES_MAX} entries; add a filter, or list networks.`
  return new ApiError(413, 'too-many-rows', message)
}

function keepsChanging(): ApiError {
  const message = 'The networks kept changing while the list was read; try again.'
  return new ApiError(503, 'overloaded', message, { outcome: 'known' }, ['Retry-After', '1'])
}
