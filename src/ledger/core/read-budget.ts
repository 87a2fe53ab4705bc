// What one command may read without changing it. Its steps share the budget, or a transaction would multiply it.
import { PROMISE_VERSION } from '../declarations/command-versions.js'
import type { CommandContext } from './command-context.js'

/** For each purpose. More would stall the log. */
export const READS_MAX = 65_536

/** A line of history costs several times as much as a row. */
export const HISTORY_READS_MAX = 16_384

export type Purpose =
  | 'aliases'
  | 'contents'
  | 'creators'
  | 'macs'
  | 'history'
  | 'images'
  | 'leases'
  | 'leaving'
  | 'networks'
  | 'pairs'
  | 'hosts'
  | 'names'
  | 'references'
  | 'sightings'
  | 'sources'
export type ReadBudget = Record<Purpose, number> & { readonly answers: Map<string, unknown> }

/** Before command version 13, reads are not added up. */
export function readsSpent(context: CommandContext, purpose: Purpose): number {
  return context.version < PROMISE_VERSION ? 0 : budgetOf(context)[purpose]
}

export function spendReads(context: CommandContext, purpose: Purpose, rows: number): void {
  if (rows !== 0) budgetOf(context)[purpose] += rows
}

/** @returns whether the command is still within its budget */
export function trySpendReads(context: CommandContext, purpose: Purpose, rows: number): boolean {
  spendReads(context, purpose, rows)
  return readsSpent(context, purpose) <= READS_MAX
}

/** Later steps of the command get the first answer. */
export function oncePerCommand<Answer>(
  context: CommandContext,
  key: string,
  find: () => Answer,
): Answer {
  const { answers } = budgetOf(context)
  if (!answers.has(key)) answers.set(key, find())
  return answers.get(key) as Answer
}

function budgetOf(context: CommandContext): ReadBudget {
  context.readBudget ??= {
    aliases: 0,
    contents: 0,
    creators: 0,
    macs: 0,
    history: 0,
    images: 0,
    leases: 0,
    leaving: 0,
    networks: 0,
    pairs: 0,
    hosts: 0,
    names: 0,
    references: 0,
    sightings: 0,
    sources: 0,
    answers: new Map(),
  }
  return context.readBudget
}
