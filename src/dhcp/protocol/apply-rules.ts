// Applies a scope's rules to a client, which determines its settings, its ranges, and whether it is denied.
import type { DhcpScope } from '../../ledger/index.js'
import { type DhcpRule, settingsOfRule, withHostSettings } from '../../lib/index.js'
import { type Test, type Traits, testOf } from './matching.js'

export type Ruling = {
  /** The rules that match the client, in the scope's order. */
  readonly matched: readonly DhcpRule[]
  /** The first matching rule that assigns ranges or denies the client. */
  readonly decider: DhcpRule | null
  /** The scope with the matching rules' settings applied, and only the ranges that the client may lease from. */
  readonly scope: DhcpScope
}

type Prepared = {
  readonly tests: readonly Test[]
  /** Whether a rule matches on the host name or option 82, which not every packet contains. */
  readonly needsSender: boolean
  /** A cache, keyed by a bit mask of the matching rules. Reusing a `scope` object also reuses its encoded options. */
  readonly rulings: Map<number, Ruling>
}

/** The cache is bounded, because clients can craft packets that match many combinations of rules. */
const RULINGS_MAX = 256
/** Every change creates a new scope object, so this cache needs no invalidation. */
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
 * Evaluates the rules for one client. If the client renews without option 82, it must keep its address, so a rule that
 * depends on option 82 is assumed to match if it assigns the range that contains that address. A rule that only changes
 * settings treats the client as having no option 82, as dhcpd does.
 * @param hasItsAddress whether the range with this id contains the client's current address
 */
export function rulingOf(
  scope: DhcpScope,
  traits: Traits,
  hasItsAddress: (rangeId: number) => boolean,
): Ruling {
  const [{ tests, rulings }, { rules = [] }] = [preparedFor(scope), scope]
  let bits = 0
  for (let at = 0; at < tests.length; at++) {
    const isMatch = (tests[at] as Test)(traits)
    if (isMatch ?? isTakenToMatch(rules[at] as DhcpRule, traits, hasItsAddress)) bits |= 1 << at
  }
  let ruling = rulings.get(bits)
  if (ruling === undefined) {
    if (rulings.size === RULINGS_MAX) rulings.clear()
    ruling = applyRules(
      scope,
      rules.filter((_, at) => bits & (1 << at)),
    )
    rulings.set(bits, ruling)
  }
  return ruling
}

/** Decides a rule whose result depends on an option 82 that is unknown. */
function isTakenToMatch(
  { match, ranges, deny }: DhcpRule,
  traits: Traits,
  hasItsAddress: (rangeId: number) => boolean,
): boolean {
  if (ranges.length > 0 && !traits.flag('static')) return ranges.some(hasItsAddress)
  const needsRelay = match.circuit_id !== undefined || match.remote_id !== undefined
  return !needsRelay && !deny
}

function applyRules(scope: DhcpScope, matched: readonly DhcpRule[]): Ruling {
  const decider = matched.find(({ deny, ranges }) => deny || ranges.length > 0) ?? null
  const named = new Set(scope.rules?.flatMap(({ ranges }) => ranges))
  const rangeIds = decider?.ranges ?? scope.rangeIds.filter(id => !named.has(id))
  const ruled = matched.map(settingsOfRule).reduceRight<DhcpScope>(withHostSettings, scope)
  return { matched, decider, scope: { ...ruled, rangeIds } }
}
