// Reads a revision for its undo. A revision can have thousands of changes, so it is read in time slices, and only after
// its first and last changes have shown that the caller may be able to undo it.
import {
  type Change,
  isAtLeast,
  isGrantCut,
  parseCidr,
  placeOfNetwork,
  type Refusal,
  type Rights,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import type { Access } from '../../access.js'
import { Refused, ServiceRefused } from '../../refusals.js'
import { visitInSlices } from '../../time-slicer.js'
import { changesOnlyNat } from './nat.js'
import { iterateChangesOf, lastChangeOf } from './reads.js'

/** A smaller revision is read whole, so that its refusal can name the exact reason. */
const LARGE_CHANGES_MIN = 32

export type ChangesToUndo = {
  readonly revision: number
  readonly changes: readonly Change[]
  /** What the caller sees of each change, or null. A change that is wholly visible maps to itself. */
  readonly seen: ReadonlyMap<Change, Change | null>
  /** Retention deletes the oldest changes first, and may stop in the middle of a revision. */
  readonly isComplete: boolean
}

/** @throws Refused, GatewayError, ServiceRefused if the caller sees none of the changes */
export async function readChangesToUndo(access: Access, revision: number): Promise<ChangesToUndo> {
  const { store } = access.service.internal
  const last = lastChangeOf(store, revision)
  if (last === null) throw new ServiceRefused({ code: 'change-not-found', revision })
  if (last.n + 1 >= LARGE_CHANGES_MIN) await requireMayUndo(access, last)
  const [read] = await readRevisionsToUndo(access, [revision])
  if (read !== undefined && [...read.seen.values()].some(change => change !== null)) return read
  throw new ServiceRefused({ code: 'change-not-found', revision })
}

/** Reads the revisions whatever the caller sees of them, and without a limit on their size. */
export async function readRevisionsToUndo(
  access: Access,
  revisions: readonly number[],
): Promise<ChangesToUndo[]> {
  const { store } = access.service.internal
  const read: ChangesToUndo[] = []
  function* readChanges(): Generator<Change> {
    for (const revision of revisions) {
      const count = (lastChangeOf(store, revision)?.n ?? 0) + 1
      const seen = new Map<Change, Change | null>()
      for (const change of iterateChangesOf(store, revision, count)) {
        seen.set(change, seenOf(access, change))
        yield change
      }
      read.push({ revision, changes: [...seen.keys()], seen, isComplete: seen.size === count })
    }
  }
  await visitInSlices(access, readChanges(), () => {})
  return read
}

function seenOf({ rights, service }: Access, change: Change): Change | null {
  const visible = rights?.visible ?? null
  return visible === null ? change : service.internal.store.reads.changeInScope(visible, change)
}

async function requireMayUndo(access: Access, last: Change): Promise<void> {
  const { caller, rights, service } = access
  if (rights === null || rights.permits('update')) return
  const { revision, origin } = last
  const [first = last] = iterateChangesOf(service.internal.store, revision)
  // No team member sees the event of a rename, and NAT links and grants are restored without being seen.
  const hasHiddenChange = [first, last].some(
    one =>
      one.action !== 'site.renamed' &&
      !changesOnlyNat(one) &&
      !isGrantCut(one) &&
      seenOf(access, one) === null,
  )
  if (hasHiddenChange && origin.userId !== caller?.user.id)
    throw new ServiceRefused({ code: 'change-not-found', revision })
  const refusal = missingGrantOf(rights, hasHiddenChange ? null : last)
  if (refusal === null) return
  // A caller whose role is the obstacle gets the same refusal as for a small revision.
  if (!rights.isConfined) await access.require('update')
  throw new Refused(refusal)
}

/** @param last null if the refusal must not describe it. The deletion of networks ends with the outermost one. */
function missingGrantOf(rights: Rights, last: Change | null): Refusal | null {
  if (last?.action === 'network.deleted') {
    const what = String(last.before?.cidr)
    const cidr = parseCidr(what)
    const vrfId = Number(last.before?.vrf_id)
    const isManaged = isFailure(cidr) || rights.allows('manage', placeOfNetwork({ ...cidr, vrfId }))
    if (!isManaged) return { code: 'not-granted', level: 'manage', what }
  }
  const mayWrite = isAtLeast(rights.levelMax, 'allocate')
  return mayWrite ? null : { code: 'not-granted', level: 'allocate', what: 'any scope' }
}
