// A stored refusal has only the text of its reason, as releases must agree on its bytes. This undoes the filling of the
// template, so that a retry gets the same answer as the first request. Nothing else may read data out of a sentence.
import { lazy } from '../lazy.js'
import { asReason, type Reason, type ReasonCode } from './reason.js'
import { reasonTemplates } from './templates.js'

const PLACEHOLDER = /\{(\w+)\}/g
/** So that 'must be at most 5 labels' is not taken for 'must be at most {max}'. */
const NUMERIC_FIELDS: readonly string[] = ['min', 'max', 'n']
const NUMBER = '-?\\d[\\d.e+-]*'

type Form = { readonly code: ReasonCode; readonly pattern: RegExp }

/** The longest wording comes first, as a placeholder of a shorter one may cover it. */
const forms = lazy((): readonly Form[] =>
  Object.entries(reasonTemplates)
    .sort(([, one], [, other]) => wordingLength(other) - wordingLength(one))
    .map(([code, template]) => ({ code: code as ReasonCode, pattern: patternOf(template) })),
)

export function storedReason(text: string): Reason {
  for (const { code, pattern } of forms()) {
    const match = pattern.exec(text)
    if (match !== null) return { code, fields: { ...match.groups }, text }
  }
  return asReason(text)
}

function wordingLength(template: string): number {
  return template.replace(PLACEHOLDER, '').length
}

function patternOf(template: string): RegExp {
  const source = template
    .replace(/[.*+?^$()|[\]\\]/g, '\\$&')
    .replace(
      PLACEHOLDER,
      (_, name) => `(?<${name}>${NUMERIC_FIELDS.includes(name) ? NUMBER : '.*'})`,
    )
  return new RegExp(`^(?:it )?${source}$`, 's')
}
