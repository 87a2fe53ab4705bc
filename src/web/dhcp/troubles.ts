import type { TextKey } from '../look/i18n'
import type { Scope } from './scopes'

/** What the node raises alerts for, the worst first. */
const kinds: readonly (readonly [text: TextKey, applies: (scope: Scope) => boolean])[] = [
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
