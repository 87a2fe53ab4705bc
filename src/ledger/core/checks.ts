// Checks shared by several rules. Each returns a refusal, or null if it passes.

import { because } from '../../lib/index.js'
import { TIME_MS_MAX } from '../declarations/iso-time.js'
import { utf8Bytes } from '../declarations/utf8-bytes.js'
import { type Address, parseAddress } from '../space/address/address-text.js'
import { explainInvalidAddress } from '../space/address/explain-address.js'
import { invalid, type Refused, refuse } from './decision.js'

/** Ten years, longer than any realistic hold. */
export const HOLD_HOURS_MAX = 87_600

/** Length limit in Unicode code points. */
export const NAME_CHARACTERS_MAX = 100

/** @param ifRevision null skips the check */
export function checkRevision(ifRevision: number | null, actual: number): Refused | null {
  if (ifRevision === null || ifRevision === actual) return null
  return refuse({ code: 'revision-mismatch', expected: ifRevision, actual })
}

/** @param ttlMs null = never expires. */
export function checkTtl(ttlMs: number | null, timeMs: number): Refused | null {
  if (ttlMs === null) return null
  if (!Number.isSafeInteger(ttlMs) || ttlMs < 1) {
    return invalid('ttlMs', ttlMs, 'must be a whole number of milliseconds above 0')
  }
  return timeMs + ttlMs <= TIME_MS_MAX
    ? null
    : invalid('ttlMs', ttlMs, 'must end before the year 10000')
}

export function checkHoldHours(holdHours: number): Refused | null {
  const ok = Number.isInteger(holdHours) && holdHours >= 0 && holdHours <= HOLD_HOURS_MAX
  return ok
    ? null
    : invalid(
        'holdHours',
        holdHours,
        because('whole-number-between', { min: 0, max: HOLD_HOURS_MAX }),
      )
}

/** @param rowsMax the requested batch size @param limit the most rows that a command may write */
export function checkRowsMax(rowsMax: number, limit: number): Refused | null {
  const ok = Number.isInteger(rowsMax) && rowsMax >= 1 && rowsMax <= limit
  return ok
    ? null
    : invalid('rowsMax', rowsMax, because('whole-number-between', { min: 1, max: limit }))
}

/** @param retainedMax rows to retain; null = unlimited */
export function checkRetentionLimit(field: string, retainedMax: number | null): Refused | null {
  const ok = retainedMax === null || (Number.isSafeInteger(retainedMax) && retainedMax >= 0)
  return ok ? null : invalid(field, retainedMax, 'must be a whole number from 0 on')
}

/** @param bits the length of an address: 32 or 128 */
export function checkPrefixLength(prefixLength: number, bits: number): Refused | null {
  const ok = Number.isInteger(prefixLength) && prefixLength >= 0 && prefixLength <= bits
  return ok
    ? null
    : invalid('prefixLength', prefixLength, because('whole-number-between', { min: 0, max: bits }))
}

/** Requires one non-empty line. @param field named in the refusal @param charactersMax in code points */
export function checkLine(field: string, text: string, charactersMax: number): Refused | null {
  if (text === '') return invalid(field, text, because('not-empty'))
  const refused = checkText(field, text, charactersMax)
  if (refused !== null) return refused
  return /\p{Control}/u.test(text) ? invalid(field, text, 'must not hold control characters') : null
}

/** @param field named in the refusal @param charactersMax in code points */
export function checkText(field: string, text: string, charactersMax: number): Refused | null {
  // A code point is one or two code units, so neither short nor very long text is counted.
  const { length } = text
  if (length > charactersMax && (length > 2 * charactersMax || [...text].length > charactersMax))
    return invalid(field, text, because('characters-max', { max: charactersMax }))
  return /\p{Surrogate}/u.test(text) ? invalid(field, text, 'must be well-formed Unicode') : null
}

/** Limits the UTF-8 size. The refusal names `field` and reports the text's length, not its content. */
export function checkBytes(field: string, text: string, bytesMax: number): Refused | null {
  // Each code unit takes at least one byte, so very long text is refused without scanning it.
  const bytes = text.length > bytesMax ? text.length : utf8Bytes(text)
  return bytes <= bytesMax ? null : invalid(field, bytes, `must have at most ${bytesMax} bytes`)
}

/** A pool name may use any script, but must work in a URL path. @param field named in the refusal */
export function checkName(field: string, name: string): Refused | null {
  const refused = checkLine(field, name, NAME_CHARACTERS_MAX)
  if (refused !== null) return refused
  // URL parsers resolve these two path segments even when they are encoded.
  return name === '.' || name === '..' ? invalid(field, name, 'must not be . or ..') : null
}

const EMAIL = /^[^\s@]{1,64}@[^\s@]{1,189}$/

export function checkEmail(field: string, email: string): Refused | null {
  return EMAIL.test(email) ? null : invalid(field, email, because('email'))
}

export function readAddress(field: string, text: string): Address | Refused {
  return parseAddress(text) ?? invalid(field, text, explainInvalidAddress(text) ?? 'not an address')
}
