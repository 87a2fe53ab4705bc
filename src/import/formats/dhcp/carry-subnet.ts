// Gives one subnet its gateway, settings and rules, from what the old server tells each of its clients.

import { FIELDS_MAX } from '../../cells/field-limits.js'
import { clause } from '../../clauses/clause.js'
import type { Fields } from '../../rows.js'
import { type Carried, carry, givenByRule, type Place } from './carry.js'
import { carryDenials, type DeniedHost } from './carry-denials.js'
import { carryPools, type Pin, type Pool } from './carry-pools.js'
import { allOf, not, STATIC } from './conditions.js'
import { loseDifferences } from './differences.js'
import type { Lose } from './losses.js'
import type { NormalForm } from './normal-form.js'
import { RuleList } from './rule-list.js'
import { ScopeRules } from './scope-rules.js'
import { harms, isBar, type Setting, type Settings } from './settings.js'
import type { FileHost } from './static-addresses.js'

export type Clients = {
  /** What they have in common. */
  readonly settings: Settings
  readonly pools: readonly Pool[]
  readonly pins: readonly Pin[]
  readonly statics: readonly DeniedHost[]
  readonly form: NormalForm
  /** An included file was not read. */
  readonly isPartial: boolean
}
export type CarriedSubnet = Carried & {
  /** Those of the scope itself. */
  readonly settings: Settings
  readonly granted: ReadonlySet<Setting>
  readonly ruleFields: Fields
  /** The hosts whose address has become a range of their own. */
  readonly pinned: ReadonlySet<FileHost>
  ofHost(own: Settings, mac: string | null, lose: Lose): { settings: Settings; fields: Fields }
}

/** For the wire, and for the options that are sent unasked. */
const SPARE_FIELDS = 2

export function carrySubnet(clients: Clients, place: Place): CarriedSubnet {
  const { settings: common, pools, pins, statics, form } = clients
  const { lose } = place
  const plain = carry(common, { ...place, lose: () => {} })
  const room = FIELDS_MAX - SPARE_FIELDS - Object.keys(plain.customFields).length
  const isPartial =
    clients.isPartial ||
    [...common.values()].some(([one]) => one?.lost?.effect === harms.include.effect)
  const workshop = { form, rules: new RuleList(room, form.effort), lose, isPartial }

  // Restrictions come first, in case there is no room for all rules.
  const { denied, left } = carryDenials(common, statics, workshop)
  const admission = carryPools(pools, { pins, denied }, workshop)
  const rules = new ScopeRules(common, workshop, one => givenByRule(one, plain, place))
  const isDynamic = statics.length === 0 || not(STATIC)
  rules.carry(new Map([...admission.clients].map(([pool, who]) => [pool, allOf([who, isDynamic])])))

  const settings = new Map([...rules.settings, ...left])
  const { granted } = rules
  const carried = carry(settings, { ...place, granted })
  const pinned = pins.filter(pin => admission.clients.has(pin))
  for (const pool of [...pools, ...pinned]) {
    const who = 'host' in pool ? (pool as Pin).host : 'some'
    const without = (all: Settings): Settings =>
      admission.clients.has(pool)
        ? rules.ofPool(all, false)
        : new Map([...all].filter(([key]) => !isBar(key)))
    const [own, scope] = [without(pool.settings), without(common)]
    // A host is denied by the rules of its subnet.
    for (const key of who === 'some' ? [] : left.keys())
      for (const one of [own, scope]) one.delete(key)
    loseDifferences(own, scope, who, lose)
  }
  for (const [first, second] of admission.overflows) {
    const [given, wanted] = [
      rules.ofPool(first.settings, true),
      rules.ofPool(second.settings, true),
    ]
    loseDifferences(given, wanted, 'some', lose, clause('row-loss-all'))
  }
  return {
    ...{ ...carried, settings, granted, ruleFields: workshop.rules.fields },
    pinned: new Set(pinned.map(({ host }) => host)),
    ofHost(own, mac, loseOfHost) {
      const all = new Map([...own, ...left].filter(([key]) => !isBar(key)))
      return rules.ofHost(all, mac ?? '', loseOfHost)
    },
  }
}
