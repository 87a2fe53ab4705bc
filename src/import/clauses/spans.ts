// How the clauses of a sentence are stored: beside its English text, which is all that earlier releases store and read.
// Nothing here needs the catalogue, so a stored import outlives a change of the wording.
import { type Clause, jointBefore, type Sentence, uncoded } from './clause.js'

/** `start` and `end` are where the clause stands in the text. */
type Span = readonly [code: Clause['code'], fields: Clause['fields'], start: number, end: number]
/** null: the text says it all. */
export type Spans = readonly Span[] | null

export function spansOf(sentence: Sentence): Spans {
  if (sentence.length <= 1 && (sentence[0]?.code ?? null) === null) return null
  let end = 0
  return sentence.map(({ code, fields, text }, at) => {
    const start = end + jointBefore(sentence, at).length
    end = start + text.length
    return [code, fields, start, end]
  })
}

export function sentenceFrom(text: string, spans: Spans = null): Sentence {
  if (spans === null) return [uncoded(text)]
  return spans.map(([code, fields, start, end]) => ({ code, fields, text: text.slice(start, end) }))
}
