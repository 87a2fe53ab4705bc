// How a search text that repeats its words is read.
import { onlyWord, searchTerms } from '../../src/service/index.js'
import { t } from '../support/tap.js'

const wordsOf = (text: string): string[] => searchTerms(text).words.map(word => word.text)

t.test('repetitions are dropped, but several words never become a single one', async t => {
  t.strictSame(wordsOf('web db WEB db web'), ['web', 'db'])
  t.strictSame(wordsOf('web web web web'), ['web', 'web'])
  t.equal(onlyWord(searchTerms('10.0.0.1 10.0.0.1')), null)
  t.equal(onlyWord(searchTerms('10.0.0.1'))?.type, 'address')
})
