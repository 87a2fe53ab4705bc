// Bytes become the right text in each detected encoding, although an address list is almost entirely ASCII.
import iconv from 'iconv-lite'
import { decode, type Encoding } from '../../src/import/text.js'
import { t } from '../support/tap.js'

const PLAIN_ROWS = Array.from({ length: 300 }, (_, at) => `87.65.${at}.9,workstation${at}\n`).join(
  '',
)
const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1')

t.test('one row that is not ASCII is enough to detect the encoding', async t => {
  const codePages: readonly [Encoding, readonly string[]][] = [
    ['windows-1252', ['Büro', 'Almacén', 'Café', '5 € – “new”']],
    ['windows-1251', ['Сервер', 'Принтер отдела кадров']],
    ['gb18030', ['服务器', '上海机房']],
  ]
  for (const [codePage, words] of codePages)
    for (const text of words.map(word => `\n${PLAIN_ROWS}10.0.0.1,${word}`)) {
      for (const encoding of [codePage, 'utf-8', 'utf-16le', 'utf-16be'] as const) {
        const guessed = encoding !== 'utf-8'
        t.same(decode(iconv.encode(text, encoding)), { text, encoding, guessed })
      }
      for (const encoding of ['utf-8', 'utf-16le', 'utf-16be'] as const) {
        const bytes = iconv.encode(text, encoding, { addBOM: true })
        t.same(decode(bytes), { text, encoding, guessed: false })
      }
    }
})

t.test('ASCII is read as UTF-8, even if it is padded', async t => {
  for (const padding of ['', '\0', '\0'.repeat(201)])
    t.same(decode(latin1(PLAIN_ROWS + padding)), {
      text: PLAIN_ROWS,
      encoding: 'utf-8',
      guessed: false,
    })
})

t.test('text that resembles binary data is still read', async t => {
  t.equal(decode(Buffer.from('BMC Büro,10.0.0.1')).text, 'BMC Büro,10.0.0.1')
  t.equal(decode(latin1('\x1b[1m10.0.0.1\x1b[0m Büro')).text, '10.0.0.1 Büro')
})

t.test('the sample is bounded, but may come from anywhere in a long line', async t => {
  const line = `${'10.0.0.1 a '.repeat(50_000)}Büro`
  t.equal(decode(latin1(line)).encoding, 'windows-1252')
  for (const lead of ['', 'a', 'ab']) {
    const beyondSample = Buffer.concat([Buffer.from(lead + '服务器'.repeat(30_000)), latin1('ü\n')])
    t.equal(decode(beyondSample).encoding, 'utf-8')
  }
})

t.test('Windows-1250 is read only on request', async t => {
  const text = '10.0.0.1,Łódź\n10.0.0.2,Tiskárna účtárny Plzeň\n'
  const bytes = iconv.encode(text, 'windows-1250')
  t.match(decode(bytes), { encoding: 'windows-1252', guessed: true })
  t.same(decode(bytes, 'windows-1250'), { text, encoding: 'windows-1250', guessed: false })
})

t.test('a byte that the code page lacks stays visible', async t => {
  t.equal(decode(Buffer.from('M\x81ller \x80', 'latin1'), 'windows-1252').text, 'M\ufffdller €')
})

t.test('a single byte after UTF-16 text is ignored', async t => {
  const bytes = Buffer.concat([Buffer.from('\ufeff10.0.0.1\r\n', 'utf16le'), Buffer.from('\n')])
  t.equal(decode(bytes).text, '10.0.0.1\n')
})
