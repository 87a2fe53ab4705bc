// Collects what is not carried over. A statement is listed once, with all networks or hosts that it concerns.
import type { Loss, LostHost } from '../../loss.js'
import { type Harm, harms, type Source } from './settings.js'

/** Lists a loss in one network, or in all. */
export type Lose = (source: Source, harm: Harm, who?: 'all' | 'some' | LostHost) => void
type Entry = Omit<Loss, 'networks' | 'hosts' | 'parts'> & {
  readonly networks: Set<string | null>
  readonly hosts: Set<LostHost>
  readonly parts: Set<Loss['parts'][number]>
}

const STATEMENT_CHARACTERS_MAX = 2000
const HOSTS_PER_LOSS = 50

export class Losses {
  readonly #entries = new Map<string, Entry>()
  /** Whether a part of the file was not read. */
  isPartial = false

  /** @param cidr null for all networks of the file */
  within(cidr: string | null): Lose {
    return ({ row, statement: whole }, { kind = 'difference', effect, parts }, who = 'all') => {
      this.isPartial ||= cidr === null && effect === harms.include.effect
      const clients = typeof who === 'string' ? who : 'hosts'
      const isLong = whole.length > STATEMENT_CHARACTERS_MAX
      const statement = isLong ? `${whole.slice(0, STATEMENT_CHARACTERS_MAX)}…` : whole
      const key = [row, statement, effect.text, kind, clients === 'hosts' ? cidr : clients].join(
        '\n',
      )
      const entry: Entry = this.#entries.get(key) ?? {
        ...{ kind, file: null, row, statement, effect, clients },
        ...{ networks: new Set(), hosts: new Set(), parts: new Set() },
      }
      this.#entries.set(key, entry)
      entry.networks.add(cidr)
      for (const part of parts) entry.parts.add(part)
      if (typeof who !== 'string') entry.hosts.add(who)
    }
  }

  /** In the order of the file. @param declared those of its networks that have clients */
  list(declared: readonly string[]): Loss[] {
    const losses = [...this.#entries.values()].flatMap(entry => {
      const isEverywhere =
        entry.networks.has(null) ||
        (declared.length > 1 && declared.every(cidr => entry.networks.has(cidr)))
      const networks = isEverywhere ? null : ([...entry.networks] as string[])
      const hosts = [...entry.hosts].map(({ name, mac, ip }) => ({ name, mac, ip }))
      return Array.from({ length: Math.ceil(hosts.length / HOSTS_PER_LOSS) || 1 }, (_, n) => ({
        ...entry,
        networks,
        hosts: hosts.slice(n * HOSTS_PER_LOSS, (n + 1) * HOSTS_PER_LOSS),
        parts: [...entry.parts],
      }))
    })
    return losses.sort((one, other) => (one.row ?? 0) - (other.row ?? 0))
  }
}
