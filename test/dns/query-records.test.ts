// Of the records that follow a question, only the EDNS fields, the serial and the presence of a signature are read.
import { bytesOf, sized, wireName } from '../../src/dns/messages/tsig-record.js'
import { readQuery } from '../../src/dns/wire.js'
import { t } from '../support/tap.js'
import { questionFor } from './ask.js'
import { transferRequest } from './transfer/transfer-client.js'
import { signed } from './update/update-client.js'

const ZONE = 'corp.example'
const TYPES = { SOA: 6, OPT: 41, NSEC: 47 }
const NOTHING = Buffer.alloc(0)

function recordOf(type: number, data: Buffer, ttl = 0): Buffer {
  const fixed = [bytesOf(type, 2), bytesOf(1400, 2), bytesOf(ttl, 4)]
  return Buffer.concat([Buffer.of(0), ...fixed, sized(data)])
}

function queryWith(authorities: readonly Buffer[], additionals: readonly Buffer[]): Buffer {
  const header = [1, 0, 1, 0, authorities.length, additionals.length].map(n => bytesOf(n, 2))
  const question = [wireName(ZONE), Buffer.of(0, 1, 0, 1)]
  return Buffer.concat([...header, ...question, ...authorities, ...additionals])
}

t.test('the data of a record that the server does not use is not decoded', async t => {
  // A type bitmap of this size lists half a million types.
  const window = Buffer.concat([Buffer.of(9), Buffer.alloc(256, 255)])
  const nsec = recordOf(TYPES.NSEC, Buffer.concat([Buffer.of(0), ...Array(250).fill(window)]))
  const { fault, records } = readQuery(queryWith([], [nsec]))
  t.equal(fault, null)
  t.strictSame(records, { opts: [], hasTsig: false, serial: null })
  t.equal(readQuery(queryWith([], [recordOf(TYPES.NSEC, Buffer.of(255))])).fault, null)
})

t.test('EDNS, a serial and a signature are found', async t => {
  const optWith = (ttl: number): Buffer => recordOf(TYPES.OPT, NOTHING, ttl)
  const dnssec = readQuery(queryWith([], [optWith(0x8000)]))
  t.has(dnssec, { fault: null, edns: { udpPayloadSize: 1400, flags: 0x8000 } })
  t.equal(readQuery(queryWith([], [optWith(0x1_0000)])).fault, 'BADVERS')
  t.equal(readQuery(queryWith([], [optWith(0), optWith(0)])).fault, 'FORMERR')
  t.equal(readQuery(transferRequest(ZONE, 2 ** 32 - 1).subarray(2)).records?.serial, 2 ** 32 - 1)
  t.equal(readQuery(signed(questionFor(ZONE))).records?.hasTsig, true)
})

t.test('records that are cut short or too many are a format error', async t => {
  const record = recordOf(TYPES.NSEC, Buffer.of(0))
  t.equal(readQuery(queryWith([], Array(8).fill(record))).fault, null)
  t.equal(readQuery(queryWith([record], Array(8).fill(record))).fault, 'FORMERR')
  t.equal(readQuery(queryWith([recordOf(TYPES.SOA, Buffer.alloc(21))], [])).fault, 'FORMERR')
  for (let length = 0; length < record.length; length++)
    t.equal(readQuery(queryWith([], [record.subarray(0, length)])).fault, 'FORMERR', `${length}`)
})
