// The server name that is reserved for joining, on a node with a company's certificate that demands one of clients.
import { type ConnectionOptions, connect } from 'node:tls'
import { issueCertificate, JOIN_SERVER_NAME, makeAuthority } from '../../src/lib/index.js'
import { newAuthority } from '../support/certificates.js'
import { t } from '../support/tap.js'
import { startHarness } from './harness.js'

const authority = await makeAuthority()
const joining = await issueCertificate(authority, {
  commonName: 'a node',
  hosts: [JOIN_SERVER_NAME],
  notBefore: new Date(0),
  notAfter: new Date(Date.now() + 3_600_000),
})
const issueCompany = newAuthority('a company')
const company = issueCompany()
const newcomer = { servername: JOIN_SERVER_NAME, ca: authority.cert }

type Exchange = { readonly text: string; readonly session: Buffer | undefined }

/** Sends one request, and gives all that comes back. Rejects if the node's certificate is refused. */
function exchange(port: number, tls: ConnectionOptions, ...lines: string[]): Promise<Exchange> {
  const [line, ...headers] = lines
  const socket = connect({ host: '127.0.0.1', port, ...tls })
  socket.write(
    [`${line} HTTP/1.1`, 'Host: 127.0.0.1', 'Connection: close', ...headers, '', ''].join('\r\n'),
  )
  let text = ''
  let session: Buffer | undefined
  socket.on('data', bytes => {
    text += bytes
  })
  socket.on('session', ticket => {
    session = ticket
  })
  return new Promise((resolve, reject) => {
    socket.on('error', error => /certificate/.test(error.message) && reject(error))
    socket.on('close', () => resolve({ text, session }))
  })
}

t.test("the reserved name gets the cluster's certificate, and serves only joining", async t => {
  const { port } = await startHarness(t, { tls: { ...company, joining } })
  const json = ['Content-Type: application/json', 'Content-Length: 0']
  const { text } = await exchange(port, newcomer, 'POST /api/v1/cluster/join', ...json)
  t.match(text, /^HTTP\/1.1 400 /, 'the route itself finds the body missing')
  for (const lines of [
    ['GET /livez'],
    ['GET /api/v1/cluster/join'],
    ['POST /api/v1/networks'],
    ['POST /api/v1/cluster/join/../invitations'],
    ['GET /api/v1/watch', 'Connection: upgrade', 'Upgrade: websocket'],
    ['GET /livez', 'Connection: upgrade', 'Upgrade: h2c'],
  ]) {
    const { text } = await exchange(port, newcomer, ...lines)
    t.match(text, /^HTTP\/1.1 404 .*serves only POST \/api\/v1\/cluster\/join/s, lines.join(' '))
  }
})

for (const maxVersion of ['TLSv1.2', 'TLSv1.3'] as const) {
  t.test(`other names still need a client certificate in ${maxVersion}`, async t => {
    const harness = await startHarness(t, { tls: { ...company, joining } })
    const ask = (tls: ConnectionOptions, ...lines: string[]) =>
      exchange(harness.port, { maxVersion, ...tls }, ...lines)
    const client = issueCompany()
    const first = await ask(client, 'GET /livez')
    t.match(first.text, /^HTTP\/1.1 200 /)
    const resumed = await ask({ ...client, session: first.session }, 'GET /livez')
    t.match(resumed.text, /^HTTP\/1.1 200 /, 'in a resumed session too')

    const { session } = await ask(newcomer, 'GET /livez')
    t.ok(session, 'a newcomer has a session that it could resume')
    const body = '{"cidr":"10.9.0.0/24"}'
    const write = ['POST /api/v1/networks', 'Content-Type: application/json']
    for (const [name, tls] of Object.entries({
      'no certificate': {},
      'one of another CA': newAuthority('another')(),
      "one of the cluster's CA": joining,
      'a session of the reserved name': { session, rejectUnauthorized: false },
    })) {
      const lines = [...write, `Content-Length: ${body.length}`, '', body]
      const { text } = await ask({ ...tls, ca: company.ca }, ...lines)
      t.match(text, /^$|serves only POST/, name)
    }
    const { text } = await ask(client, 'GET /api/v1/networks')
    t.match(text, /^HTTP\/1.1 200 /)
    t.notMatch(text, '10.9.0.0', 'nothing was written')
  })
}

t.test("without the cluster's CA the name is like any other", async t => {
  const { port } = await startHarness(t, { tls: { ...company, ca: null } })
  await t.rejects(exchange(port, newcomer, 'GET /livez'), /certificate/)
})
