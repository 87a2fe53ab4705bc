// Splits the settings of one key into what the scope gets, what rules give, and what stays lost.
import type { Clause } from '../../clauses/clause.js'
import type { Fields } from '../../rows.js'
import { allOf, anyOf, type Condition, not } from './conditions.js'
import type { NormalForm } from './normal-form.js'
import { type Draft, draftsOf } from './rule-list.js'
import { isSameValue, type Setting } from './settings.js'

export type Given = { readonly fields?: Fields; readonly effect?: Clause | false }
export type Grant = Given & { readonly setting: Setting; readonly drafts: readonly Draft[] }
export type Split = {
  /** The strongest first. */
  readonly grants: readonly Grant[]
  /** In the order of the chain. */
  readonly lost: readonly Setting[]
}
export type Splitter = {
  readonly form: NormalForm
  /** What a rule needs to give it. */
  give(one: Setting): Given
  /** Those of its clients that do not get it from the scope. */
  missedBy(one: Setting): Condition
}

/** @param chain the weakest first */
export function split(chain: readonly Setting[], { form, give, missedBy }: Splitter): Split {
  const [grants, lost]: [Grant[], Setting[]] = [[], []]
  /** Who has a stronger setting, and who of them gets it from the scope, so that no later rule may match. */
  let [taken, spared]: [Condition, Condition] = [false, false]
  for (const run of runsOf(chain.toReversed(), missedBy, form)) {
    const [setting, holds] = [run[0] as Setting, anyOf(run.map(({ when }) => when))]
    const missed = missedBy(setting)
    const when = allOf([holds, missed, not(spared)])
    if (missed !== false && form.mayHold(allOf([when, not(taken)]))) {
      const [matches, given] = [form.matchesOf(when), give(setting)]
      if (matches && given.fields)
        grants.push({
          ...given,
          setting,
          drafts: draftsOf(holds, matches, { fields: given.fields }),
        })
      else lost.push(...run)
    }
    spared = anyOf([spared, allOf([holds, not(missed)])])
    taken = anyOf([taken, holds])
  }
  return { grants, lost: lost.reverse() }
}

/** Neighbours with one value share their rules. */
function runsOf(chain: readonly Setting[], missedBy: Splitter['missedBy'], form: NormalForm) {
  const runs: Setting[][] = []
  const isPlain = (one: Setting) => missedBy(one) === true && form.matchesOf(one.when) !== null
  for (const one of chain) {
    const [first] = runs.at(-1) ?? []
    if (first && isSameValue(first, one) && isPlain(first) && isPlain(one)) runs.at(-1)?.push(one)
    else runs.push([one])
  }
  return runs
}
