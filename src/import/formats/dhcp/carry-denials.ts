// Turns what keeps clients out of a subnet into rules that deny. A rule never denies more than the file does.
import {
  allOf,
  anyOf,
  type Condition,
  givenStatic,
  holdsFor,
  isSameCondition,
  macTest,
  named,
  not,
  ORDINARY,
  STATIC,
} from './conditions.js'
import type { Lose } from './losses.js'
import type { NormalForm } from './normal-form.js'
import { draftsOf, type RuleList } from './rule-list.js'
import { harms, isDenial, type Setting, type Settings } from './settings.js'
import type { FileHost } from './static-addresses.js'

export type Workshop = {
  readonly form: NormalForm
  readonly rules: RuleList
  readonly lose: Lose
  /** A part of the file was not read, and may let further clients in. */
  readonly isPartial: boolean
}
export type DeniedHost = { readonly host: FileHost; readonly denials: Settings }
export type Denials = {
  readonly denied: Condition
  /** For each key that rules stand for, the settings that are still lost. */
  readonly left: Settings
}

/** Whether a rule can keep out just these clients. */
export function canKeepOut(when: Condition, { form, isPartial }: Workshop): boolean {
  return form.matchesOf(when) !== null && !(isPartial && holdsFor(when, ORDINARY) !== false)
}

/** @param statics all of the subnet, as a rule denies them too */
export function carryDenials(
  settings: Settings,
  statics: readonly DeniedHost[],
  workshop: Workshop,
): Denials {
  const all = [settings, ...statics.map(({ denials }) => denials)]
  const [carried, left]: [Condition[], Settings] = [[], new Map()]
  for (const key of new Set(all.flatMap(one => [...one.keys()].filter(isDenial)))) {
    const chain = settings.get(key) ?? []
    workshop.form.effort.steps -= statics.length * (1 + chain.length)
    if (workshop.form.effort.steps < 0) break
    const kept = sayableOf(chain, workshop)
    const { spared, added, unsure } = exceptionsOf(key, deniedBy(chain), statics)
    const isEach = spared.length > 0 && spared.length + added.length === statics.length
    const parts = [
      allOf([deniedBy(kept), not(isEach ? STATIC : macTest(spared.map(macOf)))]),
      named(nameOf(added), macTest(added.map(macOf))),
    ]
    const drafts = parts.map(when => {
      const matches = workshop.form.matchesOf(when)
      return matches && draftsOf(when, matches, { deny: true })
    })
    if (drafts.includes(null) || !workshop.rules.add(drafts.flatMap(some => some ?? []))) continue
    for (const { host, denials } of unsure)
      for (const { source, lost } of denials.get(key) ?? [])
        if (lost) workshop.lose(source, harms.restriction, host)
    carried.push(...parts)
    left.set(
      key,
      chain.filter(one => !kept.includes(one)),
    )
  }
  return { denied: anyOf(carried), left }
}

const macOf = ({ host }: DeniedHost) => String(host.mac)

export function nameOf(hosts: readonly { readonly host: FileHost }[]): string {
  const name = hosts[0]?.host.name ?? hosts[0]?.host.mac ?? 'host'
  return hosts.length > 1 ? `${name} and ${hosts.length - 1} more` : name
}

/** A setting that is not lost lets its clients in again. */
function deniedBy(chain: readonly Setting[]): Condition {
  return chain.reduce<Condition>(
    (denied, { lost, when }) => (lost ? anyOf([denied, when]) : allOf([denied, not(when)])),
    false,
  )
}

/** If it is not known who is let in again, none of the weaker denials is kept. */
function sayableOf(chain: readonly Setting[], workshop: Workshop): Setting[] {
  const from = chain.findLastIndex(({ lost, when }) => !lost && !workshop.form.matchesOf(when))
  return chain.slice(from + 1).filter(({ lost, when }) => !lost || canKeepOut(when, workshop))
}

/** The static addresses for which the file says something else than for their subnet. */
function exceptionsOf(key: Setting['key'], denied: Condition, statics: readonly DeniedHost[]) {
  const [spared, added, unsure]: [DeniedHost[], DeniedHost[], DeniedHost[]] = [[], [], []]
  for (const one of statics) {
    const own = givenStatic(deniedBy(one.denials.get(key) ?? []), macOf(one))
    if (isSameCondition(own, givenStatic(denied, macOf(one)))) continue
    ;(own === true ? added : spared).push(one)
    if (typeof own !== 'boolean') unsure.push(one)
  }
  return { spared, added, unsure }
}
