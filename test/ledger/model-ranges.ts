// Ranges, and opening a run. Part of the slow reference model that the ledger is compared with. The tests send only
// valid details, and make fewer ranges than a network may have.
import {
  type Address,
  type AddressRange,
  type Command,
  formatAddress,
  type Network,
  parseAddress,
  type Range,
  type Result,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { edited } from './model-edits.js'
import { keptIn, meetRange } from './model-kept.js'
import { networkAround, rangeOfId, stored } from './model-placement.js'
import { checkRevision, refuse } from './model-refused.js'
import { contains, rangeOf, single, touches } from './model-space.js'

type Target = { readonly id: number; readonly ifRevision: number | null }

export class ModelRanges {
  constructor(private readonly claims: ModelClaims) {}

  create(command: Command<'range.create'>): Range {
    const { claims } = this
    const { networkId, first, last, details } = command
    const network =
      networkId === null ? networkAround(claims, command, first) : claims.findHome(networkId)
    const ends = endsIn(network, first, last)
    this.checkPlace(network, ends, null)
    meetRange(claims, network, keptIn(claims.space, network, ends), ends)
    const { name = null, description = null, tags = [] } = details
    const facts = { id: claims.nextAllocationId(), ...ends, name, description, tags }
    return this.put(stored(claims, network), { ...facts, createdMs: claims.now.timeMs })
  }

  update(command: Command<'range.update'>): Range {
    const old = this.find(command)
    const network = this.claims.findHome(old.networkId)
    const text = (value: bigint) => formatAddress(old.family, value)
    const { first = text(old.first), last = text(old.last), name = old.name } = command.set
    const ends = endsIn(network, first, last)
    this.checkPlace(network, ends, old)
    const gained = keptIn(this.claims.space, network, ends).filter(
      one => !contains(old, single(one.first)),
    )
    meetRange(this.claims, network, gained, ends)
    return this.claims.putRange(edited(this.claims.now, old, { ...old, ...ends, name }))
  }

  delete(command: Target): Result {
    const { space } = this.claims
    const old = this.find(command)
    space.ranges = space.ranges.filter(range => range !== old)
    return { type: 'none' }
  }

  open(command: Target): Range {
    const { claims } = this
    const opened = claims.space.ranges.find(({ id }) => id === command.id)
    if (opened !== undefined) return opened
    const run = claims.findLive(command)
    if (run.kind !== 'run') refuse('invalid')
    const network = claims.findNetwork(run.networkId)
    this.checkPlace(network, run, null)
    claims.end(run, 'released', 0)
    const { id, first, last, hostname: name, description, tags, allocatedMs: createdMs } = run
    return this.put(network, { id, first, last, name, description, tags, createdMs })
  }

  private put(
    { id: networkId, vrfId, family }: Network,
    facts: Pick<Range, 'id' | 'first' | 'last' | 'name' | 'description' | 'tags' | 'createdMs'>,
  ): Range {
    const { timeMs: updatedMs, revision } = this.claims.now
    const rest = { networkId, vrfId, family, customFields: {}, updatedMs, revision }
    return this.claims.putRange({ ...facts, ...rest })
  }

  private find({ id, ifRevision: expected }: Target): Range {
    const range = rangeOfId(this.claims, id)
    checkRevision(expected, range)
    return range
  }

  private checkPlace(network: Network, ends: AddressRange, own: Range | null): void {
    const { space } = this.claims
    // Pools have no ranges.
    if (network.pool !== null) refuse('invalid')
    if (space.children(network).some(child => touches(rangeOf(child), ends)))
      refuse('network-in-the-way')
    if (space.rangesIn(network, ends).some(range => range !== own)) refuse('range-in-the-way')
  }
}

function endsIn(network: Network, firstText: string, lastText: string): AddressRange {
  const [first, last] = [parseAddress(firstText) as Address, parseAddress(lastText) as Address]
  const isInside = ({ family, value }: Address) =>
    family === network.family && contains(rangeOf(network), single(value))
  if (!isInside(first) || !isInside(last) || last.value < first.value) refuse('invalid')
  return { first: first.value, last: last.value }
}
