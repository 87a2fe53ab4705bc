// Keeps a copy of the record sets that ipam publishes in some zones. The zones may change while their pages are read,
// so the changes since the first page are applied afterwards, which makes the copy exact at one revision.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Api, Client } from '../client/index.js'
import {
  DoubtfulNamesError,
  keyOf,
  RECORD_TYPES,
  type WantedChanges,
  type WantedNames,
  type WantedSet,
  type WantedSnapshot,
} from './record-set.js'
import { type WantedOptions, WantedRequests } from './wanted-requests.js'

const POLL_INTERVAL_MS = 500
/** After this many polls without a change, `nextChanges` returns so that its caller can do other work. */
const IDLE_POLLS_MAX = 10
const READ_ATTEMPTS_MAX = 5
const CROWDED = { ttl: 0, values: [], isCrowded: true } as const

type Copy = {
  readonly clusterId: string
  readonly sets: Map<string, WantedSet>
  position: string
}
type CaughtUp = { readonly revision: number; readonly sets: Map<string, WantedSet | null> }

export function wantedNames(
  client: Client,
  options: WantedOptions,
  pollIntervalMs: number = POLL_INTERVAL_MS,
): WantedNames {
  return new ZoneFollower(new WantedRequests(client, options), pollIntervalMs)
}

class ZoneFollower implements WantedNames {
  #copy: Copy | null = null

  constructor(
    private readonly requests: WantedRequests,
    private readonly pollIntervalMs: number,
  ) {}

  async readAll(signal: AbortSignal): Promise<WantedSnapshot> {
    this.#copy = null
    for (let attempt = 0; attempt < READ_ATTEMPTS_MAX; attempt++) {
      const {
        cluster_uuid: clusterId,
        position,
        zones,
      } = await this.requests.changes(undefined, signal)
      const copy: Copy = { clusterId, position, sets: new Map() }
      for (const zone of zones) await this.#readZone(copy, zone, signal)
      const caughtUp = await this.#catchUp(copy, signal)
      if (caughtUp === null) continue
      this.#copy = copy
      return { clusterId, revision: caughtUp.revision, zones, sets: new Map(copy.sets) }
    }
    throw new DoubtfulNamesError(
      `the zones' settings, delegations or networks changed during each of ${READ_ATTEMPTS_MAX} attempts to read them; try again later`,
    )
  }

  async nextChanges(signal: AbortSignal): Promise<WantedChanges> {
    for (let polls = 1; this.#copy !== null; polls++) {
      const caughtUp = await this.#catchUp(this.#copy, signal)
      if (caughtUp === null) break
      if (caughtUp.sets.size > 0 || polls === IDLE_POLLS_MAX) return { kind: 'sets', ...caughtUp }
      await sleep(this.pollIntervalMs, undefined, { signal }).catch(() => signal.throwIfAborted())
    }
    this.#copy = null
    return { kind: 'read-all' }
  }

  async #readZone(copy: Copy, zone: string, signal: AbortSignal): Promise<void> {
    let start: string | undefined
    do {
      const page = await this.requests.page(zone, start, signal)
      if (page.cluster_uuid !== copy.clusterId)
        throw new DoubtfulNamesError('the servers that answered belong to different clusters')
      for (const name of page.names) replaceSets(copy.sets, name)
      start = page.next ?? undefined
    } while (start !== undefined)
  }

  /**
   * Changes the copy only once the last answer has arrived, so that a failed request loses nothing.
   * @returns null if the zones must be read again
   */
  async #catchUp(copy: Copy, signal: AbortSignal): Promise<CaughtUp | null> {
    const names = new Map<string, Api.NameSets>()
    for (let { position } = copy; ;) {
      const changes = await this.requests.changes(position, signal)
      if (changes.state === 'reset' || changes.cluster_uuid !== copy.clusterId) return null
      for (const name of changes.names) names.set(name.name, name)
      position = changes.position
      if (changes.state !== 'current') continue
      copy.position = position
      const differences = [...names.values()].flatMap(name => replaceSets(copy.sets, name))
      return { revision: changes.revision, sets: new Map(differences) }
    }
  }
}

/** @returns the keys whose sets differ from before, each with its new set */
function replaceSets(
  copy: Map<string, WantedSet>,
  { zone, name, sets, complete }: Api.NameSets,
): [string, WantedSet | null][] {
  const differences: [string, WantedSet | null][] = []
  for (const type of RECORD_TYPES) {
    const key = keyOf({ name, type })
    const found = sets.find(set => set.type === type)
    const isCrowded = !complete && (type === 'A' || type === 'AAAA')
    const contents = isCrowded ? CROWDED : found && contentsOf(found)
    const set = contents === undefined ? null : { zone, name, type, ...contents }
    if (JSON.stringify(set) === JSON.stringify(copy.get(key) ?? null)) continue
    if (set === null) copy.delete(key)
    else copy.set(key, set)
    differences.push([key, set])
  }
  return differences
}

function contentsOf(set: Api.RecordSet): Omit<WantedSet, 'zone' | 'name' | 'type'> {
  const { ttl, values, by_manager: isByManager, other_addresses: otherAddresses = [] } = set
  return {
    ttl,
    values,
    ...(isByManager && { isByManager }),
    ...(otherAddresses.length > 0 && { otherAddresses }),
  }
}
