// Kea's configuration for DHCPv4 and DHCPv6, as a file, an included part of one, or the response to `config-get`.
import { readAddress } from '../address-cell.js'
import { clause, uncoded } from '../clauses/clause.js'
import { excerptOf } from '../fitting.js'
import { readMac } from '../mac-cell.js'
import type { RowEmitter } from '../row-emitter.js'
import { DhcpSettings, type Setting } from './dhcp-settings.js'
import type { TextFormat } from './format.js'
import { readLists } from './json.js'
import { type JsonObject, objectsIn, parseJson, stringIn, stringsIn } from './json-values.js'
import {
  addDynamicRange,
  addNetwork,
  addReservation,
  addScope,
  DELEGATION,
  endsOfPool,
  type RawRange,
  type Reservation,
} from './scopes.js'

const SERVER = /"Dhcp[46]"\s*:\s*\{/
/** What shows that a part of a configuration is Kea's. */
const PART =
  /"(?:subnet[46]|reservations|option-data|pd-pools|pools)"\s*:\s*\[|"(?:hw-address|duid|flex-id|circuit-id)"\s*:|\{\s*"pool"\s*:\s*"[\da-f]+[.:]/
/** The members that lead to subnets and reservations. */
const LISTS = ['arguments', 'Dhcp4', 'Dhcp6', 'subnet4', 'subnet6', 'shared-networks']
/** Kea's `<?include "file"?>`, which may replace an object member, an array element or a value. */
const INCLUDE = /(:\s*)?<\?include\s+"([^"\n]*)"\s*\?>\s*(,)?/g

/** The members that decide what a client gets. The others are about the server itself. */
const SETTING =
  /^(?:valid-lifetime|match-client-id|next-server|boot-file-name|server-hostname|(?:require-)?client-class(?:es)?|client-id|circuit-id|flex-id|duid)$/

export const keaConfig: TextFormat = {
  kind: 'kea-config',
  // The answer to `lease4-get-all` has `hw-address` too.
  recognizes: text =>
    /^\s*[{[#/",<]/.test(text) &&
    (SERVER.test(text) || (PART.test(text) && !text.includes('"valid-lft"'))),
  read(text, rows) {
    const withoutIncludes = (code: string) =>
      code.replace(INCLUDE, (_, colon: string | undefined, file: string, comma = '') => {
        rows.noteInclude(null, file)
        return colon === undefined ? '' : `:null${comma}`
      })
    // An included file may hold members or elements without the brackets around them.
    const enclosed = (code: string) => {
      const part = withoutIncludes(code).trim().replace(/^,\s*/, '')
      return part.startsWith('"') ? `{${part}}` : part.startsWith('[') ? part : `[${part}]`
    }
    const document = parseJson(text, enclosed)
    const settings = new DhcpSettings(rows)
    new KeaReader(rows, settings).read(document, [])
    settings.finish()
    if (rows.count > 0 || rows.notes.length > 0) return
    if (!SERVER.test(text)) readLists(document, rows)
    else rows.notes.push([uncoded('The configuration has no subnets.')])
  },
}

class KeaReader {
  /** The row number for the import's report. JSON has no rows, so subnets, pools and reservations are numbered. */
  #row = 0

  constructor(
    readonly rows: RowEmitter,
    readonly settings: DhcpSettings,
  ) {}

  /** @param parents the shared network and the server around the value, innermost first */
  read(value: unknown, parents: readonly JsonObject[]): void {
    for (const object of objectsIn(value)) {
      const isHost = ['ip-address', 'ip-addresses', 'hw-address', 'duid'].some(key => key in object)
      if (!isHost && stringIn(object.subnet) !== null) {
        this.#readSubnet(object, parents)
        continue
      }
      for (const list of LISTS) this.read(object[list], [object, ...parents])
      for (const range of this.#rangesOf(object.pools ?? object, null))
        addDynamicRange(range, this.rows)
      for (const host of this.#reservationsOf(isHost ? object : object.reservations))
        addReservation(host, this.rows)
    }
  }

  #rangesOf(pools: unknown, subnet: string | null): RawRange[] {
    if (subnet?.includes('.')) for (const pool of objectsIn(pools)) this.#leaveOut(pool, 'pool')
    return stringsIn(objectsIn(pools).map(({ pool }) => pool)).map(pool =>
      endsOfPool(++this.#row, pool, subnet ?? pool),
    )
  }

  #leaveOut(object: JsonObject, place: string): void {
    for (const { name } of settingsIn(object)) this.settings.leaveOut(`${name} in a ${place}`)
  }

  #readSubnet(subnet: JsonObject, parents: readonly JsonObject[]): void {
    const row = ++this.#row
    const [address = '', mask = ''] = (stringIn(subnet.subnet) ?? '').split('/')
    const ranges = this.#rangesOf(subnet.pools, `${address}/${mask}`)
    const router = [subnet, ...parents].map(routerOf).find(Boolean) ?? null
    const levels = address.includes(':') ? [] : [subnet, ...parents].reverse()
    addScope(
      {
        ...{ row, address, mask, ranges, exclusions: [] },
        name: stringIn(parents[0]?.name) ?? '',
        comment: commentOf(subnet) ?? '',
        gateway: this.#gatewayOf(router, `${address}/${mask}`),
        reservations: this.#reservationsOf(subnet.reservations),
        customFields: this.settings.fieldsOf(levels.flatMap(settingsIn)),
      },
      this.rows,
    )
    for (const { prefix, 'prefix-len': length } of objectsIn(subnet['pd-pools']))
      addNetwork(
        ++this.#row,
        `${stringIn(prefix)}/${Number(length)}`,
        { description: DELEGATION },
        this.rows,
      )
  }

  #gatewayOf(router: string | null, subnet: string): string | null {
    const ip = readAddress(router ?? '')
    if (router !== null && ip === null)
      this.rows.note(
        uncoded(
          `The router of ${excerptOf(subnet)}, '${excerptOf(router)}', is not an address and is left out.`,
        ),
      )
    return ip
  }

  #reservationsOf(hosts: unknown): Reservation[] {
    return objectsIn(hosts).flatMap(host => {
      const row = ++this.#row
      const hostname = stringIn(host.hostname)
      const { mac } = readMac(stringIn(host['hw-address'] ?? host['client-id']) ?? '')
      const addresses = stringsIn(host['ip-address'] ?? host['ip-addresses']).filter(
        ip => ip !== '0.0.0.0',
      )
      if ('ip-address' in host) this.#leaveOut(host, 'reservation')
      const prefixes = stringsIn(host.prefixes)
      for (const prefix of prefixes)
        addNetwork(row, prefix, { description: hostname, tags: ['status=reserved'] }, this.rows)
      if (addresses.length + prefixes.length === 0)
        this.rows.leaveOut(row, 'address', hostname ?? mac ?? '', clause('row-no-fixed-address'))
      return addresses.map(ip => ({ row, ip, mac, hostname, description: commentOf(host) }))
    })
  }
}

/** Without the routers, and without what `config-get` writes for an unset member. */
function settingsIn(object: JsonObject): Setting[] {
  const members = Object.entries(object).filter(([name]) => SETTING.test(name))
  const options = objectsIn(object['option-data']).map(({ name, code, data }) => [
    name ?? code,
    data,
  ])
  return [...members, ...options]
    .map(([name, data]) => ({ name: String(name), text: String(data ?? '') }))
    .filter(({ name, text }) => !/^(?:routers|3)$/.test(name) && !/^(?:0\.0\.0\.0)?$/.test(text))
    .map(({ name, text }) => ({ name, values: text.split(',').map(value => value.trim()) }))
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
