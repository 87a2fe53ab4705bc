// Chooses the next request of an episode. Each episode has a mix of its own, in which some commands are frequent and
// others missing, so that a rare meeting is not always prevented by the same frequent command (swarm testing).

import {
  type Change,
  type Command,
  isSweepDue,
  RESTORE_VERSION,
  type Request,
  refuseCommand,
  reshapeCommands,
  TTL_RIGHTS_VERSION,
  UNCORRECTED_TIME,
  type User,
} from '../../../src/ledger/index.js'
import { reservationLocator } from '../../../src/service/history/undo/reads.js'
import { vrfLocator } from '../../../src/service/history/undo/reservations.js'
import { undoReshaping } from '../../../src/service/history/undo/reshaping.js'
import { type NetChange, undoStepsOf } from '../../../src/service/history/undo/steps.js'
import { namer } from '../../../src/service/history/undo/zones.js'
import { ServiceRefused, type View } from '../../../src/service/index.js'
import { deviceStory, type Scene } from './device-stories.js'
import { hasPromises, served, statics } from './dhcp-generators.js'
import type { Draw } from './draw.js'
import { commandTypes, drawCommand } from './generators.js'
import { canCarry, reshapeStory } from './reshape-stories.js'
import { hasSources } from './sources/source-generators.js'
import { sourceStory } from './sources/source-story.js'
import { hasSpaceStories, spaceStory } from './space-stories.js'

export type Wish = Pick<Request, 'command' | 'origin' | 'principal' | 'idempotency'>
type Move = Command['type'] | 'undo'

/**
 * Commands that need each other are frequent together. `maker` makes what the others need. The groups about addresses,
 * where most rules meet, are in at least the share `rateMin` of the episodes.
 */
const groups: readonly (readonly [maker: Move, members: RegExp, rateMin: number])[] = [
  ['subnet.create', /^(subnet|transaction|site\.rename|network\.(update|delete)|vrf)/, 0.8],
  ['allocation.create', /^(allocation|bulk|undo|expire|prune|row)/, 0.8],
  ['reservation.add', /^reservation/, 0.8],
  ['range.create', /^(range|transaction)/, 0.6],
  ['holder.release', /^(holder|undo|allocation\.(update|restore))/, 0.5],
  ['zone.create', /^(zone|record|undo|allocation\.update)/, 0.35],
  ['dhcp.set', /^(dhcp|undo|range|clock|allocation\.(renew|release|restore))/, 0.35],
  ['sightings.record', /^(sightings|undo|reservation\.(cancel|drop|convert))/, 0.3],
  ['pool.create', /^(pool|block|sweep)/, 0.3],
  ['region.create', /^(region|host|comment|country|tags|job)/, 0.15],
  ['deletion.undo', /^(site\.delete|network\.delete|creation|merge)/, 0.3],
  ['import.create', /^(import|source)/, 0.2],
  ['number-pool.create', /^(number|transaction|undo)/, 0],
  ['number.allocate', /^(number|subnet\.update)/, 0.25],
  ['tag.create', /^(tag\.|custom-field|alert|settings)/, 0],
  ['clock.set', /^clock/, 0],
  ['rule.create', /^(rule|notification|personal|region\.create|hosts)/, 0],
  ['webhook.create', /^(webhook|deliveries|share|filter|preferences)/, 0],
  ['user.create', /^(user|login|api-token|access-token|signing-key|identity|member|invitation)/, 0],
  ['grant.create', /^(grant|team|provider|service-account|user\.(create|link))/, 0],
]
/** What devices do, and all that may take their addresses from them. */
const aroundDevices =
  /^(dhcp|allocation\.|undo|expire|holder|import\.(create|apply|undo)|network|range|subnet|transaction|bulk|pool|region\.(create|retire)|reservation\.(add|convert)|host\.)/
const UNDONE_CHANGES_MAX = 30
/** How often a request has an idempotency key, an API token, and so on. */
const RARE = 0.04

export class Mix {
  /** Each as often as its weight. */
  readonly #moves: readonly Move[]
  readonly #signedInRate: number
  /** Beyond this, few networks are made: among many, two commands rarely meet. */
  readonly #networksMax: number
  readonly #storyRate: number
  readonly #reshapeRate: number
  readonly #sourceRate: number
  readonly #spaceRate: number
  /** What comes before anything else is drawn. */
  readonly #opening: Scene[] = ['user.bootstrap', 'vrf.create', 'network.create']

  /**
   * @param types the commands to choose from
   * @param hasDevices whether the episode is mostly about DHCP devices
   */
  constructor(draw: Draw, types = commandTypes, hasDevices = false) {
    // The chance of any group. With 1, the episode has every command.
    const otherRate = hasDevices ? 0 : draw.oneOf(0, 0, 0.15, 0.3, 1)
    const chosen = groups.filter(([, , rateMin]) => draw.chance(Math.max(rateMin, otherRate)))
    const hasVlans = chosen.some(([maker]) => maker === 'number.allocate')
    const hasZones = chosen.some(([maker]) => maker === 'zone.create')
    const hasDhcp = hasDevices || chosen.some(([maker]) => maker === 'dhcp.set')
    const weightOf = (move: Move) => {
      if (hasDhcp && move === 'dhcp.promise') return hasDevices ? 50 : 15
      if (hasDevices && move === 'allocation.create') return 30
      if (hasDevices && move === 'dhcp.lease') return draw.oneOf(5, 30)
      if (hasDevices && /^(undo|allocation\.(release|update))/.test(move)) return 10
      if (hasDevices && move === 'clock.set') return draw.oneOf(0, 4, 12)
      if (hasDevices) return aroundDevices.test(move) ? draw.oneOf(0, 1, 3, 6) : 0
      if (move === 'network.create' || move === 'allocation.create') return draw.oneOf(10, 20)
      if (move in reshapeCommands) return draw.oneOf(2, 8, 16)
      if (move === 'sightings.record' && chosen.some(([maker]) => move === maker)) return 16
      if (chosen.some(([maker]) => move === maker)) return draw.oneOf(3, 8)
      if (hasDhcp && move === 'dhcp.lease') return draw.oneOf(30, 80)
      if (hasDhcp && /^(dhcp\.(end|give-up)|range\.create|undo|allocation\.re)/.test(move)) return 6
      if (move === 'range.open' && chosen.some(([maker]) => maker === 'range.create')) return 6
      if (otherRate === 1) return 3
      if (hasZones && /^(allocation\.(update|release)|record)/.test(move)) return 8
      if (hasVlans && /^(number|subnet)\.update/.test(move)) return 8
      if (chosen.some(([, members]) => members.test(move))) return draw.oneOf(0, 0, 3, 8)
      return Number(draw.chance(otherRate))
    }
    const known = types.filter(type => draw.hasModel() || !/^range|^reservation\.update/.test(type))
    const moves = [...known, 'undo' as const]
    this.#moves = moves.flatMap(move => Array<Move>(weightOf(move)).fill(move))
    if (hasVlans) this.#opening.push('number-pool.create', 'number-pool.create', 'number.allocate')
    if (hasZones) this.#opening.push('zone.create', 'zone.create')
    if (hasZones && types.includes('zone-key.create')) this.#opening.push('zone-key.create')
    if (hasDevices) this.#opening.push('network.create', 'range.create', 'dhcp.set')
    this.#storyRate = hasDevices ? draw.oneOf(0, 0.03, 0.08) : 0
    this.#reshapeRate = types === commandTypes ? draw.oneOf(0, 0, 0, 0.01, 0.2) : 0
    this.#sourceRate = types === commandTypes ? draw.oneOf(0, 0, 0, 0.02, 0.1) : 0
    this.#spaceRate = types === commandTypes ? draw.oneOf(0, 0, 0, 0.02, 0.1) : 0
    this.#signedInRate = otherRate === 0 ? 0 : 0.85
    this.#networksMax = draw.oneOf(3, 4, 6, 9)
  }

  /** @param hasTimePassed whether leases may have run out since the last request */
  next(draw: Draw, hasTimePassed: boolean): Wish {
    const mayTell = this.#storyRate > 0 && this.#opening.length === 0
    if (mayTell && draw.chance(this.#storyRate) && draw.reads.plan.scopes().length > 0)
      this.#opening.push(...deviceStory(draw))
    if (this.#opening.length === 0 && canCarry(draw) && draw.chance(this.#reshapeRate))
      this.#opening.push(...reshapeStory(draw), ...draw.list(0, 1, () => undoOfLastChange))
    if (this.#opening.length === 0 && hasSources(draw) && draw.chance(this.#sourceRate))
      this.#opening.push(...sourceStory(draw))
    if (this.#opening.length === 0 && hasSpaceStories(draw) && draw.chance(this.#spaceRate))
      this.#opening.push(...spaceStory(draw, undoOfLastChange))
    const command = draw.sensible(() => {
      const move = this.#opening.shift() ?? jobOf(draw, hasTimePassed) ?? this.#move(draw)
      if (typeof move === 'function') return move(draw)
      return move === 'undo' ? undoOfRecentChange(draw) : drawCommand(draw, move)
    })
    // Only an admin who is signed in can carry grants, or see who else is affected.
    const admin = draw.users().find(({ role }) => role === 'admin')
    const isAdmins = 'carry' in command && draw.chance(0.8)
    return { ...this.wishFor(draw, command), ...(isAdmins && callerOf(draw, command, admin)) }
  }

  /** Adds the caller, and now and then an idempotency key. */
  wishFor(draw: Draw, command: Command, signedInRate = this.#signedInRate): Wish {
    // Few keys, so that some requests get an earlier answer and others are refused for reusing a key.
    const key = { scopeHash: `key-${draw.integer(1, 4)}`, requestHash: command.type }
    const caller = callerOf(
      draw,
      command,
      draw.chance(signedInRate) ? draw.pick(draw.users()) : undefined,
    )
    return { command, ...caller, idempotency: draw.chance(RARE) ? key : null }
  }

  #move(draw: Draw): Move {
    const move = draw.oneOf(...this.#moves)
    if (move === 'dhcp.lease' && served(draw).length === 0 && draw.chance(0.7))
      return draw.oneOf('dhcp.set', 'range.create')
    if (move === 'dhcp.promise' && statics(draw).length === 0 && draw.chance(0.9))
      return draw.reads.plan.scopes().length > 0
        ? 'allocation.create'
        : draw.oneOf('dhcp.set', 'network.create')
    const addsNetworks = /^(network\.(create|split)|subnet\.create)/.test(move)
    const isCrowded = addsNetworks && draw.networks().length >= this.#networksMax
    return isCrowded && draw.chance(0.9) ? this.#move(draw) : move
  }
}

/** What the leader would propose now, though often something else comes first. */
function jobOf(draw: Draw, hasTimePassed: boolean): Move | null {
  if (hasTimePassed && draw.chance(0.8)) return 'expire'
  if (draw.chance(0.5)) return null
  if (isSweepDue(draw.reads, draw.nowMs)) return 'sightings.sweep'
  if (draw.reads.imports.running(1).length > 0) return 'import.advance'
  const { movingMs, waitingMs } = draw.reads.cluster()?.time ?? UNCORRECTED_TIME
  if (movingMs !== 0) return draw.oneOf('clock.move', waitingMs > 0 ? 'clock.settle' : 'clock.move')
  return waitingMs > 0 && draw.chance(0.3) ? draw.oneOf('clock.set', 'clock.settle') : null
}

function callerOf(
  draw: Draw,
  command: Command,
  user: User | undefined,
): Pick<Wish, 'origin' | 'principal'> {
  const origin = { actor: user?.username ?? 'anonymous', clientAddress: null, userAgent: null }
  if (user === undefined) return { origin, principal: null }
  const apiToken = draw.chance(RARE) ? draw.pick(draw.reads.rows.apiTokens.all()) : undefined
  const token = apiToken
    ? ({ kind: 'api', apiTokenId: apiToken.id } as const)
    : ({ kind: 'access', tokenId: draw.chance(RARE) ? 'eve' : 'token', epoch: user.epoch } as const)
  const permission = draw.chance(RARE) ? draw.oneOf('admin', 'open') : 'read'
  const principal = { ...token, userId: user.id, permission } as const
  // Most commands should reach their rule, also those that this user, or any user, may not issue.
  const isRefused = refuseCommand(draw.reads.identities(), principal, command) !== null
  return isRefused && draw.chance(0.8) ? callerOf(draw, command, undefined) : { origin, principal }
}

export function undoOfLastChange(draw: Draw): Command {
  return undoOfRecentChange(draw, 1)
}

/** The steps that the product plans for the undo of a revision, leaving out what cannot be undone. */
function undoOfRecentChange(draw: Draw, amongLast = UNDONE_CHANGES_MAX): Command {
  const recent = draw.reads.changesBefore(null, UNDONE_CHANGES_MAX)
  const revision = draw.pick(recent.slice(0, amongLast))?.revision
  const own: Change[] = recent.filter(one => one.revision === revision)
  // The product undoes a site's rename only with another rename, which `undo/product-plans.ts` draws. Steps for its single
  // objects would move a part of the site to the former name, and no request can send those as an undo.
  const isRename: boolean = own.some(({ action }) => action === 'site.renamed')
  const changes = new Map<string, NetChange>()
  // Newest first, so an entity's earlier change only moves `before` back.
  for (const change of isRename ? [] : own) {
    const key = `${change.entity} ${change.entityId}`
    changes.set(key, { ...change, id: change.entityId, ...changes.get(key), before: change.before })
  }
  const view = { reads: draw.reads } as View
  const lookups = {
    networkIdOf: reservationLocator(view),
    vrfOf: vrfLocator(view),
    nameOf: namer(view, [...changes.values()]),
  }
  const rules = {
    isFresh: draw.chance(0.5),
    hasNameRules: hasPromises(draw.reads),
    hasTtlRights: (draw.reads.cluster()?.commandVersion ?? 1) >= TTL_RIGHTS_VERSION,
  }
  const version = draw.reads.cluster()?.commandVersion ?? 1
  const context = { userId: null, nowMs: draw.nowMs, version, ...rules, ...lookups }
  const { steps: opposites, rest } = oppositesOf(draw, [...changes.values()])
  const steps = rest
    .map(change => undoStepsOf(change, context))
    .flatMap(planned => (typeof planned === 'string' || 'text' in planned ? [] : planned))
    .sort((a, b) => Number(b.frees) - Number(a.frees))
  if (steps.length + opposites.length === 0) draw.miss()
  const all = [...steps.map(({ command }) => command), ...opposites]
  const namesRevision = (draw.reads.cluster()?.commandVersion ?? 1) >= RESTORE_VERSION
  return { type: 'transaction', steps: all, ...(namesRevision && revision && { undoes: revision }) }
}

function oppositesOf(draw: Draw, changes: readonly NetChange[]): ReturnType<typeof undoReshaping> {
  try {
    return undoReshaping(draw.reads, changes)
  } catch (error) {
    if (error instanceof ServiceRefused) return { steps: [], rest: changes }
    throw error
  }
}
