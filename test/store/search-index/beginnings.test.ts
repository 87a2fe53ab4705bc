// Turning search input into index queries: partly typed addresses become address ranges, and words become full-text
// (trigram) queries.

import { formatAddress } from '../../../src/ledger/index.js'
import { indexedText, macQuery, wordQuery } from '../../../src/store/search-index/full-text.js'
import { partialAddressRanges } from '../../../src/store/search-index/queries/partial-addresses.js'
import { t } from '../../support/tap.js'

/** The typed text, then the first address ranges that it must match. With none listed, it must match nothing. */
const cases: readonly (readonly [word: string, ...spans: readonly string[]])[] = [
  ['10.1.2.3', '10.1.2.3-10.1.2.3', '10.1.2.30-10.1.2.39'],
  ['10.1.2.10', '10.1.2.10-10.1.2.10', '10.1.2.100-10.1.2.109'],
  ['10.1.2.', '10.1.2.0-10.1.2.255'],
  ['10.1.2', '10.1.2.0-10.1.2.255', '10.1.20.0-10.1.29.255', '10.1.200.0-10.1.255.255'],
  ['10.1.3', '10.1.3.0-10.1.3.255', '10.1.30.0-10.1.39.255'],
  ['10.0', '10.0.0.0-10.0.255.255'],
  ['10.1.2.4/30', '10.1.2.4-10.1.2.7'],
  ['300.'],
  ['99999'],
  ['10.01', '10.1.0.0-10.1.255.255', '10.10.0.0-10.19.255.255'],
  ['10..1'],
  ['1.2.3.4.5'],
  ['10.1.2.5/30', '10.1.2.4-10.1.2.7'],
  ['10.1.2.5/33'],
  ['fd00:1:', 'fd00:1::-fd00:1:ffff:ffff:ffff:ffff:ffff:ffff'],
  [
    'fd00:f',
    'fd00:f::-fd00:f:ffff:ffff:ffff:ffff:ffff:ffff',
    'fd00:f0::-fd00:ff:ffff:ffff:ffff:ffff:ffff:ffff',
    'fd00:f00::-fd00:fff:ffff:ffff:ffff:ffff:ffff:ffff',
    'fd00:f000::-fd00:ffff:ffff:ffff:ffff:ffff:ffff:ffff',
  ],
  ['fd00::', 'fd00::-fd00::ffff:ffff:ffff:ffff:ffff'],
  ['2001:db8::/126', '2001:db8::-2001:db8::3'],
  ['1:2:3:4:5:6:7:8', '1:2:3:4:5:6:7:8-1:2:3:4:5:6:7:8', '1:2:3:4:5:6:7:80-1:2:3:4:5:6:7:8f'],
  ['web'],
  ['1::2::3'],
]

t.test('a partial address matches the addresses whose text starts with it', async t => {
  for (const [word, ...wanted] of cases) {
    const spans = partialAddressRanges(word).spans.map(({ family, first, last }) =>
      [first, last].map(value => formatAddress(family, value)).join('-'),
    )
    t.strictSame(spans.slice(0, wanted.length), wanted, word)
    if (wanted.length === 0) t.strictSame(spans, [], word)
  }
})

t.test(
  'digits after :: may be in any group, and a complete address is recognized as such',
  async t => {
    // `covered` is the address or CIDR itself if the text is a complete one, otherwise null.
    const { spans, covered } = partialAddressRanges('fd00::1')
    const isMatched = (text: string) => {
      const whole = partialAddressRanges(text).covered
      return spans.some(
        ({ first, last }) => whole !== null && whole.first >= first && whole.last <= last,
      )
    }
    for (const text of ['fd00::1', 'fd00::12', 'fd00::1:0:0:5', 'fd00::1:2:3'])
      t.ok(isMatched(text), text)
    for (const text of ['fd00::2', 'fd00:1::1', 'fd01::1']) t.notOk(isMatched(text), text)
    t.ok(covered !== null && covered.first === covered.last)
    t.equal(partialAddressRanges('10.1').covered, null)
  },
)

t.test('words are searched by trigrams; two-character words only if not ASCII', async t => {
  t.equal(wordQuery('web'), '"web"')
  t.equal(wordQuery('webs'), '"web" AND "ebs"')
  t.equal(wordQuery('a"b'), '"a""b"')
  t.equal(wordQuery('db'), null)
  t.equal(wordQuery('数'), null)
  // \u0001 pads two characters to a trigram.
  t.equal(wordQuery('数据'), '"数据\u0001"')
  // ^ and $ mark the start and end of a MAC address in the index.
  t.equal(macQuery('a'), null)
  t.equal(macQuery('aa'), '("^aa") OR ("aa$")')
  const text = indexedText('x', '机房', 'aabbccddeeff')
  t.ok(text.endsWith('^aabbccddeeff$\n\n机房\u0001'), JSON.stringify(text))
})
