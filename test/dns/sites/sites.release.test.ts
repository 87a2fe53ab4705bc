// The old server is the judge: an imported zone answers as BIND does with the same file.
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'
import { needs } from '../dig.js'
import { askBind, hear, type Testimony } from './judge.js'
import type { Report } from './new-server.js'
import { findingsOf } from './verdict.js'
import { readZone, type Source } from './zone.js'

const options = needs('/usr/sbin/named', 'named-compilezone', 'dig')
const own = (name: string): string => join(projectRoot(), 'test', 'fixtures', 'zone-sites', name)
const beside = (name: string): string =>
  join(projectRoot(), '..', 'shared', 'faults', 'sites', name)

const SOURCES: readonly Source[] = [
  { file: own('orchard.zone'), origin: 'orchard.example' },
  { file: own('orchard-ipv4.zone') },
  { file: own('orchard-ipv6.zone') },
  // Judged where they lie next to the checkout.
  ...[
    { file: beside('06-forward.zone'), origin: 'mill.example' },
    { file: beside('07-reverse.zone') },
  ].filter(({ file }) => existsSync(file)),
]

async function testimonyOf(t: Test, sources: readonly Source[]): Promise<Testimony> {
  const testimony = await askBind(temporaryDirectory(t), await Promise.all(sources.map(readZone)))
  t.teardown(testimony.bind.stop)
  return testimony
}

t.test('imported zones answer as BIND does', options, async t => {
  const testimony = await testimonyOf(t, SOURCES)
  const { zones } = testimony
  const ways = [
    { title: 'forward first', order: zones, hasNetworks: true },
    { title: 'reverse first', order: zones.toReversed(), hasNetworks: true },
    { title: 'without networks', order: zones, hasNetworks: false },
  ]
  await Promise.all(
    ways.map(async ({ title, order, hasNetworks }) => {
      const directory = temporaryDirectory(t)
      t.strictSame(findingsOf(await hear(testimony, order, { directory, hasNetworks })), [], title)
    }),
  )
})

const plainZone = (records: readonly string[]): string =>
  ['$ORIGIN plain.example.', '$TTL 60', '@ SOA ns keeper 1 1h 1h 1w 5', '@ NS ns', 'ns A 10.80.0.1']
    .concat(records, '')
    .join('\n')

t.test('planted differences are found, and only a fitting remark excuses one', options, async t => {
  const directory = temporaryDirectory(t)
  const [old, ours] = [join(directory, 'old.zone'), join(directory, 'ours.zone')]
  writeFileSync(old, plainZone(['brief 5 A 10.80.0.2', 'note TXT "a" "b"', 'sub NS ns']))
  writeFileSync(ours, plainZone(['brief A 10.80.0.2', 'note TXT "ab"', '* TXT "any"']))
  const testimony = await testimonyOf(t, [{ file: old }])
  const zone = await readZone({ file: ours })
  const hearing = await hear(testimony, [zone], { directory, hasNetworks: true })
  const findings = findingsOf(hearing)
  t.ok(findings.every(({ remark }) => remark === null))
  const texts = findings.map(({ text }) => text.replaceAll('.plain.example.', ''))
  for (const text of [
    'brief A,AXFR,export: brief 5 A 10.80.0.2 -> brief 60 A 10.80.0.2',
    'note TXT,AXFR,export: note 60 TXT "a" "b" -> note 60 TXT "ab"',
    'absent A: NXDOMAIN aa -> NOERROR aa',
    'absent.sub A: NOERROR, sub 60 NS ns -> NOERROR aa, plain.example. 0 SOA ns keeper',
  ])
    t.ok(texts.includes(text), text, { texts })

  const row = { row: 6, sheet: null, result: 'add', value: '', reason: 'its TTL is dropped' }
  const reports: [Partial<Report>, boolean][] = [
    [{ rows: [row] }, true],
    [{ rows: [{ ...row, reason: null }] }, false],
    [{ rows: [{ ...row, result: 'change' }] }, false],
    [{ rows: [{ ...row, row: 7 }] }, false],
    [{ rows: [{ ...row, row: 3 }] }, false],
    [{ notes: ['The TTL of brief.plain.example is dropped.'] }, true],
    [{ notes: ['A TTL of plain.example is left out.'] }, false],
  ]
  for (const [change, isNamed] of reports) {
    const report = { rows: [], notes: [], unread_lines: [], ...change }
    const brief = findingsOf({ ...hearing, imports: [{ zone, report }] }).find(({ text }) =>
      text.startsWith('brief.'),
    )
    t.equal(brief?.remark !== null, isNamed, JSON.stringify(change))
  }
})
