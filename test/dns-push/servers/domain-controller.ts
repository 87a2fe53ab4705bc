// Runs Samba as an Active Directory DNS server, with two ordinary accounts that have keytabs.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { DOMAIN_DN, passwordLine, startSamba } from '../../support/samba.js'
import { until } from '../../system/until.js'
import { type CompanyServer, SERVER_ZONES, sendUpdate, zonesOf } from './company-server.js'

const PASSWORD = 'The-password-of-a-service-1'
const KERBEROS_CONFIGURATION = `[libdefaults]
  default_realm = CORP.EXAMPLE
  dns_lookup_kdc = false
[realms]
  CORP.EXAMPLE = {
    kdc = 127.0.0.1
  }
`

export type DomainController = CompanyServer & {
  /** Writes a keytab with the manual's ktutil commands. @returns its path */
  writeKeytab(account: string, password: string): Promise<string>
}

export async function startDomainController(t: Test, directory: string): Promise<DomainController> {
  const { host, modify, tool, kill, start } = await startSamba(t, directory, { servesDns: true })
  const configuration = join(directory, 'krb5.conf')
  writeFileSync(configuration, KERBEROS_CONFIGURATION)
  const environment = [`KRB5_CONFIG=${configuration}`]
  let keytabCount = 0
  const writeKeytab = async (account: string, password: string): Promise<string> => {
    const file = join(directory, `${account}-${keytabCount++}.keytab`)
    const ktutil = host.start(['env', ...environment, 'ktutil'])
    const entry = `addent -password -p ${account}@CORP.EXAMPLE -k 1 -e aes256-cts-hmac-sha1-96 -f`
    ktutil.child.stdin?.end(`${entry}\n${password}\nwkt ${file}\nquit\n`)
    await ktutil.exited
    return file
  }
  await modify(...['svc-ipam', 'other'].map(accountEntry))
  for (const zone of SERVER_ZONES.slice(1)) await tool('dns', 'zonecreate', '127.0.0.1', zone)
  await until('Samba has its zones', () => zonesOf(host))
  const keytab = await writeKeytab('svc-ipam', PASSWORD)
  const asOther = ['env', ...environment, `KRB5CCNAME=${join(directory, 'other.cache')}`]
  const otherKeytab = await writeKeytab('other', PASSWORD)
  await host.run([...asOther, 'kinit', '-k', '-t', otherKeytab, 'other'])
  return {
    host,
    options: ['--to', '127.0.0.1', '--keytab', keytab, '--principal', 'svc-ipam@CORP.EXAMPLE'],
    environment,
    writeForeign: (...lines) => sendUpdate(host, [...asOther, 'nsupdate', '-g'], lines),
    kill,
    start,
    writeKeytab,
  }
}

function accountEntry(name: string): string {
  return [
    `dn: cn=${name},cn=Users,${DOMAIN_DN}`,
    'objectClass: user',
    `sAMAccountName: ${name}`,
    `userPrincipalName: ${name}@corp.example`,
    // A normal account that is enabled.
    'userAccountControl: 512',
    passwordLine(PASSWORD),
  ].join('\n')
}
