// Operations that the rules share while they build a transition.
import type { Address } from './peers.js'
import { changeIdentity, type IdentityChange } from './stored-identity.js'
import type { Step } from './types.js'

export function store({ state, effects }: Step, change: IdentityChange): void {
  state.identity = changeIdentity(state.identity, change)
  effects.push({ type: 'store', change })
}

/** Starts a round of questions. */
export function ask(
  { state, effects }: Step,
  addresses: readonly Address[],
): { readonly round: number; readonly pending: number } {
  state.lastRound += 1
  const round = state.lastRound
  for (const address of addresses) effects.push({ type: 'ask', round, address })
  return { round, pending: addresses.length }
}

export function isDue({ view }: Step, dueMs: number | null): boolean {
  return dueMs !== null && dueMs <= view.nowMs
}
