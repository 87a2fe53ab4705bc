// Kea's configuration for DHCPv4 and DHCPv6, as a file or as the response to `config-get`.
import { readAddress } from '../address-cell.js'
import { excerptOf } from '../fitting.js'
import { readMac } from '../mac-cell.js'
import type { RowEmitter } from '../rows.js'
import type { TextFormat } from './format.js'
import { type JsonObject, objectsIn, parseJson, stringIn, stringsIn } from './json-values.js'
import { addNetwork, addReservation, addScope, endsOfPool, type Reservation } from './scopes.js'

const SERVER = /"Dhcp[46]"\s*:\s*\{/
/** Kea's `<?include "file"?>`, which may replace an object member, an array element or a value. */
const INCLUDE = /(:\s*)?<\?include\s+"([^"\n]*)"\s*\?>\s*(,)?/g

export const keaConfig: TextFormat = {
  kind: 'kea-config',
  recognizes: text => /^\s*[{[#/]/.test(text) && SERVER.test(text),
  read(text, rows) {
    const withoutIncludes = (code: string) =>
      code.replace(INCLUDE, (_, colon: string | undefined, file: string, comma = '') => {
        rows.noteInclude(null, file)
        return colon === undefined ? '' : `:null${comma}`
      })
    const reader = new KeaReader(rows)
    for (const root of objectsIn(parseJson(text, withoutIncludes))) {
      const [config = root] = objectsIn(root.arguments)
      for (const server of objectsIn([config.Dhcp4, config.Dhcp6])) reader.readServer(server)
    }
    if (rows.count === 0 && rows.notes.length === 0)
      rows.notes.push('The configuration has no subnets.')
  },
}

class KeaReader {
  /** The row number for the import's report. JSON has no rows, so subnets, pools and reservations are numbered. */
  #row = 0

  constructor(readonly rows: RowEmitter) {}

  readServer(server: JsonObject): void {
    for (const group of [server, ...objectsIn(server['shared-networks'])])
      for (const subnet of objectsIn(group.subnet4 ?? group.subnet6))
        this.#readSubnet(subnet, group)
    for (const host of this.#reservationsOf(server)) addReservation(host, this.rows)
  }

  /** @param group the shared network that contains the subnet, or else the server */
  #readSubnet(subnet: JsonObject, group: JsonObject): void {
    const row = ++this.#row
    const [address = '', mask = ''] = (stringIn(subnet.subnet) ?? '').split('/')
    const ranges = objectsIn(subnet.pools).map(({ pool }) =>
      endsOfPool(++this.#row, stringIn(pool) ?? '', `${address}/${mask}`),
    )
    addScope(
      {
        ...{ row, address, mask, ranges, exclusions: [] },
        name: stringIn(group.name) ?? '',
        comment: commentOf(subnet) ?? '',
        gateway: this.#gatewayOf(routerOf(subnet) ?? routerOf(group), `${address}/${mask}`),
        reservations: this.#reservationsOf(subnet),
      },
      this.rows,
    )
    for (const { prefix, 'prefix-len': length } of objectsIn(subnet['pd-pools']))
      addNetwork(
        ++this.#row,
        `${stringIn(prefix)}/${Number(length)}`,
        { description: 'DHCPv6 prefix delegation' },
        this.rows,
      )
  }

  #gatewayOf(router: string | null, subnet: string): string | null {
    const ip = readAddress(router ?? '')
    if (router !== null && ip === null)
      this.rows.note(
        `The router of ${excerptOf(subnet)}, '${excerptOf(router)}', is not an address and is left out.`,
      )
    return ip
  }

  #reservationsOf(parent: JsonObject): Reservation[] {
    return objectsIn(parent.reservations).flatMap(host => {
      const row = ++this.#row
      const hostname = stringIn(host.hostname)
      const { mac } = readMac(stringIn(host['hw-address'] ?? host['client-id']) ?? '')
      const addresses = stringsIn(host['ip-address'] ?? host['ip-addresses']).filter(
        ip => ip !== '0.0.0.0',
      )
      const prefixes = stringsIn(host.prefixes)
      for (const prefix of prefixes)
        addNetwork(row, prefix, { description: hostname, tags: ['status=reserved'] }, this.rows)
      if (addresses.length + prefixes.length === 0)
        this.rows.leaveOut(row, 'address', hostname ?? mac ?? '', 'it has no fixed address')
      return addresses.map(ip => ({ row, ip, mac, hostname, description: commentOf(host) }))
    })
  }
}

/** The first address of the `routers` option, as written. */
function routerOf(parent: JsonObject): string | null {
  const routers = objectsIn(parent['option-data']).find(
    ({ name, code }) => name === 'routers' || (name === undefined && code === 3),
  )
  return stringIn(routers?.data)?.split(',')[0]?.trim() ?? null
}

function commentOf(parent: JsonObject): string | null {
  const [context] = objectsIn(parent['user-context'])
  return stringIn(parent.comment ?? context?.comment ?? context?.description ?? context?.name)
}
