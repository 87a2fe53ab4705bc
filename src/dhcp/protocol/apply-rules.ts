// What the rules of a scope make of a client: its settings, its ranges, and whether it is answered.
import type { DhcpScope } from '../../ledger/index.js'
import { type DhcpRule, settingsOfRule, withHostSettings } from '../../lib/index.js'
import { type Test, type Traits, testOf } from './matching.js'

export type Ruling = {
  /** In their order. */
  readonly matched: readonly DhcpRule[]
  /** The first of them that names ranges or denies. */
  readonly decider: DhcpRule | null
  /** With the settings of those rules, and only the ranges that the client may lease from. */
  readonly scope: DhcpScope
}

type Prepared = {
  readonly tests: readonly Test[]
  /** Whether a rule asks for what not each packet has. */
  readonly needsSender: boolean
  /** By a bit for each rule that matched. The encoded options are kept with each `scope`. */
  readonly rulings: Map<number, Ruling>
}

/** Clients can choose which rules they match. */
const RULINGS_MAX = 256
/** A scope is a new object after each change. */
const prepared = new WeakMap<DhcpScope, Prepared>()

function preparedFor(scope: DhcpScope): Prepared {
  let known = prepared.get(scope)
  if (known === undefined) {
    const matches = (scope.rules ?? []).map(({ match }) => match)
    const needsSender = matches
      .flatMap(Object.keys)
      .some(key => /hostname|circuit|remote/.test(key))
    known = { tests: matches.map(testOf), needsSender, rulings: new Map() }
    prepared.set(scope, known)
  }
  return known
}

export function needsSender(scope: DhcpScope): boolean {
  return scope.rules !== undefined && preparedFor(scope).needsSender
}

/**
 * A client that renews without option 82 keeps its address: of the rules that ask for that, those are taken to match
 * that name the range of its address. For settings alone, it counts as a client without option 82, as in dhcpd.
 * @param hasItsAddress whether it lies in that range
 */
export function rulingOf(
  scope: DhcpScope,
  traits: Traits,
  hasItsAddress: (rangeId: number) => boolean,
): Ruling {
  const [{ tests, rulings }, { rules = [] }] = [preparedFor(scope), scope]
  let bits = 0
  for (let at = 0; at < tests.length; at++) {
    const holds = (tests[at] as Test)(traits)
    if (holds ?? isTakenToMatch(rules[at] as DhcpRule, traits, hasItsAddress)) bits |= 1 << at
  }
  let ruling = rulings.get(bits)
  if (ruling === undefined) {
    if (rulings.size === RULINGS_MAX) rulings.clear()
    ruling = applied(
      scope,
      rules.filter((_, at) => bits & (1 << at)),
    )
    rulings.set(bits, ruling)
  }
  return ruling
}

/** For a rule whose match hangs on an option 82 that is not known. */
function isTakenToMatch(
  { match, ranges, deny }: DhcpRule,
  traits: Traits,
  hasItsAddress: (rangeId: number) => boolean,
): boolean {
  if (ranges.length > 0 && !traits.flag('static')) return ranges.some(hasItsAddress)
  const needsRelay = match.circuit_id !== undefined || match.remote_id !== undefined
  return !needsRelay && !deny
}

function applied(scope: DhcpScope, matched: readonly DhcpRule[]): Ruling {
  const decider = matched.find(({ deny, ranges }) => deny || ranges.length > 0) ?? null
  const named = new Set(scope.rules?.flatMap(({ ranges }) => ranges))
  const rangeIds = decider?.ranges ?? scope.rangeIds.filter(id => !named.has(id))
  const ruled = matched.map(settingsOfRule).reduceRight<DhcpScope>(withHostSettings, scope)
  return { matched, decider, scope: { ...ruled, rangeIds } }
}
