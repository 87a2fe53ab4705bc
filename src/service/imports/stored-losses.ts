// What the import of a DHCP server's file keeps for the take-over. It lies in the parts after the rows, which nodes of
// earlier releases store and never read.
import { clause, PART_ROWS, type ShownRow, unpackRows } from '../../import/index.js'
import type { Import, ImportExceptions } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { visitInSlices } from '../time-slicer.js'
import type { View } from '../view.js'
import { type DhcpPlan, PlannedLosses, type Served } from './planned-losses.js'
import { generalLoss, isServable, type ListedLoss, lossOfRow } from './row-losses.js'
import { appendList, itemsOfList, lengthOfList, type StoredList } from './stored-list.js'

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
  return {
    vrf: plan.vrf,
    needsGrants: access.rights?.permits('update') === false,
    served: await appendList(access, plan.parts, planned.served),
    losses: await appendList(access, plan.parts, planned.losses, plan.read.losses),
  }
}

export function plannedLossCount({ losses }: StoredDhcp): number {
  return lengthOfList(losses)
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
    return itemsOfList(this.view, this.stored.uid, this.dhcp.served, 0)
  }

  *losses(skipCount = 0): Generator<ListedLoss> {
    yield* itemsOfList<ListedLoss>(this.view, this.stored.uid, this.dhcp.losses, skipCount)
    yield* [...this.#ofApplying()].slice(Math.max(0, skipCount - plannedLossCount(this.dhcp)))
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
      const ofRows = refused.filter(([, type]) => type !== 'address.keep')
      for (const [index] of [...ofRows, ...forestalled]) {
        const part = Math.floor(index / PART_ROWS)
        rowsByPart[part] ??= unpackRows(imports.part(uid, part)?.rows ?? '')
        const row = rowsByPart[part][index % PART_ROWS]
        if (row && isServable(row)) yield lossOfRow(row, [clause('row-changed-after-preview')])
      }
    }
  }
}
