// The same random updates go to BIND and to a node. Their codes and their zones must be equal.
import { testSeed } from '../../support/depth.js'
import { freePorts } from '../../support/processes.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'
import { startBindPrimary } from '../bind-primary.js'
import { dig, needs } from '../dig.js'
import { create, type DnsAddress, startDnsNodes } from '../nodes.js'
import { missing } from '../secondaries.js'
import { randomUpdate } from './random-updates.js'
import { addKey, sendUpdate, signed, updateOf } from './update-client.js'

const ZONE = 'corp.example'
const UPDATES = 2000
const UPDATES_PER_TRANSFER = 20

/** Without the SOA. BIND keeps the case in which a name was first written. */
async function zoneOf(server: DnsAddress): Promise<string[]> {
  const { text } = await dig(server, `${ZONE} AXFR +noall +answer`)
  const lines = text
    .trim()
    .split('\n')
    .map(line => line.replace(/\s+/g, ' '))
  const records = lines.filter(line => !line.includes(' IN SOA '))
  return records.map(line => line.replace(/^\S+/, name => name.toLowerCase())).sort()
}

t.setTimeout(600_000)

t.test('BIND and a node agree', { skip: missing('BIND') || needs('dig').skip }, async t => {
  const [node] = await startDnsNodes(t, 1)
  await create(node.url, 'zones', { name: ZONE, secondaries: ['127.0.0.1:9'] })
  await addKey(node.url, ZONE)
  const [port = 0] = await freePorts(1)
  const bind = { host: '127.0.0.1', port }
  t.teardown(await startBindPrimary(temporaryDirectory(t), bind, ZONE))

  const random = seededRandom(testSeed)
  const counts: { [rcode: string]: number } = {}
  let largest = 0
  for (let n = 1; n <= UPDATES; n++) {
    const lines = randomUpdate(random)
    const message = signed(updateOf(ZONE, lines))
    const [theirs, ours] = await Promise.all([sendUpdate(bind, message), sendUpdate(node, message)])
    counts[theirs] = (counts[theirs] ?? 0) + 1
    if (ours !== theirs) return t.equal(ours, theirs, `update ${n}: ${lines.join('; ')}`)
    if (n % UPDATES_PER_TRANSFER !== 0) continue
    const [wanted, found] = await Promise.all([zoneOf(bind), zoneOf(node)])
    if (!t.strictSame(found, wanted, `the zones after ${n} updates`)) return
    largest = Math.max(largest, wanted.length)
  }
  const codes = ['NOERROR', 'NOTZONE', 'NXDOMAIN', 'NXRRSET', 'YXDOMAIN', 'YXRRSET']
  t.strictSame(Object.keys(counts).sort(), codes, `each code occurred: ${JSON.stringify(counts)}`)
  return t.ok(largest > 20, `the zone had up to ${largest} records`)
})
