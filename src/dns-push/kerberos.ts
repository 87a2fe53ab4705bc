// Gets Kerberos tickets from a keytab, into a cache that only this command uses.
import { rm, writeFile } from 'node:fs/promises'
import { isIPv6 } from 'node:net'
import { join, resolve } from 'node:path'
import { type Credentials, requireReadable } from './credentials.js'
import { PushError, ServerUnreachableError } from './errors.js'
import { type Launch, runProgram } from './programs.js'

/** These files are in the state directory, which is the working directory of the programs. */
const CACHE = 'kerberos-tickets'
const CONFIGURATION = 'kerberos.conf'
const SYSTEM_CONFIGURATION = '/etc/krb5.conf'
const NO_KDC = /Cannot (contact any|find) KDC|Cannot resolve|temporarily unavailable|timed out/

const CAUSES: readonly (readonly [RegExp, string])[] = [
  [/Clock skew|not yet valid/i, 'the clocks of this machine and of the server differ too much'],
  [
    /Preauthentication failed|Password incorrect|no suitable keys|integrity check/,
    "the keytab does not match the account's present password; export it again",
  ],
  [/Client .*not found in Kerberos database/, 'the domain has no such account'],
  [/revoked|Password has expired/, 'the account is disabled or locked, or its password expired'],
  [
    /Server .*not found in Kerberos database/,
    "the domain has no service principal DNS/NAME for the server that the zone's SOA record names. Give --to the full name of a domain controller, not an address or an alias",
  ],
]

export type KerberosOptions = {
  readonly keytab: string
  readonly principal: string
  /** The DNS server, which in Active Directory is also a KDC. */
  readonly host: string
  /** The value of KRB5_CONFIG. */
  readonly configuration: string | undefined
}

/** The first ticket is fetched by `renew`. @throws PushError */
export async function kerberosCredentials(
  options: KerberosOptions,
  base: Launch,
  signal: AbortSignal,
): Promise<Credentials> {
  await requireReadable(options.keytab, 'keytab')
  await runProgram('nsupdate', ['-V'], base, signal)
  await runProgram('kinit', ['--help'], base, signal)
  const keytab = `FILE:${resolve(options.keytab)}`
  const principal = await findPrincipal(options, keytab, base, signal)
  await writeFile(join(base.cwd, CONFIGURATION), configurationFor(principal, options.host))
  const existing = (options.configuration || SYSTEM_CONFIGURATION)
    .split(':')
    .map(path => resolve(path))
    .join(':')
  const env = { ...base.env, KRB5CCNAME: `FILE:${CACHE}`, KRB5_CONFIG: existing }
  const launch = { cwd: base.cwd, env }
  const kinit = (configuration: string) => {
    env.KRB5_CONFIG = configuration
    return runProgram('kinit', ['-k', '-t', keytab, '--', principal], launch, signal)
  }
  const renew = async (): Promise<void> => {
    // Earlier files take precedence, so the DNS server is asked only after the KDCs that are configured.
    const first = await kinit(`${existing}:${CONFIGURATION}`)
    // A listed KDC turns off the search by SRV records, on which the existing configuration may rely.
    const { isSuccess, err } = NO_KDC.test(first.err) ? await kinit(existing) : first
    if (isSuccess) return
    if (NO_KDC.test(err))
      throw new ServerUnreachableError(
        `cannot reach a Kerberos KDC for ${principal}, on port 88 of ${options.host} or elsewhere (${first.err})`,
      )
    throw kerberosFailure(`cannot sign in as ${principal} with the keytab ${options.keytab}`, err)
  }
  return { args: ['-g'], launch, renew, discard: () => rm(join(base.cwd, CACHE), { force: true }) }
}

export function kerberosFailure(what: string, complaint: string): PushError {
  const cause = CAUSES.find(([pattern]) => pattern.test(complaint))?.[1]
  return new PushError(`${what}: ${cause === undefined ? complaint : `${cause} (${complaint})`}`)
}

/** The realm is taken from the keytab, because this machine's default realm may be an unrelated one. */
async function findPrincipal(
  { principal, keytab: path }: KerberosOptions,
  keytab: string,
  launch: Launch,
  signal: AbortSignal,
): Promise<string> {
  const { isSuccess, out, err } = await runProgram('klist', ['-k', keytab], launch, signal)
  if (!isSuccess) throw new PushError(`${path} is not a keytab (${err})`)
  const listed = [...new Set(out.match(/(?<=^ *\d+ )\S.*@[\w.-]+$/gm))]
  const [match, other] = listed.filter(name =>
    [name, name.replace(/@[^@]*$/, '')].includes(principal),
  )
  if (match !== undefined && other === undefined) return match
  const problem = match === undefined ? 'has no key' : 'has keys in several realms'
  throw new PushError(
    `the keytab ${path} ${problem} for ${principal}. Its principals are: ${listed.join(', ') || 'none'}`,
  )
}

function configurationFor(principal: string, host: string): string {
  const realm = principal.slice(principal.lastIndexOf('@') + 1)
  const kdc = isIPv6(host) ? `[${host}]` : host
  return `[libdefaults]\ndefault_realm = ${realm}\n[realms]\n${realm} = {\nkdc = ${kdc}\n}\n`
}
