// The metadata of an import that has too many notes to store their clauses.
import { clause, english, spansOf } from '../../src/import/index.js'
import { aboutText } from '../../src/service/imports/store-plan.js'
import { t } from '../support/tap.js'

t.test('only the note on an incomplete listing keeps its code', async t => {
  const long = [clause('row-columns-left-out', { names: 'x'.repeat(40_000) })]
  const incomplete = [clause('row-listing-incomplete')]
  const storedSpans = (...notes: (typeof long)[]): unknown => {
    const file = { kind: 'table', encoding: null, columns: [], counts: [] }
    const about = { ...file, notes: notes.map(english), noteSpans: notes.map(spansOf) }
    return JSON.parse(aboutText(about, 0)).noteSpans
  }
  t.same(storedSpans(long, incomplete), [null, spansOf(incomplete)])
  t.equal(storedSpans(long), undefined)
})
