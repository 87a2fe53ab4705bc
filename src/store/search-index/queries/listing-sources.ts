// Finds the rows of `listing` that may meet a group of terms, without a pass over the table. The full-text indexes
// `words` and `facts_of` cover the default VRF, and `elsewhere` covers the others.
import { anyValueKeyOf, builtInFields, foldCase } from '../../../lib/index.js'
import type { Database } from '../../open.js'
import { wordQuery } from '../full-text.js'
import { FACT_TAG, tagFactsOf } from '../indexing/fact-codes.js'
import { KINDS } from '../indexing/listing-row.js'
import type { IndexTerm } from '../listing-queries.js'
import { type Sql, sql } from './conditions.js'
import { listCheck, termCheck } from './listing-checks.js'
import { labelExtentOf } from './listing-labels.js'
import type { ListingExtent } from './listing-scope.js'
import { beginningSpans } from './partial-addresses.js'

/** These keep a statement within SQLite's limits. */
const TERMS_MAX = 100
const TAGS_MAX = 100
/** A word of only these characters may also match an address or a MAC. */
const ADDRESS_CHARACTERS = /^[\da-f.:/-]+$/

/** @returns null if a term has no index, or if there are at least `countMax` rows */
export function groupExtentOf(
  db: Database,
  terms: readonly IndexTerm[],
  countMax: number,
): ListingExtent | null {
  if (terms.length > TERMS_MAX) return null
  const selects = [sql('SELECT 0 WHERE 0')]
  for (const term of terms) {
    const sources = sourcesOf(db, term)
    if (sources === null) return null
    selects.push(...sources)
  }
  const ids = sql(
    selects.map(({ text }) => text).join(' UNION ALL '),
    ...selects.flatMap(({ values }) => values),
  )
  const count = db.prepare(`SELECT count(*) FROM (${ids.text} LIMIT ?)`).pluck()
  const rowCount = count.get(...ids.values, countMax) as number
  return rowCount < countMax ? { rowCount, isExact: false, bounds: [], ids } : null
}

/** Statements that together select the id of every matching row; null if no index applies. */
function sourcesOf(db: Database, term: IndexTerm): Sql[] | null {
  switch (term.type) {
    case 'text':
    case 'hostname':
    case 'mac':
      return textSources(term.text)
    case 'field': {
      const { name, value } = term
      const isIndexed = value !== null && !builtInFields.has(name) && !/^(true|false)$/i.test(value)
      // Each value is a line of the indexed text, so even a single character makes a trigram.
      return isIndexed ? textSources(`\n${value}\n`) : null
    }
    case 'tag': {
      const query = trigramQuery(`\n${anyValueKeyOf(term.text) ?? term.text}`)
      const tagged = tagSources(db, listCheck('name IN', tagFactsOf(term.text)))
      return query === null || tagged === null ? null : [...tagged, inOtherVrfs(query)]
    }
    case 'word':
      return wordSources(db, foldCase(term.text))
    case 'starts-in': {
      const { text, values } = termCheck(term)
      return [sql(`SELECT id FROM listing INDEXED BY listing_by_first WHERE ${text}`, ...values)]
    }
    case 'label':
      return [labelExtentOf(db, term.label, 0).ids]
    default:
      return null
  }
}

function wordSources(db: Database, word: string): Sql[] | null {
  if (ADDRESS_CHARACTERS.test(word) || beginningSpans(word).length > 0) return null
  const inText = textSources(word)
  // SQLite folds only ASCII, so every other tag counts as a possible match.
  const mayContain = sql('instr(lower(name), ?) > 0 OR length(name) <> octet_length(name)', word)
  const inTags = inText && tagSources(db, mayContain)
  return inText && inTags && [...inText, ...inTags]
}

function textSources(part: string): Sql[] | null {
  const query = trigramQuery(part)
  return query === null ? null : [inDefaultVrf('words', query), inOtherVrfs(query)]
}

/** The default VRF's rows with a tag whose `name` passes the check. */
function tagSources(db: Database, check: Sql): Sql[] | null {
  const codes = db
    .prepare(`SELECT code FROM facts WHERE kind = ${FACT_TAG} AND (${check.text}) LIMIT ?`)
    .pluck()
    .all(...check.values, TAGS_MAX + 1)
  if (codes.length > TAGS_MAX) return null
  return codes.length === 0 ? [] : [inDefaultVrf('facts_of', codes.join(' OR '))]
}

/** A NUL would truncate the full-text query. */
function trigramQuery(part: string): string | null {
  return part.includes('\0') ? null : wordQuery(foldCase(part))
}

function inDefaultVrf(index: 'words' | 'facts_of', query: string): Sql {
  return sql(
    `SELECT o.ref * ${KINDS} + o.kind FROM ${index} CROSS JOIN occupants o ON o.id = ${index}.rowid
      WHERE ${index} MATCH ?`,
    query,
  )
}

function inOtherVrfs(query: string): Sql {
  return sql('SELECT rowid FROM elsewhere WHERE elsewhere MATCH ?', query)
}
