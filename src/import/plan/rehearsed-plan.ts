// Makes a plan whose verdicts are those of the ledger: it plans, has the steps rehearsed, and corrects the rows.
import type { ImportCommand, Surprise } from '../../ledger/index.js'
import type { Clause, Sentence } from '../clauses/clause.js'
import type { PackedRows } from '../packed-rows.js'
import { makePlan } from './plan.js'
import { type Correction, PlanParts } from './plan-parts.js'
import { RefusedNetworks } from './refused-networks.js'
import type { PlanningState, PlanOptions } from './types.js'

export type PlanRequest = {
  readonly rows: PackedRows
  readonly options: PlanOptions
  /** The cluster's. */
  readonly version: number
  /** A fresh view for each try. */
  readonly state: () => PlanningState
  readonly word: (surprise: Extract<Surprise, { result: 'refused' }>) => Clause
}

/** What the plan asks of its driver. null is only a chance to let other work run. */
export type PlanNeed =
  | null
  /** Starts over, on a new copy of the state. */
  | { readonly type: 'begin'; readonly parts: PlanParts }
  /** The driver answers with the surprises of these steps. */
  | { readonly type: 'run'; readonly steps: string }

export type RehearsedPlan = {
  readonly parts: PlanParts
  readonly notes: readonly Sentence[]
}

/** Each try but the first follows a refused network, and may meet another that takes its place. */
const TRIES_MAX = 5

/**
 * Other rows depend on a network: without it, its hosts lie elsewhere, and its gateway is none. So if the ledger refuses
 * one, the file is planned again with that knowledge. Any other refusal changes only its own row.
 * The driver answers `run` with null if it cannot rehearse; the rest of the plan then stays as it is.
 * @throws FileRefused
 */
export function* rehearsedPlan(
  request: PlanRequest,
): Generator<PlanNeed, RehearsedPlan, readonly Surprise[] | null> {
  const { rows, options, version } = request
  const refused = new RefusedNetworks()
  for (let tries = 1; ; tries++) {
    const notes: Sentence[] = []
    const parts = new PlanParts(rows.roughCount, version)
    for (const _ of parts.fill(makePlan(rows, request.state(), options, notes, refused))) yield null
    const isStale = yield* rehearse(request, parts, tries < TRIES_MAX ? refused : null)
    if (isStale) continue
    for (const _ of parts.seal()) yield null
    return { parts, notes }
  }
}

/** @returns whether it has added to `refused`, and left the rest undone */
function* rehearse(
  { word }: PlanRequest,
  parts: PlanParts,
  refused: RefusedNetworks | null,
): Generator<PlanNeed, boolean, readonly Surprise[] | null> {
  if (parts.stepCount === 0) return false
  yield { type: 'begin', parts }
  let isStale = false
  for (let part = 0; part < (isStale ? parts.partsWithNetworks : parts.partsWithSteps); part++) {
    const surprises = yield { type: 'run', steps: parts.part(part).steps }
    if (surprises === null) break
    if (surprises.length === 0) continue
    const commands = new Map(parts.stepsOf(part).map(({ row, command }) => [row, command]))
    const corrections = new Map<number, Correction>()
    for (const surprise of surprises) {
      const { row, result } = surprise
      if (result === 'same') corrections.set(row, { result, reason: [] })
      else {
        const reason = word(surprise)
        corrections.set(row, { result, reason: [reason] })
        if (refused?.add(commands.get(row) as ImportCommand, surprise.facet, reason)) isStale = true
      }
    }
    if (!isStale) for (const _ of parts.correct(part, corrections)) yield null
  }
  return isStale
}
