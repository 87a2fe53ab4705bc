// The verb, kind of object and name with which a title describes one change.
import {
  type Change,
  type ChangeAction,
  DECLINED,
  type Image,
  numberKinds,
} from '../../../ledger/index.js'
import type { TitleKind, TitleVerb } from '../../../lib/index.js'
import { restoresNetwork } from '../../../service/index.js'
import { allocatedRangeText, reservedRangeText } from '../actions.js'
import { changesScope } from './main-change.js'
import { imageOf, type Names, textOf } from './names.js'

/** A description or a comment can be much longer than a row has room for. */
const NAME_CHARACTERS_MAX = 120

type Ending<Action> = Action extends `${string}.${infer Word}` ? Word : never
/** cluster-titles.ts and `headlineOf` word these changes themselves. */
type OwnTitle =
  | `${'member' | 'clock' | 'effects' | 'work' | 'history' | 'signing-key' | 'site'}.${string}`
  | 'cluster.confirmed'
  | 'user.logged-in'
  | 'user.login-failed'

/** Most changes are named after their verb. A new kind of change does not compile until it has one. */
const otherVerbs: {
  readonly [Word in Exclude<Ending<Exclude<ChangeAction, OwnTitle>>, TitleVerb>]: TitleVerb
} = {
  updated: 'edited',
  changed: 'edited',
  converted: 'allocated',
  'hold-ended': 'freed',
  'password-changed': 'changed-password',
}

/** The fields that may name an object, in order of preference. */
const NAME_FIELDS: readonly string[] = [
  ...['username', 'url', 'cidr', 'value', 'field_name', 'name', 'text', 'subject', 'message'],
  ...['alert_message', 'description'],
]

export type Words = {
  readonly verb: TitleVerb
  readonly kind: TitleKind
  readonly subject: string | undefined
  readonly alias: string | undefined
}

export function wordsOf(change: Change, names: Names): Words {
  const subject = subjectOf(change)
  const alias = aliasOf(change)
  return {
    verb: specialVerbOf(change) ?? plainVerbOf(change),
    kind: specialKindOf(change, names) ?? plainKindOf(change),
    subject: shortened(subject),
    alias: alias === subject ? undefined : shortened(alias),
  }
}

/** The verb that fits every change with the same `action`. */
export function plainVerbOf({ action }: Change): TitleVerb {
  if (action === 'allocation.created') return 'allocated'
  if (action === 'reservation.created') return 'reserved'
  const word = action.slice(action.indexOf('.') + 1)
  return otherVerbs[word as keyof typeof otherVerbs] ?? word
}

/** The kind that fits every change with the same `action`. */
export function plainKindOf({ action, entity }: Change): TitleKind {
  if (action.startsWith('pool.')) return 'pool'
  const namesAddress = action === 'reservation.created' || action === 'reservation.converted'
  return entity === 'allocation' || namesAddress ? 'address' : entity
}

function specialVerbOf(change: Change): TitleVerb | null {
  const { action, entity, before, after } = change
  if (restoresNetwork(change)) return 'restored'
  if (after === null) return null
  if (action === 'number.allocated' && before?.released_at) return 'restored'
  if (action === 'allocation.created' && after.dhcp) return 'leased'
  if (action === 'allocation.released' && after.release_reason === DECLINED) return 'declined'
  if (action === 'reservation.created' && after.discovered) return 'discovered'
  if (before === null) return null
  if (entity === 'allocation' && Boolean(before.dhcp) !== Boolean(after.dhcp))
    return after.dhcp ? 'made-dynamic' : 'made-static'
  if (!changesScope(change)) return null
  if (servesDhcp(before) !== servesDhcp(after))
    return servesDhcp(after) ? 'switched-on' : 'switched-off'
  return after.dhcp_lease_time === undefined ? 'deleted' : null
}

function servesDhcp(network: Image): boolean {
  return network.dhcp_lease_time !== undefined && network.dhcp_enabled !== false
}

function specialKindOf(change: Change, names: Names): TitleKind | null {
  const { action, entity, before, after } = change
  if (changesScope(change)) return 'scope'
  if (entity === 'number') {
    const kind = names.kindOfPool(imageOf(change).pool_id)
    return numberKinds.names.find(name => name === kind) ?? null
  }
  const isLease = entity === 'allocation' && before?.dhcp && (after === null || after.dhcp)
  return isLease && action !== 'allocation.restored' ? 'lease' : null
}

function subjectOf(change: Change): string | undefined {
  const { action, entity, entityId, before } = change
  const image = imageOf(change)
  if (entity === 'settings' || entity === 'preferences') return undefined
  if (entity === 'allocation') return allocatedRangeText(image)
  if (entity === 'reservation') return reservedRangeText(image)
  if (entity === 'range') return `${image.first}-${image.last}`
  if (entity === 'cluster') return textOf(image.cluster_id)
  if (action.startsWith('pool.')) return textOf(image.pool_name ?? before?.pool_name)
  // An image is empty if the caller may not read it.
  return NAME_FIELDS.map(name => textOf(image[name])).find(Boolean) ?? String(entityId)
}

/** A second name, such as the host name of an address. */
function aliasOf(change: Change): string | undefined {
  const { action, entity } = change
  const image = imageOf(change)
  if (action.startsWith('pool.')) return textOf(image.cidr)
  if (entity === 'record') return textOf(image.type)
  if (entity === 'number') return textOf(image.name) ?? textOf(image.owner)
  const { name, hostname, owner, holder, pool_name: pool, description } = image
  const candidates = [entity === 'range' && name, hostname, owner, !image.discovered && holder]
  return [...candidates, pool, description].map(textOf).find(Boolean)
}

function shortened(text: string | undefined): string | undefined {
  if (text === undefined || text.length <= NAME_CHARACTERS_MAX) return text
  return `${[...text].slice(0, NAME_CHARACTERS_MAX).join('')}...`
}
