// DhcpRows by a scan of a network's claims.
import {
  type Allocation,
  DHCP_HOLDER_PREFIX,
  type DhcpRows,
  hasMac,
  holdersOf,
  hostSettingsOf,
  isClientNamed,
  isDhcpLease,
  isImportedLease,
  isImportedScope,
  publishedKeyOf,
  serversOf,
} from '../../src/ledger/index.js'

const promisedUntilMs = ({ details }: Allocation) => details?.promises?.[0]?.untilMs ?? 0

/** @param claimsOf live and held, in address order */
export function memoryDhcpRows(
  claimsOf: (networkId: number) => readonly Allocation[],
  all: () => Iterable<Allocation>,
): DhcpRows {
  const live = (id: number) => claimsOf(id).filter(({ status }) => status === 'allocated')
  const naming = (ip: string) =>
    Array.from(all()).filter(
      claim => claim.status === 'allocated' && serversOf(hostSettingsOf(claim)).includes(ip),
    )
  return {
    withMac: (id, mac, limit) =>
      live(id)
        .filter(({ details }) => details?.mac === mac)
        .sort((a, b) => a.id - b.id)
        .slice(0, limit),
    withAnyMac: (id, mac, limit) =>
      live(id)
        .filter(claim => hasMac(claim, mac))
        .sort((a, b) => a.id - b.id)
        .slice(0, limit),
    indexHost: () => {},
    networksNaming: ip => naming(ip).map(({ networkId }) => networkId),
    hostIdsNaming: (ip, limit) =>
      naming(ip)
        .sort((a, b) => a.networkId - b.networkId || a.id - b.id)
        .slice(0, limit)
        .map(({ id }) => id),
    namedServers: (prefix, limit) => {
      const hosts = Array.from(all()).filter(({ status }) => status === 'allocated')
      const named = new Set(hosts.flatMap(host => serversOf(hostSettingsOf(host))))
      return [...named]
        .filter(ip => ip.startsWith(prefix))
        .sort()
        .slice(0, limit)
    },
    clientNamed: (key, limit) =>
      Array.from(all())
        .filter(claim => claim.status === 'allocated' && isClientNamed(claim))
        .filter(claim => publishedKeyOf(claim) === key)
        .sort((a, b) => a.id - b.id)
        .slice(0, limit),
    anywhereWithMac: (mac, limit) =>
      Array.from(all())
        .filter(claim => claim.status === 'allocated' && hasMac(claim, mac))
        .sort((a, b) => a.networkId - b.networkId || a.id - b.id)
        .slice(0, limit),
    withClients: (id, limit) =>
      claimsOf(id)
        .filter(({ details }) => !details?.dhcp && (details?.mac || details?.promises))
        .slice(0, limit),
    lastPromised: id =>
      claimsOf(id)
        .filter(({ details }) => !details?.dhcp && details?.promises?.length)
        .sort((a, b) => promisedUntilMs(b) - promisedUntilMs(a) || b.id - a.id)[0] ?? null,
    firstLease: id => claimsOf(id).find(isDhcpLease) ?? null,
    leaseCount: id =>
      live(id)
        .flatMap(holdersOf)
        .filter(name => name.startsWith(DHCP_HOLDER_PREFIX)).length,
    leaseCountIn: (id, { first, last }) =>
      live(id).filter(one => isDhcpLease(one) && first <= one.first && one.first <= last).length,
    imported: (id, what, limit) =>
      claimsOf(id)
        .filter(what === 'scopes' ? isImportedScope : isImportedLease)
        .slice(0, limit),
  }
}
