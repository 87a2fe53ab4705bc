// Tests that only an authoritative answer counts as knowledge about the server's records.
import { AUTHORITATIVE_ANSWER, type Packet } from 'dns-packet'
import { ServerRecords } from '../../src/dns-push/server-records.js'
import { t } from '../support/tap.js'
import { NXDOMAIN, startQueryServer } from './query-server.js'

const SERVFAIL = 2
const REFUSED = 5
const RESPONSES: { readonly [name: string]: Packet | 'hang up' } = {
  zone: { flags: AUTHORITATIVE_ANSWER },
  absent: { flags: AUTHORITATIVE_ANSWER | NXDOMAIN },
  web: {
    flags: AUTHORITATIVE_ANSWER,
    answers: [
      { name: 'WEB', type: 'AAAA', ttl: 9, data: 'fd00:0:0:1:0:0:0:2' },
      { name: 'WEB', type: 'AAAA', ttl: 9, data: 'fd00:0:1:1:1:1:1:1' },
      { name: 'target', type: 'AAAA', ttl: 9, data: 'fd00::9' },
    ],
  },
  failing: { flags: AUTHORITATIVE_ANSWER | SERVFAIL },
  refused: { flags: REFUSED },
  cached: { flags: NXDOMAIN },
  delegated: { authorities: [{ name: 'delegated', type: 'NS', data: 'ns.example' }] },
  dropped: 'hang up',
}

t.test('answers, refusals and outages are told apart', async t => {
  let isDown = false
  const server = await startQueryServer(t, name => (isDown ? 'hang up' : (RESPONSES[name] ?? {})))
  const records = new ServerRecords(server)
  t.teardown(() => records.close())
  await records.requireReachable('zone')
  t.equal((await records.lookUp('absent', 'A')).answer, undefined)
  t.same((await records.lookUp('web', 'AAAA')).answer, {
    ttl: 9,
    values: ['fd00:0:0:1::2', 'fd00:0:1:1:1:1:1:1'],
  })
  for (const [name, message] of Object.entries({
    failing: /SERVFAIL/,
    refused: /refused the query/,
    cached: /not authoritative/,
    delegated: /refers to other servers for delegated/,
    dropped: /the query failed/,
  }))
    await t.rejects(records.lookUp(name, 'A'), { name: 'NameError', message }, name)
  isDown = true
  await t.rejects(records.lookUp('absent', 'A'), { name: 'ServerUnreachableError' })
})
