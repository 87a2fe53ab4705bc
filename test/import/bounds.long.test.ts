// Tests that a file or form cannot make the node hold much more than was sent.

import workbooks from 'node-xlsx'
import type { App } from '../../src/http/app.js'
import { cappedFile } from '../../src/http/lists/capped-file.js'
import { readForm } from '../../src/http/request/form.js'
import { canonicalJson } from '../../src/http/request/request-headers.js'
import { RowPacker } from '../../src/import/packed-rows.js'
import { emptyNetwork } from '../../src/import/rows.js'
import { checkUnpacked } from '../../src/import/tables/unpacked-size.js'
import { CapExceeded } from '../../src/lib/index.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

t.test(
  'the cells of all sheets are counted before they are parsed, without the empty ones',
  async t => {
    const sheet = (name: string) => ({ name, data: [['IP', null, 1], ['10.0.0.1']], options: {} })
    const file = workbooks.build([sheet('a'), sheet('b')], { writeOptions: { compression: true } })
    const check = (cellsMax: number) => () => checkUnpacked(file, { bytesMax: 1 << 20, cellsMax })
    t.doesNotThrow(check(6))
    t.throws(check(5), { reason: 'file-too-large', message: /more than 5 cells; delete/ })
  },
)

t.test('rows with too much text are refused before they reach the node', async t => {
  const pack = (count: number, characters: number) => () => {
    const packer = new RowPacker(1_000_000)
    const item = { ...emptyNetwork, cidr: '10.0.0.0/24', description: 'x'.repeat(characters) }
    for (let row = 1; row <= count; row++)
      packer.add({ row, sheet: null, item, notes: [], cells: null })
    packer.finish()
  }
  t.throws(pack(1, 300_000), { reason: 'file-too-large', message: /Row 1 has too much text/ })
  t.throws(pack(1000, 1000), { reason: 'file-too-large', message: /text in its networks/ })
})

t.test('a form with too many parts or with huge choices is refused', async t => {
  const { ask } = await startImportServer(t)
  const formWith = (...choices: string[]) => {
    const form = new FormData()
    form.set('file', new Blob(['IP,Name\n10.0.0.1,a']), 'a.csv')
    for (const text of choices) form.append('choices', text)
    return form
  }
  t.match(await ask('POST', '', formWith(...Array(20).fill('{}'))), {
    status: 400,
    json: { error: /more than 16 parts/ },
  })
  t.match(await ask('POST', '', formWith(`[${'{},'.repeat(1_000_000)}{}]`)), {
    status: 400,
    json: { error: /choices: they must have at most/ },
  })
})

t.test('a form gives back its names and bytes, and one that is cut off is refused', async t => {
  const content = Buffer.from('\r\n\r\n--\xff\x00\r\n', 'latin1')
  const form = new FormData()
  form.set('file', new Blob([content]), 'Büro.csv')
  form.set('choices', '')
  const encoded = new Response(form)
  const type = encoded.headers.get('content-type') ?? ''
  const body = Buffer.from(await encoded.arrayBuffer())
  t.same(await readForm(Buffer.from(body), type), [
    { name: 'file', fileName: 'Büro.csv', content },
    { name: 'choices', fileName: null, content: Buffer.alloc(0) },
  ])
  for (let length = 0; length < body.length - '\r\n'.length; length++)
    await t.rejects(readForm(body.subarray(0, length), type), { message: /damaged or was cut off/ })
})

const FORM_TYPE = 'multipart/form-data; boundary=edge'
const partOf = (head: string, content: string): string => `--edge\r\n${head}\r\n\r\n${content}\r\n`
const FILE_HEAD = 'Content-Disposition: form-data; name="file"; filename="a/b.csv"'
const formOf = (...parts: string[]): Buffer => Buffer.from(`${parts.join('')}--edge--\r\n`)

t.test('a form with an unreadable part is refused, not read without it', async t => {
  for (const head of ['X: y', 'Content-Disposition: inline', 'Content-Disposition: form-data'])
    await t.rejects(readForm(formOf(partOf(FILE_HEAD, 'a'), partOf(head, '{}')), FORM_TYPE), {
      message: /damaged/,
    })
  await t.rejects(readForm(formOf(partOf(FILE_HEAD, 'a')), 'multipart/form-data'), {
    message: /damaged/,
  })
})

t.test('the parts of a form are whole wherever a chunk ends', async t => {
  const encoded = partOf(`${FILE_HEAD}\r\nContent-Transfer-Encoding: base64`, 'YWJj')
  const wrong: number[] = []
  for (let length = 2 ** 16 - 330; length < 2 ** 16; length++) {
    const content = `${'x'.repeat(length)}\r\n--edg\r\n-\r`
    const parts = await readForm(formOf(partOf(FILE_HEAD, content), encoded), FORM_TYPE)
    if (parts.map(part => part.content).join() !== `${content},abc`) wrong.push(length)
  }
  t.same(wrong, [])
})

t.test('other work runs while a large form is read', async t => {
  let turns = 0
  let next = setImmediate(function count() {
    turns++
    next = setImmediate(count)
  })
  const [part] = await readForm(formOf(partOf(FILE_HEAD, 'x'.repeat(8 << 20))), FORM_TYPE)
  clearImmediate(next)
  t.same([part?.fileName, part?.content.length], ['a/b.csv', 8 << 20])
  t.ok(turns >= 100, `${turns} turns of the event loop`)
})

t.test('deep JSON with an Idempotency-Key is invalid, not a failure of the server', async t => {
  const deep = JSON.parse('['.repeat(100_000) + ']'.repeat(100_000))
  t.throws(() => canonicalJson(deep), { status: 400, message: /nested too deeply/ })
})

t.test('a download over its cap says what to do, and frees its place', async t => {
  const app = { filesBeingWritten: { PDF: 0, workbook: 0 } } as App
  async function* file() {
    yield new Uint8Array(1)
    throw new CapExceeded('memory')
  }
  const first = cappedFile(app, 'workbook', 1, file())
  await first.next()
  await t.rejects(cappedFile(app, 'workbook', 1, file()).next(), {
    status: 503,
    message: /already/,
  })
  await t.rejects(first.next(), { status: 413, message: /too much memory to write; ask for CSV/ })
  t.equal(app.filesBeingWritten.workbook, 0)
})

t.test('a file of many megabytes arrives whole', async t => {
  const { ask } = await startImportServer(t)
  const comments = `# ${'x'.repeat(1000)}\n`.repeat(5000)
  const { json } = await ask('POST', '', `10.0.0.1 first\n${comments}10.0.0.2 last\n`)
  t.match((await ask('GET', `/${json.id}/rows`)).json.at(-1), { row: 5002, value: '10.0.0.2' })
})
