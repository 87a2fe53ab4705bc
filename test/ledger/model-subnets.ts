// Subnets: networks with a gateway, VLAN and similar fields. Part of the slow reference model that the ledger is
// compared with.

import { isDeepStrictEqual } from 'node:util'
import {
  type Command,
  formatAddress,
  isSingleAddress,
  lastAddress,
  type Network,
  parseAddress,
  parseCidr,
  type SubnetFacet,
  usableRange,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { fieldsAfter } from './model-details.js'
import { edited } from './model-edits.js'
import { giveWay, isKept, keepFormerGateway, keptIn, reservedFirmly } from './model-kept.js'
import { tagsAfterEdit, unnamedLabels } from './model-labels.js'
import type { ModelNumbers } from './model-numbers.js'
import { checkRevision, type Now, refuse } from './model-refused.js'
import { contains, rangeOf, single } from './model-space.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>

export class ModelSubnets {
  constructor(
    /** The part of the model that holds networks and allocations. */
    private readonly claims: ModelClaims,
    private readonly numbers: ModelNumbers,
    /** The log index, time and caller of the command being applied. */
    private readonly now: Now,
  ) {}

  create(command: Of<'subnet.create'>): Network {
    const { cidr: text, description, tags, subnet: facts } = command
    const { space } = this.claims
    const cidr = parseCidr(text)
    if ('reason' in cidr) throw new Error('the test makes no wrong CIDRs')
    const subnet = {
      ...facts,
      gateway: addressOf(facts.gateway),
      createdBy: null,
      vlanClaimId: null,
    }
    // A network that already exists with this CIDR becomes the subnet.
    const there = space.at(1, cidr)
    if (there?.subnet) refuse('subnet-exists')
    if (there !== undefined) {
      const { allUsable = there.allUsable } = command
      this.checkGateway({ ...there, allUsable }, facts.gateway)
      const all = [...tags, ...unnamedLabels(there.tags, tags)]
      return this.replace(there, { ...there, description, tags: all, subnet, allUsable })
    }
    const { allUsable = false } = command
    if (facts.gateway !== null) this.checkNew({ ...cidr, allUsable }, facts.gateway)
    const place = { vrf: 'default', place: { cidr: text }, holdHours: 0 }
    return this.claims.createNetwork(
      { type: 'network.create', ...place, description, tags, allUsable },
      subnet,
    )
  }

  update({ id, ifRevision, set }: Of<'subnet.update'>): Network {
    const network = this.claims.findNetwork(id)
    checkRevision(ifRevision, network)
    const { gateway: given, description, tags, holdHours, customFields: fields, ...others } = set
    const { allUsable = network.allUsable, ...facts } = others
    const gateway =
      given === 'first' || given === 'last'
        ? formatAddress(network.family, usableRange({ ...network, allUsable })[given])
        : given
    if (gateway !== undefined) this.checkGateway({ ...network, allUsable }, gateway)
    const none = { gateway: null, vlanId: null, location: null, customFields: {} }
    const old: SubnetFacet = network.subnet ?? {
      ...none,
      createdBy: null,
      vlanClaimId: null,
    }
    // The subnet's fields after the update, except for the gateway.
    const said = {
      ...old,
      ...facts,
      ...this.vlanAfter(old, facts),
      customFields: fieldsAfter(old.customFields, fields),
    }
    const subnet = gateway === undefined ? said : { ...said, gateway: addressOf(gateway) }
    // An update that leaves every subnet field empty does not turn a plain network into a subnet.
    const isNothing = isDeepStrictEqual(subnet, {
      ...none,
      createdBy: null,
      vlanClaimId: null,
    })
    return this.replace(network, {
      ...network,
      ...(holdHours === undefined ? {} : { holdHours }),
      ...(description === undefined ? {} : { description }),
      tags: tagsAfterEdit(network.tags, tags),
      allUsable,
      subnet: network.subnet === null && isNothing ? null : subnet,
    })
  }

  /** Naming a VLAN sets the number, and another number ends the link. */
  private vlanAfter(old: SubnetFacet, { vlanId, vlanClaimId: id }: Of<'subnet.update'>['set']) {
    if (id === undefined)
      return vlanId === undefined || vlanId === old.vlanId ? {} : { vlanClaimId: null }
    if (id === null) return {}
    const value = this.numbers.vlan(id)?.value ?? refuse('invalid')
    if (vlanId != null && vlanId !== value) refuse('invalid')
    note('a VLAN named')
    return { vlanId: value }
  }

  /** Only the blocks of a pool and reserved CIDRs may keep an address that hosts can no longer use. */
  private checkEdges(before: Network, after: Network): void {
    const { space } = this.claims
    const isLost = (edge: bigint) =>
      contains(usableRange(before), single(edge)) && !contains(usableRange(after), single(edge))
    for (const address of [before.first, lastAddress(before)].filter(isLost)) {
      const [claim] = space.claims(before.id, single(address))
      const reservation = reservedFirmly(space, before).find(
        one => isSingleAddress(one) && one.first === address,
      )
      const isTaken = claim !== undefined && (claim.kind !== 'block' || before.pool === null)
      if (!isTaken && reservation === undefined && after.subnet?.gateway !== address) continue
      refuse('invalid')
    }
  }

  private replace(before: Network, set: Network): Network {
    this.checkEdges(before, set)
    for (const one of keptIn(this.claims.space, before)) {
      if (one.first === set.subnet?.gateway) giveWay(this.claims, [one])
      if (contains(usableRange(set), single(one.first))) continue
      note('a kept address no longer usable')
      giveWay(this.claims, [one])
    }
    const after = edited(this.now, before, set)
    this.claims.space.replaceNetwork(after)
    keepFormerGateway(this.claims, before, after)
    return after
  }

  private checkGateway(network: Network, text: string | null): void {
    if (text === null) return
    // `own` refuses an address that this network cannot hand out; `cell` is the address's state.
    const { cell } = this.claims.own(network, text)
    if (cell.reservation !== null && !isKept(cell.reservation)) refuse('address-taken')
  }

  /** Checks the gateway of a network that does not exist yet. */
  private checkNew(cidr: Parameters<typeof usableRange>[0], ip: string): void {
    const value = addressOf(ip) ?? 0n
    const one = { first: value, last: value }
    const range = { first: cidr.first, last: lastAddress(cidr) }
    const family = ip.includes(':') ? 6 : 4
    if (family !== cidr.family) refuse('address-outside-network')
    // The most specific network around the address, in VRF 1 (999 exceeds every prefix length).
    const inner = this.claims.space.around(1, family, one, 999)[0]
    if (inner !== undefined && contains(range, rangeOf(inner))) refuse('address-in-child')
    if (!contains(usableRange(cidr), one)) refuse('address-not-usable')
  }
}

function addressOf(text: string | null): bigint | null {
  return text === null ? null : (parseAddress(text)?.value ?? null)
}
