// A cheaper check than the linearizability search: the order of the revisions in the responses must be consistent with
// real time and explain every answer.
import { AddressModel } from './address-model.js'
import {
  addressOf,
  describe,
  type History,
  type NetworkRange,
  type Operation,
  type Verdict,
} from './operation.js'

type Placed = Operation & { readonly revision: number; readonly to: number }

/**
 * Never rejects a correct history. It assumes an unknown operation happened whenever that explains an answer, so the
 * search in linearizable.ts may reject more.
 */
export function checkRevisions(history: History): Verdict {
  const placed = history.operations.filter(isPlaced).sort(byRevision)
  const faults = [...realTimeFaults(placed), ...doubleFaults(placed)]
  for (const range of history.networks) {
    const inNetwork = ({ network }: Operation): boolean => network === range.network
    const unknown = history.operations.filter(
      operation => operation.outcome === 'unknown' && inNetwork(operation),
    )
    faults.push(...replayFaults(range, placed.filter(inNetwork), unknown))
  }
  return { faults, undecided: false }
}

function isPlaced(operation: Operation): operation is Placed {
  return operation.outcome !== 'unknown' && operation.revision !== undefined
}

function isWrite({ op }: Operation): boolean {
  return op === 'allocate' || op === 'release'
}

/** Sorts a write before reads of the same revision, because they saw it. */
function byRevision(a: Placed, b: Placed): number {
  return a.revision - b.revision || Number(isWrite(b)) - Number(isWrite(a))
}

/** A request sent after a response must not get an older revision, and a write must get a newer one, in any network. */
function realTimeFaults(placed: readonly Placed[]): string[] {
  const faults: string[] = []
  const ended = [...placed].sort((a, b) => a.to - b.to)
  let newest: Placed | null = null
  let at = 0
  for (const operation of [...placed].sort((a, b) => a.from - b.from)) {
    for (let next = ended[at]; next !== undefined && next.to < operation.from; next = ended[++at]) {
      if (newest === null || next.revision > newest.revision) newest = next
    }
    if (newest === null) continue
    const older = operation.revision < newest.revision
    if (older || (isWrite(operation) && operation.revision === newest.revision)) {
      faults.push(`${describe(operation)} came after ${describe(newest)} had ended`)
    }
  }
  return faults
}

function doubleFaults(placed: readonly Placed[]): string[] {
  const writes = placed.filter(isWrite)
  return writes
    .filter((write, at) => writes[at + 1]?.revision === write.revision)
    .map(write => `two writes were decided at revision ${write.revision}: ${describe(write)}`)
}

function replayFaults(
  range: NetworkRange,
  placed: readonly Placed[],
  unknown: readonly Operation[],
): string[] {
  const model = new AddressModel(range)
  const unused = new Set(unknown)
  for (const operation of placed) {
    if (model.apply(operation) !== null) continue
    assumeUnknownOperations(model, { operation, last: addressOf(range.last) }, unused)
    // One wrong answer makes the rest meaningless.
    if (model.apply(operation) === null) {
      return [`${range.network}: in the order of revisions this is wrong: ${describe(operation)}`]
    }
  }
  return []
}

/** Applies the operations with unknown outcomes that would explain the answer. */
function assumeUnknownOperations(
  model: AddressModel,
  { operation, last }: { readonly operation: Placed; readonly last: bigint },
  unused: Set<Operation>,
): void {
  const mayHaveHappened = [...unused].filter(({ from }) => from <= operation.to)
  const allocations = mayHaveHappened.filter(({ op }) => op === 'allocate')
  const takeAll = (addresses: readonly bigint[]): void => {
    if (addresses.length > allocations.length) return
    for (const address of addresses) {
      model.take(address, null)
      unused.delete(allocations.pop() as Operation)
    }
  }
  for (const release of mayHaveHappened) {
    if (release.op === 'release' && explains(model, operation, release)) {
      if (model.apply(release) !== null) unused.delete(release)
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
function explains(model: AddressModel, operation: Placed, release: Operation): boolean {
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
