// Which CAs and hosts `serve --check` refuses for the certificate that a node makes itself.

import { checkCertificates } from '../../../src/cli/local/check-certificates.js'
import { loadConfig } from '../../../src/config/index.js'
import { certificatesIn } from '../../../src/lib/tls/authority.js'
import { newAuthority, writeCertificates } from '../../support/certificates.js'
import { caLimits, companyAuthority } from '../../support/company-authority.js'
import { writeAuthority } from '../../support/own-authority.js'
import { t } from '../../support/tap.js'

const issue = newAuthority('an authority')

t.test('the certificate that the node would make is verified against its CA', async t => {
  const directory = t.testdir({ secret: 'x'.repeat(32), configured: {} })
  const { cert, key, ca } = writeCertificates(`${directory}/configured`, issue())
  const forClients = { 'http.tls.cert': cert, 'http.tls.key': key }
  const forPeers = { 'tls.peer_cert': cert, 'tls.peer_key': key, 'tls.peer_ca': ca }
  const limited = await companyAuthority({ intermediate: caLimits.names })
  const limitedAbove = await companyAuthority({ root: caLimits.names })
  const forServers = await companyAuthority({ intermediate: caLimits.servers })
  const wrongRoot = { ...limited, cert: `${certificatesIn(limited.cert)[0]}${issue().ca}` }
  const at = (host: string) => ({
    nodes: [{ node_id: 1, raft_addr: `${host}:1`, api_addr: `${host}:2` }],
  })
  const hosts = { 'http.hosts': 'a.example.com,ipam' }
  for (const [authority, set, expected] of [
    [limited, { ...at('a.example.com'), listen: '0.0.0.0:2' }, /^$/],
    [limited, at('a.example.org'), /^refused.*do not permit a.example.org\./],
    [limitedAbove, at('[fd77::7]'), /^refused.*do not permit fd77::7\./],
    [limited, hosts, /^refused.*do not permit ipam\./],
    [limited, { ...hosts, ...forClients }, /^$/],
    [limited, { 'http.public_url': 'https://example.org' }, /^note.*not permit example.org/],
    [forServers, {}, /^refused.*clientAuth/],
    [forServers, forPeers, /^$/],
    [wrongRoot, {}, /^refused.*no valid chain/],
  ] as const) {
    const paths = writeAuthority(directory, authority)
    const flags = {
      ...at('127.0.0.1'),
      secret_file: `${directory}/secret`,
      'auth.core': 'required',
      'tls.ca_cert': paths.cert,
      'tls.ca_key': paths.key,
      ...set,
    }
    const { config } = loadConfig({ file: null, environment: {}, flags })
    const said: string[] = []
    await checkCertificates(config, { isStrict: true, warn: text => said.push(text) }).catch(
      (error: Error) => said.push(`refused: ${error.message}`),
    )
    t.match(said.join(), expected, Object.keys(set).join())
    if (authority !== forServers) continue
    await t.resolves(checkCertificates(config, { isStrict: false, warn: () => {} }), 'it starts')
  }
})
