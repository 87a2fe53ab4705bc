// Random updates of a small zone, in which names, types and data often meet.

const NAMES = ['@', 'a', 'b', 'B', 'c', 'x.a', 'y.x.a', '*', '*.a', '_s._tcp']
const RECORDS = [
  ['A', '192.0.2.1', '192.0.2.2', '192.0.2.3'],
  ['AAAA', '2001:db8::1', '2001:db8::2'],
  ['TXT', '"one"', '"o" "ne"', '""', '"\\000\\255\\"x"', '"One"'],
  ['CNAME', 'one.test.', 'two.test.'],
  ['MX', '10 one.test.', '20 one.test.'],
  ['SRV', '0 5 5060 one.test.'],
  ['CAA', '0 issue "ca.example"'],
  ['DHCID', 'AAIBY2/AuCccgoJbsaxcQc9TUapptP69lOjxfNuVAA2kjEA='],
  ['HTTPS', '1 . alpn=h2'],
  ['TYPE65280', '\\# 2 beef'],
] as const

/** In the form of `updateOf`. */
export function randomUpdate(random: () => number): string[] {
  const below = (limit: number) => Math.floor(random() * limit)
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)] as Item
  // Most lines of an update are about one name.
  const favourite = pick(NAMES)
  const parts = () => {
    const other = below(100) === 0 ? 'a.elsewhere.test.' : pick(NAMES)
    const name = below(3) === 0 ? other : favourite
    const isDelegation = below(20) === 0 && /^[bc]$/.test(name)
    const [type, ...data] = isDelegation
      ? ['NS', 'one.test.', 'two.test.']
      : pick(RECORDS.slice(0, 4 + below(7)))
    return { name, set: `${name} ${type}`, type, data: pick(data) }
  }
  const prerequisite = (): string[] => {
    const { name, set, data } = parts()
    const top = [pick(['yes', 'no']), '@', pick(['SOA', 'NS'])].join(' ')
    const both = [`yes ${name} A 192.0.2.1`, `yes ${name} A 192.0.2.2`]
    return pick([
      [`yes ${name}`],
      [`no ${name}`],
      [`yes ${set}`],
      [`no ${set}`],
      [`no ${set}`],
      [`yes ${set} ${data}`],
      both,
      [top],
    ])
  }
  const change = (): string => {
    const { name, set, type, data } = parts()
    const addition = `add ${name} ${pick([0, 60, 60, 300])} ${type} ${data}`
    const deletions = [
      `delete ${name}`,
      `delete ${set}`,
      `delete ${set} ${data}`,
      `delete ${set} ${data}`,
    ]
    if (below(50) === 0) return `delete @ ${pick(['SOA', 'NS'])}`
    return below(5) < 3 ? addition : pick(deletions)
  }
  const prerequisites = Array.from({ length: pick([0, 0, 1, 1, 2]) }, prerequisite).flat()
  return [...prerequisites, ...Array.from({ length: below(5) }, change)]
}
