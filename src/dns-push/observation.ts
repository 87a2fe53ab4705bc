// Finds out what the server has at one name, and whether the zone that answers is the one that has our records.
import { type Answer, type ByType, type Facts, hasValues, isOurs, typesOf } from './compare.js'
import { NameError } from './errors.js'
import type { PushState } from './push-state.js'
import { RECORD_TYPES, type RecordType } from './record-set.js'
import { isBelow, parentOf, type ServerRecords } from './server-records.js'

export type Queries = Pick<ServerRecords, 'address' | 'lookUp' | 'listAt' | 'findZone'>

export type Seen = {
  readonly answers: ByType<Answer>
  /** The server's zone for the name. */
  readonly zone: string
  readonly isUnused: boolean
}

/** Which answers are suspected of coming from a wildcard. */
export type Suspects = 'foreign' | 'all' | 'none'

/** @throws NameError, ServerUnreachableError, PushError */
export async function observe(
  facts: Omit<Facts, 'answers'> & { readonly name: string },
  suspects: Suspects,
  { records, state }: { readonly records: Queries; readonly state: PushState },
): Promise<Seen> {
  const { name, wanted, owned } = facts
  // An alias is looked for first, because the server would follow it when asked for another type.
  const { answer: alias, isUnused = false, ...first } = await records.lookUp(name, 'CNAME')
  const zone = first.zone ?? (await records.findZone(name))
  requireSameZone(state.serverZoneOf(name), zone)
  const types: readonly RecordType[] = 'CNAME' in wanted ? RECORD_TYPES : typesOf(facts)
  const answers: { [Type in RecordType]?: Answer } = {}
  for (const type of alias ? (['CNAME'] as const) : types.filter(one => one !== 'CNAME')) {
    const lookup = alias ? { answer: alias } : await records.lookUp(name, type)
    // The server may have restarted without the zone between two queries.
    if ('zone' in lookup && lookup.zone !== undefined) requireSameZone(zone, lookup.zone)
    const { answer } = lookup
    if (answer === undefined) continue
    const isSuspect = suspects === 'all' || (suspects === 'foreign' && !isOurs(answer, owned[type]))
    const mayBeWildcard = isSuspect && (await matchesWildcard(name, zone, type, answer, records))
    answers[type] = { mayBeWildcard, ...answer }
  }
  return { answers, zone, isUnused }
}

/** A name that does not exist is covered by the same wildcard as its sibling `*`. */
export async function matchesWildcard(
  name: string,
  zone: string,
  type: RecordType,
  answer: Answer,
  records: Queries,
): Promise<boolean> {
  // At the top of a zone, the sibling is outside the zone.
  if (name === zone) return false
  return hasValues((await records.lookUp(`*.${parentOf(name)}`, type)).answer, answer.values)
}

/**
 * If the server fails to load a zone, the zone above it denies all of its names, although their records will return.
 * A zone below the expected one is a new cut, which hides the former records for good.
 */
function requireSameZone(expected: string | null, answering: string): void {
  if (expected === null || !isBelow(expected, answering)) return
  throw new NameError(
    `the server answers from the zone ${answering} instead of ${expected}; if that zone was removed on purpose, run the command once with --forget-zone ${expected}`,
  )
}
