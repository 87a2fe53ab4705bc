// An option that was given as text is shown as text, although only its bytes are stored.
import { optionText } from '../../src/lib/index.js'
import { t } from '../support/tap.js'

const shown = (code: number, text: string): string =>
  optionText({ code, hex: Buffer.from(text).toString('hex') })

t.test('printable bytes are text', async t => {
  t.equal(shown(224, 'hello wörld'), '224:text=hello wörld')
  t.equal(shown(43, 'id:a'), '43:text=id:a')
})

t.test('whatever could not be typed again, or is known to be no text, stays hex', async t => {
  t.equal(shown(224, 'a\nb'), '224:hex=610a62')
  t.equal(shown(224, 'ab '), '224:hex=616220')
  t.equal(shown(224, 'A'), '224:hex=41')
  t.equal(shown(7, 'ab'), '7:hex=6162')
  t.equal(optionText({ code: 224, hex: 'c0a84142' }), '224:hex=c0a84142')
})
