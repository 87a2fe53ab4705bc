// Judges the prerequisites of an update by what DNS answers, hosts included, but without wildcards (RFC 2136, section 3.2).
import { valueAt } from '../../../../lib/index.js'
import { type Refused, refuse } from '../../../core/decision.js'
import { type RecordData, recordText } from '../data/record-data.js'
import { ANY_TYPE, type Prerequisite } from './entities.js'
import type { Drafts, NameDraft } from './name-draft.js'
import { HOST_TYPES, refuseUpdate, storedData } from './update-data.js'

export function checkPrerequisites(
  prerequisites: readonly Prerequisite[],
  drafts: Drafts,
): Refused | null {
  /** Those that together name all records of a set, by its name and type. */
  const wholeSets = new Map<string, Prerequisite[]>()
  for (const prerequisite of prerequisites) {
    const { kind, name, recordType } = prerequisite
    const draft = drafts.of(name)
    if (concernsHosts(recordType) && !draft.hosts.isComplete)
      return refuseUpdate('crowded', prerequisite)
    if (kind === 'set-has') valueAt(wholeSets, `${recordType} ${name}`, []).push(prerequisite)
    else if (isAnswered(draft, recordType) !== kind.endsWith('exists')) return failed(prerequisite)
  }
  for (const wanted of wholeSets.values()) {
    const [first] = wanted as [Prerequisite]
    if (!isWholeSet(drafts.of(first.name), wanted)) return failed(first)
  }
  return null
}

function concernsHosts(type: string): boolean {
  return type === ANY_TYPE || HOST_TYPES.includes(type)
}

function isAnswered(draft: NameDraft, type: string): boolean {
  const hasEntered = type === ANY_TYPE ? draft.sets.size > 0 : draft.sets.has(type)
  return hasEntered || notEntered(draft, type).length > 0
}

function notEntered(draft: NameDraft, type: string): RecordData[] {
  const records = [...draft.topRecords, ...(concernsHosts(type) ? draft.answeringHosts : [])]
  return records.filter(record => type === ANY_TYPE || record.type === type)
}

function isWholeSet(draft: NameDraft, wanted: readonly Prerequisite[]): boolean {
  const type = wanted[0]?.recordType ?? ''
  const entered = draft.sets.get(type)?.records.keys() ?? []
  const texts = new Set([...entered, ...notEntered(draft, type).map(recordText)])
  const records = wanted.map(one => storedData(draft.zone, one))
  const wantedTexts = new Set(records.map(record => (record === null ? '' : recordText(record))))
  return texts.size === wantedTexts.size && [...wantedTexts].every(text => texts.has(text))
}

function failed({ kind, name, recordType: type }: Prerequisite): Refused {
  return refuse({ code: 'dns-prerequisite-failed', kind, name, type })
}
