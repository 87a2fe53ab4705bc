// Tests the CLI over TLS: which certificates it trusts, and its errors when http and https are mixed up.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Client } from '../../../src/client/index.js'
import { startHarness } from '../../http/harness.js'
import { newAuthority, writeCertificates } from '../../support/certificates.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'

async function listen(t: Test, server: Server): Promise<string> {
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => {
    server.closeAllConnections()
    server.close()
  })
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

t.test(
  'a server is verified against --ca, and certificate or scheme errors are explained',
  async t => {
    const directory = mkdtempSync(join(tmpdir(), 'ipam-tls-'))
    const issueCertificate = newAuthority('the authority of this test')
    const files = writeCertificates(directory, issueCertificate())
    const server = createServer(
      { cert: readFileSync(files.cert), key: readFileSync(files.key) },
      (request, response) => response.end(request.url === '/proxied/api/v1/networks' ? '[]' : '{}'),
    )
    t.teardown(() => rmSync(directory, { recursive: true }))
    const address = await listen(t, server)
    const list = (url: string, ...args: string[]) =>
      ipam(['network', 'list', '--server', url, ...args])

    const url = `https://${address}/proxied/`
    t.match(await list(url, '--ca', files.ca), { code: 0, out: 'No networks found.\n' })
    t.match(await list(url), { code: 3, err: /certificate is not trusted.*--ca/ })
    t.match(await list(url, '--ca', join(directory, 'none')), { code: 2, err: /cannot be read/ })
    const otherCaFile = join(directory, 'other.pem')
    const otherCaDirectory = mkdtempSync(join(directory, 'another-'))
    writeFileSync(
      otherCaFile,
      readFileSync(writeCertificates(otherCaDirectory, newAuthority('another')()).ca),
    )
    t.match(await list(url, '--ca', otherCaFile), { code: 3, err: /certificate is not trusted/ })
    t.match(await list(url.replace('127.0.0.1', 'localhost'), '--ca', files.ca), {
      code: 3,
      err: /its certificate is for 127\.0\.0\.1, not for localhost/,
    })
    const expired = await listen(t, createServer(issueCertificate(Date.now() - 60_000)))
    t.match(await list(`https://${expired}`, '--ca', files.ca), { code: 3, err: /has expired/ })
    const httpNode = await startHarness(t)
    t.match(await list(httpNode.url.replace('http:', 'https:')), { code: 3, err: /try http:/ })
    t.match(await list(`http://${address}`), { code: 3, err: /try https:/ })
  },
)

t.test('a node with TLS returns https links to itself', async t => {
  const certificates = newAuthority('an authority')()
  const { url: server } = await startHarness(t, {
    tls: { cert: certificates.cert, key: certificates.key, ca: null },
  })
  const client = new Client({
    servers: [server],
    token: null,
    ca: certificates.ca,
    timeoutMs: 60_000,
  })
  const { answer } = await client.callWithHeaders({ method: 'GET', path: '/api/' })
  t.match(answer, { ipam: `${server}/api/ipam/` })
})
