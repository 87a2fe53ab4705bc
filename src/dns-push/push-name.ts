// Brings one name on the server up to date: query, compare, write the intention, update, and query again.
import { setTimeout as sleep } from 'node:timers/promises'
import {
  compareName,
  type Facts,
  hasValues,
  type OwnedSet,
  type Row,
  type Rules,
  rowOf,
  type Step,
} from './compare.js'
import { type Checked, checkOwners, takesName } from './foreign-owners.js'
import type { Reply } from './nsupdate-process.js'
import { matchesWildcard, observe, type Queries, type Seen, type Suspects } from './observation.js'
import type { PushState } from './push-state.js'
import { keyOf, RECORD_TYPES, type RecordType, type WantedSet } from './record-set.js'
import { absoluteName, probeScript, updateScript } from './update-script.js'
import type { Updater } from './updater.js'

const ATTEMPTS_MAX = 3
/** A server that signs its zone shows an accepted update only once it has signed it. These are the waits for that. */
const CONFIRMATION_DELAYS_MS = [5, 20, 75, 200, 700, 2000]
/** The records that may share their name with a CNAME. */
const DNSSEC_TYPES = ['RRSIG', 'NSEC']

export type Tools = {
  readonly records: Queries
  /** null in a dry run. */
  readonly updater: Pick<Updater, 'send' | 'usesKerberos'> | null
  readonly state: PushState
}

export type Job = Omit<Facts, 'answers'> & {
  readonly name: string
  readonly rules: Rules
  /** See `OwnedSet.addedMs`. */
  readonly isInFirstPush: boolean
}

/** The steps that one observation leads to, and the server's zone to which they apply. */
type Plan = { readonly job: Job; readonly zone: string; readonly steps: readonly Step[] }

/** A failed prerequisite tells whether the records exist, which a query cannot if there is a wildcard. */
const AFTER_PREREQUISITE: { readonly [rcode: string]: Suspects } = {
  YXDOMAIN: 'none',
  YXRRSET: 'none',
  NXDOMAIN: 'all',
  NXRRSET: 'all',
}

const REFUSALS: { readonly [rcode: string]: string } = {
  REFUSED: "the zone's update policy or name checks forbid it",
  NOTAUTH: 'it is not the primary server of the zone',
}

/** @throws NameError, ServerUnreachableError, PushError */
export async function pushName(job: Job, tools: Tools): Promise<Row[]> {
  const { records, updater, state } = tools
  const { name } = job
  let suspects: Suspects = 'foreign'
  let failedScript = ''
  absoluteName(name)
  if (job.wanted.A?.isCrowded) {
    const reason = 'too many allocations have this host name to read them all; rename some of them'
    return [rowOf('conflict', job.owned.A ?? job.owned.AAAA ?? job.wanted.A, reason)]
  }
  for (let attempt = 1; ; attempt++) {
    const seen = await observe(job, suspects, tools)
    const { steps, absences } = await decide(job, seen, suspects, records)
    const plan = { job, zone: seen.zone, steps }
    if (updater === null || steps.every(step => step.update === undefined))
      return settle(plan, state)
    const script = updateScript(seen.zone, name, steps, absences)
    if (script === failedScript || attempt > ATTEMPTS_MAX) {
      settle(plan, state)
      const reason = 'the server has other records at this name, which this command did not write'
      return failedRows(steps, 'conflict', reason)
    }
    await writeIntentions(plan, state)
    const reply = await updater.send(records.address, script).catch(error => {
      settle(plan, state)
      throw error
    })
    if (reply.rcode === null || reply.rcode === 'NOERROR') return verify(plan, reply, tools)
    // Whatever is on the server now was not written by this update, even if it has the intended values.
    settle(plan, state)
    await state.flush()
    const next = AFTER_PREREQUISITE[reply.rcode]
    if (next === undefined) return explainRefusal(plan, reply.rcode, records.address, updater)
    suspects = next
    failedScript = script
  }
}

async function decide(
  job: Job,
  seen: Seen,
  suspects: Suspects,
  records: Queries,
): Promise<Checked> {
  const compared = compareName({ ...job, answers: seen.answers }, job.rules)
  const steps = await withoutIgnoredAlias(job.name, compared, records)
  if (!steps.some(takesName)) return { steps, absences: [] }
  const { zone, isUnused } = seen
  return checkOwners({ ...job, zone, isUnused, trustsAnswers: suspects === 'none' }, steps, records)
}

/**
 * A server silently ignores a new CNAME beside other records. If the same update removes our addresses, no prerequisite
 * can rule such records out, so they are looked for. The addresses are still removed, because they may go to other hosts.
 */
async function withoutIgnoredAlias(
  name: string,
  steps: readonly Step[],
  records: Queries,
): Promise<readonly Step[]> {
  const alias = steps.find(({ type, update }) => type === 'CNAME' && update?.from === null)
  if (!alias?.row || !steps.some(step => step.update?.from)) return steps
  const harmless: readonly string[] = [...RECORD_TYPES, ...DNSSEC_TYPES]
  const other = (await records.listAt(name)).find(({ type }) => !harmless.includes(type))
  if (other === undefined) return steps
  const reason = `the server has a record of type ${other.type} at this name, which cannot share it with a CNAME`
  const conflict: Step = { type: 'CNAME', row: rowOf('conflict', alias.row, reason), owned: null }
  return steps.map(step => (step === alias ? conflict : step))
}

/** A refusal concerns only this name if the zone accepts an update for another one. It is then a conflict. */
async function explainRefusal(
  { zone, steps }: Plan,
  rcode: string,
  address: string,
  updater: NonNullable<Tools['updater']>,
): Promise<Row[]> {
  const mayBeOwned = rcode === 'SERVFAIL' && updater.usesKerberos
  const hint = mayBeOwned ? 'the name may belong to another account' : REFUSALS[rcode]
  const reason = `the server answered the update with ${rcode}${hint ? `: ${hint}` : ''}`
  const { type } = steps.find(step => step.update !== undefined) as Step
  const probe = await updater.send(address, probeScript(zone, type))
  return failedRows(steps, probe.rcode === 'NOERROR' ? 'conflict' : 'refused', reason)
}

/** This happens just before the update, so that a crash leaves only the names in progress in doubt. */
async function writeIntentions(plan: Plan, state: PushState): Promise<void> {
  const { job } = plan
  for (const step of plan.steps) {
    const { type, update } = step
    const known = knownEntry(plan, step)
    const to = update?.to
    const entry = to && {
      ...(known ?? { ...writtenEntry(plan, to), values: [] }),
      intended: to.values,
    }
    state.put(keyOf({ name: job.name, type }), entry ?? known)
  }
  await state.flush()
}

/** An update that the server's answers do not confirm keeps its intention, since it may yet take effect. */
async function verify(plan: Plan, reply: Reply, { records, state }: Tools): Promise<Row[]> {
  const isAccepted = reply.rcode !== null
  const reason = isAccepted
    ? 'the server accepted the update, but its answers do not show it'
    : `the update failed: ${reply.complaint}`
  const delaysMs = isAccepted ? [...CONFIRMATION_DELAYS_MS] : []
  const rows: Row[] = []
  for (const { row, type, update } of plan.steps) {
    if (row === null) continue
    const check = async (): Promise<boolean> =>
      update === undefined || isApplied(plan, type, update, isAccepted, records)
    let isShown = await check()
    while (!isShown && delaysMs.length > 0) {
      await sleep(delaysMs.shift())
      isShown = await check()
    }
    if (isShown && update !== undefined)
      state.put(keyOf({ name: plan.job.name, type }), update.to && writtenEntry(plan, update.to))
    rows.push(isShown ? row : rowOf('refused', row, reason))
  }
  return rows
}

async function isApplied(
  { job: { name }, zone }: Plan,
  type: RecordType,
  { from, to }: NonNullable<Step['update']>,
  isAccepted: boolean,
  records: Queries,
): Promise<boolean> {
  // A removed address may have made way for an alias, whose target is of no interest.
  const mayBeAlias = to === null && type !== 'CNAME'
  if (mayBeAlias && (await records.lookUp(name, 'CNAME')).answer) return true
  const { answer, zone: answering = zone } = await records.lookUp(name, type)
  if (answering !== zone) return false
  if (to === null) {
    if (answer === undefined || !hasValues(answer, from?.values)) return true
    return isAccepted && matchesWildcard(name, zone, type, answer, records)
  }
  if (!hasValues(answer, to.values)) return false
  const hasNewValues = !hasValues(answer, from?.values)
  return isAccepted || hasNewValues || (from?.ttl !== to.ttl && answer?.ttl === to.ttl)
}

/** The entry of a set whose update the server has confirmed. */
function writtenEntry({ job, zone }: Plan, to: WantedSet): OwnedSet {
  const { nowMs } = job.rules
  const former = job.owned[to.type]
  const isNew = former === undefined && !job.isInFirstPush && !job.rules.adopts
  const addedMs = isNew ? nowMs : former?.addedMs
  return { ...to, sentMs: nowMs, serverZone: zone, ...(addedMs !== undefined && { addedMs }) }
}

/**
 * What the state says about the set while no update has been applied. A set that the server seems to lack is not
 * forgotten before its update succeeds, because a refusal casts doubt on that answer too.
 */
function knownEntry({ job, zone }: Plan, { type, owned, update }: Step): OwnedSet | null {
  if (owned !== null) return { ...owned, serverZone: zone }
  return update === undefined ? null : (job.owned[type] ?? null)
}

/** Records what is known if no update was applied. */
function settle(plan: Plan, state: PushState): Row[] {
  const { job, steps } = plan
  for (const step of steps) {
    const { type, update } = step
    const known = knownEntry(plan, step)
    // An earlier update that the answers do not show yet may be the reason why this one failed.
    const intended = update && job.owned[type]?.intended
    state.put(keyOf({ name: job.name, type }), known && intended ? { ...known, intended } : known)
  }
  return steps.flatMap(step => step.row ?? [])
}

function failedRows(steps: readonly Step[], result: Row['result'], reason: string): Row[] {
  return steps.flatMap(({ row, update }) =>
    row && update ? rowOf(result, row, reason) : (row ?? []),
  )
}
