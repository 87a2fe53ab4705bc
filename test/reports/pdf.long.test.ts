// Generated PDF reports. Checks of their text need poppler's pdftotext, and are skipped without it. `outcome.lost`
// counts the characters that no font has. `english` and `chinese` are sample reports; the last argument of `renderPdf`
// is the path of a custom font.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { makePdf } from '../../src/reports/index.js'
import { t } from '../support/tap.js'
import { chinese, english, renderPdf, sampleRows } from './samples.js'

const noPoppler = spawnSync('pdftotext', ['-v']).error === undefined ? false : 'no pdftotext here'
const directory = mkdtempSync(join(tmpdir(), 'ipam-pdf-'))
t.teardown(() => rmSync(directory, { recursive: true }))

/** A PDF's object dictionaries are plain text, so pages can be counted with a regex; only the content is compressed. */
const pageCount = (file: Buffer) => file.toString('latin1').match(/\/Type \/Page\n/g)?.length ?? 0
const hasEmbeddedFont = (file: Buffer) => /\/FontFile[23] /.test(file.toString('latin1'))

function textOf(file: Buffer): string {
  const path = join(directory, 'report.pdf')
  writeFileSync(path, file)
  return spawnSync('pdftotext', ['-layout', path, '-'], { encoding: 'utf8' }).stdout
}

t.test('a report has as many pages as its rows need', async t => {
  const short = await renderPdf(english, sampleRows(3, 'office'), null)
  t.equal(short.file.subarray(0, 5).toString(), '%PDF-')
  t.match(short.file.subarray(-6).toString(), /%%EOF/)
  t.equal(pageCount(short.file), 1)
  t.strictSame(short.outcome, { lost: 0, fontFailure: null })
  t.notOk(hasEmbeddedFont(short.file), 'Latin text needs only the standard PDF fonts')
  t.ok(pageCount((await renderPdf(english, sampleRows(500, 'office'), null)).file) > 5)
})

t.test('an empty table shows a note instead of rows', { skip: noPoppler }, async t => {
  t.match(textOf((await renderPdf(english, [], null)).file), /There are none\./)
})

t.test('each page has the headings and its number', { skip: noPoppler }, async t => {
  const { file } = await renderPdf(english, sampleRows(120, 'office'), null)
  const pages = textOf(file).split('\f').slice(0, -1)
  t.equal(pages.length, pageCount(file))
  pages.forEach((page, index) => {
    t.match(page, /Network +Description +Addresses/, `page ${index + 1}`)
    t.match(page, new RegExp(`IP utilization report +${index + 1} ?/ ?${pages.length}\\s*$`))
  })
  const [first = ''] = pages
  t.match(first, /Made 2024-01-15T10:30:00Z/)
  t.match(first, /19\.69 %/)
  t.match(first, /97\.50 % of 254/)
  t.match(pages.at(-1), /Only the first rows are shown here\./)
})

t.test('long text is wrapped, and truncated after a few lines', { skip: noPoppler }, async t => {
  const text = textOf((await renderPdf(english, sampleRows(1, 'word '.repeat(500)), null)).file)
  t.match(text, /word word/)
  t.match(text, /…/)
  t.ok((text.match(/word/g)?.length ?? 0) < 100)
})

t.test('Chinese, Greek, Cyrillic and accented text is rendered with the bundled fonts', async t => {
  const texts = [
    '办公网络 first floor',
    'Ελλάδα ΐ',
    'Москва ёж',
    'Řeřicha Łódź',
    'Gera\u0308t',
    '繁體',
  ]
  const rows = texts.map(text => ['10.0.0.0/24', text, '254'])
  const { file, outcome } = await renderPdf(chinese, rows, null)
  t.strictSame(outcome, { lost: 0, fontFailure: null })
  t.ok(hasEmbeddedFont(file))
  t.ok(file.length < 300_000, 'only the characters that are used are embedded')
  const fonts = [...file.toString('latin1').matchAll(/\/BaseFont \/(?:\w+\+)?(\w+)/g)].map(
    ([, name]) => name,
  )
  const known = ['Helvetica', 'SourceSans3', 'NotoSansSC']
  t.strictSame(
    fonts.filter(name => !known.some(knownName => String(name).startsWith(knownName))),
    [],
  )
  if (noPoppler !== false) return
  const text = textOf(file)
  for (const expected of [
    '地址使用率报告',
    '网段明细',
    ...texts.map(each => each.normalize('NFC')),
  ])
    t.ok(text.includes(expected), expected)
})

t.test('characters that no font has become question marks, with a note', async t => {
  const { file, outcome } = await renderPdf(
    english,
    sampleRows(2, '\u{F0000}\u{F0001} office'),
    null,
  )
  t.strictSame(outcome, { lost: 4, fontFailure: null })
  if (noPoppler !== false) return
  t.match(textOf(file), /\?\? office/)
  t.match(textOf(file), /Some characters are shown as question marks\./)
})

t.test('an invalid font file is reported, and the bundled fonts are used', async t => {
  const path = join(directory, 'no-font.ttf')
  writeFileSync(path, 'this is no font')
  const { file, outcome } = await renderPdf(english, sampleRows(1, '办公'), path)
  t.equal(pageCount(file), 1)
  t.equal(outcome.lost, 0, 'the bundled fonts have the characters')
  t.match(outcome.fontFailure, /Error/)
})

t.test('an aborted report stops, and reads no more rows', async t => {
  const controller = new AbortController()
  let batches = 0
  async function* rows() {
    for (;;) {
      batches += 1
      if (batches === 3) controller.abort()
      yield sampleRows(10, 'office')
    }
  }
  const request = { document: english, fontPath: null, rows: rows(), signal: controller.signal }
  const reading = (async () => {
    for await (const _ of makePdf({
      ...request,
      onDone: () => t.fail('an aborted report must not finish'),
    }));
  })()
  await t.rejects(reading, { name: 'AbortError' })
  t.equal(batches, 3)
})

t.test('an error while reading rows fails the report', async t => {
  // biome-ignore lint/correctness/useYield: it throws before the first row.
  async function* rows(): AsyncGenerator<never> {
    throw new Error('the rows are gone')
  }
  const { signal } = new AbortController()
  const request = { document: english, fontPath: null, rows: rows(), signal, onDone: () => {} }
  await t.rejects(makePdf(request).next(), /the rows are gone/)
})
