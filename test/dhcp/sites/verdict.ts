// Which differences the import has named, and the differences as text.
import type { Difference, Hearing } from './judge.js'
import type { NamedLoss } from './new-server.js'
import { isIn } from './site.js'

export function silentDifferences(hearing: Hearing, losses: readonly NamedLoss[]): Difference[] {
  return hearing.differences.filter(one => !losses.some(loss => names(loss, one, hearing)))
}

export function names(loss: NamedLoss, difference: Difference, hearing: Hearing): boolean {
  const { visitor, address } = difference
  const isThere = (cidr: string): boolean =>
    cidr === visitor.network || (address !== undefined && isIn(cidr, address))
  return (
    (loss.networks?.some(isThere) ?? true) &&
    namesPart(loss, difference, hearing) &&
    namesClient(loss, difference, hearing)
  )
}

function namesPart(loss: NamedLoss, { field }: Difference, { server }: Hearing): boolean {
  const moved = server === 'dnsmasq' ? ['option-66', 'option-67'] : []
  const isBoot = ['file', 'sname', 'siaddr', ...moved].includes(field)
  // Unless it is about certain hosts, `any` would excuse a whole network.
  return loss.parts.some(
    part =>
      part === field || (part === 'boot' && isBoot) || (part === 'any' && loss.clients === 'hosts'),
  )
}

function namesClient(
  loss: NamedLoss,
  { visitor, address, field }: Difference,
  hearing: Hearing,
): boolean {
  if (loss.clients === 'all') return true
  if (loss.clients === 'hosts')
    return loss.hosts.some(
      ({ mac, ip, name }) =>
        mac === visitor.mac ||
        (field === 'address' && ip === visitor.wish) ||
        (mac === null && (ip === address || name === visitor.options?.[12])),
    )
  // A restriction may keep out every client that was sent. Otherwise "some" is untrue if it hits all.
  if (loss.kind === 'restriction' && field === 'address') return true
  const hit = hearing.differences.filter(one => one.field === field).map(one => one.visitor)
  const spared = hearing.visitors.filter(
    one => one.network === visitor.network && !hit.includes(one),
  )
  return spared.some(one => one.name === 'stranger' || hearing.served.includes(one))
}

/** A line for each network, field and pair of values, with its clients. It is the same in every run. */
export function describe(differences: readonly Difference[], { served }: Hearing): string[] {
  const groups = new Map<string, Difference['visitor'][]>()
  for (const difference of differences) {
    const head = `${difference.visitor.network} ${difference.field}: ${valuesOf(difference)}`
    groups.set(head, [...(groups.get(head) ?? []), difference.visitor])
  }
  return [...groups]
    .map(([head, hit]) => {
      const there = served.filter(({ network }) => network === hit[0]?.network)
      const isAll = hit.length === there.length && there.every(one => hit.includes(one))
      return `${head} for ${isAll ? 'all' : hit.map(({ name }) => name).join(', ')}`
    })
    .sort()
}

function valuesOf({ field, old, ours, visitor }: Difference): string {
  if (field !== 'address') return `${readable(old)} -> ${readable(ours)}`
  if (visitor.wish !== undefined)
    return ours === visitor.wish ? 'refused -> given' : 'given -> refused'
  if (old === 'none') return 'silence -> an address'
  return ours === 'none' ? 'an address -> silence' : 'another'
}

function readable(value: string): string {
  return value.replace(/^(?:[2-7][\da-f]){3,}(?:00)?\b/, hex =>
    JSON.stringify(Buffer.from(hex, 'hex').toString()),
  )
}
