// Plans the rows of networks. Several rows of one network count as one.

import { networkEntry } from '../../../export/index.js'
import {
  formatCidr,
  gatewayOf,
  type HostCidr,
  holdersOf,
  isOldVlanLink,
  type Network,
  type NetworkStep,
  networkRange,
  rangeContains,
  type VlanLink,
} from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { FIELDS_MAX, storableTags } from '../../cells/field-limits.js'
import { type Clause, clause, uncoded } from '../../clauses/clause.js'
import { emptyNetwork, type ItemRow, type NetworkItem } from '../../rows.js'
import { clearing, gives, spares } from '../../tables/export-row-fields.js'
import { type HolderPlanner, heldByOther } from '../addresses/holders.js'
import { isAllocatedAsBlock } from '../addresses/overlaps.js'
import { withGrantedWire, withServedSettings } from '../dhcp.js'
import { entryFields } from '../entry-fields.js'
import { type Merger, repeatVerdict } from '../merger.js'
import type { NumberPlan } from '../numbers.js'
import { withRequiredFields } from '../required-fields.js'
import { inheriting } from '../sources/succession/network-pairs.js'
import { networkStep } from '../steps.js'
import type { PlannedRow, PlanningState } from '../types.js'
import {
  addVerdict,
  plannedRow,
  refused,
  unchangedVerdict,
  type Verdict,
  withNote,
} from '../verdict.js'
import { adoptionNotes } from './adoption-notes.js'
import { cidrFrom, mayBeGateway, type NetworkPlanner } from './networks.js'

export class NetworkRows {
  /** VRF and CIDR → what all rows with that network say together. */
  readonly joined = new Map<string, NetworkItem>()
  /** VRF and CIDR → the first row with that network. */
  readonly #firstRowOfNetwork = new Map<string, number>()
  readonly state: PlanningState

  constructor(
    readonly networks: NetworkPlanner,
    readonly numbers: NumberPlan,
    readonly holders: HolderPlanner,
    readonly merger: Merger,
  ) {
    this.state = merger.state
  }

  /** Call it for every row before any is planned. */
  join(vrf: string, item: NetworkItem): void {
    const earlier = this.joined.get(`${vrf} ${item.cidr}`)
    this.joined.set(
      `${vrf} ${item.cidr}`,
      earlier === undefined ? item : joinNetworks(earlier, item),
    )
  }

  /** A row for the network, if it must be created. */
  missing({ row, sheet }: ItemRow, vrf: string, cidr: string): PlannedRow[] {
    if (this.#firstRowOfNetwork.has(`${vrf} ${cidr}`) || this.state.network(vrf, cidr) !== null)
      return []
    const item = { ...emptyNetwork, vrf, cidr }
    const parsedRow = { row, sheet, item, notes: [clause('row-no-row')], cells: null }
    return [plannedRow(parsedRow, this.plan(vrf, item, row))]
  }

  plan(vrf: string, own: NetworkItem, row: number): Verdict {
    const key = `${vrf} ${own.cidr}`
    const item = this.joined.get(key) ?? own
    const firstRow = this.#firstRowOfNetwork.get(key)
    if (firstRow !== undefined)
      return repeatVerdict(
        entryFields.network,
        item,
        own,
        clause('row-row-has-it', { row: firstRow }),
      )
    this.#firstRowOfNetwork.set(key, row)
    const granted = withGrantedWire(this.state, vrf, item)
    const verdict = this.#planFirst(vrf, granted.item, row)
    return verdict.result === 'refused' ? verdict : withNote(verdict, granted.lost)
  }

  #planFirst(vrf: string, item: NetworkItem, row: number): Verdict {
    const known = this.state.network(vrf, item.cidr)
    if (known !== null) return this.update(vrf, known, item)
    const succession = this.merger.source?.networkSuccession
    if (!succession) return this.#planNew(vrf, item, row)
    const predecessor = succession.predecessorOf(vrf, item.cidr)
    const added = this.#planNew(vrf, predecessor ? inheriting(item, predecessor.stored) : item, row)
    const made = this.networks.findPlanned(vrf, item.cidr)
    if (made === null) return added
    if (predecessor === null) return succession.freeingGateway(made, added)
    const { stored, isResized } = predecessor
    if (!isResized) {
      const note = clause('row-inherits-from', { cidr: formatCidr(stored) })
      return withNote(succession.freeingGateway(made, added), note)
    }
    const edited = this.update(vrf, { ...stored, ...cidrFrom(item.cidr) }, item)
    return succession.freeingGateway(made, succession.resizing(stored, made, edited))
  }

  #planNew(vrf: string, item: NetworkItem, row: number): Verdict {
    const { cidr: text, description, vlanId, location, tags, customFields } = item
    const usable = item.allUsable && { allUsable: true }
    const cidr = { ...cidrFrom(text), ...usable }
    if (isAllocatedAsBlock(this.state, vrf, cidr))
      return unchangedVerdict(uncoded('it is already allocated as a block'))
    const whyNot = this.networks.refused.whyNotMade(vrf, text)
    if (whyNot !== null) return refused(whyNot)
    const link = this.numbers.linkOf(item)
    const gatewayNote = unusableGateway(item, cidr) ?? this.#delayedGateway(vrf, item, cidr)
    const notes = [gatewayNote, missingVlan(item, link)].filter(note => note !== null)
    const subnet = { gateway: gatewayNote ? null : item.gateway, vlanId, location, customFields }
    const holder = item.holders?.[0]
    const command: NetworkStep = {
      ...{ type: 'subnet.create', vrf, cidr: text, description, tags, subnet },
      ...usable,
      ...link,
      ...(holder && { holder }),
      ...(item.aggregate && { aggregate: item.aggregate }),
      ...(item.holdHours ? { holdHours: item.holdHours } : {}),
    }
    const made = { cidr, command }
    notes.push(...adoptionNotes(this.networks, vrf, made, one => this.#comingGateway(vrf, one)))
    const robbed = this.#foreignNetworkLosingGateway(vrf, cidr)
    if (robbed !== null) return refused(clause('row-would-take-gateway', { cidr: robbed }))
    const added = withRequiredFields(this.state, addVerdict(networkStep(made), ...notes))
    const parent = holder ? this.networks.enclosing(vrf, cidr)?.cidr : undefined
    const verdict = this.holders.inNetwork(added, row, item, vrf, parent)
    if (verdict.step !== null) this.networks.add(vrf, made)
    return verdict
  }

  /** A gateway cannot lie in a subnet, and the network that a larger one replaces is its subnet for a moment. */
  #delayedGateway(vrf: string, { gateway }: NetworkItem, cidr: HostCidr): Clause | null {
    const isDelayed =
      gateway !== null && this.networks.liesInDeletedSubnet(vrf, cidr, addressFrom(gateway))
    return isDelayed ? clause('row-gateway-next-run', { ip: gateway }) : null
  }

  /** A source never changes a network that it does not own, not even by taking over its gateway. */
  #foreignNetworkLosingGateway(vrf: string, cidr: HostCidr): string | null {
    const { source } = this.merger
    const parent = source && this.networks.enclosing(vrf, cidr)
    if (!parent || !('known' in parent)) return null
    const gateway = gatewayOf(parent.known)
    const isTaken =
      gateway !== null && rangeContains(networkRange(cidr), { first: gateway, last: gateway })
    return isTaken && !source.owns(parent.known) ? formatCidr(parent.known) : null
  }

  #comingGateway(vrf: string, known: Network): bigint | null {
    const mode = this.merger.source?.owns(known) ? 'overwrite' : this.merger.mode
    const gateway = this.joined.get(`${vrf} ${formatCidr(known)}`)?.gateway ?? null
    const isApplied = mode === 'overwrite' || (mode === 'fill' && gatewayOf(known) === null)
    return gateway !== null && isApplied ? addressFrom(gateway).value : null
  }

  update(vrf: string, known: Network, item: NetworkItem): Verdict {
    const whyNot = this.networks.refused.whyNotEdited(known.id)
    if (whyNot !== null) return refused(whyNot)
    const merged = heldByOther(item, holdersOf(known)) ?? this.#merge(vrf, known, item)
    const verdict = withRequiredFields(this.state, merged, known.subnet?.customFields)
    const command = verdict.step?.command
    const { allUsable, gateway } = command?.type === 'subnet.update' ? command.set : {}
    if (allUsable !== undefined) this.networks.newAllUsable.set(known.id, allUsable)
    if (gateway !== undefined)
      this.networks.newGateways.set(known.id, gateway === null ? null : addressFrom(gateway).value)
    // A gateway cannot lie in a subnet, so the edit follows the deletions, which have no rank.
    const waits = gateway && this.networks.liesInDeletedSubnet(vrf, known, addressFrom(gateway))
    return waits && command ? { ...verdict, step: { phase: 'prune', rank: 0, command } } : verdict
  }

  #merge(vrf: string, known: Network, row: NetworkItem): Verdict {
    const merger = this.merger.forEntry({ kind: 'network', vrf, stored: known })
    const storedId = known.subnet?.vlanId ?? null
    const keepsVlan = row.own && (!gives(row, 'vlan') || spares(row, 'vlan'))
    const vlanId = row.vlanId ?? (keepsVlan ? storedId : null)
    // The link to a pool's VLAN ends with its number.
    const item = vlanId === storedId ? row : clearing(row, 'vlan_pool')
    const link = this.numbers.linkOf({ ...item, vlanId })
    const entry = networkEntry(vrf, known, this.state.vlanOf(known), {
      range: id => this.state.ranges(known, networkRange(known)).find(one => one.id === id) ?? null,
    })
    const vlanPool = link.vlan?.pool ?? (item.own && item.vlan?.pool) ?? null
    // The VLAN comes only with its number.
    const getsNumber = (storedId ?? vlanId) === vlanId || merger.mode === 'overwrite'
    const lost = getsNumber && missingVlan(item, link)
    // Without its number, the id that an earlier release left would look like a user's field.
    const hasOldLink = item.own && isOldVlanLink(known.subnet?.customFields.vlan, storedId)
    const target = { type: 'subnet.update', id: known.id, ifRevision: null } as const
    return merger.verdict(
      entryFields.network,
      entry,
      { ...withServedSettings(item, known), vlanPool },
      {
        obstacles: {
          gateway: unusableGateway(item, {
            ...known,
            allUsable: item.allUsable ?? known.allUsable,
          }),
          vlan_pool: vlanPool !== null && !(link.vlan && getsNumber) && clause('row-no-such-vlan'),
        },
        lost: lost ? [lost] : [],
        step: ({ vlanPool: pool, ...set }) => ({
          phase: 'network',
          command: {
            ...target,
            set: {
              ...set,
              ...(pool === null && { vlanClaimId: null }),
              ...(hasOldLink &&
                'vlanId' in set && { customFields: { vlan: null, ...set.customFields } }),
            },
            ...((pool || set.vlanId) && link),
          },
        }),
      },
    )
  }
}

function unusableGateway({ gateway }: NetworkItem, cidr: HostCidr): Clause | null {
  if (gateway === null || mayBeGateway(addressFrom(gateway), cidr)) return null
  return clause('row-gateway-unusable', { ip: gateway })
}

function missingVlan({ vlan, vlanId }: NetworkItem, link: VlanLink): Clause | null {
  if (!vlan?.pool || vlanId === null || link.vlan !== undefined) return null
  return uncoded(`it gets the number ${vlanId}, but not that VLAN of ${vlan.pool}`)
}

/** Two rows of one network: the later one fills what the earlier one leaves empty. */
function joinNetworks(earlier: NetworkItem, later: NetworkItem): NetworkItem {
  const { vlan: _vlan, ...withoutVlan } = later
  return {
    ...((earlier.vlanId ?? later.vlanId) === later.vlanId ? later : withoutVlan),
    ...Object.fromEntries(Object.entries(earlier).filter(([, value]) => value !== null)),
    tags: storableTags([...earlier.tags, ...later.tags]),
    customFields: Object.fromEntries(
      Object.entries({ ...later.customFields, ...earlier.customFields }).slice(0, FIELDS_MAX),
    ),
  }
}
