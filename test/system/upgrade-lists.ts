// Reads every list of a node, and says where a later reading differs from an earlier one.
import { english } from '../../src/import/index.js'
import { call } from './http.js'
import { callAs } from './signed-in.js'
import { until } from './until.js'
import type { Site } from './upgrade-plan.js'

/** By path. */
export type Lists = { readonly [path: string]: unknown }
/** Both from the first change on. */
export type History = { readonly [Log in 'audit' | 'watch']: readonly unknown[] }
type Operation = { readonly parameters?: readonly { readonly required?: boolean }[] }

/** What describes a node or its caller and not the data, what is no JSON, history, and the second path of `/ipam`. */
const NO_LIST =
  /^\/$|health|livez|readyz|metrics|version|backup|watch|audit|changes|actions|effects|session|cluster|decisions|^\/api\/v1\/ipam/
/** What a list needs to be whole, or to leave out the writers' VRF. */
const queries: { readonly [path: string]: string } = {
  '/api/v1/addresses': '?vrf=default',
  '/api/v1/addresses/export': '?vrf=default',
  '/api/v1/allocations': '?all=true',
  '/api/v1/export': '?format=json',
  '/api/ips': '?size=1000',
  '/api/ips/search': '?q=web',
}
/** Older releases cut the audit log short if a write falls between larger pages. */
const PAGE_ROWS = 400
const innerLists = [
  '/api/v1/ip-pools/links/allocations',
  '/api/v1/number-pools/vlans/allocations',
  '/api/v1/rtrd-pools/targets/allocations',
  '/api/ips/192.168.2.1/history',
]

/** The paths of all lists that the node's release has, from its OpenAPI document. */
export async function listPathsOf(url: string): Promise<string[]> {
  const { body } = await call(url, '/openapi.json')
  const { paths } = body as { paths: { [path: string]: { get?: Operation } } }
  const needsNothing = ({ parameters = [] }: Operation): boolean =>
    !parameters.some(({ required }) => required)
  const lists = Object.entries(paths)
    .filter(([path, { get }]) => get && needsNothing(get) && !NO_LIST.test(path))
    .map(([path]) => path + (queries[path] ?? ''))
  return [...lists, ...innerLists]
}

export async function readLists(site: Site, paths: readonly string[]): Promise<Lists> {
  const lists: { [path: string]: unknown } = {}
  for (const path of paths) lists[path] = await read(site, path)
  return lists
}

/** The paths of the lists without rows, whose comparison shows little. */
export function emptyLists(lists: Lists): string[] {
  return Object.keys(lists).filter(path => {
    const answer = lists[path]
    const arrays = [answer, ...Object.values(answer ?? {})].filter(Array.isArray)
    return arrays.length > 0 && arrays.every(rows => rows.length === 0)
  })
}

/** The answer, without the node's own address in its links. */
async function read<T>({ url, token }: Site, path: string): Promise<T> {
  // 503 while the node builds its search index.
  const { status, body } = await until(`${url}${path} answers`, async () => {
    const answer = await callAs(token, url, path)
    return answer.status !== 503 && answer
  })
  const text = JSON.stringify(body)
  if (status !== 200) throw new Error(`${url}${path} answered ${status}: ${text}`)
  return JSON.parse(text.replaceAll(url, '')) as T
}

/** @param lastText is in the latest change, and in no other */
export async function readHistory(site: Site, lastText: string): Promise<History> {
  const audit: unknown[] = []
  for (let page = 1; audit.length === (page - 1) * PAGE_ROWS; page++) {
    const path = `/api/audit-logs?size=${PAGE_ROWS}&page=${page}`
    audit.push(...(await read<{ data: unknown[] }>(site, path)).data)
  }
  return { audit: audit.reverse(), watch: await watchUntil(site.url, lastText) }
}

/** Where `after` does not begin with `before`. */
export function historyDifferences(before: History, after: History): string[] {
  const audit = after.audit.slice(0, before.audit.length)
  // A release may undo more kinds of change than the one that made them, but never fewer.
  const isNewlyUndoable = (difference: string): boolean =>
    /^ audit \d+ can_undo: false became true$/.test(difference)
  return differences(before, { audit, watch: after.watch.slice(0, before.watch.length) }).filter(
    difference => !isNewlyUndoable(difference),
  )
}

async function watchUntil(url: string, lastText: string): Promise<unknown[]> {
  const response = await fetch(`${url}/api/v1/watch?from=1`, {
    signal: AbortSignal.timeout(120_000),
  })
  if (!response.ok || !response.body) throw new Error(`no watch: ${await response.text()}`)
  const changes: unknown[] = []
  let rest = ''
  for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
    const lines = (rest + text).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines.filter(each => each.startsWith('data: '))) {
      changes.push(JSON.parse(line.slice('data: '.length)))
      if (line.includes(lastText)) return changes
    }
  }
  throw new Error(`the history of ${url} ends before ${lastText}`)
}

/** What says when or by which cluster an answer was made, or shows the latest changes. */
const MOMENTARY = /generated_at$|export_stamp$|recent_activities$|(format=json|holders) revision$/
/** 1.0.0 gave the subnet 0 to a reservation that is in none, and rounded a small use down to none. */
const CORRECTED = /subnet_id: 0 became null$|utilization_percentage: 0 became 0\.1$/

/** Releases up to 1.2.0 stored these, and did not export them. */
const LATER_ENTRIES: readonly unknown[] = ['hold', 'tag', 'field']

function withoutLaterEntries(before: unknown, after: unknown): unknown {
  const isLater = (row: unknown) => isObject(row) && LATER_ENTRIES.includes(row.entry)
  const isOlder = Array.isArray(before) && !before.some(isLater)
  return isOlder && Array.isArray(after) ? after.filter(row => !isLater(row)) : after
}

/** Releases up to 1.2.0 stored an import's sentences without their codes, so each is now one part. */
function isSameSentence(before: unknown, after: unknown): boolean {
  if (!Array.isArray(before) || !Array.isArray(after) || after.length !== 1) return false
  return after[0].code === null && after[0].text === english(before)
}

/** Where `after` lacks or changes something of `before`. It may have more fields, but not more rows. */
export function differences(before: unknown, later: unknown, path = ''): string[] {
  const after = path.endsWith('format=json entries') ? withoutLaterEntries(before, later) : later
  if (MOMENTARY.test(path) || before === after) return []
  if (/ (reason_parts|note_parts \d+)$/.test(path) && isSameSentence(before, after)) return []
  if (Array.isArray(before) && Array.isArray(after) && before.length !== after.length)
    return [`${path}: ${before.length} rows became ${after.length}`]
  if (isObject(before) && isObject(after))
    return Object.keys(before).flatMap(key =>
      differences(before[key], after[key], `${path} ${key}`),
    )
  const difference = `${path}: ${JSON.stringify(before)} became ${JSON.stringify(after)}`
  return CORRECTED.test(difference) ? [] : [difference]
}

/** Leaves out, at any depth, the rows that mention `text`. */
export function withoutRows(value: unknown, text: string): unknown {
  if (Array.isArray(value)) return value.filter(row => !JSON.stringify(row).includes(text))
  if (!isObject(value)) return value
  const fields = Object.entries(value).map(([key, field]) => [key, withoutRows(field, text)])
  return Object.fromEntries(fields)
}

function isObject(value: unknown): value is { readonly [key: string]: unknown } {
  return typeof value === 'object' && value !== null
}
