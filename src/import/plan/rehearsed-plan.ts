// Makes a plan whose verdicts are those of the ledger: it plans, has the steps rehearsed, and corrects the rows.
import type { ImportCommand, Refusal, Surprise, Warning } from '../../ledger/index.js'
import { type Clause, clause, type Sentence } from '../clauses/clause.js'
import type { Mentioned } from '../completeness/mentioned.js'
import { OTHER_ROWS_MAX } from '../limits.js'
import type { PackedRows } from '../packed-rows.js'
import { addressesOfRefused, planKept } from './addresses/kept-plan.js'
import type { KeptAddress } from './addresses/mentions.js'
import { RefusedNetworks } from './networks/refused-networks.js'
import { makePlan } from './plan.js'
import { type Correction, PART_ROWS, PlanParts } from './plan-parts.js'
import type { ShownRow } from './stored-rows.js'
import type { PlannedRow, PlanningState, PlanOptions } from './types.js'

export type PlanRequest = {
  readonly rows: PackedRows
  readonly mentioned: readonly Mentioned[]
  readonly fileName: string | null
  readonly options: PlanOptions
  /** The cluster's. */
  readonly version: number
  /** A fresh view for each try. */
  readonly state: () => PlanningState
  readonly word: (surprise: Extract<Surprise, { result: 'refused' }>) => Clause
  readonly wordWarning: (warning: Warning) => Clause
  /** A check that needs no rehearsal. A row that fails it is refused, and loses its step. */
  readonly checkStep?: (step: ImportCommand) => Refusal | null
  /** Changes the planned rows or adds some, before they are rehearsed. */
  readonly amend?: ((plan: Iterable<PlannedRow | null>) => Iterable<PlannedRow | null>) | undefined
}

/** What the plan asks of its driver. null is only a chance to let other work run. */
export type PlanNeed =
  | null
  /** Starts over from the real state. */
  | { readonly type: 'begin'; readonly parts: PlanParts }
  /** The driver answers with the surprises of these steps. After the last part, null asks for all warnings. */
  | { readonly type: 'run'; readonly steps: string | null }

export type RehearsedPlan = {
  readonly parts: PlanParts
  readonly notes: readonly Sentence[]
  readonly kept: readonly KeptAddress[]
  /** The sites that the file names, as it spells them. */
  readonly siteNames: ReadonlySet<string>
}
export type Rehearsing<Result> = Generator<PlanNeed, Result, readonly Surprise[] | null>

/** Each try but the first follows a refused network, and may meet another that takes its place. */
const TRIES_MAX = 8
const GRANTS_NAMED_MAX = 10

/**
 * Other rows depend on a network: without it, its hosts lie elsewhere, and its gateway is none. So if the ledger refuses
 * one, or a source's removal, the file is planned again with that knowledge. Any other refusal changes only its own row.
 * The driver answers `run` with null if it cannot rehearse; the rest of the plan then stays as it is.
 * @throws FileRefused
 */
export function* rehearsedPlan(request: PlanRequest): Rehearsing<RehearsedPlan> {
  const { rows, mentioned, options, version } = request
  const refused = new RefusedNetworks()
  const siteNames = new Set<string>()
  for (let tries = 1; ; tries++) {
    const notes: Sentence[] = []
    const parts = new PlanParts(rows.roughCount, version)
    const keeping = { mentioned, found: [] as readonly KeptAddress[] }
    const plan = makePlan(rows, request.state(), options, notes, refused, keeping, siteNames)
    const refusedAddresses: KeptAddress[] = []
    const checked = checkRows(request, request.amend?.(plan) ?? plan, refusedAddresses)
    const knownCount = refused.count
    for (const _ of parts.fill(checked)) yield null
    // The planner itself has found that an entry of a source cannot leave a place that it gave to another row.
    if (refused.count > knownCount && tries < TRIES_MAX) continue
    const toKeep = [...keeping.found, ...refusedAddresses]
    const cutIds: number[] = []
    const isStale = yield* rehearse(
      request,
      parts,
      tries < TRIES_MAX ? refused : null,
      toKeep,
      cutIds,
    )
    if (isStale) continue
    if (cutIds.length > 0) notes.push([clause('row-grants-end', { grants: grantList(cutIds) })])
    if (parts.warnedCount > 0) notes.push([clause('row-warned', { n: parts.warnedCount })])
    const last = yield* planKept(request, parts, toKeep)
    for (const _ of parts.seal()) yield null
    return { parts, notes: [...notes, ...last.notes], kept: last.kept, siteNames }
  }
}

/** @param toKeep gets the addresses of the rows that `checkStep` refuses */
function* checkRows(
  { checkStep, word }: PlanRequest,
  plan: Iterable<PlannedRow | null>,
  toKeep: KeptAddress[],
): Generator<PlannedRow | null> {
  const planned = { vrfs: [], networks: [], allocations: [] }
  for (const row of plan) {
    const refusal = row?.step && checkStep?.(row.step.command)
    if (!row?.step || !refusal) {
      yield row
      continue
    }
    if (toKeep.length < OTHER_ROWS_MAX)
      toKeep.push(...addressesOfRefused(row.step.command, () => row))
    const reason = [word({ row: row.row, result: 'refused', refusal, planned })]
    yield { ...row, result: 'refused', reason, changes: [], step: null }
  }
}

/** Names the first grants by their ids, which reveal nothing to a caller who may not read grants. */
export function grantList(ids: readonly number[]): string {
  const named = ids.slice(0, GRANTS_NAMED_MAX).map(id => `grant-${id}`)
  return [...named, ...(ids.length > named.length ? ['…'] : [])].join(', ')
}

/**
 * @param toKeep gets the addresses of refused steps
 * @param cutIds gets the grants that end or shrink with a removed network
 * @returns whether it has added to `refused`, and left the rest undone
 */
function* rehearse(
  { word, wordWarning }: PlanRequest,
  parts: PlanParts,
  refused: RefusedNetworks | null,
  toKeep: KeptAddress[],
  cutIds: number[],
): Rehearsing<boolean> {
  if (parts.stepCount === 0) return false
  yield { type: 'begin', parts }
  let isStale = false
  // A refused move has no effect on later steps, so the rehearsal goes on and finds all of them in one try.
  let hasRefusedMoves = false
  for (let part = 0; part < (isStale ? parts.partsWithNetworks : parts.partsWithSteps); part++) {
    const surprises = yield { type: 'run', steps: parts.part(part).steps }
    if (surprises === null) break
    if (surprises.length === 0) continue
    const commands = new Map(parts.stepsOf(part).map(({ row, command }) => [row, command]))
    const corrections = new Map<number, Correction>()
    const rowsByPart: ShownRow[][] = []
    const shownRow = (index: number): ShownRow => {
      const at = Math.floor(index / PART_ROWS)
      rowsByPart[at] ??= parts.rowsAround(index)
      return rowsByPart[at][index % PART_ROWS] as ShownRow
    }
    for (const surprise of surprises) {
      const { row, result } = surprise
      if (result === 'cuts-grants') cutIds.push(...surprise.grantIds)
      else if (result === 'same') corrections.set(row, { result, reason: [] })
      else if (result === 'refused') {
        const reason = word(surprise)
        corrections.set(row, parts.correctionOfRefused(row, reason))
        const command = commands.get(row) as ImportCommand
        const isMove = command.type === 'source.move'
        // The move may only have been refused for lack of a network that the next plan does without.
        const isNews = !(isMove && isStale) && refused?.add(command, surprise.facet, reason)
        if (isNews && isMove) hasRefusedMoves = true
        else if (isNews) isStale = true
        if (toKeep.length < OTHER_ROWS_MAX)
          toKeep.push(...addressesOfRefused(command, () => shownRow(row)))
      }
    }
    if (!isStale) for (const _ of parts.correct(part, corrections)) yield null
  }
  if (isStale || hasRefusedMoves) return true
  const warnings = new Map<number, Clause[]>()
  for (const surprise of (yield { type: 'run', steps: null }) ?? [])
    if (surprise.result === 'warns')
      warnings.set(surprise.row, [
        ...(warnings.get(surprise.row) ?? []),
        wordWarning(surprise.warning),
      ])
  for (const _ of parts.addWarnings(warnings)) yield null
  return false
}
