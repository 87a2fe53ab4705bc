// What a dry run says of names, access, DHCP clients and what follows must be what the command then does. The judge
// compares the whole state before and after, and knows nothing of how the ledger works it out.
import { deepStrictEqual, ok } from 'node:assert'
import {
  type Allocation,
  type Command,
  dhcpOf,
  formatAddress,
  type Impact,
  isDhcpOn,
  isGrantCut,
  type Outcome,
  SHOWN_MAX,
} from '../../../src/ledger/index.js'
import { around, type Plan, planOf, shiftsOf } from './access-judge.js'
import type { Episode, Step } from './episode.js'
import { toJson } from './memory.js'
import { isWithin } from './scope-judge.js'

type Some<Item> = { readonly count: number; readonly first: readonly Item[] }
type State = Plan & {
  readonly names: readonly string[]
  /** Each starts with the zone's name. */
  readonly zones: readonly string[]
  /** By id, what each allows to whom. */
  readonly grants: ReadonlyMap<number, string>
}
type Trial = {
  readonly said: Impact
  readonly before: State
  readonly after: State
  /** The live allocations of devices whose time runs. */
  readonly devices: readonly Allocation[]
  readonly caller: string | undefined
  /** Signed in, and not narrowed: nothing is hidden. */
  readonly isAdmin: boolean
}

export class ImpactJudge {
  /** What the last step brought about. */
  events: string[] = []
  #last: { readonly revision: number; readonly before: State } | null = null

  constructor(private readonly episode: Pick<Episode, 'ledger' | 'reads' | 'names' | 'devices'>) {}

  /** Call before the step. @returns what to call after the other judges, which throws what is wrong */
  watch(step: Step, said: Impact | undefined): (outcome: Outcome) => void {
    this.events = []
    if (said === undefined) return outcome => outcome.ok && this.#checkUndo(step)
    const { principal, timeMs, revision, command } = step
    const { users, apiTokens } = this.episode.reads.rows
    const before = this.#look(step)
    const uses = this.episode.devices.uses.filter(({ lastMs }) => lastMs >= timeMs)
    const devices = before.claims.filter(
      ({ id, status }) => status === 'allocated' && uses.some(use => use.id === id),
    )
    const user = users.byKey(principal?.userId ?? 0)
    const isNarrowed = principal?.kind === 'api' && apiTokens.byKey(principal.apiTokenId)?.narrowing
    const asker = { caller: user?.username, isAdmin: user?.role === 'admin' && !isNarrowed }
    return outcome => {
      if (!outcome.ok) return
      ok(said.isComplete, 'a dry run of a small plan is incomplete')
      const trial = { said, before, after: this.#look(step), devices, ...asker }
      for (const check of [checkNames, checkAccess, checkScopes, checkClients]) check(trial)
      // The grant judge checks the grants that end or shrink with a network.
      const cuts = this.episode.ledger.rows.changesOf(revision).filter(isGrantCut)
      const uncut = (state: State): State => ({
        ...state,
        grants: new Map([...state.grants].filter(([id]) => !cuts.some(one => one.entityId === id))),
      })
      checkCarry({ ...trial, before: uncut(before), after: uncut(trial.after) }, command)
      this.events = eventsOf(trial)
      this.#last = { revision, before }
    }
  }

  /** An undo is known by the revision that it expects. */
  #checkUndo(step: Step): void {
    const { command, revision } = step
    if (command.type !== 'transaction' || this.#last?.revision !== revision - 1) return
    const isUndo =
      command.steps.some(one => 'ifRevision' in one && one.ifRevision === revision - 1) &&
      command.steps.some(({ type }) => type === 'network.resize' || type === 'network.move')
    if (!isUndo || step.idempotency !== null) return
    const termsOf = ({ zones, grants, networks }: State) => [
      [...zones, ...grants.values()].sort(),
      networks.map(dhcpOf),
    ]
    deepStrictEqual(termsOf(this.#look(step)), termsOf(this.#last.before), 'an undo left something')
    if (command.steps.some(({ type }) => type === 'dhcp.set'))
      this.events.push('a served growth undone')
    for (const kind of ['zone', 'grant'])
      if (command.steps.some(({ type }) => type.startsWith(kind)))
        this.events.push(`carried ${kind}s went back`)
  }

  #look({ timeMs }: Step): State {
    const { reads, names } = this.episode
    const { zones, grants } = reads.rows
    return {
      ...planOf(reads, timeMs + (reads.cluster()?.time?.addedMs ?? 0)),
      names: names.published.map(recordText),
      zones: zones.all().map(({ name, vrfId, networks }) => `${name} ${vrfId} ${networks}`),
      grants: new Map(
        grants.all().map(({ id, createdMs: _, revision: __, ...terms }) => [id, toJson(terms)]),
      ),
    }
  }
}

function recordText({ name, type, data }: Record<'name' | 'type' | 'data', string>): string {
  return `${name} ${type} ${data}`
}

function without<Item>(items: Iterable<Item>, others: Iterable<Item>): Item[] {
  const unwanted = new Set(others)
  return [...items].filter(item => !unwanted.has(item))
}

/** @param may all that may be counted, if that is more than what must be */
function checkSome<Item>(
  what: string,
  { isAdmin }: Trial,
  [{ count, first }, textOf]: readonly [Some<Item>, (item: Item) => string],
  must: readonly string[],
  may = must,
): void {
  const shown = first.map(textOf)
  const isRight =
    must.length <= count &&
    count <= may.length &&
    without(shown, may).length === 0 &&
    without(must, shown).length <= count - shown.length &&
    (!isAdmin || shown.length === Math.min(count, SHOWN_MAX))
  ok(isRight, `a dry run is wrong about ${what}\n  ${toJson({ count, shown, must, may })}`)
}

function checkNames(trial: Trial): void {
  const {
    said: { names },
    before,
    after,
  } = trial
  checkSome('new names', trial, [names.appear, recordText], without(after.names, before.names))
  checkSome('lost names', trial, [names.vanish, recordText], without(before.names, after.names))
}

function checkAccess(trial: Trial): void {
  const { said, before, after, isAdmin, caller } = trial
  const textOf = (one: { user: string; token: unknown; allocations: number }) =>
    `${one.user}${one.token ? "'s token" : ''}, ${one.allocations} allocations`
  for (const side of ['gain', 'lose'] as const) {
    const shifts = shiftsOf(before, after, side)
    const must = shifts.filter(({ matters }) => matters).map(textOf)
    checkSome(`who will ${side}`, trial, [said.access[side], textOf], must, shifts.map(textOf))
    for (const one of said.access[side].first) {
      ok(isAdmin || one.user === caller, "a dry run shows another's access")
      const levels = shifts.flatMap(shift => (textOf(shift) === textOf(one) ? shift.levels : []))
      ok(
        levels.includes(`${one.from} to ${one.to}`),
        `a dry run has wrong levels\n  ${toJson([one, levels])}`,
      )
    }
  }
}

function scopeOf(plan: Plan, claim: Allocation): Plan['networks'][number] | undefined {
  return around(plan, claim).findLast(({ dhcp }) => dhcp !== undefined)
}

/** A served device keeps its scope: the settings, the ranges, the router, and all its neighbours. */
function checkScopes({ before, after, devices }: Trial): void {
  for (const device of devices) {
    const old = scopeOf(before, device)
    if (old === undefined || !isDhcpOn(old)) continue
    const claim = after.claims.find(({ id }) => id === device.id)
    const now = claim && scopeOf(after, claim)
    const ip = formatAddress(4, device.first)
    ok(now && isWithin(old, now), `a device lost its scope\n  ${ip}`)
    deepStrictEqual(dhcpOf(now), dhcpOf(old), `a device has another scope\n  ${ip}`)
    const gateway = old.subnet?.gateway ?? null
    ok(gateway === null || now.subnet?.gateway === gateway, `a device lost its router\n  ${ip}`)
  }
}

/** The ledger keeps a promise longer than the device does, so it may count more. */
function checkClients(trial: Trial): void {
  const { said, before, after, devices } = trial
  const hasNewMask = (claim: Allocation) => {
    const [old, now] = [before, after].map(
      plan => scopeOf(plan, claim) ?? around(plan, claim).at(-1),
    )
    return old?.prefixLength !== now?.prefixLength
  }
  const ipsOf = (claims: readonly Allocation[]) =>
    claims.filter(hasNewMask).map(({ family, first }) => formatAddress(family, first))
  const must = devices.filter(one => scopeOf(before, one) && scopeOf(after, one))
  const may = before.claims.filter(({ details }) => details?.mac || details?.promises)
  checkSome('clients', trial, [said.clients, ({ ip }) => ip], ipsOf(must), ipsOf(may))
}

function checkCarry(trial: Trial, command: Command): void {
  const {
    said: { carry },
    before,
    after,
  } = trial
  const asked = ('carry' in command && command.carry) || []
  const nameOf = (zone: string) => zone.replace(/ .*/, '')
  const zones = without(after.zones, before.zones)
    .map(nameOf)
    .map(name => `${name} ${!before.zones.map(nameOf).includes(name)}`)
  const followsByDefault = carry.zones.follows && !('leavesZones' in command && command.leavesZones)
  if (asked.includes('zones') || followsByDefault)
    checkSome('zones', trial, [carry.zones, ({ name, isNew }) => `${name} ${isNew}`], zones)
  else deepStrictEqual(after.zones, before.zones, 'zones followed unasked')
  const grants = without(before.grants.keys(), after.grants.keys()).map(String)
  const isGrowingPool = before.networks.some(
    ({ id, pool, prefixLength }) =>
      pool !== null && after.networks.some(one => one.id === id && one.prefixLength < prefixLength),
  )
  if (asked.includes('grants') || isGrowingPool)
    checkSome('grants', trial, [carry.grants, ({ id }) => `${id}`], grants)
  else deepStrictEqual(after.grants, before.grants, 'grants followed unasked')
  const termsOf = (state: State) =>
    new Set([...state.grants.values()].map(text => toJson({ ...JSON.parse(text), scope: null })))
  deepStrictEqual(termsOf(after), termsOf(before), 'a grant changed more than its scope')
}

function eventsOf({ said, before, after }: Trial): string[] {
  const { names, access, clients, carry, handedOver } = said
  const served = ({ networks }: State) =>
    networks
      .filter(isDhcpOn)
      .map(one => one.prefixLength)
      .join()
  const happened = {
    'a dry run judged': true,
    'names appear': names.appear.count,
    'names vanish': names.vanish.count,
    'somebody gains': access.gain.count,
    'somebody loses': access.lose.count,
    'a token loses': access.lose.first.some(({ token }) => token !== null),
    'clients get a new mask': clients.count,
    'a served network grew': served(before) !== served(after),
    'zones follow': carry.zones.follows && carry.zones.count,
    'a reverse zone made': after.zones.length > before.zones.length,
    'grants follow': carry.grants.follows && carry.grants.count,
    'addresses handed over': handedOver.allocations,
  }
  return Object.entries(happened).flatMap(([event, is]) => (is ? event : []))
}
