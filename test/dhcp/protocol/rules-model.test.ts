// Random rules on a wire of two networks, beside a slow reading of them: who gets an address, from where, and for how long.

import type { DhcpRule, RuleMatch } from '../../../src/lib/index.js'
import { rule } from '../../ledger/dhcp-scopes.js'
import { cases } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { openDesk, US } from '../desk.js'
import { numberOf, option } from '../messages.js'

type Device = { readonly client: number; readonly vendor: string; readonly port: string }
type Scope = { readonly ranges: readonly number[]; rules: DhcpRule[] }

/** Client 1 has a static address. */
const STATIC = '10.1.0.50'
const VENDORS = ['ab', 'ac', 'b']

function matches(match: RuleMatch, { client, vendor, port }: Device): boolean {
  const fits = (patterns: readonly string[] | undefined, text: string) =>
    patterns?.some(pattern => new RegExp(`^${pattern.replace('*', '.*')}$`).test(text))
  return (
    fits(match.vendor_class, vendor) !== false &&
    fits(match.not_circuit_id, port) !== true &&
    fits(match.mac, `02:00:00:00:00:0${client}`) !== false &&
    (match.known ?? client === 1) === (client === 1)
  )
}

function expected({ ranges, rules }: Scope, device: Device) {
  const matching = rules.filter(({ match }) => matches(match, device))
  const first = matching.find(one => one.deny || one.ranges.length > 0)
  return {
    isDenied: first?.deny ?? false,
    ranges: first?.ranges ?? ranges.filter(id => !rules.some(one => one.ranges.includes(id))),
    seconds: matching.find(({ settings }) => settings.lease_time)?.settings.lease_time ?? 3600,
  }
}

for (let seed = 1; seed <= cases(20); seed++)
  t.test(`seed ${seed}`, async t => {
    const random = seededRandom(seed)
    const pick = <Item>(items: readonly Item[]) =>
      items[Math.floor(random() * items.length)] as Item
    const maybe = <Part>(part: Part): Partial<Part> => (random() < 0.35 ? part : {})
    const desk = await openDesk(t)
    const { reads } = desk.gateway.store
    const scopes: Scope[] = [1, desk.addNetwork(2)].map((range, at) => ({
      ranges: [range, desk.addRange(at + 1, `10.${at + 1}.0.20`, `10.${at + 1}.0.39`)],
      rules: [],
    }))
    desk.allocate(STATIC, { mac: '02:00:00:00:00:01' })
    const users = new Map<string, number>()
    const wrong: string[] = []
    for (let round = 0; round < 8; round++) {
      for (const [at, scope] of scopes.entries()) {
        scope.rules = Array.from({ length: pick([0, 1, 2, 4]) }, (_, n) =>
          rule(`r${n}`, {
            match: {
              ...maybe({ vendor_class: [pick(['a*', 'ab', '*b'])] }),
              ...maybe({ not_circuit_id: [pick(['p1', 'p2'])] }),
              ...maybe({ mac: [1, 2, 3].map(() => `02:00:00:00:00:0${pick([1, 2, 3, 4, 5])}`) }),
              ...maybe({ known: random() < 0.3 }),
            },
            settings: maybe({ lease_time: pick([600, 7200]) }),
            ...pick([{}, { deny: true }, { ranges: [pick(scope.ranges)] }]),
          }),
        )
        const sharesWireWith = at === 1 ? ['10.1.0.0/24'] : []
        desk.setScope({ rangeIds: scope.ranges, rules: scope.rules, sharesWireWith }, at + 1)
      }
      for (let turn = 0; turn < 10; turn++) {
        const device = {
          client: pick([1, 2, 3, 4, 5]),
          vendor: pick(VENDORS),
          port: pick(['p1', 'p2']),
        }
        const { client } = device
        const vendor = option(60, device.vendor)
        const relayed = {
          client,
          giaddr: pick(['10.1.0.1', '10.2.0.1']),
          raw: [...vendor, ...option(82, option(1, device.port))],
        }
        const terms = scopes.map(scope => expected(scope, device))
        const ip = (await desk.ask({ type: 'discover', ...relayed }))?.yiaddr
        const isServed =
          client === 1 ? !terms[0]?.isDenied : terms.some(({ ranges }) => ranges.length > 0)
        const note = (what: string) =>
          wrong.push(`${what}: ${ip} ${JSON.stringify({ device, scopes })}`)
        if (isServed !== (ip !== undefined)) note('an offer is missing, or one too many')
        if (ip === undefined) continue
        const { ranges, seconds } = terms[Number(ip.split('.')[1]) - 1] ?? {}
        const at = { family: 4, value: BigInt(numberOf(ip)) } as const
        if (client === 1 ? ip !== STATIC : !ranges?.includes(reads.plan.rangeAt(1, at)?.id ?? 0))
          note('a wrong address')
        const ack = await desk.ask({ type: 'request', server: US, requested: ip, ...relayed })
        const renewed = await desk.ask({ type: 'request', client, ciaddr: ip, raw: vendor })
        if (ack?.seconds !== seconds || renewed?.seconds !== seconds)
          note('no ACK, or a wrong time')
        // No time passes, so nobody's lease has run out.
        if ((users.get(ip) ?? client) !== client) note('handed out twice')
        users.set(ip, client)
      }
    }
    t.same(wrong, [])
  })
