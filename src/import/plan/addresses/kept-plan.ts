// The last steps of a plan, which keep the mentioned addresses. They follow the rehearsal of all others, as a row that the
// ledger refuses leaves its address free too.
import {
  formatAddress,
  type ImportCommand,
  type ImportStep,
  parseAddress,
  stepText,
} from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import { type Clause, clause, type Sentence } from '../../clauses/clause.js'
import { MENTIONED_RANGE_MAX, OTHER_ROWS_MAX } from '../../limits.js'
import { NameList } from '../../name-list.js'
import type { PlanParts } from '../plan-parts.js'
import type { PlanRequest, Rehearsing } from '../rehearsed-plan.js'
import type { ShownRow } from '../stored-rows.js'
import { type KeptAddress, yieldsToRanges } from './mentions.js'

const STEPS_PER_RUN = 100
const PER_NOTE = 10
const NAMED_MAX = 100

type RefusedRow = Pick<ShownRow, 'row' | 'sheet' | 'value' | 'cells'>
export type KeptPlan = { readonly kept: readonly KeptAddress[]; readonly notes: Sentence[] }

/** Adds the steps to `parts`. @param candidates may have an address twice */
export function* planKept(
  request: PlanRequest,
  parts: PlanParts,
  candidates: readonly KeptAddress[],
): Rehearsing<KeptPlan> {
  const own = candidates.filter(one => !one.isElsewhere)
  const all = own.concat(candidates.filter(one => one.isElsewhere)).slice(0, OTHER_ROWS_MAX)
  if (all.length === 0) return { kept: [], notes: [] }
  const stepOf = (one: KeptAddress, at: number): ImportStep => ({
    // Beyond the file's rows, so that no row gets its outcome.
    row: parts.rowRoom + at,
    command: {
      type: 'address.keep',
      vrf: one.vrf,
      ip: one.ip,
      reason: reasonOf(request, one),
      mentionedAs: yieldsToRanges(one) ? 'range' : 'address',
    },
  })
  if (!parts.hadSteps) yield { type: 'begin', parts }
  const steps = all.map(stepOf)
  const dropped = new Set<KeptAddress | undefined>()
  const refused: KeptAddress[] = []
  let why: Clause | null = null
  for (let from = 0; from < steps.length; from += STEPS_PER_RUN) {
    const texts = steps.slice(from, from + STEPS_PER_RUN).map(one => stepText(one, request.version))
    for (const surprise of (yield { type: 'run', steps: `[${texts.join()}]` }) ?? []) {
      const one = all[surprise.row - parts.rowRoom] as KeptAddress
      dropped.add(one)
      if (surprise.result !== 'refused') continue
      refused.push(one)
      why ??= request.word(surprise)
    }
  }
  const kept = all.filter(one => !dropped.has(one))
  for (const _ of parts.addLastSteps(kept.map(stepOf))) yield null
  const cutRanges = new NameList('row-ranges-mentioned', range => range)
  for (const { range, isRangeCut } of all) if (range && isRangeCut) cutRanges.add(range)
  return { kept, notes: [...(why === null ? [] : stayFree(refused, why)), ...cutRanges.notes] }
}

/** The addresses that a refused step would have taken. */
export function addressesOfRefused(command: ImportCommand, shown: () => RefusedRow): KeptAddress[] {
  if (command.type === 'source.replace') return addressesOfRefused(command.step, shown)
  if (command.type === 'source.move') return addressesOfRow(command.vrf, shown())
  const isPlacing =
    command.type === 'allocation.create' ||
    command.type === 'reservation.add' ||
    command.type === 'range.create'
  const isOutside = 'outside' in command && command.outside
  if (!isPlacing || !command.vrf || 'isHold' in command || isOutside) return []
  return addressesOfRow(command.vrf, shown())
}

/** The address or range in the row's value. */
export function addressesOfRow(
  vrf: string,
  { row, sheet, value, cells }: RefusedRow,
): KeptAddress[] {
  const [first = null, last = first] = value.split('-').map(text => parseAddress(text))
  if (first === null || last === null) return []
  const text = excerptOf(cells?.filter(Boolean).join(' | ') || value)
  const count = Number(last.value - first.value) + 1
  const length = Math.min(count, MENTIONED_RANGE_MAX)
  return Array.from({ length }, (_, at) => {
    const ip = formatAddress(first.family, first.value + BigInt(at))
    return {
      row,
      sheet,
      column: null,
      text,
      vrf,
      ip,
      ...(count > length && { isRangeCut: true }),
      ...(length > 1 && { range: value }),
    }
  })
}

/** Everybody who sees the network reads this, so it quotes no cell. */
function reasonOf({ fileName }: PlanRequest, { sheet, row, column }: KeptAddress): string {
  const place = [sheet && excerptOf(sheet), `line ${row}`, column && `column ${column}`]
  return `${fileName ?? 'An imported file'} mentions it: ${place.filter(Boolean).join(', ')}`
}

function stayFree(addresses: readonly KeptAddress[], why: Clause): Sentence[] {
  const named = addresses.slice(0, NAMED_MAX).map(({ ip }) => ip)
  if (addresses.length > NAMED_MAX) named.push(`${named.pop()} … (${addresses.length})`)
  const notes: Sentence[] = []
  while (named.length > 0)
    notes.push([clause('row-mentioned', { addresses: named.splice(0, PER_NOTE).join(', ') })])
  return [[clause('row-cannot-keep'), why], ...notes]
}
