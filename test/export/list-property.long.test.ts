// Compares address lists with a slow, obvious predicate, on random nested plans in two VRFs.
import { type Cidr, networkRange, parseCidr } from '../../src/ledger/index.js'
import { type Ask, inDefault, startScoped } from '../http/access/scoped.js'
import { cases } from '../support/depth.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'

type Tags = Readonly<Record<string, string>>
/** `first` and `last` are the last bytes of its addresses. */
type Thing = {
  readonly kind: 'network' | 'named-range' | 'address'
  readonly vrf: string
  readonly first: number
  readonly last: number
  readonly tags: Tags
  readonly owner?: string
}
type Filter = Readonly<Record<string, string>>
type Pick = <T>(choices: readonly T[]) => T

const PREFIX = '172.16.0'
const VRFS = ['default', 'lab']
const BYTES = Array.from({ length: 256 }, (_, byte) => byte)
const VALUES = {
  tenant: ['C', 'C#', 'c#', 'C++'],
  site: ['Floor 1', 'floor 1', 'Floor -1'],
  role: ['voice', 'data'],
  ssh: ['', 'no'],
}
const OWNERS = ['ops', 'Ops', 'devops']
const FILTERS: readonly Filter[] = [
  ...['C', 'C#', 'C++'].map(tenant => ({ tenant })),
  ...['FLOOR 1', 'Floor -1'].map(site => ({ site })),
  ...['ssh', 'ssh=no', 'ssh=*'].map(tags => ({ tags })),
  { role: 'voice' },
  { tenant: 'C#', site: 'Floor 1' },
  { tenant: 'C++', tags: 'ssh' },
  { owner: 'ops' },
]

function pickerOf(seed: number): Pick {
  const random = seededRandom(seed)
  return choices => choices[Math.floor(random() * choices.length)] as never
}

function randomTags(pick: Pick): Tags {
  const chosen = Object.entries(VALUES).filter(() => pick([true, false, false]))
  return Object.fromEntries(chosen.map(([key, values]) => [key, pick(values)]))
}

/** Each network comes before its contents. */
function* randomThings(pick: Pick, vrf: string, first: number, size: number): Generator<Thing> {
  if (size === 256 || pick([true, true, false]))
    yield { kind: 'network', vrf, first, last: first + size - 1, tags: randomTags(pick) }
  if (size > 32) {
    yield* randomThings(pick, vrf, first, size / 2)
    return yield* randomThings(pick, vrf, first + size / 2, size / 2)
  }
  if (pick([true, false]))
    yield { kind: 'named-range', vrf, first: first + 8, last: first + 15, tags: randomTags(pick) }
  for (const byte of [first + pick([2, 7]), first + pick([8, 12, 15])])
    yield {
      kind: 'address',
      vrf,
      first: byte,
      last: byte,
      tags: randomTags(pick),
      owner: pick(OWNERS),
    }
}

async function create(ask: Ask, things: readonly Thing[]): Promise<void> {
  for (const { kind, vrf, first, last, tags: values, owner } of things) {
    const tags = Object.entries(values).map(([key, value]) => `${key}=${value}`)
    const ip = `${PREFIX}.${first}`
    const requests = {
      network: ['networks', { cidr: `${ip}/${32 - Math.log2(last - first + 1)}` }],
      'named-range': ['ranges', { first: ip, last: `${PREFIX}.${last}`, name: `range-${first}` }],
      address: ['allocations', { ip, assigned_to: owner }],
    } as const
    const [path, body] = requests[kind]
    const { status, text } = await ask(`POST ${path}`, { ...body, vrf, tags })
    if (status !== 201) throw new Error(text)
  }
}

/** From the outermost to the innermost. */
function thingsAt(things: readonly Thing[], vrf: string, byte: number): Thing[] {
  return things.filter(one => one.vrf === vrf && one.first <= byte && byte <= one.last)
}

function withInherited(things: readonly Thing[], thing: Thing): Tags {
  const networks = thingsAt(things, thing.vrf, thing.first).filter(
    one => one.kind === 'network' && one.last - one.first >= thing.last - thing.first,
  )
  const nearest = (key: string) => networks.findLast(one => key in one.tags)?.tags[key] ?? '?'
  const role = networks.at(-1)?.tags.role ?? '?'
  return { tenant: nearest('tenant'), site: nearest('site'), role, ...thing.tags }
}

function passes(filter: Filter, tags: Tags, owner?: string): boolean {
  return Object.entries(filter).every(([name, wanted]) => {
    if (name === 'owner') return owner?.toLowerCase() === wanted
    if (name !== 'tags') return tags[name]?.toLowerCase() === wanted.toLowerCase()
    return wanted === 'ssh=*' ? 'ssh' in tags : tags.ssh === (wanted.split('=')[1] ?? '')
  })
}

/** The innermost matching entry lists an address, unless something inside it says otherwise. */
function expectedBytes(
  things: readonly Thing[],
  vrf: string,
  kind: string,
  filter: Filter,
): number[] {
  return BYTES.filter(byte => {
    const around = thingsAt(things, vrf, byte)
    const entry = around.findLast(
      one => one.kind === kind && passes(filter, withInherited(things, one), one.owner),
    )
    if (entry === undefined) return false
    const inner = around.slice(around.indexOf(entry) + 1)
    return inner.every(one => passes(filter, { ...withInherited(things, entry), ...one.tags }))
  })
}

function bytesOf(list: string): number[] {
  return list
    .split('\n')
    .slice(0, -1)
    .flatMap(line => {
      const { first, last } = networkRange(parseCidr(line) as Cidr)
      return BYTES.slice(Number(first % 256n), Number(last % 256n) + 1)
    })
}

for (let seed = 1; seed <= cases(20); seed++)
  t.test(`a list is exact or an error, with seed ${seed}`, async t => {
    const { admin, anna, make, grant } = await startScoped(t)
    const pick = pickerOf(seed)
    const things = VRFS.flatMap(vrf => [...randomThings(pick, vrf, 0, 256)])
    await make('vrfs', { name: 'lab' })
    await create(admin, things)
    const half = pick([0, 128])
    grant(inDefault(`${PREFIX}.${half}/25`))
    const read = (ask: Ask, query: Filter) =>
      ask(`GET export?format=list&${new URLSearchParams(query)}`)
    let filledCount = 0
    for (const filter of FILTERS)
      for (const entries of 'owner' in filter
        ? ['address']
        : ['address', 'network', 'named-range']) {
        const what = JSON.stringify({ ...filter, entries })
        const [inDefaultVrf = [], inLab = []] = VRFS.map(vrf =>
          expectedBytes(things, vrf, entries, filter),
        )
        for (const [vrf, expected] of Object.entries({ default: inDefaultVrf, lab: inLab })) {
          const { status, text } = await read(admin, { ...filter, entries, vrf })
          // A name that nothing has is 404.
          t.same(status === 404 ? [] : bytesOf(text), expected, `${what} in ${vrf}`)
          if (expected.length > 0) filledCount++
        }
        const unnamed = await read(admin, { ...filter, entries })
        const hasLabel = ['tenant', 'site', 'role'].some(key => key in filter)
        if (hasLabel && inLab.length > 0) t.equal(unnamed.status, 400, `${what} needs a VRF`)
        if (unnamed.status === 200) t.same(bytesOf(unnamed.text), inDefaultVrf, what)
        if (entries !== 'address') continue
        const scoped = await read(anna, { ...filter, network: `${PREFIX}.${half}/25` })
        const inScope = inDefaultVrf.filter(byte => byte >= half && byte < half + 128)
        if (scoped.status !== 403)
          t.same(scoped.status === 404 ? [] : bytesOf(scoped.text), inScope, `${what} in a scope`)
      }
    t.ok(filledCount > 20, 'many lists have entries')
    for (const site of ['Floor 1', 'Floor -1']) {
      const ofSite = things.filter(
        one => one.kind === 'network' && passes({ site }, withInherited(things, one)),
      )
      const { json } = await admin(`GET networks?${new URLSearchParams({ site })}`)
      t.same(
        json.map(({ vrf, cidr }: Filter) => `${vrf} ${cidr}`),
        ofSite.map(
          ({ vrf, first, last }) => `${vrf} ${PREFIX}.${first}/${32 - Math.log2(last - first + 1)}`,
        ),
        `the networks of ${site}`,
      )
    }
  })
