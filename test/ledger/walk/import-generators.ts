// Generators of the commands for imports. An import's steps meet whatever happened since they were planned.

import {
  formatAddress,
  formatCidr,
  type Import,
  type ImportCommand,
  type ImportState,
  isDhcpLease,
  isImportedLease,
  isOnlyName,
  spanText,
  stepText,
} from '../../../src/ledger/index.js'
import { IMPORTED_TAG } from '../../../src/lib/index.js'
import { addressGenerators } from './address-generators.js'
import { facts, holdHours } from './attributes.js'
import { importedStatic } from './dhcp-generators.js'
import type { Draw, Generators } from './draw.js'
import { numberGenerators } from './number-generators.js'
import { officeGenerators } from './office-generators.js'
import { rangeGenerators } from './range-generators.js'
import {
  hasSources,
  sourceGenerators,
  sourceRun,
  sourceStepGenerators,
} from './sources/source-generators.js'
import { successionGenerators } from './sources/succession-generators.js'
import { hostname, zoneGenerators } from './zone-generators.js'

const STEPS_PER_PART = 4

export const importGenerators = {
  ...sourceGenerators,
  'import.create': draw => {
    const partCount = draw.rarely(0, draw.oneOf(1, 1, 1, 2))
    const stepCount = partCount * STEPS_PER_PART
    return {
      uid: draw.uid(),
      name: draw.text(),
      about: '{}',
      partCount,
      stepCount,
      ...part(draw, 0),
      ...(hasSources(draw) && draw.chance(0.4) && { source: sourceRun(draw) }),
    }
  },
  'import.fill': draw => ({ uid: importIn(draw, 'filling').uid, part: 1, ...part(draw, 1) }),
  'import.apply': draw => ({ uid: importIn(draw, 'planned', 'stopped').uid }),
  'import.undo': draw => ({ uid: importIn(draw, 'applied', 'stopped').uid }),
  'import.delete': draw => ({ uid: importIn(draw, 'undone').uid }),
  'import.stop': draw => ({ uid: importIn(draw, 'applying', 'undoing').uid }),
  'import.advance': draw => {
    const { uid, part, step } = importIn(draw, 'applying', 'undoing')
    return { uid, part, step: draw.rarely(9, step) }
  },
} satisfies Partial<Generators>

const stepGenerators: {
  readonly [Step in ImportCommand as Step['type']]: (draw: Draw) => DistributedFields<Step>
} = {
  ...sourceStepGenerators,
  ...successionGenerators,
  'tag.create': officeGenerators['tag.create'],
  'tag.update': officeGenerators['tag.update'],
  'custom-field.create': officeGenerators['custom-field.create'],
  'custom-field.update': officeGenerators['custom-field.update'],
  'vrf.create': addressGenerators['vrf.create'],
  'vrf.update': addressGenerators['vrf.update'],
  'pool.update': addressGenerators['pool.update'],
  'region.update': addressGenerators['region.update'],
  'reservation.update': rangeGenerators['reservation.update'],
  'number-pool.update': numberGenerators['number-pool.update'],
  'number.update': numberGenerators['number.update'],
  'subnet.create': draw => {
    const { name, strategy, description } = addressGenerators['pool.create'](draw)
    const extras = {
      holdHours: holdHours(draw),
      pool: { name, strategy, description },
      region: { name, owner: null, status: draw.oneOf('Active', 'Reserved') } as const,
      ...vlanLink(draw),
      isCopyTarget: true as const,
    }
    return { ...addressGenerators['subnet.create'](draw), ...draw.some(extras, 0.3) }
  },
  'subnet.update': draw => ({
    ...addressGenerators['subnet.update'](draw),
    ...draw.some(vlanLink(draw), 0.3),
  }),
  'range.create': rangeGenerators['range.create'],
  'range.update': rangeGenerators['range.update'],
  'zone.create': zoneGenerators['zone.create'],
  'zone.update': zoneGenerators['zone.update'],
  'record.create': zoneGenerators['record.create'],
  'record.update': draw => ({
    ...zoneGenerators['record.delete'](draw),
    ifRevision: null,
    set: { ttl: draw.oneOf(null, 0, 300) },
  }),
  'record.delete': zoneGenerators['record.delete'],
  'allocation.update': draw => {
    const natInside = { vrf: 'default', ip: draw.ip() }
    return {
      ...addressGenerators['allocation.update'](draw),
      ...draw.some({ expiresMs: draw.expiresMs(), correctsMac: true, natInside } as const, 0.25),
    }
  },
  'allocation.release': draw => {
    const yielding = draw.allocations().filter(one => isOnlyName(one) || isImportedLease(one))
    const { id, revision } = draw.existing(yielding) ?? draw.pick(draw.allocations()) ?? { id: 1 }
    return { id, ifRevision: revision ?? null }
  },
  'number-pool.create': numberGenerators['number-pool.create'],
  'number.allocate': numberGenerators['number.allocate'],
  'allocation.create': draw => {
    const device = importedStatic(draw)
    if (device !== null) return device
    const { place } = addressGenerators['allocation.create'](draw)
    if ('first' in place) return { ...claimFields(draw), place }
    const leased = draw
      .allocations()
      .findLast(one => isDhcpLease(one) || one.tags.includes(IMPORTED_TAG))
    if (leased !== undefined && draw.chance(0.6)) {
      const lease = {
        tags: [IMPORTED_TAG],
        facts: { mac: '02:00:00:00:00:03' },
        isLease: true,
      } as const
      const ip = formatAddress(leased.family, leased.first)
      return { ...lease, vrf: 'default', place: { ip }, expiresMs: draw.nowMs + 3_600_000 }
    }
    if (draw.chance(0.3)) {
      const named = { hostname: hostname(draw, draw.name()), facts: { nameFrom: 'zone' } } as const
      return { vrf: draw.vrf(), place: { ip: draw.ip() }, ...named }
    }
    return {
      ...claimFields(draw),
      place: { ip: draw.ip() },
      ...draw.some({ outside: true, natInside: { vrf: 'default', ip: draw.ip() } } as const),
    }
  },
  'block.place': draw => {
    const network = draw.network()
    return {
      ...claimFields(draw),
      network: formatCidr(network),
      cidr: formatCidr(draw.near(network)),
      ...draw.some({ aroundNetworks: true } as const),
    }
  },
  'address.keep': draw => ({
    vrf: draw.vrf(),
    ip: draw.ipIn(draw.network()),
    reason: 'a file',
    ...draw.some({ mentionedAs: draw.oneOf('address', 'range') }, 0.7),
  }),
  'scope.place': draw => {
    const range = draw.existing(draw.ranges().filter(({ family }) => family === 4))
    const network = draw.networks().find(({ id }) => id === range?.networkId) ?? draw.network()
    const ranges = range === undefined ? [] : [spanText(range)]
    const rules = JSON.stringify([{ name: 'phones', match: { mac: ['02:*'] }, ranges }])
    const settings = draw.some({ dhcp_lease_time: draw.rarely(1, 3600), dhcp_rules: rules })
    return { vrf: draw.vrf(), cidr: formatCidr(network), ranges, settings }
  },
  'reservation.add': draw => ({
    uid: draw.uid(),
    vrf: draw.vrf(),
    ...draw.some({ reason: 'one', holder: draw.name(), expiresMs: draw.expiresMs() ?? draw.nowMs }),
    ...draw.some({ details: { hostname: hostname(draw, draw.name()), tags: draw.tags() } }),
    ...draw.oneOf({ ip: draw.ip() }, { cidr: draw.cidr() }),
    ...draw.some({ isCloud: true } as const),
  }),
}
type DistributedFields<Step> = Step extends unknown ? Omit<Step, 'type'> : never

function vlanLink(draw: Draw) {
  const { pool, value } = numberGenerators['number.release'](draw)
  return { vlan: { pool, number: Number(value) || 1 } }
}

function claimFields(draw: Draw) {
  const expiresMs = draw.expiresMs() ?? draw.nowMs
  if (draw.chance(0.2)) return { vrf: draw.vrf(), expiresMs, isHold: true } as const
  return {
    vrf: draw.vrf(),
    ...draw.some({ inReservedRegion: true, overGateway: true } as const),
    ...draw.some({
      hostname: hostname(draw, draw.name()),
      tags: draw.tags(),
      facts: facts(draw),
      expiresMs,
    }),
  }
}

function part(draw: Draw, number: number) {
  const steps = draw.list(STEPS_PER_PART, STEPS_PER_PART, index => {
    const all = Object.entries(stepGenerators)
    const isForDevices = draw.reads.plan.scopes().length > 0 && draw.chance(0.5)
    const [type, generate] = draw.oneOf(
      ...all.filter(([name]) => !isForDevices || name.startsWith('allocation.')),
    )
    const command = { type, ...generate(draw) } as ImportCommand
    // Every other step is written as before the short form.
    const version = index % 2 === 0 ? (draw.reads.cluster()?.commandVersion ?? 1) : 1
    return stepText({ row: number * STEPS_PER_PART + index, command }, version)
  })
  return { rows: '', steps: `[${steps.join(',')}]` }
}

/** An import in one of these states; failing that, any. */
function importIn(
  draw: Draw,
  ...states: readonly ImportState[]
): Pick<Import, 'uid' | 'part' | 'step'> {
  const imports = draw.reads.imports.newest()
  const found =
    draw.existing(imports.filter(({ state }) => states.includes(state))) ?? draw.pick(imports)
  return found ?? { uid: 'none', part: 0, step: 0 }
}
