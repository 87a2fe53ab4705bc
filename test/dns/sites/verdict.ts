// Decides whether the import has told of a difference, and puts differences into words.
import { isIP } from 'node:net'
import { basename } from 'node:path'
import type { Difference, Hearing } from './judge.js'
import type { Report } from './new-server.js'
import { type Entry, isAddress, isWithin, lineageOf, reverseNameOf, textOf } from './records.js'
import type { Place, Zone } from './zone.js'

/** A set of records; without a type, any of that owner. */
type Subject = { readonly owner: string; readonly type?: string }
type Remark = { readonly text: string; readonly covers: (subject: Subject) => boolean }

export type Finding = {
  readonly text: string
  /** What the import said of it; null if it is silent. */
  readonly remark: string | null
}

/** Questions that differ in the same way make one finding. */
export function findingsOf({ imports, differences }: Hearing): Finding[] {
  const remarks = imports.flatMap(({ zone, report }) => remarksOf(zone, report))
  const owners = new Set(imports.flatMap(({ zone }) => zone.entries.map(({ owner }) => owner)))
  const names = new Set([...owners].flatMap(lineageOf))
  const tops = imports.map(({ zone }) => zone.name)
  const groups = new Map<string, Finding & { types: string[] }>()
  for (const difference of differences) {
    const subjects = subjectsOf(difference, { owners, names, tops })
    const remark = remarks.find(({ covers }) => subjects.some(covers))?.text ?? null
    const text = `${difference.name} TYPES: ${changeOf(difference)}`
    const group = groups.get(text + remark) ?? { text, remark, types: [] }
    groups.set(text + remark, group)
    group.types.push(difference.type)
  }
  return [...groups.values()].map(({ text, remark, types }) => ({
    text: text.replace('TYPES', types.join(',')),
    remark,
  }))
}

function changeOf({ old, ours }: Difference): string {
  const words = ({ status, entries }: Difference['old']): string =>
    [...(old.status === ours.status ? [] : [status]), ...entries.map(textOf).sort()].join(', ')
  return `${words(old) || 'none'} -> ${words(ours) || 'none'}`
}

/** The records of the files whose loss or change would explain the difference. */
function subjectsOf(
  { name, old, ours }: Difference,
  known: { owners: Set<string>; names: Set<string>; tops: readonly string[] },
): Subject[] {
  const top = lineageOf(name).find(each => known.tops.includes(each))
  if (ours.status.startsWith('REFUSED')) return [{ owner: top ?? name, type: 'ZONE' }]
  const encloserOf = (owner: string): string =>
    lineageOf(owner).find(each => known.names.has(each)) ?? owner
  const entries = [...old.entries, ...ours.entries]
  // The SOA record of a denial comes and goes with the answer.
  const isSoaChanged = [old, ours].every(side => side.entries.some(({ type }) => type === 'SOA'))
  const sets = entries
    .filter(({ type }) => type !== 'SOA' || isSoaChanged)
    .flatMap(({ owner, type }) => [
      { owner, type },
      ...(known.names.has(owner) ? [] : [{ owner: `*.${encloserOf(owner)}`, type }]),
    ])
  const isWildcardsNow = !known.owners.has(name) && ours.entries.some(one => one.owner === name)
  if (old.status === ours.status && !isWildcardsNow) return sets
  // A name exists as long as a record lies at or below it, and it hides the wildcards above it.
  const encloser = encloserOf(name)
  const below = [...known.owners].filter(owner => encloser !== top && isWithin(owner, encloser))
  const wildcard = encloser === name ? [] : [`*.${encloser}`]
  return [...sets, ...[...below, ...wildcard].map(owner => ({ owner }))]
}

function remarksOf(zone: Zone, { rows, notes, unread_lines, failure }: Report): Remark[] {
  if (failure !== undefined)
    return [{ text: failure, covers: ({ owner }) => isWithin(owner, zone.name) }]
  // The reason of a changed row lists its fields, which warns of nothing.
  const told = rows.filter(({ result, reason }) => result !== 'change' && reason !== null)
  const ofRows = told.map(({ row, sheet, result, value, reason }): Remark => {
    const places = placesAt(zone, row, sheet)
    const holders = zone.entries.filter(one => isOfAddress(one, value))
    const isZoneLost = result === 'refused' || result === 'left-out'
    return {
      text: `line ${row}, ${result} ${value}: ${reason}`,
      covers: subject =>
        subject.type === 'ZONE'
          ? isZoneLost &&
            places.some(({ owner, type }) => type === 'SOA' && owner === subject.owner)
          : [...places, ...holders].some(one => isAbout(one, subject)),
    }
  })
  const ofLines = unread_lines.map(({ row, sheet, text }): Remark => {
    const places = placesAt(zone, row, sheet)
    const covers = (subject: Subject): boolean => places.some(one => isAbout(one, subject))
    return { text: `line ${row}, not read: ${text}`, covers }
  })
  return [...ofRows, ...ofLines, ...notes.map(note => remarkOfNote(zone, note))]
}

/** A note covers the lines and owners that it names, and the types that it says are left out. */
function remarkOfNote(zone: Zone, text: string): Remark {
  const words: readonly string[] = text.match(/[\w*/-]+(?:\.[\w/-]+)*/g) ?? []
  const types = /left out|not (?:kept|imported|taken)/i.test(text) ? words : []
  const lines = [...text.matchAll(/\bline (\d+)/gi)].map(([, line]) => Number(line))
  const about = [
    ...lines.flatMap(line => placesAt(zone, line, null)),
    ...zone.entries.filter(
      ({ owner, type }) =>
        (type !== 'A' && types.includes(type)) ||
        (owner !== zone.name && words.includes(owner.slice(0, -1))),
    ),
  ]
  return { text, covers: subject => about.some(one => isAbout(one, subject)) }
}

/** @param sheet an included file */
function placesAt(zone: Zone, row: number | null, sheet: string | null): Place[] {
  const isFile = (file: string): boolean => basename(file) === basename(sheet ?? zone.file)
  return zone.places.filter(
    ({ file, lines, via }) =>
      (isFile(file) && lines.includes(row ?? 0)) ||
      via.some(include => isFile(include.file) && include.line === row),
  )
}

/** The import has one row for an address, however many lines name it. */
function isOfAddress(entry: Entry, value: string): boolean {
  if (isIP(value) === 0) return false
  return isAddress(entry) ? entry.data === value : entry.owner === reverseNameOf(value)
}

function isAbout(written: Required<Subject>, { owner, type = written.type }: Subject): boolean {
  if (type !== written.type) return false
  if (!written.owner.includes('$')) return written.owner === owner
  const parts = written.owner.split(/\$(?:\{[^}]*\})?/).map(part => part.replace(/\W/g, '\\$&'))
  return new RegExp(`^${parts.join('[\\da-f.]+')}$`).test(owner)
}
