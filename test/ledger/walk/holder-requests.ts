// A holder gets the same resource for the same request, whatever has happened to the networks since, and gets nothing
// that it requested in another network.
import { equal, ok } from 'node:assert'
import {
  type Command,
  HOLDER_REQUEST_VERSION,
  type HolderEntry,
  type Outcome,
  type Result,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'

type Held = Pick<HolderEntry, 'name' | 'kind' | 'id'>
type Answered = Held & {
  readonly request: string
  /** Whether the request gave the holder its resource. */
  readonly isFirst: boolean
}

export class RequestJudge {
  #answered: readonly Answered[] = []

  constructor(private readonly reads: Reads) {}

  /** Call after each accepted step. @param index all holders after the step @throws what is wrong */
  check(step: Step, outcome: Outcome & { ok: true }, index: readonly HolderEntry[]): void {
    if (step.version < HOLDER_REQUEST_VERSION || outcome.originalRevision !== step.revision) return
    const { command } = step
    const [held] = requestedBy(command, outcome.result)
    const request = requestOf(command, outcome.result)
    if (held !== undefined && request !== null) {
      const earlier = this.#answered.find(one => one.name === held.name && one.request === request)
      if (earlier === undefined) this.#checkNotAnothers(command, outcome.result, held)
      else equal(held.id, earlier.id, 'a holder got another resource for the same request')
      const isFirst = outcome.result.repeated !== true
      if (earlier === undefined) this.#answered = [...this.#answered, { ...held, request, isFirst }]
    }
    const has = (one: Held) => index.some(other => isSame(one, other))
    // A transaction may release a holder and restore it, which forgets its requests.
    const isRenewed = (one: Held) =>
      command.type === 'transaction' &&
      index.some(other => isSame(one, other) && other.revision === step.revision)
    this.#answered = this.#answered
      .map(one => (has(one) ? one : { ...one, id: heirOf(one, command, outcome.result) }))
      .filter(one => has(one) && !isRenewed(one))
  }

  /** An allocation that was requested in a network, and has not changed since, is not found through another network. */
  #checkNotAnothers(command: Command, result: Result, held: Held): void {
    if (command.type !== 'allocation.create' || result.type !== 'allocation') return
    const { allocation, repeated } = result
    const isTraced = this.#answered.some(one => one.isFirst && isSame(one, held))
    if (!repeated || !isTraced || allocation.networkId === command.networkId) return
    const hasTravelled =
      allocation.details?.movedFrom !== undefined ||
      this.reads
        .changesBefore(null, Number.MAX_SAFE_INTEGER)
        .some(({ action, entityId }) => action === 'allocation.moved' && entityId === held.id)
    ok(hasTravelled, 'a holder got the allocation that it requested in another network')
  }
}

/** The holders that an accepted command requested, with what they received. */
export function requestedBy(command: Command, result: Result): Held[] {
  if (command.type === 'transaction' && result.type === 'transaction')
    return result.results.flatMap((one, at) => requestedBy(command.steps[at] as Command, one))
  if (command.type === 'bulk' && result.type === 'bulk')
    return result.allocations.flatMap((allocation, at) =>
      requestedBy(command.steps[at] as Command, { type: 'allocation', allocation }),
    )
  if (!('holder' in command) || command.type === 'allocation.release') return []
  const { holder: name } = command
  if (typeof name !== 'string') return []
  if (result.type === 'allocation' || result.type === 'block')
    return [{ name, kind: 'allocation', id: result.allocation.id }]
  if (result.type === 'network') return [{ name, kind: 'network', id: result.network.id }]
  return result.type === 'number' ? [{ name, kind: 'number', id: result.number.id }] : []
}

/** null unless the request names its network, parent or pool. */
function requestOf(command: Command, result: Result): string | null {
  switch (command.type) {
    case 'allocation.create': {
      // A holder that has just received one address, however it asked, gets that for the next free one of its network.
      if (result.type === 'allocation' && !result.repeated && result.allocation.kind === 'address')
        return JSON.stringify([result.allocation.networkId, { count: 1 }])
      const { networkId, place } = command
      const isNamed = !('among' in command || 'rangeId' in place || 'address' in place)
      return isNamed ? JSON.stringify([networkId, place]) : null
    }
    case 'network.create':
      return 'among' in command ? null : JSON.stringify(command.place)
    case 'block.allocate':
      return `block ${command.pool} ${command.prefixLength}`
    case 'number.allocate':
      return `number ${command.pool}`
    default:
      return null
  }
}

/** A moved host and a merged network continue under another id. */
function heirOf({ kind, id }: Held, command: Command, result: Result): number {
  const isMoved = command.type === 'allocation.move' && kind === 'allocation' && command.id === id
  if (isMoved && result.type === 'allocation') return result.allocation.id
  return command.type === 'network.merge' && kind === 'network' ? command.id : id
}

function isSame(one: Held, other: Held): boolean {
  return one.name === other.name && one.kind === other.kind && one.id === other.id
}
