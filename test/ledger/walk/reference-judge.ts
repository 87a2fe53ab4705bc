// Checks that a referenced address is chosen last. It finds the references in the rows, never in the ledger's index.
import { equal, ok } from 'node:assert/strict'
import {
  type Address,
  type AddressRange,
  type Allocation,
  BLOCK_REFERENCE_VERSION,
  type Command,
  dhcpOf,
  formatAddress,
  hostSettingsOf,
  type Ledger,
  type Network,
  type Outcome,
  parseAddress,
  type Range,
  REFERENCE_VERSION,
  type Result,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { spansText } from './memory.js'
import { ALL, equipmentOf, networksFromRows, without } from './plan-checks.js'

type Reference = Address & { readonly vrfId: number }

/** A range, or the part of a network that lies outside its ranges. */
type Source = {
  readonly network: Network
  readonly range: Range | null
  readonly free: readonly AddressRange[]
  /** The free addresses without those that automatic allocation always skips. */
  readonly choosable: readonly AddressRange[]
}

/** The settings that hold a router or server, as scopes, hosts and rules spell them. */
const SERVER_SETTING = /^(router|via|server|(dns|ntp)(Servers|_servers))$/

export class ReferenceJudge {
  /** What the last step showed, for the tally. */
  events: string[] = []

  constructor(
    private readonly ledger: Ledger,
    private readonly reads: Reads,
  ) {}

  /** Call before the step. @returns what to call after it, which throws if the choice was wrong */
  watch(step: Step): (outcome: Outcome) => void {
    const { command, version, revision } = step
    this.events = []
    if (version >= BLOCK_REFERENCE_VERSION && choosesBlock(command)) return this.#watchBlock(step)
    const isBatch = command.type === 'bulk' || command.type === 'transaction'
    const steps = isBatch ? (command.steps as readonly Command[]) : [command]
    // The state between the steps of a batch is known only if all of them are allocations.
    const isKnown = steps.length === 1 || steps.every(({ type }) => type === 'allocation.create')
    const isJudged = version >= REFERENCE_VERSION && isKnown && steps.some(choosesAddress)
    const before = isJudged ? this.#references() : []
    const sources = before.length > 0 ? this.#sources() : []
    return outcome => {
      if (!outcome.ok && command.type === 'transaction') this.checkAnswers([this.ledger])
      if (!outcome.ok || outcome.originalRevision !== revision || sources.length === 0) return
      // A host that an earlier step created may have settings that refer to further addresses.
      if (steps.length > 1 && this.#references().length !== before.length) return
      const given = allocationsOf(outcome.result)
      for (const [index, claim] of given.entries()) {
        const asked = steps[index] ?? command
        const source = sources.find(
          ({ network, range }) =>
            network.id === claim.networkId && (range?.id ?? null) === rangeIdOf(asked),
        )
        if (source === undefined || !choosesAddress(asked)) continue
        const earlier = given.slice(0, index).filter(one => one.networkId === claim.networkId)
        const choosable = without(source.choosable, earlier)
        // A holder that asks again gets the address that it already has.
        if (without([claim], choosable).length > 0) continue
        this.#judge(claim, { ...source, choosable }, before, outcome)
      }
    }
  }

  /** @throws unless the next free addresses that the ledgers report, also to the DHCP server, agree with the rows */
  checkAnswers(ledgers: readonly Ledger[]): void {
    if ((this.reads.cluster()?.commandVersion ?? 1) < REFERENCE_VERSION) return
    const references = this.#references()
    for (const { network, range, free, choosable } of this.#sources()) {
      const referenced = referencedIn(network, references)
      const next = without(choosable, referenced)[0] ?? choosable[0]
      for (const ledger of ledgers) {
        if (range !== null)
          equal(
            spansText(ledger.plan.unreferencedInRange(range.id)),
            spansText(without(free, referenced)),
            `the unreferenced addresses of range ${range.id}`,
          )
        else if (!network.isOutside)
          equal(
            ledger.statistics(network.id)?.firstAvailable,
            next?.first ?? null,
            `the first available address of network ${network.id}`,
          )
      }
    }
  }

  #watchBlock({ revision }: Step): (outcome: Outcome) => void {
    const references = this.#references()
    const networks = references.length > 0 ? [...networksFromRows(this.ledger, this.reads)] : []
    const sources = references.length > 0 ? this.#sources() : []
    return outcome => {
      if (!outcome.ok || outcome.originalRevision !== revision) return
      const [block] = allocationsOf(outcome.result)
      const before = networks.find(({ network }) => network.id === block?.networkId)
      // A holder that asks again gets the block that it already has.
      if (block === undefined || before === undefined || without([block], before.free).length > 0)
        return
      const { network, free } = before
      const referenced = referencedIn(network, references)
      const isReferenced = referenced.some(
        one => block.first <= one.first && one.last <= block.last,
      )
      const isSingle = block.first === block.last
      const code = isSingle ? 'referenced-address-chosen' : 'referenced-address-in-block'
      const isWarned = (outcome.warnings ?? []).some(one => one.code === code)
      equal(isWarned, isReferenced, 'a block must warn exactly if it has a referenced address')
      if (!isSingle || !isReferenced) return
      const source = sources.find(one => one.network.id === network.id && one.range === null)
      const choosable = network.pool === null ? (source?.choosable ?? []) : free
      equal(without(choosable, referenced).length, 0, 'an unreferenced block was not chosen')
    }
  }

  #judge(
    claim: Allocation,
    { network, range, choosable }: Source,
    references: readonly Reference[],
    { warnings = [] }: Outcome & { ok: true },
  ): void {
    const [unreferenced] = without(choosable, referencedIn(network, references))
    const ip = formatAddress(claim.family, claim.first)
    const isWarned = warnings.some(one => one.code === 'referenced-address-chosen' && one.ip === ip)
    if (unreferenced === undefined) {
      ok(isWarned, 'a referenced address was chosen without a warning')
      this.events.push('a referenced address was the last resort')
      return
    }
    equal(claim.first, unreferenced.first, 'the lowest unreferenced address was not chosen')
    ok(!isWarned, 'an unreferenced address was chosen with a warning')
    if (claim.first !== choosable[0]?.first)
      this.events.push(`a referenced address was skipped in a ${range ? 'range' : 'network'}`)
  }

  #sources(): Source[] {
    return [...networksFromRows(this.ledger, this.reads)].flatMap(({ network, ranges, free }) => {
      const equipment = equipmentOf(this.ledger, network)
      return [null, ...ranges].map(range => {
        const own = range ? without([range], without([range], free)) : without(free, ranges)
        return { network, range, free: own, choosable: without(own, equipment) }
      })
    })
  }

  #references(): Reference[] {
    const { reads } = this
    const found: Reference[] = []
    const add = (vrfId: number, ip: string): void => {
      const address = parseAddress(ip)
      if (address !== null) found.push({ vrfId, ...address })
    }
    for (const { type, data, zoneId } of reads.rows.dnsRecords.all())
      if (type === 'A' || type === 'AAAA') add(reads.zones().byId(zoneId)?.vrfId ?? 0, data)
    for (const { id } of reads.vrfs())
      for (const network of reads.networksInTreeOrder(id))
        for (const ip of serversNamedIn(dhcpOf(network))) add(id, ip)
    const page = { afterId: 0, limit: ALL }
    for (const host of reads.allocationPage({ networkId: null, ended: false }, page))
      for (const ip of serversNamedIn(hostSettingsOf(host))) add(host.vrfId, ip)
    return found
  }
}

function serversNamedIn(value: unknown, key = ''): string[] {
  if (typeof value === 'string') return SERVER_SETTING.test(key) ? [value] : []
  if (Array.isArray(value)) return value.flatMap(item => serversNamedIn(item, key))
  return Object.entries(value ?? {}).flatMap(([name, part]) => serversNamedIn(part, name))
}

function referencedIn(network: Network, references: readonly Reference[]): AddressRange[] {
  return references
    .filter(({ vrfId, family }) => vrfId === network.vrfId && family === network.family)
    .map(({ value }) => ({ first: value, last: value }))
}

function choosesAddress(command: Command): boolean {
  if (command.type === 'allocation.move') return command.ip === null
  if (command.type !== 'allocation.create') return command.type === 'hosts.create'
  return 'rangeId' in command.place || ('count' in command.place && command.place.count === 1)
}

function choosesBlock(command: Command): boolean {
  if (command.type === 'allocation.create') return 'prefixLength' in command.place
  return command.type === 'block.allocate'
}

function rangeIdOf(command: Command): number | null {
  if (command.type === 'allocation.move') return command.rangeId
  return 'place' in command && 'rangeId' in command.place ? command.place.rangeId : null
}

function allocationsOf(result: Result): readonly Allocation[] {
  if (result.type === 'transaction') return result.results.flatMap(allocationsOf)
  if (result.type === 'bulk') return result.allocations
  return result.type === 'allocation' || result.type === 'block' ? [result.allocation] : []
}
