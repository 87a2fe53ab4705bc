// The secret of an identity provider follows its file, and outlasts a file that is missing or empty.
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { loadConfig } from '../../../src/config/index.js'
import { followProviderSecrets } from '../../../src/node/secrets/provider-secrets.js'
import { t } from '../../support/tap.js'

t.test('the file is read again on a reload, and from time to time', async t => {
  const file = join(t.testdir({ password: 'first secret\n' }), 'password')
  const environment = {
    IPAM_AUTH_LDAP_URL: 'ldaps://ldap.example.com',
    IPAM_AUTH_LDAP_USER_BASE: 'ou=people',
    IPAM_AUTH_LDAP_BIND_DN: 'cn=ipam',
    IPAM_AUTH_LDAP_BIND_PASSWORD_FILE: file,
  }
  const { providers } = loadConfig({ file: null, environment, flags: {} }).config
  const password = () => providers.ldap?.searcher?.password.value
  const lines: string[] = []
  const write = (fields: object, message: string) =>
    void lines.push(JSON.stringify(fields) + message)
  let poll = (): void => {}
  const after = (_delayMs: number, callback: () => void) => {
    poll = callback
    return () => {}
  }
  const { reload } = followProviderSecrets(providers, {
    clock: { after },
    log: { info: write, warn: write },
  })

  writeFileSync(file, 'second secret\r\n')
  reload()
  t.equal(password(), 'second secret')
  writeFileSync(file, '')
  poll()
  poll()
  rmSync(file)
  poll()
  reload()
  t.equal(password(), 'second secret')
  writeFileSync(file, 'third secret')
  poll()
  t.equal(password(), 'third secret')
  const events = lines.map(line => /in use|is empty|cannot read/.exec(line)?.[0])
  t.same(events, ['in use', 'is empty', 'cannot read', 'cannot read', 'in use'])
  t.notMatch(lines.join(), /(first|second|third) secret/)
})
