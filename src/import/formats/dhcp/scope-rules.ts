// Gives a scope the rules for what differs between its clients, and leaves the rest to be carried or listed.
import { RULES_MAX } from '../../../lib/index.js'
import { clause } from '../../clauses/clause.js'
import type { Fields } from '../../rows.js'
import { bootClients, isBootKey, lacksServer, misfitsOf } from './carry-boot.js'
import type { Workshop } from './carry-denials.js'
import type { Admission, Pool } from './carry-pools.js'
import { allOf, type Condition, givenStatic, isShownBy } from './conditions.js'
import type { Lose } from './losses.js'
import {
  isBar,
  isSameChain,
  isSameSetting,
  isSameValue,
  type Setting,
  type Settings,
  setting,
  winnerOf,
} from './settings.js'
import { type Given, type Grant, type Split, split } from './split-settings.js'

type Key = Setting['key']
type Plan = {
  readonly key: Key
  /** What the clients get by the scope and its rules together. */
  readonly whole: readonly Setting[]
  readonly grants: readonly Grant[]
  /** What is left for the scope. */
  readonly left: Setting[]
  readonly hasPools: boolean
}

/** Of one key. Equal ones share a rule, so there may be more than rules. */
const CHAIN_MAX = 32 * RULES_MAX

const isRuled = (key: Key) => typeof key === 'number' || key === 'lease' || isBootKey(key)
const unset = (key: Key, like: Setting): Setting => setting(key, null, like.source)

export class ScopeRules {
  /** For the scope itself. */
  readonly settings: Settings
  /** What rules give. */
  readonly granted = new Set<Setting>()
  readonly #plans = new Map<Key, Plan>()
  readonly #misfits: ReadonlyMap<Setting, Condition>

  /** @param give the fields with which a rule or a host gets that setting */
  constructor(
    readonly common: Settings,
    readonly workshop: Workshop,
    readonly give: (one: Setting) => Given,
  ) {
    this.settings = new Map(common)
    const shown = ({ when }: Setting) => isShownBy(when, bootClients)
    const boot = [...common].filter(([key]) => isBootKey(key))
    this.#misfits = misfitsOf(new Map(boot.map(([key, chain]) => [key, chain.filter(shown)])))
  }

  /** What needs the fewest rules comes first, in case there is no room for all. */
  carry(clients: Admission['clients']): void {
    const all = [this.common, ...[...clients.keys()].map(({ settings }) => settings)]
    const choices = [...new Set(all.flatMap(one => [...one.keys()]))]
      .filter(isRuled)
      .map(key => this.#plansFor(key, clients))
    const sizeOf = ([first]: readonly Plan[]) => first?.grants.length ?? 0
    for (const plans of choices.sort((one, other) => sizeOf(one) - sizeOf(other))) {
      const plan = plans.find(({ grants }) =>
        this.workshop.rules.add(grants.flatMap(g => g.drafts)),
      )
      if (plan !== undefined) this.#adopt(plan)
    }
  }

  /** @param isGiven whether to keep the keys in which rules give the pools what they had, or the others */
  ofPool(settings: Settings, isGiven: boolean): Settings {
    const fits = (key: Key) => (this.#plans.get(key)?.hasPools ?? false) === isGiven
    return new Map([...settings].filter(([key]) => !isBar(key) && fits(key)))
  }

  /**
   * Rules hold for static addresses too, and their own settings win.
   * @returns its settings without what the rules give it, and fields against what they should not
   */
  ofHost(own: Settings, mac: string, lose: Lose): { settings: Settings; fields: Fields } {
    const [settings, fields] = [new Map(own), {}]
    for (const [key, { whole, left }] of this.#plans) {
      const [wanted, got] = [resolved(own.get(key), mac), resolved(whole, mac)]
      const isSame = isSameChain(wanted, got)
      settings.set(key, isSame ? left : wanted)
      if (isSame || isSameChain(got, resolved(left, mac))) continue
      const [first = unset(key, whole[0] as Setting), ...others] = wanted
      const given = first.when === true && others.length === 0 && this.give(first).fields
      if (given) Object.assign(fields, given)
      else
        for (const one of got.filter(each => !wanted.some(mine => isSameSetting(mine, each))))
          lose(one.source, { effect: clause('row-loss-all'), parts: one.parts })
    }
    return { settings, fields }
  }

  #adopt(plan: Plan): void {
    const { key, left, grants } = plan
    this.#plans.set(key, plan)
    this.settings.set(key, left)
    for (const { setting: one, effect } of grants) {
      this.granted.add(one)
      const harm =
        key === 'file' && lacksServer(one, this.common) ? clause('row-loss-boot-server') : effect
      if (harm) this.workshop.lose(one.source, { effect: harm, parts: one.parts }, 'some')
    }
  }

  /** The best first. */
  #plansFor(key: Key, clients: Admission['clients']): Plan[] {
    const chain = this.common.get(key) ?? []
    const withPools = overlaid(key, chain, clients)
    const isPlain = chain.every(one => one.when === true && !this.#misfits.has(one))
    return [
      ...(withPools.length > chain.length ? this.#plansOf(key, withPools, true) : []),
      ...(isPlain ? [] : this.#plansOf(key, chain, withPools.length === chain.length)),
    ]
  }

  #plansOf(key: Key, whole: readonly Setting[], hasPools: boolean): Plan[] {
    if (whole.length > CHAIN_MAX) return []
    const [chain, first] = [this.common.get(key) ?? [], whole[0] as Setting]
    const full = first.when === true ? whole : [unset(key, first), ...whole]
    const splitBy = (missedBy: (one: Setting) => Condition) =>
      split(full, { form: this.workshop.form, give: this.give, missedBy })
    const isListed = ({ lost }: Split) => lost.every(one => chain.includes(one))
    if (isBootKey(key)) {
      const isShown = (one: Setting) =>
        one === full[0] || (chain.includes(one) && isShownBy(one.when, bootClients))
      const parted = splitBy(one => !isShown(one) || (this.#misfits.get(one) ?? false))
      const left = chain.filter(one => isShown(one) || parted.lost.includes(one))
      return isListed(parted) ? [{ key, whole, hasPools, grants: parted.grants, left }] : []
    }
    const usual = winnerOf(chain)
    const parted = splitBy(one => !isSameValue(one, usual))
    const { grants, lost } = parted
    const hasUnset = lost.some(one => one.value === null && !one.lost)
    if (isListed(parted) && !hasUnset)
      return [{ key, whole, hasPools, grants, left: leftOf(chain, usual, lost) }]
    // A rule cannot take an option away. So the scope has none, and rules give it to all who get it.
    const byRules = splitBy(one => !isSameValue(one, undefined))
    if (byRules.lost.length > 0) return []
    return [{ key, whole, hasPools, grants: byRules.grants, left: [] }]
  }
}

/** The usual setting keeps its condition if a weaker one is lost, as it will hold for those clients too. */
function leftOf(chain: readonly Setting[], usual: Setting | undefined, lost: readonly Setting[]) {
  if (usual === undefined) return [...lost]
  const hasWeaker = lost.some(one => chain.indexOf(one) < chain.indexOf(usual))
  if (hasWeaker) return chain.filter(one => one === usual || lost.includes(one))
  return [{ ...usual, when: true }, ...lost]
}

/** Adds what differs in each pool, for its clients. The settings that end both chains stay the strongest. */
function overlaid(key: Key, chain: readonly Setting[], clients: ReadonlyMap<Pool, Condition>) {
  const before = new Map<number, Setting[]>()
  for (const [{ settings }, who] of clients) {
    const own = settings.get(key) ?? []
    if (isSameChain(own, chain)) continue
    let shared = 0
    const isShared = (one?: Setting) => one && isSameSetting(one, chain.at(-1 - shared))
    while (isShared(own.at(-1 - shared))) shared++
    const head = own.slice(0, own.length - shared)
    if (head[0]?.when !== true && shared < chain.length)
      head.unshift(unset(key, chain[0] as Setting))
    const at = chain.length - shared
    const added = head.map(one => ({ ...one, when: allOf([who, one.when]) }))
    before.set(at, [...(before.get(at) ?? []), ...added])
  }
  return [...chain, []].flatMap((one, at) => [...(before.get(at) ?? []), one]).flat()
}

function resolved(chain: readonly Setting[] = [], mac: string): Setting[] {
  const all = chain
    .map(one => {
      const when = givenStatic(one.when, mac)
      return when === one.when ? one : { ...one, when }
    })
    .filter(({ when }) => when !== false)
  return all.slice(
    Math.max(
      0,
      all.findLastIndex(({ when }) => when === true),
    ),
  )
}
