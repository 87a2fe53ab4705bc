// Checks that a single address is the lowest that nothing uses, and that the previews of next free addresses agree.
import { equal } from 'node:assert/strict'
import {
  type AddressRange,
  type Allocation,
  type Command,
  type Ledger,
  type Network,
  type Outcome,
  type Range,
  type Result,
  UNUSED_CHOICE_VERSION,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { spansText } from './memory.js'
import { equipmentOf, networksFromRows, without } from './plan-checks.js'
import { clusterTimeAt, nodesIn, type Place, referencesIn, seenIn } from './uses.js'

/** A range, or the part of a network that lies outside its ranges. */
type Source = {
  readonly network: Network
  readonly range: Range | null
  /** The free addresses without those of the scope's equipment. */
  readonly choosable: readonly AddressRange[]
}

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
    const timeMs = clusterTimeAt(this.reads, step.timeMs)
    this.events = []
    const isBatch = command.type === 'bulk' || command.type === 'transaction'
    const steps = isBatch ? (command.steps as readonly Command[]) : [command]
    // The state between the steps of a batch is known only if all of them are allocations.
    const isKnown = steps.length === 1 || steps.every(({ type }) => type === 'allocation.create')
    const isJudged = version >= UNUSED_CHOICE_VERSION && isKnown && steps.some(choosesAddress)
    const before = isJudged ? this.#uses(timeMs) : []
    const sources = before.length > 0 ? this.#sources() : []
    return outcome => {
      if (!outcome.ok && command.type === 'transaction') this.checkAnswers([this.ledger])
      if (!outcome.ok && 'skipped' in outcome.refusal)
        this.events.push('only used addresses were left')
      if (!outcome.ok || outcome.originalRevision !== revision || sources.length === 0) return
      // A host that an earlier step created may have settings that refer to further addresses.
      if (steps.length > 1 && this.#uses(timeMs).length !== before.length) return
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
        this.#judge(claim, { ...source, choosable }, before)
      }
    }
  }

  /** @throws unless the next free addresses that the ledgers report, also to the DHCP server, agree with the rows */
  checkAnswers(ledgers: readonly Ledger[]): void {
    if ((this.reads.cluster()?.commandVersion ?? 1) < UNUSED_CHOICE_VERSION) return
    const uses = this.#uses(this.ledger.rows.lastTimeMs())
    for (const { network, range, choosable } of this.#sources()) {
      const unused = without(choosable, usedIn(network, uses))
      for (const ledger of ledgers) {
        if (range !== null)
          equal(
            spansText(ledger.plan.nextFreeInRange(range.id)),
            spansText(unused),
            `the next free addresses of range ${range.id}`,
          )
        else if (!network.isOutside)
          equal(
            ledger.statistics(network.id)?.firstAvailable,
            unused[0]?.first ?? null,
            `the first available address of network ${network.id}`,
          )
      }
    }
  }

  #judge(claim: Allocation, { network, range, choosable }: Source, uses: readonly Place[]): void {
    const [unused] = without(choosable, usedIn(network, uses))
    equal(claim.first, unused?.first, 'the lowest unused address was not chosen')
    if (claim.first !== choosable[0]?.first)
      this.events.push(`a referenced address was skipped in a ${range ? 'range' : 'network'}`)
  }

  #sources(): Source[] {
    return [...networksFromRows(this.ledger, this.reads)].flatMap(({ network, ranges, free }) => {
      const equipment = equipmentOf(this.ledger, network)
      return [null, ...ranges].map(range => {
        const own = range ? without([range], without([range], free)) : without(free, ranges)
        return { network, range, choosable: without(own, equipment) }
      })
    })
  }

  #uses(nowMs: number): Place[] {
    const { ledger, reads } = this
    return [...referencesIn(reads), ...seenIn(ledger, reads, nowMs), ...nodesIn(ledger)]
  }
}

function usedIn(network: Network, uses: readonly Place[]): Place[] {
  return uses.filter(({ vrfId, family }) => vrfId === network.vrfId && family === network.family)
}

function choosesAddress(command: Command): boolean {
  if (command.type === 'allocation.move') return command.ip === null
  if (command.type !== 'allocation.create') return command.type === 'hosts.create'
  return 'rangeId' in command.place || ('count' in command.place && command.place.count === 1)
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
