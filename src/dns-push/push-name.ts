// Brings one name on the server up to date: query, compare, write the intention, update, and query again.

import {
  type Answer,
  type ByType,
  compareName,
  type Facts,
  hasValues,
  isOurs,
  type Row,
  type Rules,
  rowOf,
  type Step,
  typesOf,
} from './compare.js'
import { type Checked, checkOwners, takesName } from './foreign-owners.js'
import type { Reply } from './nsupdate-process.js'
import type { PushState } from './push-state.js'
import { keyOf, RECORD_TYPES, type RecordType } from './record-set.js'
import { parentOf, type ServerRecords } from './server-records.js'
import { absoluteName, updateScript } from './update-script.js'
import type { Updater } from './updater.js'

const ATTEMPTS_MAX = 3

export type Tools = {
  readonly records: Pick<ServerRecords, 'address' | 'lookUp' | 'listAt' | 'findZone'>
  /** null in a dry run. */
  readonly updater: Pick<Updater, 'send'> | null
  readonly state: PushState
}

export type Job = Omit<Facts, 'answers'> & { readonly name: string; readonly rules: Rules }

type Seen = {
  readonly answers: ByType<Answer>
  readonly zone: string | undefined
  readonly isUnused: boolean
}

/** Which answers are suspected of coming from a wildcard. */
type Suspects = 'foreign' | 'all' | 'none'

/** A failed prerequisite tells whether the records exist, which a query cannot if there is a wildcard. */
const AFTER_PREREQUISITE: { readonly [rcode: string]: Suspects } = {
  YXDOMAIN: 'none',
  YXRRSET: 'none',
  NXDOMAIN: 'all',
  NXRRSET: 'all',
}

const REFUSALS: { readonly [rcode: string]: string } = {
  REFUSED: "the zone's update policy or name checks forbid it",
  SERVFAIL: 'the name may belong to another account',
  NOTAUTH: 'it is not the primary server of the zone',
}

/** @throws NameError, ServerUnreachableError, PushError */
export async function pushName(job: Job, tools: Tools): Promise<Row[]> {
  const { records, updater } = tools
  const { name } = job
  let suspects: Suspects = 'foreign'
  let failedScript = ''
  absoluteName(name)
  for (let attempt = 1; ; attempt++) {
    const seen = await observe(job, tools, suspects)
    const { steps, absences } = await plan(job, seen, suspects, tools)
    if (updater === null || steps.every(step => step.update === undefined))
      return settle(job, steps, tools)
    const zone = seen.zone ?? (await records.findZone(name))
    const script = updateScript(zone, name, steps, absences)
    if (script === failedScript || attempt > ATTEMPTS_MAX) {
      const reason = 'the server has other records at this name, which this command did not write'
      return settle(job, failed(steps, 'conflict', reason), tools)
    }
    await writeIntentions(job, steps, tools)
    const reply = await updater.send(records.address, script).catch(error => {
      settle(job, steps, tools)
      throw error
    })
    if (reply.rcode === null || reply.rcode === 'NOERROR') return verify(job, steps, reply, tools)
    const next = AFTER_PREREQUISITE[reply.rcode]
    if (next === undefined)
      return settle(job, failed(steps, 'refused', refusalReason(reply.rcode)), tools)
    // Whatever is on the server now was not written by this update, even if it has the intended values.
    for (const { type } of steps) tools.state.put(keyOf({ name, type }), job.owned[type] ?? null)
    await tools.state.flush()
    suspects = next
    failedScript = script
  }
}

async function plan(
  job: Job,
  seen: Seen,
  suspects: Suspects,
  { records }: Tools,
): Promise<Checked> {
  const steps = compareName({ ...job, answers: seen.answers }, job.rules)
  if (!steps.some(takesName)) return { steps, absences: [] }
  const zone = seen.zone ?? (await records.findZone(job.name))
  const claim = { ...job, zone, isUnused: seen.isUnused, trustsAnswers: suspects === 'none' }
  return checkOwners(claim, steps, records)
}

async function observe(job: Job, tools: Tools, suspects: Suspects): Promise<Seen> {
  const { name, wanted, owned } = job
  // An alias is looked for first, because the server would follow it when asked for another type.
  const { answer: alias, zone, isUnused = false } = await tools.records.lookUp(name, 'CNAME')
  const types: readonly RecordType[] = 'CNAME' in wanted ? RECORD_TYPES : typesOf(job)
  const answers: { [Type in RecordType]?: Answer } = {}
  for (const type of alias ? (['CNAME'] as const) : types.filter(one => one !== 'CNAME')) {
    const answer = alias ?? (await tools.records.lookUp(name, type)).answer
    if (answer === undefined) continue
    const isSuspect = suspects === 'all' || (suspects === 'foreign' && !isOurs(answer, owned[type]))
    const mayBeWildcard = isSuspect && (await matchesWildcard(name, type, answer, tools))
    answers[type] = { mayBeWildcard, ...answer }
  }
  return { answers, zone, isUnused }
}

/** A name that does not exist is covered by the same wildcard as its sibling `*`. */
async function matchesWildcard(
  name: string,
  type: RecordType,
  answer: Answer,
  { records }: Tools,
): Promise<boolean> {
  const sibling = `*.${parentOf(name)}`
  // At the top of a zone, the sibling is outside the zone.
  if ((await records.findZone(name)) === name) return false
  return hasValues((await records.lookUp(sibling, type)).answer, answer.values)
}

/** This happens just before the update, so that a crash leaves only the names in progress in doubt. */
async function writeIntentions(job: Job, steps: readonly Step[], { state }: Tools): Promise<void> {
  for (const { type, owned, update } of steps) {
    const to = update?.to
    const entry = to && (owned ?? { ...to, values: [], sentMs: job.rules.nowMs })
    state.put(keyOf({ name: job.name, type }), entry ? { ...entry, intended: to.values } : owned)
  }
  await state.flush()
}

/** An update that the server's answers do not confirm keeps its intention, since it may yet take effect. */
async function verify(
  { name, rules }: Job,
  steps: readonly Step[],
  reply: Reply,
  tools: Tools,
): Promise<Row[]> {
  const reason =
    reply.rcode === null
      ? `the update failed: ${reply.complaint}`
      : 'the server accepted the update, but its answers do not show it'
  const rows: Row[] = []
  for (const step of steps) {
    const { row, type, update } = step
    if (row === null) continue
    if (update === undefined) rows.push(row)
    else if (await isApplied(row, update, reply.rcode !== null, tools)) {
      tools.state.put(keyOf({ name, type }), update.to && { ...update.to, sentMs: rules.nowMs })
      rows.push(row)
    } else rows.push(rowOf('refused', row, reason))
  }
  return rows
}

async function isApplied(
  { name, type }: Row,
  { from, to }: NonNullable<Step['update']>,
  isAccepted: boolean,
  tools: Tools,
): Promise<boolean> {
  // A removed address may have made way for an alias, whose target is of no interest.
  const mayBeAlias = to === null && type !== 'CNAME'
  if (mayBeAlias && (await tools.records.lookUp(name, 'CNAME')).answer) return true
  const { answer } = await tools.records.lookUp(name, type)
  if (to === null) {
    if (answer === undefined || !hasValues(answer, from?.values)) return true
    return isAccepted && matchesWildcard(name, type, answer, tools)
  }
  if (!hasValues(answer, to.values)) return false
  const hasNewValues = !hasValues(answer, from?.values)
  return isAccepted || hasNewValues || (from?.ttl !== to.ttl && answer?.ttl === to.ttl)
}

/** Records what is known if no update was applied. */
function settle({ name }: Job, steps: readonly Step[], { state }: Tools): Row[] {
  for (const { type, owned } of steps) state.put(keyOf({ name, type }), owned)
  return steps.flatMap(step => step.row ?? [])
}

function failed(steps: readonly Step[], result: Row['result'], reason: string): Step[] {
  return steps.map(step =>
    step.update && step.row ? { ...step, row: rowOf(result, step.row, reason) } : step,
  )
}

function refusalReason(rcode: string): string {
  const hint = REFUSALS[rcode]
  return `the server answered the update with ${rcode}${hint === undefined ? '' : `: ${hint}`}`
}
