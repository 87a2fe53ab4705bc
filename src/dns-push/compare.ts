// Decides what to do with one name, from what ipam publishes, what the state says and what the server answers.
import { RECORD_TYPES, type RecordSet, type RecordType, type WantedSet } from './record-set.js'

/** Windows deletes dynamic records that are not sent again for some days. */
export const RESEND_MS = 86_400_000

export const RESULTS = [
  'add',
  'change',
  'remove',
  'refresh',
  'adopt',
  'unowned',
  'held',
  'conflict',
  'refused',
  'same',
] as const
export type Result = (typeof RESULTS)[number]

export type Row = RecordSet & { readonly result: Result; readonly reason: string | null }

/** A set that this command wrote or adopted. `values` is empty while its first update is unconfirmed. */
export type OwnedSet = WantedSet & {
  readonly sentMs: number
  /** The values of an update whose outcome is unknown. */
  readonly intended?: readonly string[]
  /** The server's zone that has the set. */
  readonly serverZone?: string
  /** When the command added the set, unless that was a part of its first push or the set was adopted. */
  readonly addedMs?: number
}

/** A set that the server has. */
export type Answer = Pick<RecordSet, 'ttl' | 'values'> & {
  /** A wildcard gives the same answer, so the set may not exist. */
  readonly mayBeWildcard?: boolean
}

export type ByType<Value> = { readonly [Type in RecordType]?: Value }

export type Facts = {
  readonly wanted: ByType<WantedSet>
  readonly owned: ByType<OwnedSet>
  readonly answers: ByType<Answer>
}

export type Rules = {
  readonly nowMs: number
  readonly adopts: boolean
  readonly mayRemove: (set: OwnedSet) => boolean
}

export type Step = {
  /** null if the set is neither wanted nor on the server, so that only its entry in the state is dropped. */
  readonly row: Row | null
  readonly type: RecordType
  /** What the state should say as long as no update is applied. */
  readonly owned: OwnedSet | null
  /** Present if the step needs an update. null stands for a set that does not exist. */
  readonly update?: { readonly from: OwnedSet | null; readonly to: WantedSet | null }
}

export function compareName(facts: Facts, rules: Rules): Step[] {
  const steps = typesOf(facts).map(type => compareSet(type, facts, rules))
  return steps.map(step => (step.row?.result === 'add' ? unlessBlocked(step, steps, facts) : step))
}

export function typesOf({ wanted, owned }: Omit<Facts, 'answers'>): RecordType[] {
  return RECORD_TYPES.filter(type => type in wanted || type in owned)
}

export function hasValues(answer: Answer | undefined, values: readonly string[] = []): boolean {
  return (
    answer?.values.length === values.length &&
    answer.values.every((value, index) => value === values[index])
  )
}

export function isOurs(answer: Answer | undefined, entry: OwnedSet | undefined): boolean {
  return hasValues(answer, entry?.values) || hasValues(answer, entry?.intended)
}

/** A time in the future means that the clock was wrong, and must not postpone the update. */
export function isResendDue({ sentMs }: OwnedSet, nowMs: number): boolean {
  return Math.abs(nowMs - sentMs) >= RESEND_MS
}

export function rowOf(result: Result, set: RecordSet, reason: string | null = null): Row {
  return { result, name: set.name, type: set.type, ttl: set.ttl, values: set.values, reason }
}

function compareSet(type: RecordType, facts: Facts, rules: Rules): Step {
  const wanted = facts.wanted[type]
  const entry = facts.owned[type]
  const answer = facts.answers[type]
  if (answer === undefined || answer.mayBeWildcard) {
    if (wanted === undefined) return { type, row: null, owned: null }
    const reason = answer === undefined ? null : 'a wildcard gives the present answer'
    const update = { from: null, to: wanted }
    return { type, row: rowOf('add', wanted, reason), owned: null, update }
  }
  if (entry !== undefined && isOurs(answer, entry))
    return compareOwned(confirmed(entry, answer), wanted, rules)
  const isAsWanted = wanted !== undefined && hasValues(answer, wanted.values)
  if (isAsWanted && rules.adopts) {
    const adopted = { ...wanted, ttl: answer.ttl, sentMs: rules.nowMs }
    return { ...compareOwned(adopted, wanted, rules), row: rowOf('adopt', wanted) }
  }
  // Someone has added to our set. The entry stays, so that we manage the set again once the addition is gone.
  const owned = entry?.values.some(value => answer.values.includes(value)) ? settled(entry) : null
  if (isAsWanted) {
    const reason = 'the host itself or another push wrote it; --adopt takes it over'
    return { type, row: rowOf('unowned', wanted, reason), owned }
  }
  const set = wanted ?? owned
  const row = set === null ? null : rowOf('conflict', set, foreignReason(answer.values.join(', ')))
  return { type, row, owned }
}

function compareOwned(current: OwnedSet, wanted: WantedSet | undefined, rules: Rules): Step {
  const { type } = current
  if (wanted === undefined) {
    if (!rules.mayRemove(current))
      return { type, row: rowOf('held', current, 'too many removals'), owned: current }
    const row = rowOf('remove', current, 'no longer published')
    return { type, row, owned: current, update: { from: current, to: null } }
  }
  // A manager may confirm a name that is already on the server, which needs no update.
  const isConfirmed = wanted.isByManager === true && hasValues(current, wanted.values)
  const owned = { ...current, zone: wanted.zone, ...(isConfirmed && { isByManager: true }) }
  const sent = (result: Result, reason: string): Step => ({
    type,
    row: rowOf(result, wanted, reason),
    owned,
    update: { from: owned, to: wanted },
  })
  if (!hasValues(owned, wanted.values)) return sent('change', `was ${owned.values.join(', ')}`)
  // The server's TTL is not compared, because a server that limits TTLs would get an update in every run.
  if (owned.ttl !== wanted.ttl) return sent('change', `the TTL was ${owned.ttl}`)
  if (isResendDue(owned, rules.nowMs)) return sent('refresh', 'sent again once a day')
  return { type, row: rowOf('same', wanted), owned }
}

/** A CNAME cannot share its name with other records, unless the same update removes them. */
function unlessBlocked(step: Step, steps: readonly Step[], { answers }: Facts): Step {
  for (const type of RECORD_TYPES) {
    const answer = answers[type]
    const isRival = (type === 'CNAME') !== (step.type === 'CNAME')
    if (!isRival || answer === undefined || answer.mayBeWildcard || step.row === null) continue
    const rivalResult = steps.find(other => other.type === type)?.row?.result
    if (rivalResult === 'remove') continue
    const row =
      rivalResult === 'held'
        ? rowOf('held', step.row, `waits for the removal of the ${type} record`)
        : rowOf('conflict', step.row, foreignReason(`${type} ${answer.values.join(', ')}`))
    return { type: step.type, row, owned: null }
  }
  return step
}

/** The entry once the server has shown whether an unconfirmed update was applied. */
function confirmed(entry: OwnedSet, answer: Answer): OwnedSet {
  if (!hasValues(answer, entry.intended)) return settled(entry)
  return { ...settled(entry), values: answer.values, ttl: answer.ttl }
}

function settled({ intended: _, ...entry }: OwnedSet): OwnedSet {
  return entry
}

function foreignReason(data: string): string {
  return `the server has ${data}, which this command did not write`
}
