import type { TextKey } from '../ui/i18n'
import type { Scope } from './scopes'

/** A scope that is switched off is not meant to be served. */
export const isUnserved = ({ enabled, served }: Scope): boolean => enabled && !served

/** What the node raises alerts for, the worst first. */
const kinds: readonly (readonly [text: TextKey, applies: (scope: Scope) => boolean])[] = [
  ['scopesNotServed', isUnserved],
  ['scopesFull', ({ enabled, fill }) => enabled && fill === 'full'],
  ['scopesNearlyFull', ({ enabled, fill }) => enabled && fill === 'nearly-full'],
  ['scopesUnsure', scope => scope.unsure_until !== null],
  ['scopesAllAnswer', ({ enabled, probing }) => enabled && probing === 'all-answer'],
]

export const isTroubled = (scope: Scope): boolean => kinds.some(([, applies]) => applies(scope))

/** Also counts the scopes in the same states that the node has left out of the list. */
export const countScopes = (scopes: readonly Scope[]): number =>
  scopes.reduce((sum, { omitted = 0 }) => sum + 1 + omitted, 0)

/** The parts of a headline. */
export function scopeTroubles(scopes: readonly Scope[]): { text: TextKey; n: number }[] {
  return kinds
    .map(([text, applies]) => ({ text, n: countScopes(scopes.filter(applies)) }))
    .filter(({ n }) => n > 0)
}

/** Scopes that nobody serves, for one reason. */
export type Outage = readonly [Scope, ...Scope[]]

/** The largest first. */
export function outagesOf(scopes: readonly Scope[]): Outage[] {
  const byCode = new Map<string | null, [Scope, ...Scope[]]>()
  for (const scope of scopes.filter(isUnserved)) {
    const others = byCode.get(scope.not_served_code)
    if (others) others.push(scope)
    else byCode.set(scope.not_served_code, [scope])
  }
  return [...byCode.values()].sort((a, b) => countScopes(b) - countScopes(a))
}
