import type { TextKey } from '../look/i18n'
import type { Scope } from './scopes'

/** What the node raises alerts for, the worst first. */
const kinds: readonly (readonly [text: TextKey, applies: (scope: Scope) => boolean])[] = [
  ['scopesNotServed', ({ served }) => !served],
  ['scopesFull', ({ fill }) => fill === 'full'],
  ['scopesNearlyFull', ({ fill }) => fill === 'nearly-full'],
  ['scopesUnsure', scope => scope.unsure_until !== null],
  ['scopesAllAnswer', ({ probing }) => probing === 'all-answer'],
]

export const isTroubled = (scope: Scope): boolean => kinds.some(([, applies]) => applies(scope))

/** The parts of a headline. */
export function scopeTroubles(scopes: readonly Scope[]): { text: TextKey; n: number }[] {
  return kinds
    .map(([text, applies]) => ({ text, n: scopes.filter(applies).length }))
    .filter(({ n }) => n > 0)
}

/** Scopes that nobody serves, for one reason. */
export type Outage = readonly [Scope, ...Scope[]]

/** The largest first. */
export function outagesOf(scopes: readonly Scope[]): Outage[] {
  const byCode = new Map<string | null, [Scope, ...Scope[]]>()
  for (const scope of scopes.filter(({ served }) => !served)) {
    const others = byCode.get(scope.not_served_code)
    if (others) others.push(scope)
    else byCode.set(scope.not_served_code, [scope])
  }
  return [...byCode.values()].sort((a, b) => b.length - a.length)
}
