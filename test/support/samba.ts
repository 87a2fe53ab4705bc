// Runs Samba as the domain controller of corp.example. Its ports are fixed, so it gets a network namespace of its own.
import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Host, type Running } from '../dhcp/host.js'
import { until } from '../system/until.js'
import { newAuthority, writeCertificates } from './certificates.js'

export const DOMAIN_DN = 'dc=corp,dc=example'
const URL = 'ldaps://127.0.0.1'
const ADMIN = { name: 'Administrator@corp.example', password: 'The-password-of-the-domain-1' }

/** The reason to skip, or false. */
export const noSamba =
  !['/usr/sbin/samba', '/usr/share/samba/setup/provision.ldif'].every(existsSync) &&
  'no Samba is installed (Debian: apt install samba-ad-dc samba-ad-provision)'

/** The line of LDIF that sets a password in Active Directory. */
export function passwordLine(password: string): string {
  return `unicodePwd:: ${Buffer.from(`"${password}"`, 'utf16le').toString('base64')}`
}

/**
 * It is stopped when the test ends. Only programs that run on `host` can reach it.
 * @param servesDns also runs the internal DNS server, without a forwarder, and the Kerberos KDC
 */
export async function startSamba(t: Test, parent: string, { servesDns = false } = {}) {
  const directory = join(parent, 'samba')
  mkdirSync(directory)
  const { cert, key, ca } = writeCertificates(directory, newAuthority('domain')())
  chmodSync(key, 0o600)
  const host = await Host.open()
  t.teardown(() => host.close())
  await host.run([
    ...['samba-tool', 'domain', 'provision', '--configfile=/dev/null', `--targetdir=${directory}`],
    ...['--realm=CORP.EXAMPLE', '--domain=CORP', '--server-role=dc'],
    `--dns-backend=${servesDns ? 'SAMBA_INTERNAL' : 'NONE'}`,
    ...['--host-name=dc', '--host-ip=127.0.0.1', `--adminpass=${ADMIN.password}`],
  ])
  const options = [
    `server services=${servesDns ? 'ldap kdc dns rpc' : 'ldap'}`,
    ...['interfaces=127.0.0.1', 'bind interfaces only=yes', 'dns forwarder='],
    ...[`tls certfile=${cert}`, `tls keyfile=${key}`, `tls cafile=${ca}`],
    ...[`pid directory=${directory}`, `ncalrpc dir=${directory}/rpc`, `log file=${directory}/log`],
    // By default, a replaced password remains valid for an hour.
    'old password allowed period=0',
  ]
  const configuration = `--configfile=${directory}/etc/smb.conf`
  const launch = (): Running =>
    host.start([
      ...['/usr/sbin/samba', '--foreground', '--no-process-group', '--model=single', configuration],
      ...options.map(option => `--option=${option}`),
    ])
  let running = launch()
  /** Runs samba-tool as the domain's administrator. */
  const tool = (...words: readonly string[]): Promise<string> =>
    host.run([
      ...['samba-tool', ...words, configuration, '--use-kerberos=off'],
      `--username=Administrator%${ADMIN.password}`,
    ])
  /** Adds the entries that have no `changetype`. */
  const modify = (...entries: readonly string[]): Promise<string> => {
    const file = join(directory, 'changes.ldif')
    writeFileSync(file, `${entries.join('\n\n')}\n`)
    return host.run([
      ...['env', `LDAPTLS_CACERT=${ca}`, 'ldapmodify', '-a', '-x', '-H', URL, '-f', file],
      ...['-D', ADMIN.name, '-w', ADMIN.password],
    ])
  }
  const answers = () => until('Samba answers', async () => (await modify()) === '')
  const start = async (): Promise<void> => {
    running = launch()
    await answers()
  }
  await answers()
  return { host, url: URL, ca, modify, tool, start, kill: () => running.stop() }
}
