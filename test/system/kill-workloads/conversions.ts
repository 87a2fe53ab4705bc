// Tests converting a reservation while the leader is killed. The client retries with the same idempotency key, and must
// end up with exactly one allocation, the one in the response. IPAM_CONVERSION_KILLS sets the number of kills (200 for
// a long run), and IPAM_TEST_SEED their timing.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { isDeep } from '../../support/depth.js'
import { Daemon } from '../../support/processes.js'
import { seededRandom } from '../../support/seeded-random.js'
import { type ClusterOfThree, leaderAmong } from '../cluster-of-three.js'
import { trackNewAllocations } from '../cluster-queries.js'
import { callAs, signIn } from '../signed-in.js'
import { until } from '../until.js'

const KILLS = Number(process.env.IPAM_CONVERSION_KILLS ?? (isDeep ? 5 : 1))
/** Short, so that the kill happens while the request is in flight. */
const KILL_AFTER_MS_MAX = 20
const ADMIN = { username: 'admin', password: 'correct horse battery' }

type Body = { readonly [field: string]: unknown }
type SignedInCluster = ClusterOfThree & { readonly adminToken: string }

export async function convertUnderKills(
  t: Test,
  cluster: ClusterOfThree,
  seed: number,
): Promise<void> {
  const random = seededRandom(seed)
  const newAllocationsAt = await trackNewAllocations(cluster.urls[0] as string)
  const adminToken = await until('the admin can sign in', () =>
    signIn(cluster.urls[0] as string, ADMIN),
  )
  const signedIn = { ...cluster, adminToken }
  let retries = 0
  const hosts = new Map<string, string>()
  for (let n = 0; n < KILLS; n++) {
    const { x, y, z } = { x: 5, y: Math.floor(n / 250), z: 1 + (n % 250) }
    if (z === 1)
      await post(signedIn, 0, '/ipam/regions', { x_octet: x, y_octet: y, region_name: `r${y}` })
    const reservation = {
      resource_type: 'host',
      x_octet: x,
      y_octet: y,
      z_octet: z,
      reason: 'kill',
    }
    const { reservation_id: id } = await post(signedIn, n, '/ipam/reservations', reservation)
    const leader = await leaderAmong(cluster.daemons)
    const converted = convert(signedIn, n, String(id))
    await sleep(random() * KILL_AFTER_MS_MAX)
    await leader.end('SIGKILL')
    const { hostId, tries } = await converted
    hosts.set(`10.${x}.${y}.${z}`, hostId)
    retries += tries - 1
    leader.start()
    await Promise.all(cluster.daemons.map(daemon => daemon.ready()))
  }
  for (const url of cluster.urls) {
    const seen = (await newAllocationsAt(url)).map(({ ip }) => ip)
    t.equal(seen.length, KILLS, `${url} has as many allocations as there were conversions`)
    t.same([...seen].sort(), [...hosts.keys()].sort(), 'one for each reserved address')
  }
  for (const [ip, hostId] of hosts) {
    const { body } = await callAs(adminToken, cluster.urls[0] as string, `/ipam/hosts/by-ip/${ip}`)
    t.equal(Reflect.get(body as object, 'host_id'), hostId, `${ip} is the host in the response`)
  }
  t.comment(`conversions ${KILLS}, allocations ${hosts.size}, asked again ${retries} times`)
}

/** The /ipam routes need a signed-in user, and their rate limits would refuse a long run. */
export function withAdmin({ options }: Daemon): Daemon {
  const environment = { IPAM_ADMIN_PASSWORD: ADMIN.password, IPAM_LIMITS_ENABLED: 'false' }
  return new Daemon({ ...options, environment: { ...options.environment, ...environment } })
}

/** @param turn picks the node, round-robin @throws unless the response is 201 */
async function post(
  signedIn: SignedInCluster,
  turn: number,
  path: string,
  body: object,
): Promise<Body> {
  const { urls, adminToken } = signedIn
  const url = urls[turn % urls.length] as string
  const answer = await callAs(adminToken, url, path, { method: 'POST', body })
  if (answer.status === 201) return answer.body as Body
  throw new Error(`${url}${path} answered ${answer.status}: ${JSON.stringify(answer.body)}`)
}

/** Retries on one node after another until the conversion succeeds. */
async function convert(
  { urls, adminToken }: SignedInCluster,
  turn: number,
  id: string,
): Promise<{ readonly hostId: string; readonly tries: number }> {
  let tries = 0
  return until('the reservation is converted', async () => {
    const url = urls[(turn + tries++) % urls.length] as string
    const answer = await callAs(adminToken, url, `/ipam/reservations/${id}/convert`, {
      method: 'POST',
      body: { hostname: `converted-${turn}` },
      headers: { 'idempotency-key': `convert-${turn}` },
    })
    if (answer.status !== 201) return null
    return { hostId: String(Reflect.get(answer.body as object, 'resource_id')), tries }
  })
}
