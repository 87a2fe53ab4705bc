// Runs a step with which an entry of a source succeeds another, as one atomic change.

import { isFailure } from '../../../../lib/index.js'
import type { Span } from '../../../core/access/places.js'
import { EMPTY_DETAILS } from '../../../core/claims/allocation-details.js'
import type { CommandContext } from '../../../core/command-context.js'
import { done, invalid, type Refused } from '../../../core/decision.js'
import { parseMac } from '../../../space/address/mac-text.js'
import { rangeContains, usableRange } from '../../../space/address/range.js'
import { removeEntry } from '../../sources/removal.js'
import { spanOf } from '../import-discovered.js'
import type { StepOutcome } from '../import-steps.js'
import type { ClaimStep, ReserveStep, UndoRecord } from '../steps.js'
import { claimsAt, clearPlace, nodeAt } from './clearing.js'
import { moveOwnHost } from './host-moves.js'
import { createPlaceholder, isPlaceholder } from './placeholders.js'
import { resizeOwnNetwork } from './resizing.js'
import type { ClearStep, ClearUndo, RemoveRestStep, ReplaceStep, SuccessionStep } from './steps.js'

type Create = (step: ClaimStep | ReserveStep) => StepOutcome

/** @param create runs an ordinary step of an import */
export function runSuccessionStep(
  context: CommandContext,
  step: SuccessionStep,
  create: Create,
): StepOutcome {
  if (context.sourceId === null) return refusedAs(invalid('steps', step.type, 'needs a source'))
  let outcome!: StepOutcome
  context.tentatively(() => {
    outcome = run(context, step, create)
    return outcome.decision.ok
  })
  return outcome.decision.ok ? outcome : refusedAs(outcome.decision)
}

function run(context: CommandContext, step: SuccessionStep, create: Create): StepOutcome {
  const { revision } = context
  if (step.type === 'source.replace') return replace(context, step, create)
  if (step.type === 'source.move') {
    const decision = moveOwnHost(context, step)
    const host = decision.ok && decision.result.type === 'allocation' && decision.result.allocation
    return { decision, undoRecord: host ? { revision, made: 'allocation', id: host.id } : null }
  }
  const undo =
    step.type === 'source.resize'
      ? resizeOwnNetwork(context, step)
      : step.type === 'source.clear'
        ? clear(context, step)
        : removeRest(context, step)
  if (isFailure(undo)) return refusedAs(undo)
  const undoRecord: UndoRecord | null = undo && { revision, ...undo }
  return { decision: done(), undoRecord }
}

function refusedAs(decision: Refused): StepOutcome {
  return { decision, undoRecord: null }
}

function replace(context: CommandContext, { step, ...clearing }: ReplaceStep, create: Create) {
  const isCreation = step.type === 'allocation.create' || step.type === 'reservation.add'
  const span = isCreation ? spanOfCreation(step) : null
  if (span === null) return refusedAs(invalid('steps', step.type, 'takes no addresses'))
  const { mac, otherMacs = [] } = ('facts' in step && step.facts) || {}
  const details = { ...EMPTY_DETAILS, mac: parseMac(mac ?? ''), otherMacs: otherMacs ?? [] }
  const refused = clearPlace(context, { ...span, vrf: step.vrf, successor: { details } }, clearing)
  return refused === null ? create(step) : refusedAs(refused)
}

function clear(context: CommandContext, step: ClearStep): ClearUndo | Refused | null {
  const { vrf, ip, keepsPlace } = step
  const span = spanOfCreation({ type: 'allocation.create', vrf, place: { ip } })
  if (span === null) return invalid('ip', ip, 'is no address')
  const { changesMade } = context
  const refused = clearPlace(context, { ...span, vrf, successor: { details: null } }, step)
  if (refused !== null || context.changesMade === changesMade) return refused
  const node = keepsPlace ? nodeAt(context, { ...span, vrf }) : null
  const isFree =
    node?.space.isFree(span.first, span.last) && rangeContains(usableRange(node.network), span)
  const missing = { sourceId: context.sourceId ?? 0, sinceMs: context.timeMs }
  if (node && isFree) createPlaceholder(context, node, span, missing)
  return { cleared: true }
}

/** The addresses that the step takes; null if they are not valid. */
export function spanOfCreation(step: ClaimStep | ReserveStep): Span | null {
  if (step.type !== 'allocation.create' || !('ip' in step.place)) return spanOf(step)
  const { ip } = step.place
  return spanOf({ ...step, place: { first: ip, last: ip } })
}

/** If a step for another part of the range was refused, the placeholder has other ends, and protects that part too. */
function removeRest(context: CommandContext, { vrf, first, last }: RemoveRestStep) {
  const span = spanOf({ type: 'allocation.create', vrf, place: { first, last } })
  const [rest] = span === null ? [] : claimsAt(context, { ...span, vrf })
  const isRest = rest?.first === span?.first && rest?.last === span?.last
  if (rest === undefined || !isRest || !isPlaceholder(rest)) return null
  const { id, revision: ifRevision } = rest
  return removeEntry(context, { type: 'source.remove', kind: 'allocation', id, ifRevision })
}
