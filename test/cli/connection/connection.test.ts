// Whom a command asks and with what, and which members a profile learns.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { rootCertificates } from 'node:tls'
import {
  type Connection,
  type ConnectionFlags,
  caForOthers,
  connectionOf,
  trustedCa,
} from '../../../src/cli/connection/connection.js'
import { learnMembers } from '../../../src/cli/connection/known-members.js'
import type { LocalNode } from '../../../src/cli/connection/local-node.js'
import type { Profile } from '../../../src/cli/connection/profiles.js'
import { t } from '../../support/tap.js'

const [ONE, TWO, OTHER] = ['https://n1.test:8080', 'https://n2.test:8080', 'https://x.test:8080']
const profile: Profile = { servers: [ONE], token: 't', token_id: null, user: null, ca: '/saved' }
const node: LocalNode = {
  url: ONE,
  ca: '/local',
  members: [ONE, TWO],
  besideSystem: ca => `system, ${ca}`,
}

t.test('token and CA go to the members, and to nobody else', async t => {
  const knowing = { ...profile, members: [TWO, ONE] }
  const plain = 'http://127.0.0.1:8080'
  const beforeInit = { ...profile, servers: [plain], members: [plain], ca: null }
  const rows: [ConnectionFlags, Profile | null, LocalNode | null, Partial<Connection>][] = [
    [{}, knowing, null, { servers: [ONE], candidates: [TWO, ONE], token: 't', namedCa: null }],
    [{ server: ['https://N2.test:8080/'] }, knowing, null, { token: 't', ca: '/saved' }],
    [{ server: [TWO] }, knowing, null, { candidates: [TWO] }],
    [{ server: ['http://n2.test:8080'] }, knowing, null, { token: null }],
    [{ server: [OTHER] }, knowing, node, { token: null, ca: null }],
    [{ ca: '/named' }, knowing, node, { ca: '/named', namedCa: '/named' }],
    [{}, null, node, { servers: [ONE], candidates: [ONE, TWO], ca: '/local', namedCa: null }],
    [{ server: ['https://localhost:8080'] }, null, node, { ca: '/local' }],
    [{}, profile, node, { candidates: [ONE, TWO], token: 't' }],
    [{}, { ...profile, servers: [OTHER], ca: null }, node, { candidates: [OTHER], ca: null }],
    [{}, beforeInit, node, { candidates: [ONE, TWO], token: 't', ca: '/local' }],
  ]
  for (const [flags, profile, localNode, expected] of rows) {
    const actual = connectionOf(flags, { environment: {}, profile, localNode })
    t.strictSame(actual, { ...actual, ...expected }, JSON.stringify(expected))
  }
})

t.test("for NetBox, a profile's CA adds to the system's, and --ca replaces them", async t => {
  const ca = join(t.testdir({ 'ca.pem': 'of the cluster' }), 'ca.pem')
  const combined = (await caForOthers({ ca, namedCa: null })) ?? ''
  t.ok(combined.includes(rootCertificates[0] as string) && combined.endsWith('of the cluster'))
  t.equal(await caForOthers({ ca, namedCa: ca }), 'of the cluster')
  t.equal(await caForOthers({ ca: null, namedCa: null }), null)
})

t.test(
  "a user who cannot read the list of members trusts this machine's CA on their port",
  async t => {
    const local = { ...node, members: [], ca: join(t.testdir({ 'ca.pem': 'own' }), 'ca.pem') }
    t.equal(trustedCa({ ca: null, servers: [TWO] }, local), 'system, own')
    t.equal(trustedCa({ ca: null, servers: ['https://ipam.test'] }, local), null)
  },
)

t.test('members are learned from a node, but not through a balancer', async t => {
  let urls: readonly string[] = []
  const server = createServer((_, response) => {
    const servers = urls.map((url, index) => ({ node_id: index + 1, url }))
    response.end(JSON.stringify({ cluster_uuid: 'c', node_id: 1, servers }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => server.close().closeAllConnections())
  const { port } = server.address() as AddressInfo
  const [own, second] = [`http://127.0.0.1:${port}`, 'http://n2.test:8080']
  const learn = (asked: string, more = {}) => learnMembers(asked, { servers: [asked], ...more }, {})

  urls = [own, second, 'https://n3.test:8080', 'nonsense']
  t.same(await learn(own), { cluster_uuid: 'c', members: [own, second] })
  const alias = `http://localhost:${port}`
  t.same((await learn(alias))?.members, [alias, second, own], 'by another name')
  t.same((await learn(own, { cluster_uuid: 'old' }))?.cluster_uuid, 'c', 'restored')
  const formerMember = { servers: [second], members: [own], cluster_uuid: 'old' }
  t.equal(await learn(own, formerMember), null, 'now of another cluster')
  urls = ['http://n1.test:8080', second]
  t.same(await learn(own), {}, 'through a balancer')
})
