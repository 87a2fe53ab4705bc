// The return value of a rule (the function that applies a command): a result or a refusal.
import { asReason, type Reason, storedReason, type Why } from '../../lib/index.js'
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

type RefusalWithReason = Extract<Refusal, { readonly code: 'invalid' | 'address-not-usable' }>

/**
 * The structured reason of each refusal. It is kept outside the refusal object, because refusals are hashed and stored,
 * so their encoding must not change.
 */
const reasons = new WeakMap<RefusalWithReason, Reason>()

export function invalid(field: string, value: unknown, why: Why): Refused {
  const reason = asReason(why)
  return refuseWithReason(reason, {
    code: 'invalid',
    field,
    value: String(value),
    reason: reason.text,
  })
}

export function unusable(ip: string, networkId: number, reason: Reason): Refused {
  return refuseWithReason(reason, {
    code: 'address-not-usable',
    ip,
    networkId,
    reason: reason.text,
  })
}

function refuseWithReason(reason: Reason, refusal: RefusalWithReason): Refused {
  reasons.set(refusal, reason)
  return refuse(refusal)
}

/** The code and fields of a refusal's reason. */
export function reasonOfRefusal(refusal: RefusalWithReason): Reason {
  return reasons.get(refusal) ?? storedReason(refusal.reason)
}
