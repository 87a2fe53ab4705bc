// What both servers are asked: every name of the zones, and the names around them that must not exist.
import { isAddress, isWithin, lineageOf, reverseNameOf } from './records.js'
import type { Zone } from './zone.js'

export type Question = { readonly name: string; readonly type: string }

const USUAL_TYPES = ['A', 'AAAA', 'PTR']
const NAME_LENGTH_MAX = 254

export function questionsFor(zones: readonly Zone[]): Question[] {
  const typesByName = new Map<string, Set<string>>()
  const add = (names: readonly string[], types: readonly string[]): void => {
    for (const name of names.filter(each => each.length <= NAME_LENGTH_MAX))
      typesByName.set(name, new Set([...(typesByName.get(name) ?? []), ...types]))
  }
  for (const { name: top, entries } of zones) {
    const inZone = (name: string): boolean => isWithin(name, top)
    const names = [...new Set(entries.flatMap(({ owner }) => lineageOf(owner).filter(inZone)))]
    add(names, [...USUAL_TYPES, ...entries.map(({ type }) => type)])
    add([top], ['DS'])
    const wildcards = entries.filter(({ owner }) => owner.startsWith('*.'))
    const usual = top.endsWith('.arpa.') ? 'PTR' : 'A'
    add(names.flatMap(strangersNear).filter(inZone), [usual, ...wildcards.map(({ type }) => type)])
    const targets = entries.flatMap(({ data }) => data.match(/(?<=^| )[\w/-][\w./-]*\.$/) ?? [])
    add(targets, ['A', 'AAAA'])
    const addresses = entries.filter(isAddress).map(({ data }) => reverseNameOf(data))
    add(addresses, ['PTR'])
  }
  return [...typesByName].flatMap(([name, types]) => [...types].map(type => ({ name, type })))
}

/** A child and a sibling; of a number also the next, and under a wildcard a deeper name. */
function strangersNear(name: string): string[] {
  const parent = lineageOf(name)[1] ?? ''
  const number = /^\d+(?=\.)/.exec(name)?.[0]
  return [
    `absent.${name}`,
    `absent.${parent}`,
    ...(number === undefined ? [] : [`${Number(number) + 1}.${parent}`]),
    ...(name.startsWith('*.') ? [`far.absent.${parent}`] : []),
  ]
}
