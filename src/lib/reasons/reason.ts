// Why a value is invalid, an address unusable or a change not undone. A client words a reason from its code and fields.
import { fillTemplate, type Placeholders } from '../template.js'
import { reasonTemplates } from './templates.js'

export type ReasonCode = keyof typeof reasonTemplates

export type Reason = {
  /** null: it has only its English text. */
  readonly code: ReasonCode | null
  readonly fields: { readonly [name: string]: string }
  /** A clause, such as 'it must be a whole number'. */
  readonly text: string
}
/** A rare reason may be just its text, and then stays English. */
export type Why = Reason | string

type Names<Code extends ReasonCode> = Placeholders<(typeof reasonTemplates)[Code]>
type Values<Name extends string> = { readonly [One in Name]: string | number }
type ValuesOf<Code extends ReasonCode> = [Names<Code>] extends [never]
  ? []
  : [values: Values<Names<Code>>]

export function because<Code extends ReasonCode>(code: Code, ...[values]: ValuesOf<Code>): Reason {
  return reasonWith(code, values)
}

/** With a subject: 'it must not be empty'. */
export function becauseIt<Code extends ReasonCode>(
  code: Code,
  ...[values]: ValuesOf<Code>
): Reason {
  return withSubject(reasonWith(code, values))
}

export function withSubject(why: Why): Reason {
  const reason = asReason(why)
  return { ...reason, text: `it ${reason.text}` }
}

/** For a code that is not known at compile time. */
export function reasonWith(code: ReasonCode, values: Values<string> = {}): Reason {
  const fields: { [name: string]: string } = {}
  for (const name in values) fields[name] = String(values[name])
  return { code, fields, text: fillTemplate(reasonTemplates[code], fields) }
}

export function asReason(why: Why): Reason {
  return typeof why === 'string' ? { code: null, fields: {}, text: why } : why
}
