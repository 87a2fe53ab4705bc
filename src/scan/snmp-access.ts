// The secrets for SNMP. They come from the environment, as every user of a machine can read a command line.

const AUTH_PROTOCOLS = ['sha256', 'md5', 'sha', 'sha224', 'sha384', 'sha512'] as const
const PRIV_PROTOCOLS = ['aes', 'aes256b', 'aes256r'] as const

export type SnmpAccess =
  | { readonly community: string }
  | {
      readonly user: string
      readonly authProtocol: (typeof AUTH_PROTOCOLS)[number]
      readonly authKey: string
      readonly privProtocol: (typeof PRIV_PROTOCOLS)[number]
      /** Empty: nothing is encrypted. */
      readonly privKey: string
    }

/** Version 3 if a user is named, otherwise 2c. @throws Error that says what to set */
export function snmpAccessOf(environment: {
  readonly [name: string]: string | undefined
}): SnmpAccess {
  const { IPAM_SNMP_COMMUNITY: community, IPAM_SNMP_USER: user } = environment
  const { IPAM_SNMP_AUTH_PASSWORD: authKey, IPAM_SNMP_PRIV_PASSWORD: privKey = '' } = environment
  if (!user && community) return { community }
  if (!user || !authKey)
    throw new Error(
      '--router needs IPAM_SNMP_COMMUNITY, or IPAM_SNMP_USER and IPAM_SNMP_AUTH_PASSWORD',
    )
  /** The first is the default. */
  const choice = <Name extends string>(variable: string, names: readonly Name[]): Name => {
    const wanted = environment[variable]?.toLowerCase().replace('-', '') || names[0]
    const name = names.find(one => one === wanted)
    if (name === undefined) throw new Error(`${variable} must be one of ${names.join(', ')}`)
    return name
  }
  const authProtocol = choice('IPAM_SNMP_AUTH_PROTOCOL', AUTH_PROTOCOLS)
  const privProtocol = choice('IPAM_SNMP_PRIV_PROTOCOL', PRIV_PROTOCOLS)
  return { user, authProtocol, authKey, privProtocol, privKey }
}
