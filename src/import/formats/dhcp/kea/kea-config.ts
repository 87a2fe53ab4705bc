// Kea's configuration for DHCPv4 and DHCPv6, as a file, an included part of one, or the response to `config-get`.
import { readAddress } from '../../../cells/address-cell.js'
import { clause, uncoded } from '../../../clauses/clause.js'
import { FileRefused } from '../../../refusal.js'
import type { TextFormat } from '../../format.js'
import { readLists } from '../../json.js'
import { type JsonObject, objectsIn, parseJson, stringIn, stringsIn } from '../../json-values.js'
import {
  addDynamicRange,
  addNetwork,
  addReservation,
  DELEGATION,
  emptyScope,
  endsOfPool,
  type RawRange,
  type Reservation,
} from '../../scopes.js'
import { Site, type Subnet } from '../server-model.js'
import { harms, type Source } from '../settings.js'
import { identityOfReservation, macOfReservation } from './kea-classes.js'
import { KeaSettings, realmsIn } from './kea-settings.js'

/** `levels` are the subnet, its shared network and the server. */
type KeaSubnet = Subnet & { readonly levels: readonly JsonObject[] }

const SERVER = /"Dhcp[46]"\s*:\s*\{/
/** What shows that a part of a configuration is Kea's. */
const PART =
  /"(?:subnet[46]|option-data|pd-pools|pools)"\s*:\s*\[|"(?:hw-address|duid|flex-id|circuit-id)"\s*:|\{\s*"pool"\s*:\s*"[\da-f]+[.:]/
/** A hand-written plan has `reservations` too, so that key counts only together with one of these. */
const RESERVATIONS = /"reservations"\s*:\s*\[/
const BESIDE_RESERVATIONS = /"(?:subnet|ip-address(?:es)?|client-id|prefixes)"\s*:|<\?include/
/** Lists that a hand-written plan has, and Kea does not. */
const PLAN = /"(?:networks|subnets)"\s*:\s*\[/
/** The members that lead to subnets and reservations. */
const LISTS = ['arguments', 'Dhcp4', 'Dhcp6', 'subnet4', 'subnet6', 'shared-networks']
/** Kea's `<?include "file"?>`, which may replace an object member, an array element or a value. */
const INCLUDE = /(:\s*)?<\?include\s+"([^"\n]*)"\s*\?>\s*(,)?/g
/** Of the members in `LISTS`. A real configuration nests them at most four deep. */
const DEPTH_MAX = 32

function isPart(text: string): boolean {
  // The answer to `lease4-get-all` has `hw-address` too.
  if (text.includes('"valid-lft"') || PLAN.test(text)) return false
  return PART.test(text) || (RESERVATIONS.test(text) && BESIDE_RESERVATIONS.test(text))
}

export const keaConfig: TextFormat = {
  kind: 'kea-config',
  recognizes: text => /^\s*[{[#/",<]/.test(text) && (SERVER.test(text) || isPart(text)),
  read(text, rows) {
    const site = new Site<KeaSubnet>(rows)
    const withoutIncludes = (code: string) =>
      code.replace(INCLUDE, (_, colon: string | undefined, file: string, comma = '') => {
        rows.noteInclude(null, file)
        site.losses.within(null)({ row: null, statement: `<?include "${file}"?>` }, harms.include)
        return colon === undefined ? '' : `:null${comma}`
      })
    // An included file may hold members or elements without the brackets around them.
    const enclosed = (code: string) => {
      const part = withoutIncludes(code).trim().replace(/^,\s*/, '')
      return part.startsWith('"') ? `{${part}}` : part.startsWith('[') ? part : `[${part}]`
    }
    const document = parseJson(text, enclosed)
    new KeaReader(site, SERVER.test(text)).read(document, [])
    site.finish()
    if (rows.count > 0 || rows.notes.length > 0) return
    if (!SERVER.test(text)) readLists(document, rows)
    else rows.notes.push([uncoded('The configuration has no subnets.')])
  },
}

class KeaReader {
  /** The row number for the import's report. JSON has no rows, so subnets, pools and reservations are numbered. */
  #row = 0
  readonly #settings: KeaSettings
  readonly #wires = new Map<JsonObject, Source>()

  constructor(
    readonly site: Site<KeaSubnet>,
    isWhole: boolean,
  ) {
    this.#settings = new KeaSettings(site, isWhole)
  }

  /** @param parents the shared network and the server around the value, innermost first @throws FileRefused */
  read(value: unknown, parents: readonly JsonObject[], depth = 0): void {
    if (depth > DEPTH_MAX)
      throw new FileRefused(
        'file-not-readable',
        `The configuration is nested more than ${DEPTH_MAX} deep.`,
      )
    const { site } = this
    for (const object of objectsIn(value)) {
      const isHost = ['ip-address', 'ip-addresses', 'hw-address', 'duid'].some(key => key in object)
      if (!isHost && stringIn(object.subnet) !== null) {
        this.#readSubnet(object, parents)
        continue
      }
      const isWrapper = 'arguments' in object || 'Dhcp4' in object
      for (const list of LISTS)
        this.read(object[list], isWrapper ? [] : [object, ...parents], depth + 1)
      for (const range of this.#rangesOf(object.pools ?? object, null))
        site.later(() => addDynamicRange(range, site.rows))
      for (const host of this.#reservationsOf(
        isHost ? object : object.reservations,
        isHost ? parents : [object, ...parents],
      ))
        site.later(() => addReservation(host, site.rows))
    }
  }

  #rangesOf(pools: unknown, subnet: string | null): RawRange[] {
    return stringsIn(objectsIn(pools).map(({ pool }) => pool)).map(pool =>
      // The site trims an IPv4 pool itself, and says so.
      endsOfPool(++this.#row, pool, subnet?.includes('.') ? '0.0.0.0/0' : (subnet ?? pool)),
    )
  }

  #readSubnet(subnet: JsonObject, parents: readonly JsonObject[]): void {
    const { site } = this
    const [address = '', mask = ''] = (stringIn(subnet.subnet) ?? '').split('/')
    const levels = [subnet, ...parents]
    const row = ++this.#row
    const pools = objectsIn(subnet.pools).map(pool => ({
      pool,
      ranges: this.#rangesOf(pool, `${address}/${mask}`),
    }))
    const relays = levels
      .flatMap(level => objectsIn(level.relay))
      .flatMap(relay => stringsIn(relay['ip-addresses'] ?? relay['ip-address']))
      .filter(ip => ip !== '0.0.0.0')
    site.addSubnet({
      scope: {
        ...emptyScope(row, address, mask),
        name: stringIn(parents[0]?.name) ?? '',
        comment: commentOf(subnet) ?? '',
        ranges: pools.flatMap(({ ranges }) => ranges),
        reservations: this.#reservationsOf(subnet.reservations, levels),
      },
      source: { row: null, statement: `subnet ${address}/${mask}` },
      levels,
      settings: () => this.#settings.of(levels),
      pools: () =>
        pools.map(({ pool, ranges }) => ({
          ranges,
          settings: this.#settings.of([pool, ...levels]),
        })),
      realms: realmsIn(levels),
      wire: this.#wireOf(parents),
      entrances: relays.map(ip => ({ ip, source: { row: null, statement: `relay ${ip}` } })),
    })
    for (const { prefix, 'prefix-len': length } of objectsIn(subnet['pd-pools'])) {
      const row = ++this.#row
      const bits = typeof length === 'number' ? length : stringIn(length)
      const cidr = `${stringIn(prefix) ?? '?'}/${bits ?? '?'}`
      site.later(() => addNetwork(row, cidr, { description: DELEGATION }, site.rows))
    }
  }

  #wireOf([parent, server]: readonly JsonObject[]): Source | undefined {
    if (parent === undefined || (server === undefined && !('name' in parent))) return undefined
    const statement = `shared network ${stringIn(parent.name) ?? ''}`.trim()
    if (!this.#wires.has(parent)) this.#wires.set(parent, { row: null, statement })
    return this.#wires.get(parent)
  }

  /** @param around what they stand in, the innermost first */
  #reservationsOf(hosts: unknown, around: readonly JsonObject[]): Reservation[] {
    const [{ site }, { rows }] = [this, this.site]
    return objectsIn(hosts).flatMap(host => {
      const row = ++this.#row
      const hostname = stringIn(host.hostname)
      const mac = macOfReservation(host)
      for (const name of stringsIn(host['client-classes'])) this.#settings.given.add(name)
      const addresses = stringsIn(host['ip-address'] ?? host['ip-addresses']).filter(
        ip => ip !== '0.0.0.0',
      )
      const add = (ip: string | null) =>
        site.addHost({
          ...{ name: hostname, mac, ip, source: this.#settings.sourceOfHost(host) },
          ...{ identity: identityOfReservation(host), realm: around[0] ?? host },
          settings: subnet => this.#settings.ofHost(host, subnet?.levels ?? null, around),
        })
      const prefixes = stringsIn(host.prefixes)
      for (const prefix of prefixes)
        site.later(() =>
          addNetwork(row, prefix, { description: hostname, tags: ['status=reserved'] }, rows),
        )
      if (addresses.length + prefixes.length === 0) {
        add(null)
        site.later(() =>
          rows.leaveOut(row, 'address', hostname ?? mac ?? '', clause('row-no-fixed-address')),
        )
      }
      for (const ip of addresses) add(readAddress(ip) ?? ip)
      return addresses.map(ip => ({ row, ip, mac, hostname, description: commentOf(host) }))
    })
  }
}

function commentOf(parent: JsonObject): string | null {
  const [context] = objectsIn(parent['user-context'])
  return stringIn(parent.comment ?? context?.comment ?? context?.description ?? context?.name)
}
