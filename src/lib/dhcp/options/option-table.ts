// The DHCP options that servers know by name. Codes and types are those of RFC 2132 and IANA's registry.

/**
 * The parts of a value, with spaces between: ip, flag, u8, u16, u32, i8, i16, i32, text, bytes, name or routes. After a
 * final `*` all parts repeat, and after `+` the last one. Any other part cannot be read.
 */
export type OptionType = string
export type OptionDefinition = { readonly code: number; readonly type: OptionType }
type Server = 'dhcpd' | 'kea' | 'dnsmasq'
/** `=` is dhcpd's name. Kea has that unless another is given; dnsmasq has none. */
type Row = readonly [code: number, type: OptionType, dhcpd: string, dnsmasq?: string, kea?: string]

const rows: readonly Row[] = [
  [1, 'ip', 'subnet-mask', 'netmask'],
  [2, 'i32', 'time-offset', '='],
  [3, 'ip*', 'routers', 'router'],
  [4, 'ip*', 'time-servers'],
  [5, 'ip*', 'ien116-name-servers', '', 'name-servers'],
  [6, 'ip*', 'domain-name-servers', 'dns-server'],
  [7, 'ip*', 'log-servers', 'log-server'],
  [8, 'ip*', 'cookie-servers'],
  [9, 'ip*', 'lpr-servers', 'lpr-server'],
  [10, 'ip*', 'impress-servers'],
  [11, 'ip*', 'resource-location-servers'],
  [12, 'text', 'host-name', 'hostname'],
  [13, 'u16', 'boot-size', 'boot-file-size'],
  [14, 'text', 'merit-dump'],
  [15, 'text', 'domain-name', '='],
  [16, 'ip', 'swap-server', '='],
  [17, 'text', 'root-path', '='],
  [18, 'text', 'extensions-path', 'extension-path'],
  [19, 'flag', 'ip-forwarding', 'ip-forward-enable'],
  [20, 'flag', 'non-local-source-routing', '='],
  [21, 'ip*', 'policy-filter', '='],
  [22, 'u16', 'max-dgram-reassembly', 'max-datagram-reassembly'],
  [23, 'u8', 'default-ip-ttl', 'default-ttl'],
  [24, 'u32', 'path-mtu-aging-timeout'],
  [25, 'u16*', 'path-mtu-plateau-table'],
  [26, 'u16', 'interface-mtu', 'mtu'],
  [27, 'flag', 'all-subnets-local', '='],
  [28, 'ip', 'broadcast-address', 'broadcast'],
  [29, 'flag', 'perform-mask-discovery'],
  [30, 'flag', 'mask-supplier'],
  [31, 'flag', 'router-discovery', '='],
  [32, 'ip', 'router-solicitation-address', 'router-solicitation'],
  [33, 'ip*', 'static-routes', 'static-route'],
  [34, 'flag', 'trailer-encapsulation', '='],
  [35, 'u32', 'arp-cache-timeout', 'arp-timeout'],
  [36, 'flag', 'ieee802-3-encapsulation', 'ethernet-encap'],
  [37, 'u8', 'default-tcp-ttl', 'tcp-ttl'],
  [38, 'u32', 'tcp-keepalive-interval', 'tcp-keepalive'],
  [39, 'flag', 'tcp-keepalive-garbage'],
  [40, 'text', 'nis-domain', '='],
  [41, 'ip*', 'nis-servers', 'nis-server'],
  [42, 'ip*', 'ntp-servers', 'ntp-server'],
  [43, 'bytes', 'vendor-encapsulated-options', 'vendor-encap'],
  [44, 'ip*', 'netbios-name-servers', 'netbios-ns'],
  [45, 'ip*', 'netbios-dd-server', 'netbios-dd'],
  [46, 'u8', 'netbios-node-type', 'netbios-nodetype'],
  [47, 'text', 'netbios-scope', '='],
  [48, 'ip*', 'font-servers', 'x-windows-fs'],
  [49, 'ip*', 'x-display-manager', 'x-windows-dm'],
  [50, 'ip', 'dhcp-requested-address'],
  [51, 'u32', 'dhcp-lease-time', 'lease-time'],
  [52, 'u8', 'dhcp-option-overload'],
  [53, 'u8', 'dhcp-message-type'],
  [54, 'ip', 'dhcp-server-identifier'],
  [55, 'u8*', 'dhcp-parameter-request-list'],
  [56, 'text', 'dhcp-message'],
  [57, 'u16', 'dhcp-max-message-size'],
  [58, 'u32', 'dhcp-renewal-time', 't1'],
  [59, 'u32', 'dhcp-rebinding-time', 't2'],
  [60, 'text', 'vendor-class-identifier', 'vendor-class'],
  [61, 'bytes', 'dhcp-client-identifier'],
  [62, 'text', 'nwip-domain', '', 'nwip-domain-name'],
  [63, 'bytes', 'nwip-suboptions'],
  [64, 'text', 'nisplus-domain', 'nis+-domain', 'nisplus-domain-name'],
  [65, 'ip*', 'nisplus-servers', 'nis+-server'],
  [66, 'text', 'tftp-server-name', 'tftp-server'],
  [67, 'text', 'bootfile-name', '=', 'boot-file-name'],
  [68, 'ip*', 'mobile-ip-home-agent', 'mobile-ip-home'],
  [69, 'ip*', 'smtp-server', '='],
  [70, 'ip*', 'pop-server', 'pop3-server'],
  [71, 'ip*', 'nntp-server', '='],
  [72, 'ip*', 'www-server'],
  [73, 'ip*', 'finger-server'],
  [74, 'ip*', 'irc-server', '='],
  [75, 'ip*', 'streettalk-server'],
  [76, 'ip*', 'streettalk-directory-assistance-server'],
  [77, 'bytes', 'user-class', '='],
  [78, 'flag ip+', 'slp-directory-agent'],
  [79, 'flag text', 'slp-service-scope'],
  [85, 'ip*', 'nds-servers'],
  [86, 'text', 'nds-tree-name'],
  [87, 'text', 'nds-context'],
  [88, 'name*', 'bcms-controller-names'],
  [89, 'ip*', 'bcms-controller-address'],
  [93, 'u16*', 'pxe-system-type', 'client-arch', 'client-system'],
  [94, 'u8*', 'pxe-interface-id', 'client-interface-id', 'client-ndi'],
  [97, 'u8 bytes', 'pxe-client-id', 'client-machine-id', 'uuid-guid'],
  [98, 'text', 'uap-servers'],
  [99, 'bytes', 'geoconf-civic'],
  [100, 'text', 'pcode', 'posix-timezone'],
  [101, 'text', 'tcode', 'tzdb-timezone'],
  [108, 'u32', 'v6-only-preferred', 'ipv6-only'],
  [112, 'ip*', 'netinfo-server-address'],
  [113, 'text', 'netinfo-server-tag'],
  [114, 'text', 'default-url', '', 'v4-captive-portal'],
  [116, 'u8', 'auto-config'],
  [117, 'u16*', 'name-service-search'],
  [119, 'name*', 'domain-search', '='],
  [120, 'bytes', '', 'sip-server'],
  [
    121,
    'routes',
    'rfc3442-classless-static-routes',
    'classless-static-route',
    'classless-static-route',
  ],
  [125, 'bytes', 'vivso', 'vendor-id-encap', ''],
  [136, 'ip*', 'pana-agent'],
  [137, 'name', 'v4-lost'],
  [138, 'ip*', 'capwap-ac-v4'],
  [141, 'name*', 'sip-ua-cs-domains'],
  [142, 'ip*', 'ipv4-address-andsf', '', ''],
  [146, 'u8 ip ip name+', 'rdnss-selection'],
  [150, 'ip*', 'tftp-server-address', '=', ''],
  [159, 'u8 u8 u16', 'v4-portparams'],
  [160, 'text', 'v4-captive-portal', '', ''],
  [209, 'text', 'loader-configfile', '', ''],
  [210, 'text', 'loader-pathprefix', '', ''],
  [211, 'u32', 'loader-reboottime', '', ''],
  [212, 'u8 u8 ip6 ip+', 'option-6rd'],
  [213, 'name', 'v4-access-domain'],
]
/** No server knows it without a definition, but everybody calls it so. */
const WPAD: Row = [252, 'text', 'wpad']

const definitions = new Map<string, OptionDefinition>()
for (const [code, type, dhcpd, dnsmasq = '', kea = dhcpd] of rows)
  for (const [server, name] of Object.entries({ dhcpd, dnsmasq, kea }))
    for (const key of name === '' ? [] : [code, name === '=' ? dhcpd : name])
      definitions.set(`${server} ${key}`, { code, type })

export function standardOption(
  server: Server,
  nameOrCode: string | number,
): OptionDefinition | null {
  return definitions.get(`${server} ${nameOrCode}`.toLowerCase()) ?? null
}

export type NamedOption = OptionDefinition & { readonly name: string }

const usual = new Map<string | number, NamedOption>()
for (const [code, type, ...all] of [...rows, WPAD]) {
  // Kea and dhcpd disagree on v4-captive-portal. The lower code is the one of RFC 8910.
  const names = all.flatMap(name => (name && name !== '=' && !usual.has(name) ? name : []))
  const [name] = names
  if (name !== undefined) for (const key of [code, ...names]) usual.set(key, { code, type, name })
}

/** By its name in any of the servers. The name that it gives is dhcpd's, if that has one. */
export function usualOption(nameOrCode: string | number): NamedOption | null {
  return usual.get(typeof nameOrCode === 'string' ? nameOrCode.toLowerCase() : nameOrCode) ?? null
}
