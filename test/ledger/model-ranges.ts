// Ranges, and opening a run. Part of the slow reference model that the ledger is compared with. The tests send only
// valid details, and make fewer ranges than a network may have.
import {
  type Address,
  type AddressRange,
  type Command,
  formatAddress,
  formatCidr,
  type Network,
  parseAddress,
  type Range,
  type Result,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { edited } from './model-edits.js'
import { endsText, rangeInTheWay, textOf } from './model-holders.js'
import { keptIn, meetRange } from './model-kept.js'
import { networkAround, rangeOfId, stored } from './model-placement.js'
import { refuse } from './model-refused.js'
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
    if (run.kind !== 'run') invalid('id', textOf(run), 'is no run of several addresses')
    const network = claims.findNetwork(run.networkId)
    this.checkPlace(network, run, null)
    claims.end(run, 'released', 0)
    const { id, first, last, hostname: name, description, tags, allocatedMs: createdMs } = run
    const keptMask = run.details?.keptMask
    const mask = keptMask === undefined ? {} : { keptMask }
    return this.put(network, { id, first, last, name, description, tags, createdMs, ...mask })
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
    if (expected === null || expected === range.revision) return range
    return refuse({ code: 'revision-mismatch', expected, actual: range.revision })
  }

  private checkPlace(network: Network, ends: AddressRange, own: Range | null): void {
    const { space } = this.claims
    const text = endsText({ ...ends, family: network.family })
    if (network.pool !== null)
      invalid('first', text, `lies in the pool ${network.pool.name}, and pools have no ranges`)
    const inner = space.children(network).findLast(child => touches(rangeOf(child), ends))
    if (inner !== undefined) {
      const obstacle = { networkId: inner.id, network: formatCidr(inner) }
      refuse({ code: 'network-in-the-way', cidr: text, ...obstacle })
    }
    const other = space.rangesIn(network, ends).find(range => range !== own)
    if (other !== undefined) refuse(rangeInTheWay(text, other))
  }
}

function endsIn(network: Network, firstText: string, lastText: string): AddressRange {
  const [first, last] = [parseAddress(firstText) as Address, parseAddress(lastText) as Address]
  if (first.family !== last.family) invalid('last', lastText, 'must be of one family with first')
  if (last.value < first.value) invalid('last', lastText, 'must not be below first')
  const isInside = ({ family, value }: Address) =>
    family === network.family && contains(rangeOf(network), single(value))
  const reason = `is not in ${formatCidr(network)}, and a range lies in one network`
  if (!isInside(first)) invalid('first', firstText, reason)
  if (!isInside(last)) invalid('last', lastText, reason)
  return { first: first.value, last: last.value }
}

function invalid(field: string, value: string, reason: string): never {
  return refuse({ code: 'invalid', field, value, reason })
}
