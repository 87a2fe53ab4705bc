// Chooses the network for a command that offers several. Writes nothing.

import { isFailure, statusOf } from '../../../lib/index.js'
import { UNUSED_CHOICE_VERSION } from '../../declarations/command-versions.js'
import type { Family } from '../../space/address/family.js'
import { type NetworkNode, offeredSpace } from '../../space/networks/network-node.js'
import { refuseUngranted } from '../access/command-scopes.js'
import { knownPlaceOf } from '../access/touch.js'
import type { HolderRow } from '../claims/holder.js'
import { homesOf } from '../claims/holders.js'
import { checkMayAllocate } from '../claims/region-checks.js'
import { sourceMissing } from '../claims/source-marks.js'
import type { CommandContext } from '../command-context.js'
import type { Command } from '../commands.js'
import { type Refused, refuse } from '../decision.js'
import { type Purpose, READS_MAX, readsSpent, spendReads, trySpendReads } from '../read-budget.js'
import { type Offer, offerOf, TOO_MANY } from './candidate-networks.js'
import { onlyGroupsOthers } from './grouping.js'
import { NETWORKS_EXAMINED_MAX, type NetworkChoice, type Skipped } from './terms.js'
import { sumOfSkipped } from './uses.js'

export type Wish<Plain extends Command> = {
  readonly kind: 'allocation' | 'network'
  readonly holder: string | undefined
  /** For a refusal: `1` or `/28`. */
  readonly wanted: string
  /** A refusal if it has room that cannot be had now; see `obstacleOf`. */
  hasRoom(node: NetworkNode): boolean | Refused
  /** The command as it would be with that one network. */
  naming(node: NetworkNode): Plain
}

/** Most holders have one thing in each family, so few rows are read at first. */
const HOLDING_PAGES = [4, 32, NETWORKS_EXAMINED_MAX]
const SCAN_TOO_LONG = refuse({ code: 'too-many-networks', max: READS_MAX })

/** For `hasRoom`: false if the refusal says no more than that the network is too full or too small. */
export function obstacleOf(refused: Refused): Refused | false {
  const { refusal } = refused
  if (refusal.code === 'no-space') return refusal.skipped !== undefined && refused
  return !['larger-than-network', 'network-exists', 'invalid'].includes(refusal.code) && refused
}

/** @returns the command for the chosen network, checked against the caller's grants */
export function inFirstWithRoom<Plain extends Command>(
  context: CommandContext,
  choice: NetworkChoice,
  wish: Wish<Plain>,
): Plain | Refused {
  const rows = readsSpent(context, 'networks')
  if (rows > READS_MAX) return refuse({ code: 'too-many-rows', rows, rowsMax: READS_MAX })
  const level = wish.kind === 'network' ? 'manage' : 'allocate'
  const offer = offerOf(context, choice, { level, mayInherit: wish.kind === 'allocation' })
  if (isFailure(offer)) return offer
  const own = offer.examined()
  const isGranted = ({ network }: NetworkNode) =>
    context.rights?.allows(level, knownPlaceOf(network)) ?? true
  const holdings = holdingsOf(context, wish, () => offer.wider?.examined() ?? own ?? [])
  const home = homeOfHolder(context, offer, holdings.rows, isGranted)
  if (home !== null) return refuseUngranted(context, wish.naming(home)) ?? wish.naming(home)

  // An inner network may have its parent's first and last address, which do not count as free.
  const isNotFull = (node: NetworkNode) =>
    wish.kind === 'network' || offeredSpace(node).freeCount > 0n
  const offered: NetworkNode[] = []
  const isOpen = opennessFor(context, choice, wish)
  let obstacle: Refused | null = null
  let skipped: Skipped | null = null
  const commandFor = (node: NetworkNode): Plain | null => {
    const room = wish.hasRoom(node)
    if (room === false) return null
    if (room !== true && room.refusal.code === 'no-space') {
      skipped = sumOfSkipped(skipped, room.refusal.skipped ?? {})
      return null
    }
    const command = wish.naming(node)
    const refused = refuseUngranted(context, command) ?? (room === true ? null : room)
    obstacle ??= refused
    return refused === null ? command : null
  }
  for (const { round, family } of roundsOf(context, offer, choice, wish)) {
    // A host that usually gets IPv4 must not get IPv6 because IPv4 is full.
    if (family === 6 && round === offer && offered.some(isOpen)) break
    const wasTried = (node: NetworkNode) => round !== offer && offer.test.matches(node)
    const isOffered = (node: NetworkNode) =>
      (family === null || node.network.family === family) &&
      round.test.matches(node) &&
      !wasTried(node) &&
      isGranted(node)
    const examined = round.examined()
    if (examined !== null) {
      for (const node of examined.filter(isNotFull).sort(round.order)) {
        const command = isOffered(node) && isOpen(node) && commandFor(node)
        if (command) return command
      }
      offered.push(...examined.filter(isOffered))
      continue
    }
    // Unless all of the holder's addresses are known, a scan could give it a second one.
    if (round.scan === undefined || !holdings.isComplete) return obstacle ?? TOO_MANY
    let tried = 0
    for (const node of round.scan()) {
      if (family === 4 && node.network.family === 6) break
      spendReads(context, 'networks', 1)
      if (readsSpent(context, 'networks') > READS_MAX) return obstacle ?? SCAN_TOO_LONG
      if (!isOffered(node)) continue
      offered.push(node)
      if (!isNotFull(node) || !isOpen(node)) continue
      tried += 1
      if (tried > NETWORKS_EXAMINED_MAX) return obstacle ?? TOO_MANY
      const command = commandFor(node)
      if (command !== null) return command
    }
  }
  if (obstacle !== null) return obstacle
  const networks = offered.filter(isOpen).length
  return networks === 0
    ? refuse({ code: 'no-network-matches', passedOver: offered.length })
    : refuse({
        code: 'networks-full',
        networks,
        wanted: wish.wanted,
        ...(skipped !== null && { skipped }),
      })
}

export type Candidates = {
  /** In the order in which `inFirstWithRoom` tries them. They can be iterated once. */
  readonly nodes: Iterable<NetworkNode>
  /** Whether the request fits, and the caller's grants allow it. */
  isUsable(node: NetworkNode): boolean
}

const NO_CANDIDATES: Candidates = { nodes: [], isUsable: () => false }

/**
 * The networks that could supply one address of a dual-stack host. This search has its own budget, so that
 * `inFirstWithRoom` can still answer if no pair is found.
 */
export function pairCandidatesOf(
  context: CommandContext,
  choice: NetworkChoice,
  wish: Wish<Command>,
): Candidates {
  if (readsSpent(context, 'pairs') > READS_MAX) return NO_CANDIDATES
  const offer = offerOf(context, choice, { level: 'allocate', mayInherit: true }, 'pairs')
  if (isFailure(offer)) return NO_CANDIDATES
  const isGranted = ({ network }: NetworkNode): boolean =>
    context.rights?.allows('allocate', knownPlaceOf(network)) ?? true
  const examined = () => offer.wider?.examined() ?? offer.examined() ?? []
  const holdings = holdingsOf(context, wish, examined, 'pairs')
  const home = homeOfHolder(context, offer, holdings.rows, isGranted)
  if (home !== null) return { nodes: [home], isUsable: () => true }
  const isOpen = opennessFor(context, choice, wish)
  const isEligible = (node: NetworkNode): boolean =>
    offeredSpace(node).freeCount > 0n && isOpen(node) && isGranted(node)
  return {
    nodes: offeredInOrder(context, offer, isEligible, holdings.isComplete),
    isUsable: node =>
      wish.hasRoom(node) === true && refuseUngranted(context, wish.naming(node)) === null,
  }
}

/** @param mayScan false unless all of the holder's addresses are known, as a scan could give it a second one */
function* offeredInOrder(
  context: CommandContext,
  offer: Offer,
  isEligible: (node: NetworkNode) => boolean,
  mayScan: boolean,
): Generator<NetworkNode> {
  for (const round of offer.wider === undefined ? [offer] : [offer, offer.wider]) {
    const sorted = round.examined()?.toSorted(round.order)
    if (sorted === undefined && !mayScan) return
    for (const node of sorted ?? round.scan?.() ?? []) {
      if (!trySpendReads(context, 'pairs', 1)) return
      const wasTried = round !== offer && offer.test.matches(node)
      if (!wasTried && round.test.matches(node) && isEligible(node)) yield node
    }
  }
}

type Round = { readonly round: Offer; readonly family: Family | null }

/** Networks that only inherit the filter's label come after the others. For a host, all of IPv4 comes before IPv6. */
function roundsOf(
  context: CommandContext,
  offer: Offer,
  choice: NetworkChoice,
  wish: Wish<Command>,
): Round[] {
  const { wider } = offer
  const isByFamily = choice.filter?.family === null && isHostByFilter(context, choice, wish)
  const rounds: Round[] = []
  for (const family of isByFamily ? ([4, 6] as const) : [null]) {
    rounds.push({ round: offer, family })
    if (wider !== undefined) rounds.push({ round: wider, family })
  }
  return rounds
}

/** A list of networks, or a filter with a CIDR, names the network deliberately. */
function isHostByFilter(
  { version }: CommandContext,
  { filter }: NetworkChoice,
  { wanted }: Wish<Command>,
): boolean {
  return version >= UNUSED_CHOICE_VERSION && filter?.cidr === null && !wanted.startsWith('/')
}

/** @returns a test of whether a network may supply the request, however full it is */
function opennessFor(
  context: CommandContext,
  choice: NetworkChoice,
  wish: Wish<Command>,
): (node: NetworkNode) => boolean {
  const skipsGroups = isHostByFilter(context, choice, wish)
  return node => {
    const status = statusOf(node.network.tags)
    if (status === 'reserved' || status === 'deprecated' || checkMayAllocate(node) !== null)
      return false
    if (sourceMissing(context, node.network) !== null) return false
    if (status === 'container') return wish.kind === 'network'
    return !skipsGroups || !onlyGroupsOthers(node)
  }
}

/** The offered network in which the holder has something already, whatever its status is now. */
function homeOfHolder(
  context: CommandContext,
  offer: Offer,
  holdings: readonly HolderRow[],
  isGranted: (node: NetworkNode) => boolean,
): NetworkNode | null {
  // What it got from an inheriting network stays its own when another network has room again.
  const { test, order } = offer.wider ?? offer
  for (const nodes of homesOf(context, holdings)) {
    const [home] = nodes
      .filter(node => test.matchesInAnyStatus(node) && isGranted(node))
      .sort(order)
    if (home !== undefined) return home
  }
  return null
}

/** A name such as `gateway` may hold an address in every network. It is then looked up only in those that are examined. */
function holdingsOf(
  context: CommandContext,
  { holder: name, kind }: Wish<Command>,
  examined: () => readonly NetworkNode[],
  purpose: Purpose = 'networks',
): { readonly rows: readonly HolderRow[]; readonly isComplete: boolean } {
  if (name === undefined) return { rows: [], isComplete: true }
  const { holders } = context.rows
  if (kind === 'network') {
    const all = holders.named(name, kind, null)
    spendReads(context, purpose, all.length)
    return { rows: all, isComplete: true }
  }
  for (const limit of HOLDING_PAGES) {
    const page = holders.page({ name, kind, placeId: 0, id: 0 }, null, limit)
    const own = page.filter(row => row.name === name && row.kind === kind)
    spendReads(context, purpose, own.length)
    if (own.length < limit) return { rows: own, isComplete: true }
  }
  const rows = examined().flatMap(({ network }) => holders.named(name, kind, network.id))
  return { rows: [...rows, ...holders.displaced(name, kind)], isComplete: false }
}
