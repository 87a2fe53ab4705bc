// The index of a caller's rights, against a slow version that looks at every grant and every address.

import {
  type Grant,
  isAtLeast,
  lastAddress,
  levels,
  type Narrowing,
  type Place,
  placeOfScope,
  Rights,
  roles,
  type Scope,
} from '../../../src/ledger/index.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'

const random = seededRandom(39)
const pick = <T>(items: readonly T[]) => items[Math.floor(random() * items.length)] as T
const some = <T>(max: number, make: (index: number) => T) =>
  Array.from({ length: Math.floor(random() * (max + 1)) }, (_, index) => make(index))

/** Both families have the same numbers here, so that mixing them up shows. */
const cidrs = [0, 1, 2, 3].flatMap(bits =>
  Array.from({ length: 8 >> bits }, (_, index) => index << bits).flatMap(first => [
    `0.0.0.${first}/${32 - bits}`,
    `::${first}/${128 - bits}`,
  ]),
)
const scopes: readonly Scope[] = [1, 2].flatMap(id => [
  { kind: 'vrf', id, cidr: null } as const,
  { kind: 'number-pool', id, cidr: null } as const,
  ...cidrs.map(cidr => ({ kind: 'cidr', id, cidr }) as const),
])

/** The smallest things in a place. A VRF has more than its addresses: itself. */
function atomsOf(place: Place): string[] {
  if ('poolId' in place) return [`pool ${place.poolId}`]
  if ('zoneId' in place) return [`zone ${place.zoneId}`]
  const { vrfId, span } = place
  const all = [4, 6].flatMap(family => Array.from({ length: 8 }, (_, n) => [family, n] as const))
  const inside = all.filter(
    ([family, n]) => !span || (family === span.family && span.first <= n && n <= span.last),
  )
  return [...inside.map(address => `${vrfId} ${address}`), ...(span ? [] : [`vrf ${vrfId}`])]
}

const atoms = new Map(scopes.map(scope => [scope, atomsOf(placeOfScope(scope))]))
const has = (outer: Scope, inner: Scope) =>
  atoms.get(inner)?.every(atom => atoms.get(outer)?.includes(atom))

function grant(index: number): Grant {
  const terms = { scope: pick(scopes), level: pick(levels.names), ownOnly: false }
  const rest = { addressesMax: null, prefixLengthMin: null, createdMs: 0, revision: 0 }
  return { id: index + 1, userId: 1, teamId: null, ...terms, ...rest }
}

t.test(
  'rights allow what one grant or the role allows, as far as the narrowing keeps it',
  async t => {
    const wrong: unknown[] = []
    let allowedCount = 0
    for (let round = 0; round < 300; round++) {
      const [role, grants] = [pick([...roles.names, 'member', 'member'] as const), some(8, grant)]
      const narrowing = pick<Narrowing | null>([
        null,
        { scopes: some(4, () => pick(scopes)), level: pick(levels.names) },
      ])
      const rights = new Rights(1, role, grants, narrowing)
      const roleLevel = (
        { admin: 'manage', manager: 'manage', user: 'view', member: null } as const
      )[role]
      const seen = new Set<string>()
      for (const asked of scopes) {
        const [level, other] = [pick(levels.names), pick([asked, pick(scopes)])]
        const expected = (needed: typeof level, second: Scope) => {
          const covers = (scope: Scope) => has(scope, asked) && has(scope, second)
          if (narrowing !== null && !isAtLeast(narrowing.level, needed)) return false
          if (narrowing?.scopes.length && !narrowing.scopes.some(covers)) return false
          return (
            isAtLeast(roleLevel, needed) ||
            grants.some(one => isAtLeast(one.level, needed) && covers(one.scope))
          )
        }
        const isAllowed = rights.allows(level, placeOfScope(asked), placeOfScope(other))
        if (isAllowed !== expected(level, other)) wrong.push({ round, asked, other, level })
        if (isAllowed) allowedCount += 1
        if (expected('view', asked)) for (const atom of atoms.get(asked) ?? []) seen.add(atom)
      }
      if (String(visibleAtoms(rights).sort()) !== String([...seen].sort())) wrong.push({ round })
      if (rights.permits('read') !== (role !== 'member' && narrowing === null)) wrong.push({ role })
    }
    t.strictSame(wrong, [])
    t.ok(allowedCount > 1000)
  },
)

/** With repeats, if the visible parts overlap. */
function visibleAtoms({ visible }: Rights): string[] {
  if (visible === null) return [...new Set([...atoms.values()].flat())]
  const spans = [...visible.cidrs].flatMap(([vrfId, all]) =>
    all.map(cidr => ({ vrfId, span: { ...cidr, last: lastAddress(cidr) } })),
  )
  const vrfs = [...visible.vrfIds].map(vrfId => ({ vrfId }))
  return [...spans, ...vrfs, ...[...visible.poolIds].map(poolId => ({ poolId }))].flatMap(atomsOf)
}

t.test('what is visible has one key, however it was granted', async t => {
  const keyOf = (...texts: string[]) => {
    const grants = texts.map((cidr, index) => ({
      ...grant(index),
      scope: { kind: 'cidr', id: 1, cidr } as const,
    }))
    return new Rights(1, 'member', grants, null).visible?.key
  }
  t.equal(keyOf('10.1.2.0/24', '9.0.0.0/8', '10.1.0.0/16'), keyOf('10.1.0.0/16', '9.0.0.0/8'))
  t.not(keyOf('10.1.2.0/24'), keyOf('10.1.0.0/16'))
})
