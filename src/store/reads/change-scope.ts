// What a confined caller sees of a change: each image whose subject was in the scope then. Contents count where their
// network was, so a later split shows nothing of the larger network's past, and a later merge hides nothing.
import {
  type Change,
  type Cidr,
  type Image,
  lastAddress,
  type Network,
  parseAddress,
  parseCidr,
  type Span,
  type Visible,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'
import { packChangePosition, parseChangeLine } from '../tables/change-encoding.js'
import { ChangeLines } from '../tables/change-lines.js'
import { cidrsOverlapping } from './visible-cidrs.js'

/** `cidr` is null outside every network. */
type Site = { readonly vrfId: number; readonly cidr: Cidr | null }

/** All that decides who sees a change. */
export type ChangeSubject = Pick<Change, 'entity' | 'entityId' | 'revision' | 'before' | 'after'>

const OF_NETWORK = 'SELECT position FROM network_changes WHERE network_id = ?'

export class ChangeScope {
  readonly #lines: ChangeLines
  readonly #next: Statement<[number, number], number>
  readonly #last: Statement<[number], number>
  readonly #network: PreparedSelect<[number], Network>
  readonly #outsideVrf: Statement<[number], number>
  readonly #reservationVrf: Statement<[number], number>
  /** The line of a network that was read last. The changes of a deletion or a move all lead to the same line. */
  #recent: { readonly position: number; readonly site: Site | null } | null = null

  constructor(db: Database) {
    const column = <P extends unknown[], Value>(text: string) =>
      db.prepare(text).pluck() as Statement<P, Value>
    this.#lines = new ChangeLines(db)
    this.#next = column(`${OF_NETWORK} AND position >= ? ORDER BY position LIMIT 1`)
    this.#last = column(`${OF_NETWORK} ORDER BY position DESC LIMIT 1`)
    this.#network = new RecordReader(db, storedTables.networks).select('WHERE id = ?')
    this.#outsideVrf = column('SELECT vrf_id FROM outside_networks WHERE id = ?')
    this.#reservationVrf = column('SELECT vrf_id FROM reservations WHERE id = ?')
  }

  /** @returns the same object if all of it is shown, and null if nothing is */
  seenIn<C extends ChangeSubject>(visible: Visible, change: C): C | null {
    const shown = (image: Image | null, revision: number) =>
      image !== null && this.#shows(visible, change, image, revision)
        ? cut(visible, change, image)
        : null
    const before = shown(change.before, change.revision)
    const after = shown(change.after, change.revision + 1)
    if (before === null && after === null) return null
    const isWhole = before === change.before && after === change.after
    return isWhole ? change : { ...change, before, after }
  }

  /** @param revision the image is of the time just before it */
  #shows(
    visible: Visible,
    { entity, entityId }: ChangeSubject,
    image: Image,
    revision: number,
  ): boolean {
    if (entity === 'vrf') return visible.vrfIds.has(entityId)
    if (entity === 'number-pool') return visible.poolIds.has(entityId)
    if (entity === 'number') return visible.poolIds.has(Number(image.pool_id))
    if (entity === 'zone') return visible.zoneIds.has(entityId)
    if (entity === 'record' || entity === 'zone-key')
      return visible.zoneIds.has(Number(image.zone_id))
    if (entity === 'network') return covers(visible, siteOf(image), image)
    if (entity !== 'allocation' && entity !== 'range' && entity !== 'reservation') return false
    // A reservation's images name no VRF. For the others, their own addresses rule out most.
    if (entity !== 'reservation') {
      const vrfId = Number(image.vrf_id)
      if (visible.vrfIds.has(vrfId)) return true
      if (!covers(visible, { vrfId, cidr: null }, image)) return false
    }
    const site =
      typeof image.network_id === 'number'
        ? this.#siteBefore(image.network_id, revision)
        : outsideOf(this.#reservationVrf.get(entityId))
    return covers(visible, site, image)
  }

  /** Where the network was just before the revision; if it did not exist, where it began or ended. */
  #siteBefore(networkId: number, revision: number): Site | null {
    const next = this.#next.get(networkId, packChangePosition({ revision, n: 0 }))
    const network = next === undefined ? this.#network.get(networkId) : null
    if (network !== null) return { vrfId: network.vrfId, cidr: network }
    const position = next ?? this.#last.get(networkId)
    if (position === undefined) return outsideOf(this.#outsideVrf.get(networkId))
    if (this.#recent?.position === position) return this.#recent.site
    const line = this.#lines.at(position)?.line
    if (line === undefined) return null
    const { before, after } = parseChangeLine(line)
    this.#recent = { position, site: siteOf(before ?? after ?? {}) }
    return this.#recent.site
  }
}

/** A grant on a zone does not show its networks. */
function cut(visible: Visible, { entity }: ChangeSubject, image: Image): Image {
  if (entity === 'allocation') return withoutHiddenMoves(visible, image)
  if (entity !== 'zone' || !Array.isArray(image.networks)) return image
  const site = { vrfId: Number(image.vrf_id), cidr: null }
  const networks = image.networks.filter(cidr => covers(visible, site, { cidr }))
  return networks.length === image.networks.length ? image : { ...image, networks }
}

/** A host's other address may lie outside the scope. */
function withoutHiddenMoves(visible: Visible, image: Image): Image {
  let shown = image
  for (const field of ['moved_from', 'moved_to']) {
    if (image[field] === undefined) continue
    const { [field]: ip = null, [`${field}_vrf_id`]: vrfId, ...others } = shown
    if (!covers(visible, { vrfId: Number(vrfId), cidr: null }, { ip })) shown = others
  }
  return shown
}

function siteOf(network: Image): Site | null {
  const cidr = parseCidr(String(network.cidr))
  return isFailure(cidr) ? null : { vrfId: Number(network.vrf_id), cidr }
}

function outsideOf(vrfId: number | undefined): Site | null {
  return vrfId === undefined ? null : { vrfId, cidr: null }
}

/** Outside every network, the image's own addresses count. */
function covers(visible: Visible, site: Site | null, image: Image): boolean {
  if (site === null) return false
  if (visible.vrfIds.has(site.vrfId)) return true
  if (!visible.cidrs.has(site.vrfId)) return false
  const span = site.cidr === null ? spanOfImage(image) : spanOf(site.cidr)
  if (span === null) return false
  const [scope] = cidrsOverlapping(visible, site.vrfId, span)
  return scope !== undefined && scope.first <= span.first && span.last <= lastAddress(scope)
}

function spanOf(cidr: Cidr) {
  return { family: cidr.family, first: cidr.first, last: lastAddress(cidr) }
}

export function spanOfImage(image: Image): Span | null {
  const cidr = typeof image.cidr === 'string' ? parseCidr(image.cidr) : null
  if (cidr !== null) return isFailure(cidr) ? null : spanOf(cidr)
  const first = parseAddress(String(image.ip ?? image.first))
  const last = parseAddress(String(image.end_ip ?? image.last ?? image.ip))
  return first && last && { family: first.family, first: first.value, last: last.value }
}
