// Damaged updates, most of them signed afterwards, go to a real node. Each is answered, and the zone stays sound.
// IPAM_FUZZ_MINUTES makes it go on for that long, and IPAM_TEST_SEED chooses other messages.
import { testSeed } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { logOf } from '../../system/cluster-of-three.js'
import { dig, needs } from '../dig.js'
import { create, startDnsNodes } from '../nodes.js'
import { damaged } from './damaged-updates.js'
import { randomUpdate } from './random-updates.js'
import { addKey, connectTo, signed, updateOf } from './update-client.js'

const ZONE = 'corp.example'
const MESSAGES = 4000
const MINUTES = Number(process.env.IPAM_FUZZ_MINUTES ?? 0)
const CLIENTS = 4

t.setTimeout(3_600_000)

t.test('no update ends or stalls a node', needs('dig'), async t => {
  const [node] = await startDnsNodes(t, 1, { IPAM_DNS_UPDATES_PER_MINUTE: '1000000' })
  await create(node.url, 'zones', { name: ZONE, secondaries: ['127.0.0.1:9'] })
  await addKey(node.url, ZONE)
  const counts: { [rcode: string]: number } = {}
  let longestMs = 0
  const endMs = performance.now() + MINUTES * 60_000
  const fuzz = async (client: number): Promise<void> => {
    const random = seededRandom(CLIENTS * testSeed + client)
    const connection = await connectTo(node)
    for (let n = client; n < MESSAGES || performance.now() < endMs; n += CLIENTS) {
      const update = updateOf(ZONE, randomUpdate(random))
      const message =
        n % 10 === 0 ? damaged(signed(update), random) : signedIfPossible(damaged(update, random))
      const startMs = performance.now()
      const rcode = await connection.send(message)
      longestMs = Math.max(longestMs, performance.now() - startMs)
      counts[rcode] = (counts[rcode] ?? 0) + 1
    }
    connection.close()
  }
  await Promise.all(Array.from({ length: CLIENTS }, (_, client) => fuzz(client)))
  t.comment(`${JSON.stringify(counts)}; the longest answer took ${Math.round(longestMs)} ms`)
  for (const rcode of ['NOERROR', 'FORMERR', 'REFUSED', 'NOTAUTH']) t.ok(counts[rcode], rcode)
  t.notMatch(logOf(node.daemon), /"level":"(?:error|fatal)"|"cause":"failed"/)
  const { text } = await dig(node, `${ZONE} AXFR`)
  t.match(text, /XFR size/, 'dig reads the whole zone')
  t.notMatch(text, /bad packet|malformed/i)
})

/** Its count of additional records may leave no room for a signature. */
function signedIfPossible(message: Buffer): Buffer {
  return message.readUInt16BE(10) === 0xffff ? message : signed(message)
}
