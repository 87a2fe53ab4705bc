// Over random histories, a copy that follows by IXFR equals what AXFR gives, and that equals the node's answers.

import { isDeep } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { call, createNetwork } from '../../system/http.js'
import { ask } from '../ask.js'
import { create, startDnsNodes } from '../nodes.js'
import { serialOf, type Transfer, transferRequest, transferWithTtls } from './transfer-client.js'

const SEEDS = Number(process.env.IPAM_TRANSFER_SEEDS ?? 1)
const ROUNDS = isDeep ? 60 : 15
const CIDRS = ['10.0.0.0/28', '10.0.1.0/28', '2001:db8::/124']
const ZONES = [
  { name: 'corp.example', networks: ['10.0.0.0/16', '2001:db8::/64'] },
  { name: 'eu.corp.example', networks: ['10.0.1.0/24'] },
  { name: 'blue.example', networks: ['10.0.0.0/16'], vrf: 'blue' },
  { name: '10.in-addr.arpa' },
  { name: '1.0.10.in-addr.arpa', vrf: 'blue' },
  { name: '8.b.d.0.1.0.0.2.ip6.arpa' },
]
const LABELS = ['a', 'b', 'c', 'eu']
const HOSTNAMES = [
  ...LABELS,
  'A.Corp.Example.',
  'b.eu.corp.example',
  'x.elsewhere',
  'no name',
  null,
]

type Copy = { readonly serial: number; readonly lines: readonly string[] }

function wholeCopy(answer: Transfer): Copy {
  return { serial: serialOf(answer), lines: answer.lines.slice(1, -1).sort() }
}

/** As strict as a secondary. @throws if the difference does not fit the copy */
function follow(old: Copy, answer: Transfer): readonly [kind: string, copy: Copy] {
  const { lines } = answer
  if (lines.length === 1) return ['soa', old]
  if (lines[1] !== `SOA ${old.serial}`) return ['full', wholeCopy(answer)]
  const records = new Set(old.lines)
  const middle = lines.indexOf(lines[0] as string, 1)
  for (const line of lines.slice(2, middle))
    if (!records.delete(line)) throw new Error(`${line} is deleted, but was not there`)
  const added = lines.slice(middle + 1, -1)
  return ['incremental', { serial: serialOf(answer), lines: [...records, ...added].sort() }]
}

for (let seed = 1; seed <= SEEDS; seed++)
  t.test(`an old zone plus its IXFR equals the new one: seed ${seed}`, async t => {
    const random = seededRandom(seed)
    const pick = <T>(items: readonly T[]) => items[Math.floor(random() * items.length)] as T
    const [node] = await startDnsNodes(t, 1)
    await create(node.url, 'vrfs', { name: 'blue' })
    const networks: string[] = []
    for (const cidr of CIDRS) networks.push((await createNetwork(node.url, cidr)).id)
    for (const zone of ZONES)
      await create(node.url, 'zones', { ...zone, secondaries: ['127.0.0.1:9'] })

    const [ids, recordIds]: [string[], string[]] = [[], []]
    const succeeded = new Set<string>()
    const send = async (what: string, path: string, body?: object, method = 'POST') => {
      const answer = await call(node.url, `/api/v1/${path}`, { method, body })
      if (answer.status < 300) succeeded.add(what)
      return answer.status === 201 ? [(answer.body as { id: string }).id] : []
    }
    const hostname = () => ({ hostname: pick(HOSTNAMES) })
    const allocate = async (count: number) => {
      const body = { network_id: pick(networks), count, ...hostname() }
      ids.push(...(await send(`allocate ${count}`, 'allocations', body)))
    }
    const often = [
      () => allocate(1),
      () => allocate(pick([1, 1, 1, 2])),
      () => send('rename', `allocations/${pick(ids)}`, hostname(), 'PATCH'),
      () => {
        const custom_fields = { dns_ttl: pick([null, 30, 90]) }
        return send('rename', `allocations/${pick(ids)}`, { custom_fields }, 'PATCH')
      },
      () => send('release', `allocations/${pick(ids)}/release`, {}),
      () => send('release', `allocations/${pick(ids)}/release`, {}),
      () => send('restore', `allocations/${pick(ids)}/restore`, {}),
    ]
    const records = 'zones/corp.example/records'
    const addRecord = async (type: string, data: string, path = records, name = pick(LABELS)) => {
      const body = { name, type, data, ttl: pick([null, null, 5, 60]) }
      recordIds.push(...(await send(type, path, body)).map(id => `${path}/${id}`))
    }
    const reverse = 'zones/10.in-addr.arpa/records'
    const ofRecords = [
      () => addRecord('CNAME', 'elsewhere.example.'),
      () => addRecord('A', `10.0.0.${pick([1, 2, 3])}`),
      () => addRecord('PTR', 'other.example.', reverse, `${pick([1, 2, 3])}.0.0`),
      () => send('retime', pick(recordIds), { ttl: pick([null, 7]) }, 'PATCH'),
      () => send('delete', `${recordIds.shift()}`, undefined, 'DELETE'),
      () => send('delete', `${recordIds.pop()}`, undefined, 'DELETE'),
    ]
    const seldom = [
      () => send('zone', 'zones/blue.example', { ttl: pick([30, 60, 90]) }, 'PATCH'),
      () => send('move', `networks/${pick(networks)}/move`, { vrf: pick(['blue', 'default']) }),
      () => send('move', `networks/${pick(networks)}/move`, { vrf: 'default' }),
    ]

    const copies = new Map<string, Copy[]>(ZONES.map(({ name }) => [name, []]))
    const kinds = new Set<string>()
    for (let round = 0; round < ROUNDS; round++) {
      for (let step = 0; step < 5; step++)
        await pick<() => Promise<unknown>>(
          random() < 0.05 ? seldom : pick([often, often, ofRecords]),
        )()
      for (const [name, past] of copies) {
        const now = wholeCopy(await transferWithTtls(node, transferRequest(name)))
        const old = pick([...past.slice(-4), now])
        const [kind, copy] = follow(
          old,
          await transferWithTtls(node, transferRequest(name, old.serial)),
        )
        t.same(copy, { ...now, lines: [...new Set(now.lines)] }, `${name}, round ${round}`)
        kinds.add(kind)
        past.push(now)
      }
      const name = `${pick(LABELS.slice(0, -1))}.corp.example`
      const { addresses } = await ask(node, name)
      const lines = copies.get('corp.example')?.at(-1)?.lines ?? []
      const answered = addresses.map(address => `${name} A "${address}"`).sort()
      t.same(
        answered,
        lines.filter(line => line.startsWith(`${name} A `)).map(line => line.replace(/ \d+$/, '')),
        `${name}, round ${round}`,
      )
    }
    t.same([...kinds].sort(), ['full', 'incremental', 'soa'])
    if (isDeep) t.equal(succeeded.size, 12, `every kind of change was made: ${[...succeeded]}`)
  })
