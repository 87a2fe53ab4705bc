// Which host names other programs take. Names are checked more loosely when they are stored.

const DNS_NAME = /^(?=.{1,253}$)[\w-]{1,63}(\.[\w-]{1,63})*$/
const UNDERSCORE_OR_OUTER_HYPHEN = /_|(^|\.)-|-(\.|$)/
/** What inet_aton reads as an IPv4 address, such as `4711`, `10.1` or `0x7f.1`. */
const NUMERIC = /^(\d+|0x[\da-f]+)(\.(\d+|0x[\da-f]+)){0,3}$/i
/** In a `dhcp-host` line: a keyword, a lease time, an address, or a start that dnsmasq refuses. */
const DNSMASQ_SYNTAX = /^(ignore|infinite|\d+[smhdw]?|\d+(\.\d+){3}|[_-].*)$/i

export const withoutFinalDot = (name: string): string => name.replace(/\.$/, '')

/** Labels of letters, digits, `-` and `_`, within the lengths of RFC 1035. */
export const isDnsName = (name: string): boolean => DNS_NAME.test(name)

/** A host name by RFC 1123, as BIND's `check-names` demands. */
export const isBindName = (name: string): boolean =>
  isDnsName(name) && !UNDERSCORE_OR_OUTER_HYPHEN.test(name)

export const isDnsmasqName = (name: string): boolean =>
  isDnsName(name) && !DNSMASQ_SYNTAX.test(name)

/** A resolver never looks up a name that reads as an address, and `localhost` must stay the machine itself. */
export const isHostsName = (name: string): boolean =>
  isDnsName(name) && !NUMERIC.test(name) && name.toLowerCase() !== 'localhost'
