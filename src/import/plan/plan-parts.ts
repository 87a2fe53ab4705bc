// Splits an import plan into parts, each small enough to be stored in the replicated state: compressed rows for the
// preview, and steps in execution order.

import { createHash } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import {
  IMPORT_PARTS_MAX,
  type ImportStep,
  importStepVersion,
  PART_CHARACTERS_MAX,
  PART_STEPS_MAX,
  parseSteps,
  stepText,
} from '../../ledger/index.js'
import type { Clause, Sentence } from '../clauses/clause.js'
import { ROWS_CHARACTERS_MAX } from '../limits.js'
import { tooLarge } from '../refusal.js'
import { Repeats } from './repeats.js'
import { packRows, reasonOf, type ShownRow, unpackRows } from './stored-rows.js'
import { type PlannedRow, results, type Step } from './types.js'

/** Preview rows per part. */
export const PART_ROWS = 500
/** Steps per part: few, as other writes wait while a part is applied. Large imports get more, to limit the parts. */
const PART_STEPS = 100
/**
 * Target number of parts. Leaves headroom for implicitly created networks and for parts that hit the size limit early.
 */
const PARTS_TARGET = 0.8 * IMPORT_PARTS_MAX
const FAST_COMPRESSION = { level: 1 }

/** For each part, the number of rows with each result, in the order of `results`. */
export type Counts = readonly (readonly number[])[]

/** What a row says instead, if its step would be refused or change nothing. */
export type Correction = Pick<PlannedRow, 'result' | 'reason'>

export class PlanParts {
  readonly counts: number[][] = []
  stepCount = 0
  /** Whether `fill` gave any, even if all were corrected away. */
  hadSteps = false
  /** Equal for equal plans. Set by `seal`. */
  digest = ''
  /** The highest command version that a step needs. Set by `fill`. */
  version = 1
  /** How many parts, from the first on, it takes to make, change and delete all networks. Set by `fill`. */
  partsWithNetworks = 0
  /** The number of rows with warnings, and the parts that have them. Set by `addWarnings`. */
  warnedCount = 0
  readonly warnedParts: number[] = []
  readonly #rows: string[] = []
  #pendingRows: ShownRow[] = []
  #rowCount = 0
  readonly #steps: { readonly [Phase in Step['phase']]: StepParts }
  /** Steps of tags, networks and moves, indexed by their `rank` (execution order). Serialized last, as later rows may still modify them. */
  readonly #ranked: { readonly row: number; readonly step: Step }[][] = []
  #stepParts: Uint8Array[] = []
  #stepBytes = 0
  readonly #repeats = new Repeats()
  /** The `ifRefused` of each step that has one, by the index of its row. */
  readonly #ifRefused = new Map<number, Clause>()

  /** @param clusterVersion every node must be able to read the parts */
  constructor(
    rowsExpected: number,
    readonly clusterVersion: number,
  ) {
    const parts = () =>
      new StepParts(Math.max(PART_STEPS, rowsExpected / PARTS_TARGET), clusterVersion)
    this.#steps = {
      tag: parts(),
      vrf: parts(),
      source: parts(),
      network: parts(),
      prune: parts(),
      address: parts(),
      number: parts(),
      scope: parts(),
      field: parts(),
    }
  }

  /**
   * Consumes a whole plan, yielding regularly so that other work can run. A null in `plan` is only a chance to yield.
   * @throws FileRefused
   */
  *fill(plan: Iterable<PlannedRow | null>): Generator<void> {
    for (const row of plan) {
      if (row !== null) this.#add(row)
      yield
    }
    if (this.#pendingRows.length > 0) this.#packPendingRows()
    for (const { row, step } of this.#ranked.flat()) {
      this.#steps[step.phase].add({ row, command: step.command })
      yield
    }
    const { tag, vrf, source, network, prune, address, number, scope, field } = this.#steps
    const early = [tag, vrf, number, source, network, prune].flatMap(parts => parts.finish())
    this.partsWithNetworks = early.length
    this.#stepParts = [...early, ...[address, scope, field].flatMap(parts => parts.finish())]
    this.#stepBytes = Object.values(this.#steps).reduce(
      (sum, { bytesInAll }) => sum + bytesInAll,
      0,
    )
    this.hadSteps = this.stepCount > 0
    if (this.count > IMPORT_PARTS_MAX) throw tooLarge('has too much text')
  }

  /** Steps without a row, to run after all others. Call it before `seal`. @throws FileRefused */
  *addLastSteps(steps: readonly ImportStep[]): Generator<void> {
    const last = new StepParts(PART_STEPS_MAX, this.clusterVersion)
    for (const step of steps) {
      last.add(step)
      this.version = Math.max(this.version, importStepVersion(step.command))
      yield
    }
    this.#stepParts.push(...last.finish())
    this.#stepBytes += last.bytesInAll
    this.stepCount += steps.length
    if (this.count > IMPORT_PARTS_MAX) throw tooLarge('has too much text')
  }

  /** No row has this index or a higher one. */
  get rowRoom(): number {
    return this.counts.length * PART_ROWS
  }

  /** The rows of the part that has this one. */
  rowsAround(index: number): ShownRow[] {
    return unpackRows(this.#rows[Math.floor(index / PART_ROWS)] as string)
  }

  /** What the row with this index says if the rehearsal refuses its step. */
  correctionOfRefused(index: number, why: Clause): Correction {
    const ifRefused = this.#ifRefused.get(index)
    return ifRefused === undefined
      ? { result: 'refused', reason: [why] }
      : { result: 'left-out', reason: [ifRefused, why] }
  }

  /**
   * Takes steps out of a part, and gives their rows other verdicts.
   * @param corrections by the index of the row @throws FileRefused
   */
  *correct(part: number, corrections: ReadonlyMap<number, Correction>): Generator<void> {
    const steps = this.stepsOf(part)
    const kept = steps.filter(({ row }) => !corrections.has(row))
    const text = `[${kept.map(step => stepText(step, this.clusterVersion)).join()}]`
    this.#stepBytes += Buffer.byteLength(text) - Buffer.byteLength(this.part(part).steps)
    this.#stepParts[part] = new Uint8Array(deflateRawSync(text, FAST_COMPRESSION))
    this.stepCount -= steps.length - kept.length
    yield* this.#correctRows(corrections)
  }

  #correctRows(corrections: ReadonlyMap<number, Correction>): Generator<void> {
    return this.#changeRows(corrections, (row, { result, reason }) => ({
      ...row,
      result,
      ...reasonOf(reason),
      changes: [],
    }))
  }

  /** @param changes by the index of the row */
  *#changeRows<Change>(
    changes: ReadonlyMap<number, Change>,
    changed: (row: ShownRow, change: Change) => ShownRow,
  ): Generator<void> {
    for (const at of partsOfRows(changes.keys())) {
      const rows = unpackRows(this.#rows[at] as string).map((row, index) => {
        const change = changes.get(at * PART_ROWS + index)
        return change === undefined ? row : changed(row, change)
      })
      this.#packRows(at, rows)
      yield
    }
  }

  /** Adds clauses to the reasons of rows, which keep their steps. @param warnings by the index of the row @throws FileRefused */
  *addWarnings(warnings: ReadonlyMap<number, Sentence>): Generator<void> {
    this.warnedCount = warnings.size
    this.warnedParts.push(...partsOfRows(warnings.keys()))
    yield* this.#changeRows(warnings, (row, added) => ({
      ...row,
      ...reasonOf([...row.clauses, ...added]),
    }))
  }

  /** Gives the repeats of each refused row its refusal. */
  *#correctRepeats(): Generator<void> {
    if (this.#repeats.isEmpty) return
    const corrections = new Map<number, Correction>()
    for (const [at, packed] of this.#rows.entries()) {
      if (this.counts[at]?.[results.indexOf('refused')] === 0) continue
      for (const row of unpackRows(packed))
        for (const index of row.result === 'refused' ? this.#repeats.of(row) : [])
          corrections.set(index, { result: 'refused', reason: row.clauses })
      yield
    }
    yield* this.#correctRows(corrections)
  }

  /** After the last correction. @throws FileRefused */
  *seal(): Generator<void> {
    yield* this.#correctRepeats()
    const hash = createHash('sha256')
    for (const part of [...this.#rows, ...this.#stepParts]) {
      hash.update(part)
      yield
    }
    this.digest = hash.digest('base64url')
  }

  /** Stores texts in the place of further rows, after `seal`. @returns the part of the first @throws FileRefused */
  append(texts: readonly string[]): number {
    const firstPart = this.#rows.length
    this.#rows.push(...texts)
    if (this.count > IMPORT_PARTS_MAX) throw tooLarge('has too much text')
    const hash = createHash('sha256').update(this.digest)
    for (const text of texts) hash.update(text)
    this.digest = hash.digest('base64url')
    return firstPart
  }

  get count(): number {
    return Math.max(1, this.#rows.length, this.#stepParts.length)
  }

  /** The size of all parts as they are stored. */
  get bytes(): number {
    return this.#rows.reduce((sum, rows) => sum + rows.length, this.#stepBytes)
  }

  get partsWithSteps(): number {
    return this.#stepParts.length
  }

  stepsOf(part: number): readonly ImportStep[] {
    return parseSteps(this.part(part).steps, this.clusterVersion)
  }

  part(at: number): { readonly rows: string; readonly steps: string } {
    const packed = this.#stepParts[at]
    const steps = packed === undefined ? '[]' : inflateRawSync(packed).toString()
    return { rows: this.#rows[at] ?? '', steps }
  }

  #add(planned: PlannedRow): void {
    const { row, sheet, type, value, result, changes, cells, step } = planned
    const { reason, clauses } = reasonOf(planned.reason)
    if (step !== null) this.#addStep(this.#rowCount, step)
    if (result === 'same') this.#repeats.noteIfRepeat(this.#rowCount, planned, planned.reason)
    this.#rowCount++
    const shown = { row, sheet, type, value, result, reason, clauses, changes, cells }
    if (this.#pendingRows.push(shown) === PART_ROWS) this.#packPendingRows()
  }

  #addStep(row: number, step: Step): void {
    for (const command of step.first ?? []) this.#addStep(row, { phase: 'source', command })
    this.stepCount++
    if (step.ifRefused !== undefined) this.#ifRefused.set(row, step.ifRefused)
    this.version = Math.max(this.version, importStepVersion(step.command))
    if (step.phase !== 'network' && step.phase !== 'tag' && step.rank === undefined) {
      this.#steps[step.phase].add({ row, command: step.command })
      return
    }
    const { rank = 0 } = step
    this.#ranked[rank] ??= []
    this.#ranked[rank].push({ row, step })
  }

  #packPendingRows(): void {
    this.#packRows(this.#rows.length, this.#pendingRows)
    this.#pendingRows = []
  }

  #packRows(at: number, rows: readonly ShownRow[]): void {
    this.counts[at] = results.map(result => rows.filter(row => row.result === result).length)
    let packed = packRows(rows)
    // If the part is too large, drop the original cells: the preview works without them.
    if (packed.length > PART_CHARACTERS_MAX)
      packed = packRows(rows.map(row => ({ ...row, cells: null })))
    // It also works in English alone.
    if (packed.length > PART_CHARACTERS_MAX)
      packed = packRows(rows.map(row => ({ ...row, cells: null, clauses: [] })))
    if (packed.length > PART_CHARACTERS_MAX) throw tooLarge('has too much text')
    this.#rows[at] = packed
  }
}

/** The parts that have the rows with these indexes. */
export function partsOfRows(indexes: Iterable<number>): Set<number> {
  return new Set(Array.from(indexes, index => Math.floor(index / PART_ROWS)))
}

/** The steps of one phase. */
class StepParts {
  readonly #parts: Uint8Array[] = []
  #pendingSteps: string[] = []
  #bytes = 0
  bytesInAll = 0

  constructor(
    readonly stepsMax: number,
    readonly clusterVersion: number,
  ) {}

  /** @throws FileRefused */
  add(step: ImportStep): void {
    const text = stepText(step, this.clusterVersion)
    const bytes = Buffer.byteLength(text) + ','.length
    // Each piece of a range repeats the range's text, so the steps can be much larger than the rows.
    this.bytesInAll += bytes
    if (this.bytesInAll > ROWS_CHARACTERS_MAX) throw tooLarge('has too much text')
    const isFull =
      this.#pendingSteps.length >= this.stepsMax || this.#bytes + bytes >= PART_CHARACTERS_MAX
    if (isFull) this.#finishPart()
    this.#pendingSteps.push(text)
    this.#bytes += bytes
  }

  finish(): readonly Uint8Array[] {
    if (this.#pendingSteps.length > 0) this.#finishPart()
    return this.#parts
  }

  #finishPart(): void {
    this.#parts.push(
      new Uint8Array(deflateRawSync(`[${this.#pendingSteps.join(',')}]`, FAST_COMPRESSION)),
    )
    this.#pendingSteps = []
    this.#bytes = 0
  }
}
