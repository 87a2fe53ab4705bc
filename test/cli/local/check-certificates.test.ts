// Tests which certificates `serve --check` refuses, which of them stop a start, and which only give a warning.

import { checkCertificates } from '../../../src/cli/local/check-certificates.js'
import { loadConfig } from '../../../src/config/index.js'
import type { PeerTls } from '../../../src/raft/ws-transport/link-context.js'
import { newAuthority, usages, writeCertificates } from '../../support/certificates.js'
import { t } from '../../support/tap.js'

const issue = newAuthority('an authority')
const limitedTo = (usage: Buffer) => issue(undefined, usage)
const expired = issue(Date.now() - 3_600_000)
const foreign = (usage?: Buffer) => ({
  ...newAuthority('another')(undefined, usage),
  ca: expired.ca,
})

type Row = readonly [
  name: string,
  link: 'peers' | 'clients',
  PeerTls,
  atStart: 'passes' | 'warns' | 'refuses',
  reason?: RegExp,
  hosts?: readonly string[],
]
const rows: readonly Row[] = [
  ['unlimited', 'peers', issue(), 'passes'],
  ['for both roles', 'peers', limitedTo(usages.serversAndClients), 'passes'],
  ['for servers', 'peers', limitedTo(usages.servers), 'refuses', /tls\.pem: .*clientAuth/],
  ['for servers, of another CA', 'peers', foreign(usages.servers), 'refuses', /clientAuth/],
  ['for servers, alone', 'peers', limitedTo(usages.servers), 'warns', /clientAuth/, ['127.0.0.1']],
  ['for clients', 'peers', limitedTo(usages.clients), 'refuses', /serverAuth/],
  ['not for signatures', 'peers', limitedTo(usages.signingCrls), 'refuses', /digitalSignature/],
  ['expired', 'peers', expired, 'warns', /expired at 20/],
  ['of another CA', 'peers', foreign(), 'warns', /tls\.peer_ca/],
  ['for another address', 'peers', issue(), 'warns', /not for ::1,/, ['[::1]', '127.0.0.1']],
  ['for servers', 'clients', limitedTo(usages.servers), 'passes'],
  ['not of the CA for clients', 'clients', foreign(), 'passes'],
  ['for clients', 'clients', limitedTo(usages.clients), 'warns', /serverAuth/],
  ['expired', 'clients', expired, 'warns', /expired at 20/],
]

for (const [name, link, pems, atStart, reason, hosts = ['127.0.0.1', '127.0.0.1']] of rows) {
  t.test(`towards ${link}, a certificate ${name}: the start ${atStart}`, async t => {
    const directory = t.testdir({ secret: 'x'.repeat(32) })
    const { cert, key, ca } = writeCertificates(directory, pems)
    const tls =
      link === 'peers'
        ? { 'tls.peer_cert': cert, 'tls.peer_key': key, 'tls.peer_ca': ca }
        : { 'http.tls.cert': cert, 'http.tls.key': key, 'http.tls.client_ca': ca }
    const nodes = hosts.map((host, at) => ({
      node_id: at + 1,
      raft_addr: `${host}:${5001 + at}`,
      api_addr: `127.0.0.1:${8081 + at}`,
    }))
    const flags = { ...tls, nodes, node: 1, secret_file: `${directory}/secret` }
    const { config } = loadConfig({ file: null, environment: {}, flags })
    const outcomeOf = async (isStrict: boolean) => {
      let outcome = ['passes']
      const warn = (text: string) => {
        outcome = ['warns', text]
      }
      return checkCertificates(config, { isStrict, warn }).then(
        () => outcome,
        (error: Error) => ['refuses', error.message],
      )
    }
    t.match(await outcomeOf(false), reason ? [atStart, reason] : [atStart])
    t.match(await outcomeOf(true), reason ? ['refuses', reason] : ['passes'], '--check')
  })
}
