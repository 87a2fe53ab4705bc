// Writes the text of docs/reference/errors.md. Messages, bodies and the codes of each API come from the program's own functions.
import { ApiError } from '../../src/http/answer/api-error.js'
import { refusalFields, refusalMessage, refusalStatus } from '../../src/http/refusals/refusals.js'
import { formatId } from '../../src/http/request/ids.js'
import type { Surface } from '../../src/http/surface.js'
import { mainSurface } from '../../src/http/surfaces/main/surface.js'
import { regionSurface } from '../../src/http/surfaces/region/surface.js'
import { subnetSurface } from '../../src/http/surfaces/subnet/surface.js'
import type { Refusal } from '../../src/ledger/index.js'
import { markdownTable } from '../support/generated-page.js'
import { refusalSamples } from '../support/refusal-samples.js'
import { type Family, families, type Topic, topics } from './error-codes-topics.js'

type Statuses = ReadonlyMap<string, readonly number[]>

const samples: { readonly [code: string]: Refusal } = refusalSamples
const noLeader = new ApiError(
  503,
  'no-leader',
  'The cluster had no leader before the deadline. Nothing was changed; try again.',
  { outcome: 'known' },
)

export function codesOf({ refusals = {}, words = {} }: Topic): string[] {
  return Object.keys({ ...refusals, ...words })
}

/** @returns the page's headings, paragraphs and tables */
export function errorsPage(statuses: Statuses): string[] {
  const taken = refusalSamples['address-taken']
  const example = new ApiError(
    refusalStatus(taken, {}),
    taken.code,
    refusalMessage(taken, formatId),
    refusalFields(taken, formatId),
  )
  return [
    '# API error codes',
    'This page lists every error code of the REST API, with its HTTP status and meaning. For example, `/api/v1` returns this body if you request an address that is not free:',
    bodyOf(mainSurface, example),
    'Programs should test `reason`, which is the code in the tables below; the message is intended for people. The endpoints for address pools, route targets and route distinguishers return the message in `detail`, and have no `code` field. [`/api`](#codes-under-api), [`/ipam`](#codes-under-ipam) and [the NetBox API](#the-netbox-api) have their own error formats. In the tables, text in quotation marks is an example of the message.',
    'Most errors with the code `invalid`, `address-not-usable` or `not-undoable` also have a `why` field, from which a client can build its own message: `{"code": "minimum", "fields": {"min": "1"}, "text": "it must be >= 1"}`. Many causes, including common mistakes, have no code of their own. `why.code` is then `null`, so a client must be able to fall back on `why.text`. Under `/api` and `/ipam`, the `IPAM-Why` header contains `why` and the refused `value` as JSON, unless that JSON exceeds 1,500 bytes.',
    ...familySection(statuses),
    ...topics.flatMap(topic => topicSection(topic, statuses)),
    ...officeSection(statuses),
    ...ipamSection(statuses),
    '## The NetBox API',
    'As in NetBox, errors have no code. The body is either `{"detail": "…"}` or a set of messages by field. If the request was a list, the body has one entry for each item. Authentication failures return 403 instead of 401. pynetbox interprets any 409 on a POST as "no space left", so 409 is used only for that case and for deleting an object that is in use. Most other conflicts return 400. [The NetBox API page](netbox.md#refused-requests) lists what NetBox accepts and this server refuses.',
  ]
}

/** A code that has its own words in a topic keeps its own row there. */
function isInFamily(code: string, { pattern, status }: Family, statuses: Statuses): boolean {
  const hasOwnWords = topics.some(({ words = {} }) => code in words)
  return !hasOwnWords && pattern.test(code) && statuses.get(code)?.join() === String(status)
}

function familySection(statuses: Statuses): string[] {
  const codes = topics.flatMap(codesOf).sort()
  const rows = families.map(family => [
    codes
      .filter(code => isInFamily(code, family, statuses))
      .map(code => `\`${code}\``)
      .join(', '),
    String(family.status),
    family.meaning,
  ])
  return [
    '## Missing objects, duplicates and limits',
    markdownTable(['codes', 'status', 'meaning'], rows),
  ]
}

function topicSection(topic: Topic, statuses: Statuses): string[] {
  const { title, introduction, words = {} } = topic
  const ownCodes = codesOf(topic).filter(
    code => !families.some(family => isInFamily(code, family, statuses)),
  )
  const rows = ownCodes.map(code => {
    const sample = samples[code]
    const message = sample === undefined ? '' : `“${refusalMessage(sample, formatId)}”`
    const status = code === 'step-refused' ? 'varies' : (statuses.get(code) ?? []).join(', ')
    return [`\`${code}\``, status, `${message} ${words[code] ?? ''}`.trim()]
  })
  const table = markdownTable(['code', 'status', 'meaning'], rows)
  return [`## ${title}`, ...(introduction === undefined ? [] : [introduction]), table]
}

function officeSection(statuses: Statuses): string[] {
  const rows = errorsUnder(subnetSurface, statuses).flatMap(({ error, isOtherStatus }) => {
    const { code } = JSON.parse(subnetSurface.envelope(error, 'en')).error
    const isPlain = code === error.reason.toUpperCase().replaceAll('-', '_') && !isOtherStatus
    return isPlain ? [] : [[`\`${code}\``, String(error.status), `\`${error.reason}\``]]
  })
  return [
    '## Codes under `/api`',
    bodyOf(subnetSurface, noLeader),
    'Under `/api`, codes are written in upper case with underscores, and the message is in English or Chinese. The following codes differ from the tables above in name or status:',
    markdownTable(['code under `/api`', 'status', 'stands for'], merged(rows)),
  ]
}

function ipamSection(statuses: Statuses): string[] {
  const codeOf = (error: ApiError): string => JSON.parse(regionSurface.envelope(error, 'en')).error
  const rows = errorsUnder(regionSurface, statuses).flatMap(({ error, isOtherStatus }) => {
    const { status, reason } = error
    const code = codeOf(error)
    if (code === reason.replaceAll('-', '_') && !isOtherStatus) return []
    const isByStatus = code === codeOf(new ApiError(status, 'any', '')) && !isOtherStatus
    return [[`\`${code}\``, String(status), isByStatus ? `every ${status}` : `\`${reason}\``]]
  })
  return [
    '## Codes under `/ipam`',
    bodyOf(regionSurface, noLeader),
    'Under `/ipam`, codes are written with underscores instead of hyphens. The following codes differ from the tables above in name or status:',
    markdownTable(['code under `/ipam`', 'status', 'stands for'], merged(rows)),
  ]
}

/** Every error with the status that this API gives it. A missing body counts as an invalid one. */
function errorsUnder({ statusOverrides }: Surface, statuses: Statuses) {
  const overrides: { readonly [code: string]: number } = statusOverrides
  return topics.flatMap(codesOf).flatMap(code => {
    const other = overrides[code === 'body-missing' ? 'invalid' : code]
    return (statuses.get(code) ?? []).map(status => ({
      error: new ApiError(other ?? status, code, ''),
      isOtherStatus: other !== undefined,
    }))
  })
}

/** Sorts rows, and joins the last cells of those that agree in the first two. */
function merged(rows: readonly string[][]): string[][] {
  const lastCells = new Map<string, Set<string>>()
  for (const [code, status, last = ''] of rows) {
    const key = `${code} ${status}`
    lastCells.set(key, (lastCells.get(key) ?? new Set<string>()).add(last))
  }
  return [...lastCells].map(([key, cells]) => [...key.split(' '), [...cells].join(', ')]).sort()
}

function bodyOf(surface: Surface, error: ApiError): string {
  const body = JSON.stringify(JSON.parse(surface.envelope(error, 'en')), null, 2)
  return `\`\`\`json\n${body}\n\`\`\``
}
