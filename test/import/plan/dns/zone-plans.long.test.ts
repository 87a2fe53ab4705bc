// What imported zones answer: as their files do and no more, in any order, and after an undo as before.
import type { Test } from 'tap'
import { noChoices } from '../../../../src/import/choices.js'
import type { PlanOptions } from '../../../../src/import/index.js'
import { t } from '../../../support/tap.js'
import { Importer } from '../../importer.js'

const REVERSE = '0.0.10.in-addr.arpa'
const head = (zone: string, ttl = 3600) =>
  `$ORIGIN ${zone}.\n$TTL ${ttl}\n@ SOA ns.lab.example. keeper.lab.example. 41 1 1 1 1\n NS ns.lab.example.\n`
const forward = `${head('lab.example')}ns A 10.0.0.53\nclock A 10.0.0.53\nshop 30 A 10.0.0.80
web A 10.0.0.5\nm 90 MX 1 web\nm 90 MX 2 shop\n`
const reverse = `${head(REVERSE)}0 PTR net.lab.example.\n5 PTR web.lab.example.\n6 PTR old.lab.example.
7 60 PTR brief.lab.example.\n53 PTR clock.lab.example.\n`
const parent = `${head('lab.example')}sub NS ns.sub\nns.sub A 10.0.0.54\nns.sub AAAA fd00::54\n`
const child = `${head('sub.lab.example')}ns A 10.0.0.54\n`

class Site {
  private constructor(readonly importer: Importer) {}

  static async start(t: Test, table = 'Subnet\n10.0.0.0/24'): Promise<Site> {
    const importer = await Importer.start(t)
    if (table !== '') importer.import(table)
    return new Site(importer)
  }

  import(file: string, options: Partial<PlanOptions> = {}) {
    const preview = this.importer.import(file, options, { ...noChoices, zones: true })
    const rows = preview.rows.filter(({ result }) => result !== 'same')
    return { ...preview, lines: rows.map(row => `${row.result} ${row.value}: ${row.reason}`) }
  }

  /** Name, TTL and data of what the zone answers, but for its SOA and its name servers. */
  async answers(zone: string): Promise<string[]> {
    const query = zone === REVERSE ? 'reverse-zone&network=10.0.0.0/24' : `zone&domain=${zone}`
    const text = await (
      await fetch(`${this.importer.harness.url}/api/v1/export?format=${query}`)
    ).text()
    const lines = text.split('\n').filter(line => /^[^;$@\s]/.test(line))
    return lines.map(line => line.replace(/\s+/g, ' ').replace('IN ', '')).sort()
  }
}

t.test('a forward and a reverse zone answer as their files, in either order', async t => {
  for (const table of ['Subnet\n10.0.0.0/24', ''])
    for (const files of [
      [forward, reverse],
      [reverse, forward],
    ]) {
      const site = await Site.start(t, table)
      // Without a network, the forward zone's names are records, and the reverse zone gives the address of `ns` to `clock`.
      const notes = table === '' && files[0] === forward ? ['Rows with warnings: 1.'] : []
      t.same(
        files.flatMap(file => site.import(file).notes),
        notes,
      )
      t.same(await site.answers('lab.example'), [
        'clock A 10.0.0.53',
        'm 90 MX 1 web.lab.example.',
        'm 90 MX 2 shop.lab.example.',
        'ns A 10.0.0.53',
        'shop 30 A 10.0.0.80',
        'web A 10.0.0.5',
      ])
      t.same(await site.answers(REVERSE), [
        '0 PTR net.lab.example.',
        '5 PTR web.lab.example.',
        '53 PTR clock.lab.example.',
        '6 PTR old.lab.example.',
        '7 60 PTR brief.lab.example.',
      ])
      for (const file of files)
        for (const existing of ['fill', 'overwrite'] as const)
          t.same(site.import(file, { existing }).lines, [])
    }
})

t.test('an undo takes back the records and the marks', async t => {
  for (const [first, second] of [
    [forward, reverse],
    [reverse, forward],
  ] as const) {
    const site = await Site.start(t)
    site.import(first)
    const before = await site.importer.entries()
    site.import(second)
    site.importer.undo()
    t.same(await site.importer.entries(), before)
  }
})

t.test('notes name the hosts that answer beyond the file', async t => {
  const site = await Site.start(t, 'IP,Hostname\n10.0.0.9/24,printer')
  site.importer.harness.gateway.apply({ type: 'zone.create', name: REVERSE, set: {} })
  t.same(site.import(forward).notes, [
    'Hosts here that make lab.example answer more than the file: 1 (printer.lab.example).',
    `Reverse zones that get PTR records from the hosts of this file: 1 (${REVERSE}).`,
  ])
  t.ok((await site.answers(REVERSE)).includes('80 PTR shop.lab.example.'))
})

t.test('a corrected file changes TTLs on request, and otherwise names them', async t => {
  const site = await Site.start(t)
  site.import(forward)
  const before = await site.importer.entries()
  const corrected = `${forward.replace('shop 30', 'shop').replaceAll('m 90', 'm 20')}m 20 MX 3 ns\n`
  const kept = site.importer.preview(corrected, {}, { ...noChoices, zones: true }).rows
  t.same(
    kept
      .filter(({ result }) => result !== 'same')
      .map(({ value, reason }) => `${value}: ${reason}`),
    [
      'm.lab.example MX 1 web.lab.example.: it already exists: ttl is 90 here and 20 in the file',
      'm.lab.example MX 2 shop.lab.example.: it already exists: ttl is 90 here and 20 in the file',
      'm.lab.example MX 3 ns.lab.example.: ttl is 90 here and 20 in the file',
      'shop.lab.example A 10.0.0.80: it already exists: ttl is 30 here and 3600 in the file',
    ],
  )
  site.import(corrected.replace('$TTL 3600', '$TTL 600'), { existing: 'overwrite' })
  t.match(await site.answers('lab.example'), [
    /^clock A/,
    /^m 20/,
    /^m 20/,
    /^m 20/,
    /^ns A/,
    /^shop A/,
  ])
  t.match(await site.importer.entries('&entries=zone'), [{ ttl: 600 }])
  site.importer.undo()
  t.same(await site.importer.entries(), before)
})

t.test('an undo leaves a record that was edited since', async t => {
  const site = await Site.start(t)
  site.import(`${head('lab.example')}a TXT one\nb TXT two\n`)
  const target = { zone: 'lab.example', id: 1, ifRevision: null }
  site.importer.harness.gateway.apply({ type: 'record.update', ...target, set: { data: 'new' } })
  site.importer.undo()
  t.same(await site.answers('lab.example'), ['a TXT "new"'])
})

t.test('a zone and the one that it delegates arrive in either order, and are undone', async t => {
  for (const files of [
    [parent, child],
    [child, parent],
  ]) {
    const site = await Site.start(t)
    const before = await site.importer.entries()
    for (const file of files) t.notMatch(site.import(file).lines.join(), 'refused')
    t.same(await site.answers('sub.lab.example'), ['ns A 10.0.0.54'])
    site.importer.undo()
    site.importer.undo(1)
    t.same(await site.importer.entries(), before)
  }
})

t.test('our own export carries TTLs and strings, and an edited one is applied', async t => {
  const [source, target] = [await Site.start(t), await Site.start(t)]
  source.import(`${head('lab.example').replace(' NS', ' 1d NS')}t 30 TXT "a" "b c"\ne TXT ""\n`)
  const entries = await source.importer.entries()
  t.match(entries.slice(-3), [
    { ns_ttl: 86_400 },
    { ttl: 30, strings: '"a" "b c"' },
    { strings: '""' },
  ])
  const file = JSON.stringify({ revision: 1, entries })
  target.import(file)
  t.same(await target.importer.entries(), entries)
  const edited = file.replace('"ttl":30', '"ttl":31').replace('86400', '5')
  target.import(edited, { existing: 'overwrite' })
  t.same(await target.importer.entries(), JSON.parse(edited).entries)
})

t.test('the stored records of a crowded name are not read again for each row', async t => {
  const site = await Site.start(t)
  const file = `${head('lab.example')}$GENERATE 1-100 one TXT v$\n`
  site.import(file)
  const { names } = site.importer.harness.gateway.store.reads
  const recordsNamed = names.recordsNamed.bind(names)
  let readCount = 0
  names.recordsNamed = key => {
    if (key === 'example.lab.one') readCount++
    return recordsNamed(key)
  }
  t.match(site.import(`${file}one TXT more\n`).lines, { length: 1, 0: /^add / })
  t.equal(readCount, 1)
})
