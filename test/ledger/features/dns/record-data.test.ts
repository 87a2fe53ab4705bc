// The data of each type of record: how it is stored, and what is refused.

import {
  commandVersionOf,
  dataInZoneFile,
  readData,
  recordTypeOf,
  recordTypes,
  withOrigin,
  wordsOfData,
} from '../../../../src/ledger/index.js'
import { isFailure } from '../../../../src/lib/index.js'
import { t } from '../../../support/tap.js'
import { GOOD_DATA } from '../../record-samples.js'
import { World } from '../../world.js'
import { editRecord, record, zone } from '../../zone-commands.js'

const read = (type: string, data: string, more = {}) =>
  readData('corp.example', { type, data, ...more })

t.test('data is stored in one form, which a zone file gives again', async t => {
  for (const [type, given, data = given] of GOOD_DATA) {
    t.strictSame(read(type, given), { data }, `${type} ${given}`)
    t.strictSame(read(type, dataInZoneFile({ type, data })), { data })
  }
})

t.test('bad data is refused with its field and an example', async t => {
  const bad = {
    PTR: ['10.0.0.1', '.', 'a b', 'a/b.example', '\\# 2 c00c'],
    NS: ['', '"ns"'],
    MX: ['mail', '65536 mail', '\\# 3 000000'],
    CAA: [
      'issue ca.example',
      '256 issue x',
      '0 is-sue x',
      '0 issue',
      '0 issue a b',
      '0 issue "a',
      '0 issue \\9',
    ],
    SSHFP: ['4 2 0011', '4 9', '4 9 0', '4 9 zz'],
    TLSA: ['3 1 1', '3 1 00'],
    DS: ['1 13 2 00'],
    HINFO: ['one', 'a b c', `a ${'x'.repeat(256)}`, '\\# 2 0561'],
    NAPTR: ['1 1 u sip !a!b .'],
    URI: ['1 1 ""'],
    DHCID: ['AAA', 'A=AA'],
    LOC: ['91 N 0 E 0', '1 60 N 0 E 0', '1 N 1 E', '1 N 1 E -100001m', '\\# 1 00'],
    HTTPS: [
      '1',
      '1 . port=x',
      '1 . port=1 port=2',
      '1 . mandatory=port',
      '1 . no-default-alpn',
      '1 . ipv4hint=::1',
      '1 . alpn',
      '1 . x=1',
      '\\# 5 0001000003',
    ],
    TYPE65280: ['beef', '\\# 3 beef', '\\#', 'x'.repeat(100_000)],
  }
  for (const [type, all] of Object.entries(bad))
    for (const data of all)
      t.match(
        read(type, data),
        { refusal: { field: 'data', reason: /^must be .*such as/ } },
        `${type} ${data.slice(0, 40)}`,
      )
  t.match(read('TYPE65280', `\\# 4001 ${'00'.repeat(4001)}`), { refusal: { reason: /4000 bytes/ } })
})

t.test('a TXT keeps its strings where its text alone would be cut otherwise', async t => {
  const long = 'x'.repeat(255)
  const cases = {
    one: { data: 'one' },
    [`${long} "y"`]: { data: `${long}y` },
    '"\\195\\169"': { data: 'é' },
    'txtvers=1 "rp=a b"': { data: 'txtvers=1rp=a b', strings: '"txtvers=1" "rp=a b"' },
    '""': { data: '', strings: '""' },
    '"a\\009\\255"': { data: 'a\ufffd\ufffd', strings: '"a\\009\\255"' },
  }
  for (const [strings, stored] of Object.entries(cases))
    t.strictSame(read('TXT', '', { strings }), stored)
  for (const strings of ['', `${long}x`, '"a', `${long} `.repeat(16)])
    t.match(read('TXT', '', { strings }), { refusal: { field: 'strings' } })
  t.ok(isFailure(read('CAA', '', { strings: 'a' })))
})

t.test('a type is named or numbered, and keeps its code', async t => {
  const given = ['caa', 'TYPE257', 'type65280', 'TYPE65536', 'AAA', 'constructor']
  t.strictSame(given.map(recordTypeOf), ['CAA', 'CAA', 'TYPE65280', null, null, null])
  for (const [type, code] of Object.entries({ TXT: 5, TLSA: 10, HTTPS: 1065, TYPE65280: 66_280 }))
    t.strictSame([recordTypes.codeOf(type), recordTypes.nameOf(code)], [code, type])
  t.throws(() => recordTypes.nameOf(11))
})

t.test('only the words that are names get an origin', async t => {
  const words = wordsOfData('10 0 "s" "a b" "" sip')
  t.equal(
    withOrigin('NAPTR', words, name => `${name}.x.`),
    '10 0 "s" "a b" "" sip.x.',
  )
})

t.test('only the first six types, without a TTL, may reach a node of an older release', async t => {
  const types = ['A', 'AAAA', 'CNAME', 'MX', 'SRV', 'TXT', 'PTR', 'TYPE65280']
  const commands = [
    ...types.map(type => record('x', type, '')),
    { ...record('x', 'A', ''), ttl: 1 },
  ]
  t.strictSame(
    commands.map(command => commandVersionOf(command)),
    [11, 11, 11, 11, 11, 11, 17, 17, 17],
  )
})

t.test('an edit that repeats what the API shows changes nothing', async t => {
  const world = new World()
  for (const command of [
    zone('corp.example'),
    record('a', 'CNAME', 'localhost.'),
    { ...record('b', 'TXT', ''), strings: '\\255' },
  ])
    world.result(command)
  t.match(world.result(editRecord(1, { data: 'localhost' })), { record: { data: /^localhost$/ } })
  t.match(world.result(editRecord(2, { strings: '"\\239\\191\\189"' })), {
    record: { strings: '"\\255"' },
  })
})
