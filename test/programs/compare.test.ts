// Tests the judge's comparison: what it allows, what it masks, and how it treats listed corrections.
import { type Entry, OBJECT_ID } from '../../src/export/entry.js'
import { Stamps } from '../../src/export/stamp.js'
import { t } from '../support/tap.js'
import { differences } from './compare.js'
import { documentOf, Table } from './output.js'
import { Transcript } from './transcript.js'
import { findingsOf, verdictOf } from './verdict.js'

t.test('JSON may gain fields, and nothing else', async t => {
  const old = '{"id":1,"size":18446744073709551616,"tags":["a"],"vlan":null,"custom_fields":{}}'
  for (const [from, to, expected] of [
    ['{"id"', '{"new":0,"id"', []],
    ['"id":1,', '', ['id: 1 is now missing']],
    ['"id":1', '"id":"1"', ['id: 1 is now "1"']],
    ['616', '617', ['size: 18446744073709551616 is now 18446744073709551617']],
    ['"a"', '"b","a"', ['tags: 1 items are now 2, and "a" is now "b"']],
    ['"vlan":null,', '', ['vlan: null is now missing']],
    ['{}', '{"rack":4}', ['custom_fields.rack: missing is now 4']],
  ] as const)
    t.same(differences(documentOf(old), documentOf(old.replace(from, to))), expected, to)
})

t.test('CSV may gain and reorder columns, and nothing else', async t => {
  for (const [now, expected] of [
    ['id,ip,new\n1,::1,x\n', []],
    ['ip,new,id\n::1,x,1\n', []],
    ['id,address\n1,::1\n', ['header: ip is now missing', 'rows.0.ip: "::1" is now missing']],
    ['id,ip\n1,\n', ['rows.0.ip: "::1" is now ""']],
    ['id,ip\n', ['rows: 1 items are now 0, and {"id":"1","ip":"::1"} is now missing']],
    ['\ufeffid,ip\n1,::1\n', ['hasByteOrderMark: false is now true']],
    ['id,ip\r\n1,::1\r\n', ['lineEnd: "\\n" is now "\\r\\n"']],
  ] as const)
    t.same(differences(new Table('id,ip\n1,::1\n'), new Table(now)), expected, now)
})

t.test('a mask hides only what differs between runs', async t => {
  const uuid = '00000000-0007-8001-9abc-0123456789ab'
  for (const [old, now, isSame] of [
    [{ at: '2027-01-01T12:00:00Z' }, { at: '2027-01-01T12:09:30Z' }, true],
    [{ at: '2027-01-01T12:00:00Z' }, { at: '2027-01-01T13:00:00Z' }, false],
    [{ at: '2027-01-01T12:00:00Z' }, { at: '2027-01-01T12:00:00.000Z' }, false],
    [{ revision: 7 }, { revision: 9 }, true],
    [{ revision: 7 }, { revision: '7' }, false],
    [{ revision: 7 }, {}, false],
    [{ next: 'http://127.0.0.1:2001/a' }, { next: 'http://127.0.0.1:2002/a' }, true],
    [{ next: 'http://127.0.0.1:2001/a' }, { next: 'http://127.0.0.1:2001/b' }, false],
    [{ id: uuid }, { id: uuid.replace('9abc', '8def') }, true],
    [{ id: uuid }, { id: uuid.replace('0007', '0008') }, false],
  ] as const)
    t.equal(differences(old, now).length === 0, isSame, JSON.stringify([old, now]))
})

t.test('an export stamp may differ only by the cluster and the time of an expiry', async t => {
  const fields = { vrf: 'default', address: '10.0.0.1', expires_at: '2027-01-01T12:00:00Z' }
  for (const entry of ['address', 'range', 'block', 'reservation', 'hold'] as const) {
    const rowOf = (clusterUuid: string, changed: Partial<Entry>) => {
      const source = { entry, [OBJECT_ID]: 1, ...fields, ...changed } as Entry
      return { entry, export_stamp: new Stamps(clusterUuid).addTo(source).export_stamp }
    }
    const isSame = (changed: Partial<Entry>) =>
      differences(rowOf('one', {}), rowOf('another', changed)).length === 0
    t.ok(isSame({ expires_at: '2027-01-01T12:00:01Z' }), `${entry}: another time`)
    t.notOk(isSame({ expires_at: undefined }), `${entry}: no expiry`)
    t.notOk(isSame({ vrf: 'blue' }), `${entry}: another digest`)
    t.notOk(isSame({ [OBJECT_ID]: 2 }), `${entry}: another id`)
  }
})

t.test('a correction covers its own difference, in its own release, and must occur', async t => {
  const old = new Transcript()
  const now = new Transcript(old)
  for (const step of ['GET /a', 'GET /a', 'GET /b']) old.note(step, { status: 400, ip: '::1' })
  now.note('GET /a', { status: 200, ip: '::2' })
  now.note('GET /a', { status: 400, ip: '::1' })
  const findings = findingsOf(old, now)
  const listed = { release: '1.3.0', step: /^GET \/a$/, difference: /^status/, reason: 'Refused' }
  const gone = { ...listed, step: /^GET \/c$/, reason: 'Gone' }
  t.same(verdictOf(findings, [listed, gone], '1.3.0'), {
    breaks: ['GET /a | ip: "::1" is now "::2"', 'GET /b | the step no longer occurs'],
    corrected: ['GET /a | status: 400 is now 200'],
    stale: ['Gone'],
  })
  t.same(verdictOf(findings, [listed], '1.4.0').corrected, [])
})
