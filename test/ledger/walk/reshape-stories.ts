// Runs of commands that give a network names, a zone and grants, and then reshape it. Chance seldom lines these up.
import {
  CARRY_VERSION,
  type Command,
  formatCidr,
  levels,
  type Network,
  networkSize,
  type Scope,
  ZONES_FOLLOW_VERSION,
} from '../../../src/ledger/index.js'
import { merge, resize } from '../reshaping.js'
import { allocate, network as createNetwork } from '../world.js'
import { narrowedToken } from './confined.js'
import type { Scene } from './device-stories.js'
import { cidrAt, type Draw } from './draw.js'

export function canCarry({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= CARRY_VERSION
}

export function carry(
  draw: Draw,
  rate = 0.4,
): Pick<Command<'network.resize'>, 'carry' | 'leavesZones'> {
  const mayLeave = (draw.reads.cluster()?.commandVersion ?? 1) >= ZONES_FOLLOW_VERSION
  const leaving = mayLeave && draw.chance(0.3) ? { leavesZones: true } : {}
  if (!canCarry(draw) || !draw.chance(rate)) return leaving
  return {
    ...leaving,
    carry: draw.oneOf(['zones'], ['grants'], ['zones', 'grants'], ['zones', 'grants']),
  }
}

/** Its last scene is the reshaping. */
export function reshapeStory(draw: Draw): Scene[] {
  const served = draw.chance(0.6) ? draw.pick(draw.reads.plan.scopes()) : undefined
  const network = served ?? draw.pick(draw.networks())
  if (network === undefined || network.prefixLength === 0) return []
  const vrf = draw.reads.vrfs().find(({ id }) => id === network.vrfId)?.name ?? 'default'
  const beside = { ...network, first: network.first ^ networkSize(network) }
  const name = draw.oneOf('corp.example', 'lab.corp.example', 'example')
  const zone: Scene = later => {
    const set = {
      vrf,
      networks: (later.chance(0.25) ? [network, beside] : [network]).map(formatCidr),
    }
    return later.reads
      .zones()
      .all()
      .some(one => one.name === name)
      ? { type: 'zone.update', name, ifRevision: null, set }
      : { type: 'zone.create', name, set }
  }
  const reverse = cidrAt(network, network.family === 4 ? 24 : 124)
  const host =
    (place: Network): Scene =>
    later => {
      const hostname = later.oneOf('web', `pc${later.integer(1, 9)}`, `db.${name}`)
      return allocate(0, { vrf, outside: true, address: later.ipIn(place) }, { hostname })
    }
  const scenes: Scene[] = [
    () => ({ type: 'service-account.create', username: draw.name(), role: 'member' }),
    draw.oneOf<Scene[]>('team.create', later =>
      narrowedToken(later, anyMember(later), [scopeOn(later.oneOf(network, beside))]),
    ),
    zone,
    () => ({ type: 'zone.create', name: formatCidr(reverse), set: { vrf } }),
    ...[network, beside].map(host),
    ...[network, draw.oneOf(network, beside)].map(grantOn),
  ]
  const { id, prefixLength } = network
  const aimed = { id, ifRevision: null, ...carry(draw, 0.75) }
  const wider = cidrAt(network, draw.oneOf(prefixLength, prefixLength, reverse.prefixLength) - 1)
  const merging: Scene = later => {
    const other = later.networks().at(-1)?.id ?? id
    return { ...aimed, ...later.oneOf(merge(id, other), merge(other, id)) }
  }
  const ending = draw.oneOf<Scene[][]>(
    [() => ({ ...aimed, ...resize(id, formatCidr(wider)) })],
    [() => ({ ...aimed, ...resize(id, formatCidr(draw.near(network))) })],
    [() => createNetwork(formatCidr(beside), { vrf }), merging],
    [
      later => ({
        type: 'network.move',
        ...aimed,
        vrf: vrf === 'default' ? (later.reads.vrfs().at(-1)?.name ?? vrf) : 'default',
      }),
    ],
    [() => ({ type: 'network.delete', id, ifRevision: null, toParent: true })],
  )
  return [...scenes.filter(() => draw.chance(0.7)), ...ending]
}

/** Or now and then somebody whose role allows something. */
function anyMember(draw: Draw): number {
  const members = draw.users().filter(({ role }) => role === 'member')
  return draw.id(members.length > 0 && draw.chance(0.8) ? members : draw.users())
}

function scopeOn(network: Network): Scope {
  return { kind: 'cidr', id: network.vrfId, cidr: formatCidr(network) }
}

export function grantOn(network: Network): Scene {
  return draw => {
    const team = draw.chance(0.3) ? draw.pick(draw.reads.identities().teams()) : undefined
    return {
      type: 'grant.create',
      userId: team ? null : anyMember(draw),
      teamId: team?.id ?? null,
      scope: scopeOn(network),
      level: draw.oneOf(...levels.names),
      ownOnly: draw.chance(0.3),
      addressesMax: draw.chance(0.2) ? 8 : null,
      prefixLengthMin: null,
    }
  }
}
