// The return value of a rule (the function that applies a command): a result or a refusal.
import type { Refusal, Result } from './outcomes.js'

/** A rule's helper returns its value or this; `isFailure` tells them apart. */
export type Refused = { readonly ok: false; readonly refusal: Refusal }

export type Decision = { readonly ok: true; readonly result: Result } | Refused

const NOTHING: Decision = { ok: true, result: { type: 'none' } }

/** Success with no result. */
export function done(): Decision {
  return NOTHING
}

export function answer(result: Result): Decision {
  return { ok: true, result }
}

export function refuse(refusal: Refusal): Refused {
  return { ok: false, refusal }
}

export function invalid(field: string, value: unknown, reason: string): Refused {
  return refuse({ code: 'invalid', field, value: String(value), reason })
}
