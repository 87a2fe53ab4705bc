// The clauses of which an import's reasons and notes are made. A client words a clause from its code and fields.
import { fillTemplate, type Placeholders } from '../../lib/index.js'
import { templates } from './templates.js'

export type ClauseCode = keyof typeof templates

export type Clause = {
  /** Of the catalogue, or of a refusal by the ledger. null: it has only its English text. */
  readonly code: string | null
  /** Those of the catalogue's clauses are strings. */
  readonly fields: { readonly [name: string]: unknown }
  readonly text: string
}
/** The clauses of one reason or note. */
export type Sentence = readonly Clause[]

export const NO_REASON: Sentence = []
const NO_FIELDS = {}

type Names<Code extends ClauseCode> = Placeholders<(typeof templates)[Code]>
type Values<Name extends string> = { readonly [One in Name]: string | number }
/** The codes whose only field is `Name`. */
export type CodeWith<Name extends string> = {
  [Code in ClauseCode]: [Names<Code>, Name] extends [Name, Names<Code>] ? Code : never
}[ClauseCode]

/** These end in a colon, and the next clause goes on from there. */
const leadIns: ReadonlySet<string | null> = new Set<ClauseCode>([
  'row-exists',
  'row-stays',
  'row-cannot-keep',
  'row-in-files',
  'row-network-impossible',
])

export function clause<Code extends ClauseCode>(
  code: Code,
  ...[values]: [Names<Code>] extends [never] ? [] : [values: Values<Names<Code>>]
): Clause {
  return clauseOf(code, values)
}

/** A rare clause, which stays English. */
export function uncoded(text: string): Clause {
  return { code: null, fields: NO_FIELDS, text }
}

export function isClause(one: Clause, code: ClauseCode): boolean {
  return one.code === code
}

export function english(sentence: Sentence): string {
  return sentence.reduce((text, one, at) => text + jointBefore(sentence, at) + one.text, '')
}

export function jointBefore(sentence: Sentence, at: number): string {
  const before = sentence[at - 1]
  if (before === undefined) return ''
  return leadIns.has(before.code) ? ' ' : '; '
}

/** How a reader's clause reaches the node: without the text, if the catalogue has it. It is never stored. */
export type ShortClause = string | readonly [code: ClauseCode, fields?: Values<string>]

export function shortClauseOf({ code, fields, text }: Clause): ShortClause {
  if (code === null) return text
  return fields === NO_FIELDS
    ? [code as ClauseCode]
    : [code as ClauseCode, fields as Values<string>]
}

export function wholeClauseOf(short: ShortClause): Clause {
  return typeof short === 'string' ? uncoded(short) : clauseOf(...short)
}

function clauseOf(code: ClauseCode, values?: Values<string>): Clause {
  if (values === undefined) return { code, fields: NO_FIELDS, text: templates[code] }
  const fields: { [name: string]: string } = {}
  for (const name in values) fields[name] = String(values[name])
  return { code, fields, text: fillTemplate(templates[code], fields) }
}
