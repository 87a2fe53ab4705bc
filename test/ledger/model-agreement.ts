// What it means for the ledger to agree with its slow reference model, which judges only who has which address or number.
import { isDeepStrictEqual } from 'node:util'
import type { Outcome } from '../../src/ledger/index.js'
import { noDetails } from './model-details.js'
import type { Verdict } from './model-refused.js'

type Fields = Readonly<Record<string, unknown>>

/** The fields that the model does not predict, at any depth. */
const UNJUDGED: ReadonlySet<string> = new Set([
  // Authors.
  ...['allocatedBy', 'createdBy', 'createdByName', 'creatorId', 'namedBy'],
  // Remarks that only inform the reader.
  ...['cancelReason', 'releaseReason', 'movedTo', 'keptMask', 'uid'],
])

/** A refusal may have any reason, except a rule that failed. Warnings are not compared. */
export function isExpected(found: Outcome, wanted: Verdict): boolean {
  if (found.revision !== wanted.revision || found.originalRevision !== wanted.originalRevision)
    return false
  if (found.ok) return wanted.ok && agrees(found.result, wanted.result)
  return !wanted.ok && found.refusal.code !== 'internal-error'
}

/** Whether two values of plain data are equal in all the fields that the model judges. */
export function agrees(found: unknown, wanted: unknown): boolean {
  if (!isObject(found) || !isObject(wanted)) return found === wanted
  if (Array.isArray(found) && Array.isArray(wanted))
    return found.length === wanted.length && found.every((item, at) => agrees(item, wanted[at]))
  const agreesIn = (name: string): boolean => {
    if (UNJUDGED.has(name)) return true
    // An allocation may have details only because of a field that is not judged.
    if (name === 'details') return agrees(found[name] ?? noDetails(), wanted[name] ?? noDetails())
    return agrees(found[name], wanted[name])
  }
  return (
    Object.keys(found).every(agreesIn) &&
    Object.keys(wanted).every(name => name in found || agreesIn(name))
  )
}

/** @throws unless the ledger's value agrees with the model's */
export function same(found: unknown, wanted: unknown, what: string): void {
  if (!agrees(found, wanted)) throw difference(found, wanted, what)
}

/** For two values that both come from the ledger. @throws if they differ in any field */
export function identical(found: unknown, wanted: unknown, what: string): void {
  if (!isDeepStrictEqual(found, wanted)) throw difference(found, wanted, what)
}

export function difference(found: unknown, wanted: unknown, what: string): Error {
  const text = (value: unknown) =>
    JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? `${part}n` : part))
  return new Error(`${what}\n  found  ${text(found)}\n  wanted ${text(wanted)}`)
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null
}
