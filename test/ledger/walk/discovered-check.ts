// An address that a scan has reserved, or that an import keeps, goes only to who names it, or to the DHCP client that was seen there. If the
// scan saw no MAC, that is the client which uses the address already.
import { ok } from 'node:assert'
import {
  type Command,
  isUnheld,
  type Outcome,
  type Reservation,
  type Result,
  rangeContains,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { ALL, leavesTheChoice } from './plan-checks.js'

/** Call before the step. @returns what to call after it, which throws if such an address was given away */
export function watchDiscovered(reads: Reads, step: Step): (outcome: Outcome) => void {
  const { command, revision } = step
  const steps: readonly Command[] = command.type === 'bulk' ? command.steps : [command]
  const chooses = (one: Command) =>
    leavesTheChoice(one) ||
    /^(dhcp\.lease|block\.allocate)$/.test(one.type) ||
    ('place' in one && 'rangeId' in one.place)
  if (!steps.some(chooses)) return () => {}
  const macAt = ({ vrfId, family, first: value }: Reservation) =>
    reads.plan.sightings.at(vrfId, { family, value })?.mac
  const isClients = (one: Reservation) =>
    command.type === 'dhcp.lease' && (macAt(one) ? macAt(one) === command.mac : command.isOwn)
  const standing = reads
    .activeReservations({ afterId: 0, limit: ALL })
    .filter(isUnheld)
    .filter(one => !isClients(one))
  return outcome => {
    if (!outcome.ok || outcome.originalRevision !== revision) return
    const given = allocationsOf(outcome.result).filter((_, at) => chooses(steps[at] ?? command))
    for (const claim of given.filter(one => one.revision === revision))
      for (const { vrfId, family, first } of standing) {
        const isThere = claim.vrfId === vrfId && claim.family === family
        const isTaken = isThere && rangeContains(claim, { first, last: first })
        ok(!isTaken, `${command.type} gave out an address that was seen in use, or is kept`)
      }
  }
}

function allocationsOf(result: Result) {
  if ('repeated' in result) return []
  return result.type === 'bulk'
    ? result.allocations
    : 'allocation' in result && result.allocation
      ? [result.allocation]
      : []
}
