// Tells from history who wrote the imported DHCP settings of networks. A site moves one network at a time, so only
// that says which served scopes belong to the same take-over.
import {
  type Change,
  type CustomFields,
  type Image,
  isDhcpField,
  type Network,
  WIRE_FIELD,
} from '../../../ledger/index.js'
import type { Service } from '../../service.js'

/** For one network. What is older counts as unknown, like what was pruned. */
const REVISIONS_READ_MAX = 32

/** `author` is a user with one import, or with one program. */
type Write = { readonly author: string; readonly fields: readonly string[] }

export class SettingAuthors {
  readonly #changes = new Map<number, readonly Change[]>()
  readonly #writes = new Map<number, readonly Write[]>()

  constructor(private readonly service: Service) {}

  /** Whether whoever named the network's places also gave the other its settings, and so could manage it. */
  preparedTogether(network: Network, other: Network): boolean {
    const naming = this.#writesOf(network).find(({ fields }) => fields.includes(WIRE_FIELD))
    return this.#writesOf(other).some(({ author }) => author === naming?.author)
  }

  /** Newest first. */
  #writesOf(network: Network): readonly Write[] {
    const writes = this.#writes.get(network.id) ?? this.#historyOf(network).flatMap(writeOf)
    this.#writes.set(network.id, writes)
    return writes
  }

  #historyOf(network: Network): Change[] {
    const history: Change[] = []
    let { revision } = network
    for (let read = 0; read < REVISIONS_READ_MAX; read++) {
      const own = this.#changesOf(revision).filter(({ entityId }) => entityId === network.id)
      history.push(...own.toReversed())
      const earlier = own[0]?.before?.revision
      if (typeof earlier !== 'number' || earlier >= revision) break
      revision = earlier
    }
    return history
  }

  #changesOf(revision: number): readonly Change[] {
    const { plan } = this.service.nodeView.reads
    const changes = this.#changes.get(revision) ?? plan.networkChangesOf(revision)
    this.#changes.set(revision, changes)
    return changes
  }
}

function writeOf({ origin, before, after }: Change): Write[] {
  const old = fieldsIn(before)
  const fields = Object.entries(fieldsIn(after))
    .filter(([name, value]) => isDhcpField(name) && value !== old[name])
    .map(([name]) => name)
  const author = JSON.stringify([origin.userId, origin.actor, origin.userAgent])
  return fields.length === 0 ? [] : [{ author, fields }]
}

function fieldsIn(image: Image | null): CustomFields {
  return (image?.custom_fields as CustomFields | undefined) ?? {}
}
