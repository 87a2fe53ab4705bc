// A plan split into parts for storage in the ledger: compressed rows for the preview, and steps in execution order.
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { IMPORT_PARTS_MAX, type ImportStep, PART_CHARACTERS_MAX } from '../../ledger/index.js'
import { tooLarge } from '../refusal.js'
import { type PlannedRow, results, type Step } from './types.js'

export const PART_ROWS = 500
/** Kept small, as other writes wait while a part is applied. Raised if there would otherwise be too many parts. */
const PART_STEPS = 100
/** Leaves headroom for implicitly created networks and for parts that hit the size limit early. */
const PARTS_AIMED_AT = 0.8 * IMPORT_PARTS_MAX
const FAST = { level: 1 }

export type ShownRow = Omit<PlannedRow, 'step'>
/** Row counts per part, in the order of `results`. */
export type Counts = readonly (readonly number[])[]

export class PlanParts {
  readonly counts: number[][] = []
  stepCount = 0
  readonly #rows: string[] = []
  #openRows: ShownRow[] = []
  #rowCount = 0
  readonly #steps: { readonly [Phase in Step['phase']]: StepParts }
  /** Network steps by rank. Serialized last, as later rows may still modify them. */
  readonly #networks: { readonly row: number; readonly step: Step }[][] = []
  #stepParts: readonly Uint8Array[] = []

  constructor(rowsExpected: number) {
    const parts = () => new StepParts(Math.max(PART_STEPS, rowsExpected / PARTS_AIMED_AT))
    this.#steps = { vrf: parts(), network: parts(), address: parts(), number: parts() }
  }

  /** Consumes a whole plan, yielding regularly so that other work can run. @throws FileRefused */
  *fill(plan: Iterable<PlannedRow | null>): Generator<void> {
    for (const row of plan) {
      if (row !== null) this.#add(row)
      yield
    }
    if (this.#openRows.length > 0) this.#packRows()
    for (const { row, step } of this.#networks.flat()) {
      this.#steps.network.add({ row, command: step.command })
      yield
    }
    const { vrf, network, address, number } = this.#steps
    this.#stepParts = [vrf, network, address, number].flatMap(parts => parts.finish())
    if (this.count > IMPORT_PARTS_MAX) throw tooLarge('has too much text')
  }

  get count(): number {
    return Math.max(1, this.#rows.length, this.#stepParts.length)
  }

  part(at: number): { readonly rows: string; readonly steps: string } {
    const packed = this.#stepParts[at]
    const steps = packed === undefined ? '[]' : inflateRawSync(packed).toString()
    return { rows: this.#rows[at] ?? '', steps }
  }

  #add({ row, sheet, type, value, result, reason, changes, cells, step }: PlannedRow): void {
    if (step !== null) this.#addStep(this.#rowCount, step)
    this.#rowCount++
    const shown = { row, sheet, type, value, result, reason, changes, cells }
    if (this.#openRows.push(shown) === PART_ROWS) this.#packRows()
  }

  #addStep(row: number, step: Step): void {
    this.stepCount++
    if (step.phase !== 'network') {
      this.#steps[step.phase].add({ row, command: step.command })
      return
    }
    const { rank = 0 } = step
    this.#networks[rank] ??= []
    this.#networks[rank].push({ row, step })
  }

  #packRows(): void {
    const rows = this.#openRows
    this.#openRows = []
    this.counts.push(results.map(result => rows.filter(row => row.result === result).length))
    let packed = packRows(rows)
    // The preview can do without the file's own cells.
    if (packed.length > PART_CHARACTERS_MAX)
      packed = packRows(rows.map(row => ({ ...row, cells: null })))
    this.#rows.push(packed)
  }
}

/** The steps of one phase. */
class StepParts {
  readonly #parts: Uint8Array[] = []
  #open: string[] = []
  #bytes = 0

  constructor(readonly stepsMax: number) {}

  add(step: ImportStep): void {
    const text = JSON.stringify(step)
    const bytes = Buffer.byteLength(text) + ','.length
    const isFull = this.#open.length >= this.stepsMax || this.#bytes + bytes >= PART_CHARACTERS_MAX
    if (isFull) this.#close()
    this.#open.push(text)
    this.#bytes += bytes
  }

  finish(): readonly Uint8Array[] {
    if (this.#open.length > 0) this.#close()
    return this.#parts
  }

  #close(): void {
    this.#parts.push(new Uint8Array(deflateRawSync(`[${this.#open.join(',')}]`, FAST)))
    this.#open = []
    this.#bytes = 0
  }
}

function packRows(rows: readonly ShownRow[]): string {
  return deflateRawSync(JSON.stringify(rows), FAST).toString('base64')
}

export function unpackRows(packed: string): ShownRow[] {
  return JSON.parse(inflateRawSync(Buffer.from(packed, 'base64')).toString())
}
