// The lines of the state's journal. The first is a header, and each later one replaces what earlier ones said.
import type { OwnedSet } from './compare.js'
import { PushError } from './errors.js'
import { keyOf, RECORD_TYPES } from './record-set.js'

const FORMAT = 1

/** `peak` is the number of owned sets from which a mass removal began, or null once its hold has ended. */
type HoldLine = { readonly hold: string; readonly peak: number | null }
export type Line = { readonly set: OwnedSet } | { readonly drop: string } | HoldLine

export type Contents = {
  readonly server: string
  /** null until ipam has answered for the first time. */
  cluster: string | null
  /** By `keyOf`. */
  readonly sets: Map<string, OwnedSet>
  /** The peak of each held mass removal, by the zones of the run. */
  readonly holds: Map<string, number>
}

export function applyLine({ sets, holds }: Contents, line: Line): void {
  if ('set' in line) sets.set(keyOf(line.set), line.set)
  else if ('drop' in line) sets.delete(line.drop)
  else if (line.peak === null) holds.delete(line.hold)
  else holds.set(line.hold, line.peak)
}

export function formatLines(lines: readonly object[]): string {
  return lines.map(line => `${JSON.stringify(line)}\n`).join('')
}

export function formatJournal({ server, cluster, sets, holds }: Contents): string {
  return formatLines([
    { format: FORMAT, server, cluster },
    ...Array.from(holds, ([hold, peak]) => ({ hold, peak })),
    ...Array.from(sets.values(), set => ({ set })),
  ])
}

/** @throws PushError */
export function parseJournal(text: string, path: string): Contents {
  const damaged = (lineNumber: number): PushError =>
    new PushError(
      `the state file ${path} is damaged in line ${lineNumber}, so nothing was changed. Restore it, or delete it and run the command with --adopt`,
    )
  // A crash may leave an incomplete last line. No update was sent on the strength of it.
  const [header, ...lines] = text.split('\n').slice(0, -1).map(parseObject)
  if (typeof header?.format === 'number' && header.format > FORMAT)
    throw new PushError(`the state file ${path} was written by a newer release of ipam`)
  const { format, server, cluster } = header ?? {}
  const hasCluster = cluster === null || typeof cluster === 'string'
  if (format !== FORMAT || typeof server !== 'string' || !hasCluster) throw damaged(1)
  const contents: Contents = { server, cluster, sets: new Map(), holds: new Map() }
  for (const [index, line] of lines.entries()) {
    if (!isLine(line)) throw damaged(index + 2)
    applyLine(contents, line)
  }
  return contents
}

type Fields = { readonly [field: string]: unknown }

function parseObject(text: string): Fields {
  try {
    return Object(JSON.parse(text))
  } catch {
    return {}
  }
}

function isLine(line: Fields): line is Line {
  if ('set' in line) return isOwnedSet(Object(line.set))
  if ('drop' in line) return typeof line.drop === 'string'
  return typeof line.hold === 'string' && (line.peak === null || Number.isInteger(line.peak))
}

function isOwnedSet(set: Fields): boolean {
  const { name, type, zone, ttl, sentMs, values, intended = [], serverZone = '', addedMs = 0 } = set
  const areTexts = (list: unknown): boolean =>
    Array.isArray(list) && list.every(item => typeof item === 'string')
  return (
    RECORD_TYPES.some(known => known === type) &&
    [[name, zone, serverZone], values, intended].every(areTexts) &&
    [ttl, sentMs, addedMs].every(Number.isInteger)
  )
}
