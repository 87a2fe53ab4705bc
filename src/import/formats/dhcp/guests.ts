// The hosts without a static address in the file's subnets. They count as known, and their settings become conditions.
import { RULES_MAX } from '../../../lib/index.js'
import { clause } from '../../clauses/clause.js'
import { HOST_NAME } from './carry.js'
import { nameOf } from './carry-denials.js'
import { allOf, anyOf, type Condition, macTest, named, not, STATIC } from './conditions.js'
import type { Lose } from './losses.js'
import { type Harm, isDenial, type Setting, type Source } from './settings.js'
import type { FileHost } from './static-addresses.js'

type Guest = { readonly host: FileHost; readonly settings: readonly Setting[] }
type Realm = { readonly identity: Condition; readonly settings: readonly Setting[] }

const GROUPS_MAX = 2 * RULES_MAX
/** Hosts are grouped for each of these apart, as each has a name of its own, and a denial matters most. */
const ASPECTS: readonly ((key: Setting['key']) => boolean)[] = [
  isDenial,
  key => key === HOST_NAME,
  key => !isDenial(key) && key !== HOST_NAME,
]

export const identityOf = ({ identity, mac }: FileHost): Condition =>
  identity ?? (mac === null ? 'few' : macTest([mac]))

export class Guests {
  /** Those with the settings for which there are too many groups. */
  readonly leftOver: Guest[] = []
  readonly #realms = new Map<unknown, Realm>()
  /** Whom the statement of a group stands for. */
  readonly #members = new Map<Source, { host: FileHost; source: Source }[]>()
  readonly #told = new Map<Source, Set<string>>()
  readonly #conditionNumbers = new Map<Condition, number>()

  /** @param staticMacs of the whole file. Where such a MAC has its address, it is no guest. */
  constructor(
    guests: readonly Guest[],
    readonly staticMacs: ReadonlySet<string | null>,
  ) {
    for (const [realm, all] of Map.groupBy(guests, ({ host }) => host.realm))
      this.#realms.set(realm, {
        identity: anyOf(all.map(({ host }) => identityOf(host))),
        settings: ASPECTS.flatMap(aspect => this.#settingsOf(all, aspect)),
      })
  }

  /** @param realms the weakest first */
  settingsIn(realms: readonly unknown[]): Setting[] {
    return realms.flatMap(realm => this.#realms.get(realm)?.settings ?? [])
  }

  identityIn(realms: readonly unknown[]): Condition {
    return anyOf(realms.map(realm => this.#realms.get(realm)?.identity ?? false))
  }

  /** Lists what is lost of a group for each of its hosts, once. @returns false if it is no group's statement */
  lose(source: Source, harm: Harm, lose: Lose): boolean {
    const members = this.#members.get(source)
    if (members === undefined) return false
    const [told, key] = [
      this.#told.get(source) ?? new Set<string>(),
      `${harm.effect.text} ${harm.parts}`,
    ]
    if (told.has(key)) return true
    this.#told.set(source, told.add(key))
    const effect = harm.effect.code === 'row-loss-some' ? clause('row-loss-host') : harm.effect
    for (const member of members) lose(member.source, { ...harm, effect }, member.host)
    return true
  }

  #settingsOf(all: readonly Guest[], aspect: (key: Setting['key']) => boolean): Setting[] {
    const guests = all
      .map(({ host, settings }) => ({ host, settings: settings.filter(({ key }) => aspect(key)) }))
      .filter(({ settings }) => settings.length > 0)
    const groups = [...Map.groupBy(guests, guest => this.#gistOf(guest)).values()]
    if (groups.length <= GROUPS_MAX || aspect === isDenial)
      return groups.flatMap(group => this.#settingsOfGroup(group))
    for (const guest of guests) this.leftOver.push(guest)
    return []
  }

  #gistOf({ host, settings }: Guest): string {
    const numbers = this.#conditionNumbers
    const each = settings.map(({ key, value, lost, isForced, space, when }) => {
      if (!numbers.has(when)) numbers.set(when, numbers.size)
      return [key, value, lost?.effect.text, isForced, space, numbers.get(when)]
    })
    return JSON.stringify([typeof identityOf(host), each])
  }

  #settingsOfGroup(group: readonly Guest[]): Setting[] {
    const mayBeStatic = ({ host }: Guest) => host.identity || this.staticMacs.has(host.mac)
    const identity = named(nameOf(group), anyOf(group.map(({ host }) => identityOf(host))))
    const who = allOf([identity, !group.some(mayBeStatic) || not(STATIC)])
    return (group[0] as Guest).settings.map((one, at) => {
      const source = { ...one.source }
      this.#members.set(
        source,
        group.map(({ host, settings }) => ({ host, source: settings[at]?.source ?? source })),
      )
      return { ...one, source, when: allOf([who, one.when]) }
    })
  }
}
