// Resolves a transaction step's references to the results of earlier steps. Part of the slow reference model that the
// ledger is compared with.
import {
  type Command,
  formatCidr,
  type Result,
  type StepReference,
  type TransactionStep,
} from '../../src/ledger/index.js'
import { refuse } from './model-refused.js'

/** Gets one field's value from an earlier result, or null if that result has none. */
type Read = (result: Result) => unknown

const cidr: Read = result => {
  if (result.type === 'network' || result.type === 'pool') return formatCidr(result.network)
  if (result.type !== 'allocation' && result.type !== 'block') return null
  const { family, first, prefixLength } = result.allocation
  return prefixLength === null ? null : formatCidr({ family, first, prefixLength })
}
const networkId: Read = result =>
  result.type === 'network' || result.type === 'pool' ? result.network.id : null
const id: Read = result =>
  result.type === 'allocation' || result.type === 'block' ? result.allocation.id : null
const pool: Read = result => (result.type === 'pool' ? result.network.pool?.name : null)
const numberPool: Read = result => (result.type === 'number-pool' ? result.pool.name : null)
/** Keyed by the command property that may hold a reference. */
const reads = { cidr, parentId: networkId, networkId, id }

/** The step with each reference replaced by its value. @throws Refused when a reference is invalid. */
export function resolved(step: TransactionStep, results: readonly Result[]): Command {
  const all = { ...reads, pool: step.type === 'number.allocate' ? numberPool : pool }
  return replaced(step, all, results) as Command
}

/** Copies `value`, resolving the references in it and in its `place`. @param all the `Read` for each property */
function replaced(value: object, all: Record<string, Read>, results: readonly Result[]): object {
  const entries = Object.entries(value).map(([key, part]) => {
    if (key === 'place') return [key, replaced(part, all, results)]
    const read = all[key]
    return [key, isReference(part) && read !== undefined ? refer(part, read, results) : part]
  })
  return Object.fromEntries(entries)
}

function isReference(value: unknown): value is StepReference {
  return typeof value === 'object' && value !== null && 'step' in value
}

/** The value that a reference stands for. */
function refer({ step }: StepReference, read: Read, results: readonly Result[]) {
  const result = results[step]
  return (result && read(result)) ?? refuse('invalid')
}
