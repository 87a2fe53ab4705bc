// Which differences the import has named, and the differences as text.
import { textOf } from '../messages.js'
import type { Trait } from './classes.js'
import type { Difference, Hearing } from './judge.js'
import { macOf } from './kinds.js'
import type { NamedLoss } from './new-server.js'
import { all, isIn, isInPool, type Visitor } from './site.js'

export function silentDifferences(hearing: Hearing, losses: readonly NamedLoss[]): Difference[] {
  return hearing.differences.filter(one => !losses.some(loss => names(loss, one, hearing)))
}

export function names(loss: NamedLoss, difference: Difference, hearing: Hearing): boolean {
  const { visitor, address } = difference
  const isThere = (cidr: string): boolean =>
    cidr === visitor.network ||
    [address, visitor.pool && textOf(visitor.pool.first)].some(one => one && isIn(cidr, one))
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
  if (field !== 'address' && isAboutOthers(loss, visitor, hearing)) return false
  const hit = hearing.differences.filter(one => one.field === field).map(one => one.visitor)
  const isThere = ({ network }: Visitor): boolean => network === visitor.network
  return (
    !hit.some(one => isThere(one) && one.name.startsWith('stranger')) ||
    hearing.served.some(one => isThere(one) && !hit.includes(one))
  )
}

/** The statement is for the members of classes, and the client does not even send what these test. */
function isAboutOthers({ statement }: NamedLoss, visitor: Visitor, { classes }: Hearing): boolean {
  if (visitor.isHost || /\b(not|else|elsif|deny)\b|!/.test(statement)) return false
  const labels = all(statement, /\bclass(?:es)?\W+([\w.-]+)|\b(?:tag|net):([\w.-]+)/g)
  const meant = classes.filter(({ label }) => label !== undefined && labels.includes(label))
  const couldBeIn = ({ subject, bytes }: Trait): boolean =>
    subject === 'mac'
      ? visitor.mac.startsWith(macOf(bytes))
      : visitor.options?.[typeof subject === 'number' ? subject : 82] !== undefined
  return (
    meant.length > 0 && meant.every(one => one.isPlain && !one.alternatives.flat().some(couldBeIn))
  )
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
  if (visitor.pool)
    return ours !== 'none' && isInPool(visitor.pool, ours) ? 'refused -> given' : 'given -> refused'
  if (old === 'none') return 'silence -> an address'
  return ours === 'none' ? 'an address -> silence' : 'another'
}

function readable(value: string): string {
  return value.replace(/^(?:[2-7][\da-f]){3,}(?:00)?\b/, hex =>
    JSON.stringify(Buffer.from(hex, 'hex').toString()),
  )
}
