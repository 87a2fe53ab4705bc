// What a confined caller is told of a loss in her network. Somebody else's file may also speak of what is hidden from her.
import type { Clause } from '../../../import/index.js'
import { DEFAULT_VRF_ID, type Level, type Rights } from '../../../ledger/index.js'
import { placeOf } from '../../imports/ipv4-places.js'
import { changesAnswer, keepsOtherName, type ListedLoss } from '../../imports/row-losses.js'

const ADDRESS = /\d{1,3}(?:\.\d{1,3}){3}(?:\/\d{1,2})?/g

export function allowsAt(rights: Rights, level: Level, cidrOrAddress: string): boolean {
  const place = placeOf(cidrOrAddress)
  if (place === null) return false
  const span = { family: 4, first: BigInt(place.first), last: BigInt(place.last) } as const
  return rights.allows(level, { vrfId: DEFAULT_VRF_ID, span })
}

/** A refusal, in contrast, may name anything that was in the way. */
function isAboutItsNetwork(why: Clause): boolean {
  return (
    changesAnswer(why) ||
    keepsOtherName(why) ||
    why.code === 'row-other-range' ||
    why.code === 'row-smaller-network'
  )
}

/** Its `networks` are yet to be narrowed. @returns null if it is only about the hosts of others */
export function lossAsSeen(rights: Rights, loss: ListedLoss): ListedLoss | null {
  const isShown = (place: string) => allowsAt(rights, 'view', place)
  const isAllHers = loss.networks?.every(isShown) ?? false
  const hosts = loss.hosts.filter(({ ip }) => (ip === null ? isAllHers : isShown(ip)))
  const mayBeHers = hosts.length > 0 || loss.hosts.some(({ ip }) => ip === null)
  if (loss.hosts.length > 0 && !mayBeHers) return null
  const masked = (text: string) =>
    text.replace(ADDRESS, place => (place.startsWith('255.') || isShown(place) ? place : '…'))
  const maskedClause = ({ code, fields, text }: Clause): Clause => ({
    code,
    fields: Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [name, masked(String(value))]),
    ),
    text: masked(text),
  })
  // A statement for some clients may name them.
  const mayQuote = hosts.length === loss.hosts.length && (isAllHers || loss.clients !== 'some')
  return {
    ...loss,
    file: null,
    statement: mayQuote ? masked(loss.statement) : '',
    effect: maskedClause(loss.effect),
    why: (isAllHers ? (loss.why ?? []) : []).filter(isAboutItsNetwork).map(maskedClause),
    hosts,
  }
}
