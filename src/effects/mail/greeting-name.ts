// Chooses the name for the EHLO command. Many servers turn away a client that greets with a loopback address or with a
// name that is not fully qualified (RFC 5321, 4.1.4).
import { isIPv6 } from 'node:net'
import { domainToASCII } from 'node:url'

/** At least two labels. The last one begins with a letter, which excludes IPv4 addresses. */
const QUALIFIED_NAME = /^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z]([a-z0-9-]*[a-z0-9])?$/
const LOOPBACK_NAME = /^localhost\d*\.|\.(localhost|localdomain\d*)$/

/**
 * @param candidates in order of preference
 * @param localAddress this end of the connection, which is used if no candidate is a real host name
 */
export function greetingName(candidates: readonly string[], localAddress: string): string {
  const name = candidates
    .map(candidate => domainToASCII(candidate).replace(/\.$/, ''))
    .find(candidate => QUALIFIED_NAME.test(candidate) && !LOOPBACK_NAME.test(candidate))
  return name ?? (isIPv6(localAddress) ? `[IPv6:${localAddress}]` : `[${localAddress}]`)
}
