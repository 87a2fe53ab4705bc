// Generators of the commands for number pools. Pools overlap, and share their few numbers.
import {
  ENDING_VERSION,
  formatNumber,
  NUMBER_POOL_VERSION,
  numberKinds,
  VLAN_DOMAIN_VERSION,
} from '../../../src/ledger/index.js'
import { details } from './attributes.js'
import { type Draw, FIRST_PAGE, type Generators } from './draw.js'
import { heldNumber, holder } from './holder-generators.js'

export const numberGenerators = {
  'number-pool.create': draw => ({
    name: draw.name(),
    description: draw.text(),
    ...draw.oneOf(
      { kind: 'rt', format: 0, administrator: '65000' },
      { kind: 'rt', format: 2, administrator: '65000' },
      { kind: 'rd', format: 1, administrator: '192.0.2.1' },
      { kind: 'vlan', format: null, administrator: draw.text() },
      { kind: 'vlan', format: null, administrator: null },
      { kind: 'vlan', format: null, administrator: null },
      { kind: 'asn', format: null, administrator: null },
    ),
    ...vniKind(draw),
    rangeStart: draw.integer(1, 3),
    rangeEnd: draw.integer(2, 5),
    ...draw.some({ details: details(draw) }),
  }),
  'number-pool.update': draw => ({
    name: numberOf(draw).pool,
    ifRevision: draw.ifRevision(),
    set: {
      ...draw.some({ description: draw.text() }),
      ...details(draw),
      ...domain(draw),
      ...range(draw),
    },
  }),
  'number-pool.delete': draw => ({
    name: numberOf(draw).pool,
    ifRevision: draw.ifRevision(),
    ...unlessUsed(draw),
    ...withContents(draw),
  }),
  'number.allocate': draw => ({
    ...numberOf(draw),
    ...draw.some({ value: null }),
    description: draw.text(),
    owner: draw.text(),
    ...draw.some({ name: draw.name(), details: details(draw) }),
    ...holder(draw),
    ...heldNumber(draw),
  }),
  'number.update': draw => ({
    ...numberOf(draw),
    ifRevision: draw.ifRevision(),
    set: {
      ...draw.some({ name: draw.text(), owner: draw.text() }),
      ...details(draw),
      ...draw.newer(
        () => ({ value: draw.rarely(numberOf(draw).value, String(draw.integer(2, 4))) }),
        0.8,
      ),
    },
  }),
  'number.release': draw => ({
    ...numberOf(draw),
    ifRevision: draw.ifRevision(),
    ...unlessUsed(draw),
  }),
} satisfies Partial<Generators>

function knowsVnisAndRanges(draw: Draw): boolean {
  return (draw.reads.cluster()?.commandVersion ?? 1) >= NUMBER_POOL_VERSION
}

function vniKind(draw: Draw) {
  const isVni = knowsVnisAndRanges(draw) && draw.chance(0.2)
  return isVni ? ({ kind: 'vni', format: null, administrator: null } as const) : {}
}

function range(draw: Draw) {
  if (!knowsVnisAndRanges(draw) || !draw.chance(0.6)) return {}
  return draw.oneOf({ rangeStart: draw.integer(1, 4) }, { rangeEnd: draw.integer(1, 7) })
}

function domain(draw: Draw) {
  const isKnown = (draw.reads.cluster()?.commandVersion ?? 1) >= VLAN_DOMAIN_VERSION
  return isKnown && draw.chance(0.4) ? { administrator: draw.oneOf(null, 'south') } : {}
}

function withContents(draw: Draw) {
  const isKnown = (draw.reads.cluster()?.commandVersion ?? 1) >= ENDING_VERSION
  return isKnown && draw.chance(0.7) ? { withContents: true } : {}
}

function unlessUsed(draw: Draw) {
  return draw.newer(() => ({ unlessUsed: draw.chance(0.9) }), 0.6)
}

/** A pool's name and one of its numbers, which is often taken, or even a network's VLAN. */
function numberOf(draw: Draw) {
  const named = draw.chance(0.5) ? draw.networks().map(one => draw.reads.plan.vlanOf(one)) : []
  const vlan = draw.pick(named.filter(one => one !== null))
  if (vlan !== undefined) return { pool: vlan.pool.name, value: String(vlan.claim.value) }
  const pool = draw.existing(draw.reads.numberPoolPage(numberKinds.names, FIRST_PAGE))
  if (pool === undefined) return { pool: draw.name(), value: '1' }
  const taken = draw.chance(0.6) ? draw.pick(draw.reads.numberPage(pool.id, FIRST_PAGE)) : undefined
  return { pool: pool.name, value: formatNumber(pool, taken?.value ?? draw.integer(1, 5)) }
}
