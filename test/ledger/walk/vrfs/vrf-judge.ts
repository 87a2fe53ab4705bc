// No pool chooses a route distinguisher or target that a VRF uses. The judge follows the VRFs through the changes that a
// command records, and shares no code with the ledger's lookup.
import {
  type Change,
  type Command,
  type Image,
  VRF_NUMBERS_VERSION,
} from '../../../../src/ledger/index.js'
import type { Reads } from '../../../../src/store/index.js'
import { toJson } from '../memory.js'

type Fields = { readonly [name: string]: unknown }

const FIELDS_OF_KIND = { rd: ['rd'], rt: ['import_targets', 'export_targets'] } as const
/** More than any pool of the walk has. */
const NUMBERS_MAX = 100

export class VrfJudge {
  /** What the last step did. */
  events: string[] = []

  constructor(private readonly reads: Reads) {}

  /** Call before the step. @returns what to call after it, which throws if a pool chose a value in use */
  watch(command: Command, version: number): (changes: readonly Change[]) => void {
    this.events = []
    if (version < VRF_NUMBERS_VERSION) return () => {}
    const vrfs = new Map<number, Fields>(
      this.reads.vrfs().map(({ id, details }) => [id, details?.customFields ?? {}]),
    )
    return changes => {
      for (const { entity, entityId, before, after } of changes) {
        if (entity === 'vrf') vrfs.set(entityId, (after?.custom_fields ?? {}) as Fields)
        if (entity === 'number' && before === null && after !== null && isChosen(command, after))
          this.#judgeChoice(after, [...vrfs.values()])
      }
      if (changes.some(({ entity }) => /^(vrf|number)/.test(entity))) this.#checkCounts()
    }
  }

  #judgeChoice({ pool_id: poolId, value }: Image, vrfs: readonly Fields[]): void {
    const kind = this.reads.rows.numberPools.byKey(Number(poolId))?.kind
    if (kind !== 'rd' && kind !== 'rt') return
    const used = valuesOf(vrfs, kind)
    if (used.includes(String(value)))
      throw new Error(`a pool chose a value that a VRF uses\n  ${value}`)
    if (used.length > 0) this.events.push('a pool chose a value beside those of VRFs')
  }

  #checkCounts(): void {
    const { reads } = this
    const vrfs = reads.vrfs().map(({ details }) => details?.customFields ?? {})
    const pools = reads.plan.numberPools(['rd', 'rt'])
    for (const { id, kind, administrator, rangeStart, rangeEnd } of pools) {
      const rivals = pools.filter(one => one.kind === kind && one.administrator === administrator)
      const used = valuesOf(vrfs, kind as 'rd' | 'rt')
      const expected = Array.from({ length: rangeEnd - rangeStart + 1 }, (_, at) => rangeStart + at)
        .filter(number => !used.includes(`${administrator}:${number}`))
        .filter(number => rivals.every(one => reads.numberAt(one.id, number) === null))
      const free = reads.freeNumbers(id, NUMBERS_MAX)
      const available = reads.numberFigures(id)?.available
      if (free.join() !== expected.join() || available !== expected.length)
        throw new Error(`a pool's free values are wrong\n  ${available}: ${free}, not ${expected}`)
    }
  }
}

/** An import's steps name their values. */
function isChosen(command: Command, { value }: Image): boolean {
  return !command.type.startsWith('import.') && !toJson(command).includes(`"value":"${value}"`)
}

/** The walk's values differ from a pool's spelling only in leading zeros. */
function valuesOf(vrfs: readonly Fields[], kind: 'rd' | 'rt'): string[] {
  return vrfs
    .flatMap(fields => FIELDS_OF_KIND[kind].flatMap(name => String(fields[name] ?? '').split(' ')))
    .filter(text => text !== '')
    .map(text => text.replace(/\b0+(?=\d)/g, ''))
}
