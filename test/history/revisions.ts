// A cheaper check than the linearizability search: the order of the revisions in the responses must be consistent with
// real time and explain every answer.
import { AddressModel } from './address-model.js'
import {
  addressOf,
  describeOperation,
  type History,
  type NetworkRange,
  type Operation,
  type Verdict,
} from './operation.js'

/** An operation with a known outcome and revision. `from` is when it was sent, and `to` when its answer arrived. */
type Revisioned = Operation & { readonly revision: number; readonly to: number }

/**
 * Never rejects a correct history. An operation with an unknown outcome is assumed to have happened whenever that
 * explains an answer, so the search in linearizable.ts may reject more.
 */
export function checkRevisions(history: History): Verdict {
  const revisioned = history.operations.filter(hasRevision).sort(byRevision)
  const faults = [...realTimeFaults(revisioned), ...duplicateRevisionFaults(revisioned)]
  for (const range of history.networks) {
    const inNetwork = ({ network }: Operation): boolean => network === range.network
    const unknown = history.operations.filter(
      operation => operation.outcome === 'unknown' && inNetwork(operation),
    )
    faults.push(...replayFaults(range, revisioned.filter(inNetwork), unknown))
  }
  return { faults, undecided: false }
}

function hasRevision(operation: Operation): operation is Revisioned {
  return operation.outcome !== 'unknown' && operation.revision !== undefined
}

function isWrite({ op }: Operation): boolean {
  return op === 'allocate' || op === 'release'
}

/** Sorts a write before reads of the same revision, because they saw it. */
function byRevision(a: Revisioned, b: Revisioned): number {
  return a.revision - b.revision || Number(isWrite(b)) - Number(isWrite(a))
}

/**
 * Once a response has arrived, a later request must not get an older revision, and a later write must get a newer one.
 * This holds across networks.
 */
function realTimeFaults(revisioned: readonly Revisioned[]): string[] {
  const faults: string[] = []
  const ended = [...revisioned].sort((a, b) => a.to - b.to)
  let newest: Revisioned | null = null
  let at = 0
  for (const operation of [...revisioned].sort((a, b) => a.from - b.from)) {
    for (let next = ended[at]; next !== undefined && next.to < operation.from; next = ended[++at]) {
      if (newest === null || next.revision > newest.revision) newest = next
    }
    if (newest === null) continue
    const older = operation.revision < newest.revision
    if (older || (isWrite(operation) && operation.revision === newest.revision)) {
      faults.push(
        `${describeOperation(operation)} came after ${describeOperation(newest)} had ended`,
      )
    }
  }
  return faults
}

function duplicateRevisionFaults(revisioned: readonly Revisioned[]): string[] {
  const writes = revisioned.filter(isWrite)
  return writes
    .filter((write, at) => writes[at + 1]?.revision === write.revision)
    .map(
      write => `two writes were decided at revision ${write.revision}: ${describeOperation(write)}`,
    )
}

/** Replays one network's operations in revision order. `model.apply` returns null if it disagrees with an answer. */
function replayFaults(
  range: NetworkRange,
  revisioned: readonly Revisioned[],
  unknown: readonly Operation[],
): string[] {
  const model = new AddressModel(range)
  const notYetAssumed = new Set(unknown)
  for (const operation of revisioned) {
    if (model.apply(operation) !== null) continue
    assumeUnknownOperations(model, { operation, last: addressOf(range.last) }, notYetAssumed)
    // One wrong answer makes the rest meaningless.
    if (model.apply(operation) === null) {
      return [
        `${range.network}: in the order of revisions this is wrong: ${describeOperation(operation)}`,
      ]
    }
  }
  return []
}

/** Applies the operations with unknown outcomes that would explain the answer. */
function assumeUnknownOperations(
  model: AddressModel,
  { operation, last }: { readonly operation: Revisioned; readonly last: bigint },
  notYetAssumed: Set<Operation>,
): void {
  const mayHaveHappened = [...notYetAssumed].filter(({ from }) => from <= operation.to)
  const allocations = mayHaveHappened.filter(({ op }) => op === 'allocate')
  const takeAll = (addresses: readonly bigint[]): void => {
    if (addresses.length > allocations.length) return
    for (const address of addresses) {
      model.take(address, null)
      notYetAssumed.delete(allocations.pop() as Operation)
    }
  }
  for (const release of mayHaveHappened) {
    if (release.op === 'release' && explains(model, operation, release)) {
      if (model.apply(release) !== null) notYetAssumed.delete(release)
    }
  }
  if (operation.op === 'allocate') {
    // A refused allocation means that the network was full.
    const end = operation.answer === undefined ? last + 1n : addressOf(operation.answer.ip)
    takeAll(model.freeBelow(end, allocations.length + 1))
  } else if (operation.op === 'list') {
    const listed = (operation.answer ?? []).map(({ ip }) => addressOf(ip))
    takeAll(listed.filter(address => !model.holds(address)))
  }
}

/** Whether the answer needs the released allocation to be gone. */
function explains(model: AddressModel, operation: Revisioned, release: Operation): boolean {
  if (release.op !== 'release') return false
  const address = model.addressOf(release.id)
  if (address === null) return false
  switch (operation.op) {
    case 'allocate':
      return operation.answer !== undefined && addressOf(operation.answer.ip) === address
    case 'list':
      return !(operation.answer ?? []).some(({ id }) => id === release.id)
    default:
      return operation.id === release.id
  }
}
