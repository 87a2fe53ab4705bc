// The reader of updates gives back what was written, and whatever the bytes are, it answers without throwing.
import * as fc from 'fast-check'
import { readUpdate, readUpdateHead } from '../../../src/dns/update/read-update.js'
import { encodeReply } from '../../../src/dns/wire.js'
import {
  matchesNamePattern,
  readNamePattern,
} from '../../../src/ledger/features/dns/updates/name-patterns.js'
import { runs } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { damaged } from './damaged-updates.js'
import { randomUpdate } from './random-updates.js'
import { updateOf } from './update-client.js'

const ZONE = 'corp.example'
const VERBS = { add: 'add', 'name-absent': 'no', 'set-absent': 'no' } as { [kind: string]: string }

function read(message: Buffer) {
  const head = readUpdateHead(message)
  encodeReply(head, { rcode: 'REFUSED' })
  return head.fault === null ? readUpdate(head) : { cause: head.fault }
}

t.test('what is written is read', async t => {
  const property = fc.property(fc.integer(), seed => {
    const lines = randomUpdate(seededRandom(seed))
    const update = read(updateOf(ZONE, lines))
    if ('cause' in update) return false
    const again = [...update.prerequisites, ...update.changes].map(item => {
      const verb = VERBS[item.kind] ?? (item.kind.startsWith('delete') ? 'delete' : 'yes')
      const name = item.name.endsWith(ZONE)
        ? item.name.slice(0, -ZONE.length - 1) || '@'
        : `${item.name}.`
      const ttl = item.kind === 'add' ? [item.ttl] : []
      const type = item.recordType === 'ANY' ? [] : [item.recordType]
      return [verb, name, ...ttl, ...type, item.data].join(' ').trimEnd()
    })
    const written = lines.map(line => line.replace(/ B\b/, ' b').replace('\\"', '\\034'))
    return JSON.stringify(again) === JSON.stringify(written)
  })
  await t.resolves(fc.assert(property, runs(2000)))
})

t.test('no damage makes it throw', async t => {
  const causes = new Set<unknown>()
  const property = fc.property(fc.integer(), seed => {
    const random = seededRandom(seed)
    const update = read(damaged(updateOf(ZONE, randomUpdate(random)), random))
    causes.add('cause' in update ? update.cause : 'read')
  })
  await fc.assert(property, runs(20_000))
  for (const cause of ['read', 'malformed', 'FORMERR']) t.ok(causes.has(cause), cause)
})

t.test('names in data may be compressed, but not in circles', async t => {
  const withData = (...data: number[]) => {
    const message = updateOf(ZONE, ['add a 60 MX 10 .'])
    return read(Buffer.concat([message.subarray(0, -5), Buffer.from([0, data.length, ...data])]))
  }
  t.match(withData(0, 10, 1, 77, 0xc0, 12), { changes: [{ data: '10 m.corp.example.' }] })
  for (const data of [[0, 10, 0xc0, 46], [0, 10, 0xc0], [0, 10, 1, 77], [0, 10, 0, 0], [0]])
    t.match(withData(...data), { cause: 'malformed' }, String(data))
  t.match(withData(0, 10, 0xc0), { detail: 'The message ends too early.' })
})

t.test('patterns of names', async t => {
  const names = [
    '@',
    'www',
    'apps',
    'a.apps',
    'a.b.apps',
    '*.apps',
    '_acme',
    '_acme.a.apps',
    'pc-1',
    'pc-1.a',
  ]
  for (const [text, wanted] of [
    ['@', '@'],
    ['Corp.Example.', '@'],
    ['WWW', 'www'],
    ['*', names.join(' ')],
    ['*.apps.corp.example', 'a.apps a.b.apps *.apps _acme.a.apps'],
    ['_acme.*', '_acme _acme.a.apps'],
    ['_acme.*.apps', '_acme.a.apps'],
    ['pc-*', 'pc-1'],
    ['ap*ps', 'apps'],
    ['app*ps', ''],
  ] as const) {
    const pattern = readNamePattern(text, ZONE) ?? ''
    const fits = (name: string) =>
      matchesNamePattern(pattern, name === '@' ? ZONE : `${name}.${ZONE}`, ZONE)
    t.equal(names.filter(fits).join(' '), wanted, text)
  }
  for (const text of ['', '*.*', 'a..b', 'a b', 'www.other.test.', '**', '\u212a'])
    t.equal(readNamePattern(text, ZONE), null, text)
})
