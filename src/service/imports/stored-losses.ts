// What the import of a DHCP server's file keeps for the take-over. It lies in the parts after the rows, which nodes of
// earlier releases store and never read.
import {
  clause,
  type ListPiece,
  PART_ROWS,
  packList,
  type ShownRow,
  unpackList,
  unpackRows,
} from '../../import/index.js'
import type { Import, ImportExceptions } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { visitInSlices } from '../time-slicer.js'
import type { View } from '../view.js'
import { type DhcpPlan, PlannedLosses, type Served } from './planned-losses.js'
import { generalLoss, isServable, type ListedLoss, lossOfRow } from './row-losses.js'

/** `counts` has the number of items in each part, from `firstPart` on. */
type StoredList = { readonly firstPart: number; readonly counts: readonly number[] }
export type StoredDhcp = {
  readonly vrf: string
  /** Whether its user could change only what a grant allowed. */
  readonly needsGrants: boolean
  readonly served: StoredList
  readonly losses: StoredList
}

/** @throws FileRefused */
export async function appendDhcp(access: Access, plan: DhcpPlan): Promise<StoredDhcp> {
  const planned = new PlannedLosses(access.view, plan)
  await visitInSlices(access, planned.find(), () => {})
  const append = async (pieces: ListPiece[], more: readonly unknown[]): Promise<StoredList> => {
    await visitInSlices(access, packList(more), piece => pieces.push(piece))
    const firstPart = plan.parts.append(pieces.map(({ text }) => text))
    return { firstPart, counts: pieces.map(({ count }) => count) }
  }
  return {
    vrf: plan.vrf,
    needsGrants: access.rights?.permits('update') === false,
    served: await append([], planned.served),
    losses: await append([...plan.read.losses], planned.losses),
  }
}

export function plannedLossCount({ losses }: StoredDhcp): number {
  return losses.counts.reduce((sum, count) => sum + count, 0)
}

/** Its lists end early if the import is deleted meanwhile. */
export class StoredLosses {
  constructor(
    private readonly view: View,
    readonly stored: Import,
    readonly dhcp: StoredDhcp,
  ) {}

  count(): number {
    return plannedLossCount(this.dhcp) + [...this.#ofApplying()].length
  }

  served(): Generator<Served> {
    return this.#items(this.dhcp.served, 0)
  }

  *losses(skipCount = 0): Generator<ListedLoss> {
    yield* this.#items<ListedLoss>(this.dhcp.losses, skipCount)
    yield* [...this.#ofApplying()].slice(Math.max(0, skipCount - plannedLossCount(this.dhcp)))
  }

  *#items<Item>({ firstPart, counts }: StoredList, skipCount: number): Generator<Item> {
    let toSkip = skipCount
    for (const [at, count] of counts.entries()) {
      if (toSkip < count) {
        const part = this.view.reads.imports.part(this.stored.uid, firstPart + at)
        if (part === null) return
        yield* unpackList<Item>(part.rows).slice(toSkip)
      }
      toSkip = Math.max(0, toSkip - count)
    }
  }

  *#ofApplying(): Generator<ListedLoss> {
    const { uid, state, taken, made } = this.stored
    if (state === 'stopped') yield generalLoss(clause('row-import-unfinished'), null)
    if (state !== 'applied' || taken === made) return
    const { imports } = this.view.reads
    const rowsByPart: ShownRow[][] = []
    for (const text of imports.partExceptions(uid)) {
      const { refused, same } = JSON.parse(text) as ImportExceptions
      // A subnet that somebody else has made meanwhile lacks the file's settings.
      const forestalled = same.filter(([, type]) => type === 'subnet.create')
      for (const [index] of [...refused, ...forestalled]) {
        const part = Math.floor(index / PART_ROWS)
        rowsByPart[part] ??= unpackRows(imports.part(uid, part)?.rows ?? '')
        const row = rowsByPart[part][index % PART_ROWS]
        if (row && isServable(row)) yield lossOfRow(row, [clause('row-changed-after-preview')])
      }
    }
  }
}
