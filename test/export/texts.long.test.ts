// Tests that our own formats give back every text unchanged, in every field that holds one.

import * as fc from 'fast-check'
import type { Test } from 'tap'
import { isDeep } from '../support/depth.js'
import { entriesOfExport } from '../support/export-entries.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

type Server = Awaited<ReturnType<typeof startImportServer>>

/** What a spreadsheet, XML, CSV or the tidying of pasted text gives a meaning to. */
const inLine = [
  ...[' ', '  ', '\u00a0', '\u2028', '\ufeff', '\uffff', 'e\u0301', '办', '😀', 'a', '007', 'none'],
  ...['&amp;', '&#10;', '<t>', '<![CDATA[', ']]>', '_x0020_', '_x000D_', '_x005F_', '_x0041', '_'],
  ...["'", '"', ',', ';', '|', '=', '-', '@', '[', '{', '\\', '`', '```', '**', '#', '192.0.2.7'],
]
const breaks = ['\n', '\r', '\r\n', '\t', '\n```\n', '\nwww IN A 192.0.2.1\n']
const textOf = (pieces: readonly string[]) =>
  fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 4 }).map(all => all.join(''))
const [line, lines] = [textOf(inLine), textOf([...inLine, ...breaks, ...breaks])]
const texts = fc.record({
  ...{ name: line, owner: line, location: line, description: lines },
  // A tag begins with its key, and `key=` is stored as `key`.
  tags: fc.uniqueArray(
    line.filter(tag => !/^=|=$/.test(tag)),
    { minLength: 1, maxLength: 3 },
  ),
  custom_fields: fc.dictionary(line, fc.oneof(lines, fc.constantFrom('', '\u001b[1m\0')), {
    minKeys: 1,
    maxKeys: 2,
    noNullPrototype: true,
  }),
})

const drawn = await fc.sample(texts, { numRuns: isDeep ? 40 : 10, seed: 16 })
const entries = drawn.flatMap((sample, at) => {
  const { name, owner, location, description, tags, custom_fields } = sample
  const common = { description, tags, custom_fields }
  const [vrf, pool] = [`${name}${at}`, `${at}${name}`]
  const place = { vrf, network: '10.0.0.0/24' }
  const host = { ...place, ...common, owner, location, device_type: name }
  const numbers = { pool, kind: 'asn', title: owner, ...common }
  return [
    { entry: 'vrf', vrf, title: owner, ...common },
    { entry: 'network', ...place, location, ...common },
    { entry: 'address', address: '10.0.0.1', ...host },
    { entry: 'range', address: '10.0.0.2', last_address: '10.0.0.4', ...host },
    { entry: 'block', block: '10.0.0.64/28', ...host },
    {
      entry: 'named-range',
      address: '10.0.0.5',
      last_address: '10.0.0.9',
      name,
      ...place,
      ...common,
    },
    {
      entry: 'reservation',
      address: '10.0.0.10',
      owner,
      host_owner: name,
      host_description: description,
      ...place,
      ...common,
    },
    { entry: 'pool', number: at + 1, last_number: at + 1, ...numbers },
    { entry: 'number', number: `${at + 1}`, name, owner, ...numbers },
  ]
})

async function exportAs({ harness }: Server, format: string): Promise<Buffer> {
  const response = await fetch(`${harness.url}/api/v1/export?format=${format}`)
  return Buffer.from(await response.arrayBuffer())
}

async function upload(server: Server, file: Buffer) {
  const form = new FormData()
  form.set('file', new Blob([new Uint8Array(file)]), 'export')
  return (await server.ask('POST', '', form)).json
}

/** Imports a file into an empty system. */
async function serverWith(t: Test, file: Buffer) {
  const server = await startImportServer(t)
  const { id } = await upload(server, file)
  await server.ask('POST', `/${id}/apply`)
  await server.finished(id)
  t.same((await server.ask('GET', `/${id}/rows?result=refused`)).json, [], 'nothing is refused')
  const stored: Record<string, unknown>[] = entriesOfExport(await exportAs(server, 'json'))
  return { server, stored }
}

t.test('every text is stored as it is, and comes back from every format', async t => {
  const json = Buffer.from(JSON.stringify({ revision: 1, entries }))
  const { server, stored } = await serverWith(t, json)
  for (const entry of entries as Record<string, unknown>[]) {
    const found = stored.find(one => ['entry', 'vrf', 'pool'].every(key => one[key] === entry[key]))
    t.strictSame(Object.fromEntries(Object.keys(entry).map(key => [key, found?.[key]])), entry)
  }
  for (const format of ['json', 'csv', 'xlsx']) {
    const file = await exportAs(server, format)
    const { summary, notes } = await upload(server, file)
    t.same(
      [summary.same, summary.unread ?? 0, notes],
      [stored.length, 0, []],
      `${format}: all the same`,
    )
    t.strictSame((await serverWith(t, file)).stored, stored, `${format}: in an empty system`)
  }
})
