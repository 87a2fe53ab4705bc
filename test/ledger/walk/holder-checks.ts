// Checks holders against the rows, the slow way. Shares no code with the ledger's rules or with `ipam check`.
import { deepStrictEqual, ok } from 'node:assert'
import { isDeepStrictEqual } from 'node:util'
import {
  HOLDER_REQUEST_VERSION,
  type HolderEntry,
  holdersOf,
  isShared,
  type Network,
  networkRange,
  type Outcome,
  rangeContains,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { RequestJudge, requestedBy } from './holder-requests.js'
import { ALL } from './plan-checks.js'

type Held = Pick<HolderEntry, 'name' | 'kind' | 'id'> & { readonly place: string | null }

const EVERY = { afterId: 0, limit: ALL }

export function allHolders(reads: Reads): readonly HolderEntry[] {
  const everywhere = { prefix: '', name: null, networkId: null, poolId: null }
  return reads.holderPage(everywhere, { after: null, limit: ALL })
}

export class HolderJudge {
  #last: { readonly step: Step; readonly outcome: Outcome } | null = null
  /** The revision at which each holder was last requested, or else first seen. */
  #takenAt = new Map<string, number>()

  readonly #requests: RequestJudge

  constructor(private readonly reads: Reads) {
    this.#requests = new RequestJudge(reads)
  }

  /** Call after each step. @throws what is wrong */
  check(step: Step, outcome: Outcome): void {
    this.#checkRepeat(step, outcome)
    this.#last = { step, outcome }
    if (!outcome.ok) return
    const held = heldInRows(this.reads)
    const names = held.flatMap(({ name, kind, place }) =>
      place ? `${kind} ${name} in ${place}` : [],
    )
    const twice = names.find((name, index) => names.indexOf(name) < index)
    ok(twice === undefined, `a name is twice in one place\n  ${twice}`)
    const index = allHolders(this.reads)
    deepStrictEqual(
      index.map(one => `${keyOf(one)} ${one.kind === 'network' ? '' : placeOf(one)}`).sort(),
      held.map(one => `${keyOf(one)} ${one.kind === 'network' ? '' : one.place}`).sort(),
      'the index of holders differs from the rows',
    )
    this.#requests.check(step, outcome, index)
    if (step.version >= HOLDER_REQUEST_VERSION)
      for (const one of requestedBy(step.command, outcome.result))
        this.#takenAt.set(keyOf(one), step.revision)
    for (const entry of index) {
      const since = this.#takenAt.get(keyOf(entry)) ?? step.revision
      // A transaction may let go and take again.
      const isNew = step.command.type === 'transaction' && entry.revision === step.revision
      ok(entry.revision === since || isNew, 'a holder has another revision than its last request')
    }
    this.#checkCleanUp(step, new Set(index.map(keyOf)))
    this.#takenAt = new Map(index.map(entry => [keyOf(entry), entry.revision]))
  }

  #checkRepeat(step: Step, outcome: Outcome): void {
    const last = this.#last
    if (!last?.outcome.ok || !('holder' in step.command) || step.idempotency !== null) return
    if (step.command.type === 'allocation.release') return
    const asked = ({ revision, lastIds, ...rest }: Step) => rest
    if (!isDeepStrictEqual(asked(last.step), asked(step))) return
    deepStrictEqual(
      outcome.ok ? outcome.result : outcome.refusal,
      { ...last.outcome.result, repeated: true },
      `a repeated ${step.command.type} has another answer`,
    )
    ok(
      this.reads.changesBefore(null, 1)[0]?.revision !== step.revision,
      'a repeat changed something',
    )
  }

  #checkCleanUp({ command }: Step, left: ReadonlySet<string>): void {
    if (command.type !== 'holder.keep') return
    for (const [key, revision] of this.#takenAt) {
      const name = key.split(' ')[0] as string
      const isKept: boolean =
        !name.startsWith(command.prefix) ||
        command.keep.includes(name) ||
        revision > command.untilRevision
      ok(left.has(key) || !isKept, 'a clean-up let go of a holder that it had to keep')
    }
  }
}

function keyOf({ name, kind, id }: Omit<Held, 'place'>): string {
  return `${name} ${kind} ${id}`
}

function placeOf(entry: HolderEntry): string {
  return entry.kind === 'number' ? `pool ${entry.poolId}` : `network ${entry.networkId}`
}

function heldInRows(reads: Reads): Held[] {
  const networks = reads.vrfs().flatMap(({ id }) => [...reads.networksInTreeOrder(id)])
  const homes = [...networks, ...reads.vrfs().flatMap(({ id }) => reads.plan.outsideNetworks(id))]
  const claims = reads
    .allocationPage({ networkId: null, ended: false }, EVERY)
    .filter(one => one.status === 'allocated' && homes.some(({ id }) => id === one.networkId))
  for (const claim of claims) {
    ok(holdersOf(claim).length < 2 || isShared(claim), 'an address has two holders unshared')
    ok(claim.kind === 'address' || !isShared(claim), 'more than one address is shared')
  }
  const parentOf = (inner: Network, index: number) =>
    networks
      .slice(0, index)
      .filter(({ vrfId, family }) => vrfId === inner.vrfId && family === inner.family)
      .findLast(outer => rangeContains(networkRange(outer), networkRange(inner)))
  const each = (
    kind: Held['kind'],
    thing: Parameters<typeof holdersOf>[0] & { readonly id: number },
    place: string | null,
  ) => holdersOf(thing).map(name => ({ name, kind, id: thing.id, place }))
  return [
    ...claims.flatMap(claim => each('allocation', claim, `network ${claim.networkId}`)),
    ...networks.flatMap((network, index) => {
      const parent = parentOf(network, index)
      return each('network', network, parent ? `network ${parent.id}` : null)
    }),
    ...reads.rows.numberPools
      .all()
      .flatMap(({ id }) => reads.numberPage(id, EVERY))
      .flatMap(claim => each('number', claim, `pool ${claim.poolId}`)),
  ]
}
