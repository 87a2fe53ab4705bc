// The titles of the history's actions. A title is a code with fields, so that the console can translate it. This file
// declares every code, its fields and its English wording.
import { roughDuration } from './rough-duration.js'

/** The object follows the verb, or takes the place of `%`. */
const verbs = {
  created: 'Created',
  edited: 'Edited',
  deleted: 'Deleted',
  restored: 'Restored',
  recovered: 'Recovered',
  allocated: 'Allocated',
  released: 'Released',
  renewed: 'Renewed',
  moved: 'Moved',
  expired: 'Expired',
  freed: 'Freed',
  reserved: 'Reserved',
  cancelled: 'Cancelled',
  dismissed: 'Dismissed',
  discovered: 'Discovered',
  leased: 'Leased',
  declined: 'Declined',
  'made-dynamic': 'Made % dynamic',
  'made-static': 'Made % static',
  'switched-on': 'Switched on',
  'switched-off': 'Switched off',
  resumed: 'Resumed',
  'changed-password': 'Changed the password of',
  revoked: 'Revoked',
  used: 'Used',
  disabled: 'Disabled',
  completed: 'Completed',
  raised: 'Raised',
  resolved: 'Resolved',
  added: 'Added',
  removed: 'Removed',
  'began-removal': 'Began to remove',
  'cancelled-removal': 'Cancelled the removal of',
  promoted: 'Promoted',
  demoted: 'Demoted',
} as const

/** The singular and the plural. The subject of a `scope` is its network, or is absent for all networks. */
const kinds = {
  address: ['address', 'addresses'],
  lease: ['DHCP lease', 'DHCP leases'],
  reservation: ['reservation', 'reservations'],
  range: ['range', 'ranges'],
  network: ['network', 'networks'],
  scope: ['DHCP in', 'DHCP scopes'],
  pool: ['pool', 'pools'],
  site: ['site', 'sites'],
  vrf: ['VRF', 'VRFs'],
  'number-pool': ['number pool', 'number pools'],
  number: ['number', 'numbers'],
  vlan: ['VLAN', 'VLANs'],
  vni: ['VNI', 'VNIs'],
  asn: ['AS number', 'AS numbers'],
  rt: ['route target', 'route targets'],
  rd: ['route distinguisher', 'route distinguishers'],
  zone: ['zone', 'zones'],
  record: ['record', 'records'],
  'zone-key': ['update key', 'update keys'],
  source: ['import source', 'import sources'],
  user: ['user', 'users'],
  'api-token': ['token', 'tokens'],
  team: ['team', 'teams'],
  grant: ['grant', 'grants'],
  tag: ['tag', 'tags'],
  'custom-field': ['custom field', 'custom fields'],
  webhook: ['webhook', 'webhooks'],
  settings: ['settings', 'settings'],
  cluster: ['cluster', 'clusters'],
  node: ['node', 'nodes'],
  invitation: ['invitation', 'invitations'],
  country: ['country', 'countries'],
  alert: ['alert', 'alerts'],
  comment: ['comment', 'comments'],
  share: ['public link', 'public links'],
  preferences: ['preferences', 'preferences'],
  filter: ['saved filter', 'saved filters'],
  notification: ['notification', 'notifications'],
  rule: ['notification rule', 'notification rules'],
  job: ['job', 'jobs'],
} as const

export type TitleVerb = keyof typeof verbs
export type TitleKind = keyof typeof kinds

/** Every field that a title can have. The API's schema describes each of them. */
export type TitleFields = {
  readonly verb: TitleVerb
  readonly kind: TitleKind
  readonly subject: string
  readonly alias: string
  readonly count: number
  readonly count_is_minimum: boolean
  readonly more_count: number
  readonly from: string
  readonly to: string
  readonly networks: readonly string[]
  readonly pool: string
  readonly site: string
  readonly node: number
  readonly replaces: number
  readonly is_non_voting: boolean
  readonly seconds: number
  readonly user: string
  readonly team: string
  readonly level: string
  readonly vrf: string
  readonly cidr: string
  readonly zone: string
}

/** Any title may have `more_count`. The English wording leaves it out, because a row states its number of changes. */
type With<Required extends keyof TitleFields, Optional extends keyof TitleFields = never> = Pick<
  TitleFields,
  Required
> & { readonly [Name in Optional | 'more_count']?: TitleFields[Name] | undefined }

type Named = With<'kind', 'subject' | 'alias'>
type Deed = Named & With<'verb'>
type Grant = With<'level', 'user' | 'team' | 'vrf' | 'cidr' | 'pool' | 'zone'>
type Parts = With<'subject' | 'networks' | 'count'>
type Copy = With<'from' | 'to', 'site'>
type None = With<never>

const wordings = {
  object: (fields: Deed) => deedText(fields),
  objects: (fields: With<'verb' | 'kind' | 'count', 'count_is_minimum'>) => {
    const count = `${fields.count_is_minimum ? 'at least ' : ''}${fields.count}`
    return sentence(fields.verb, `${count} ${kinds[fields.kind][1]}`)
  },
  number: (fields: Deed & With<'pool'>) => `${deedText(fields)} in pool ${fields.pool}`,
  'host-moved': ({ subject = 'a host', from, to }: With<'from' | 'to', 'subject'>) =>
    `Moved ${subject} from ${from} to ${to}`,
  'moved-to-network': (fields: Named & With<'to'>) =>
    `Moved ${objectText(fields)} to network ${fields.to}`,
  'moved-to-vrf': ({ subject, to }: With<'subject' | 'to'>) =>
    `Moved network ${subject} to VRF ${to}`,
  resized: ({ subject, to }: With<'subject' | 'to'>) => `Resized network ${subject} to ${to}`,
  split: (fields: Parts) => `Split network ${fields.subject} into ${partsText(fields)}`,
  merged: (fields: Parts) => `Merged networks ${partsText(fields)} into ${fields.subject}`,
  dissolved: ({ subject, to }: With<'subject' | 'to'>) =>
    `Deleted network ${subject} and left its contents to ${to}`,
  'site-renamed': ({ subject, to }: With<'subject' | 'to'>) => `Renamed site ${subject} to ${to}`,
  'zone-with-reverse': ({ subject, count }: With<'subject' | 'count'>) =>
    `Created zone ${subject} with ${counted(count, 'reverse zone')}`,
  'source-adopted': (fields: Named) => `Edited ${objectText(fields)}, which a source now owns`,
  'source-missing': (fields: Named) =>
    `Edited ${objectText(fields)}, which its source no longer lists`,
  'source-listed': (fields: Named) => `Edited ${objectText(fields)}, which its source lists again`,

  import: ({ subject = 'a file', count }: With<never, 'subject' | 'count'>) =>
    `Imported ${subject}${rowsText(count)}`,
  'import-undo': ({ subject = 'a file' }: With<never, 'subject'>) =>
    `Undid the import of ${subject}`,
  'source-run': ({ subject, count }: With<'subject', 'count'>) =>
    `Ran import source ${subject}${rowsText(count)}`,
  'source-run-undo': ({ subject }: With<'subject'>) => `Undid a run of import source ${subject}`,
  copy: (fields: Copy) => `Copied ${copyText(fields)}`,
  'copy-undo': (fields: Copy) => `Undid the copy of ${copyText(fields)}`,
  /** The title of the undone action follows. */
  undo: (_: None) => 'Undid',

  'grant-given': (fields: Grant) => `Gave ${holderText(fields)} ${termsText(fields)}`,
  'grant-revoked': (fields: Grant) => `Took from ${holderText(fields)} ${termsText(fields)}`,
  'signed-in': (_: None) => 'Signed in',
  'sign-in-failed': (_: None) => 'Failed to sign in',
  'signing-key-rotated': (_: None) => 'Created a new key for signing sessions',

  'non-voter-added': ({ subject, alias }: With<'subject', 'alias'>) =>
    `Added ${objectText({ kind: 'node', subject, alias })} as a non-voter`,
  invitation: (fields: With<'verb' | 'subject', 'node' | 'replaces' | 'is_non_voting'>) =>
    `${sentence(fields.verb, `invitation ${fields.subject}`)}${purposeText(fields)}`,
  'data-confirmed': (_: None) => 'Confirmed the data after a restore or a recovery',
  'effects-on': (_: None) => 'Switched on expiry, mail and webhooks',
  'effects-off': (_: None) => 'Switched off expiry, mail and webhooks',
  'work-set-aside': ({ subject }: With<'subject'>) =>
    `Set aside ${subject}, which met a bug in the server`,
  'history-pruned': (_: None) => 'Pruned the history',
  'clock-set': ({ from, to }: With<'from' | 'to'>) => `Set the time from ${from} to ${to}`,
  'downtime-noted': (fields: With<'seconds'>) => `All nodes were off for ${downtime(fields)}`,
  'downtime-extended': (fields: With<'seconds'>) =>
    `Extended leases and reservations by a downtime of ${downtime(fields)}`,
  'downtime-expired': (fields: With<'seconds'>) =>
    `Let leases and reservations expire after a downtime of ${downtime(fields)}`,
}

export type TitleCode = keyof typeof wordings

export type ActionTitle = {
  readonly [Code in TitleCode]: {
    readonly code: Code
    readonly fields: Parameters<(typeof wordings)[Code]>[0]
    /** Only the code `undo` has it. */
    readonly undone?: ActionTitle
  }
}[TitleCode]

export const titleCodes = Object.keys(wordings) as readonly TitleCode[]
export const titleVerbs = Object.keys(verbs) as readonly TitleVerb[]
export const titleKinds = Object.keys(kinds) as readonly TitleKind[]

/** The title in English. */
export function titleText({ code, fields, undone }: ActionTitle): string {
  const text = (wordings[code] as (given: typeof fields) => string)(fields)
  return undone === undefined ? text : `${text}: ${titleText(undone)}`
}

/** With these verbs, the alias of an address is its holder. */
const holderPrepositions: { readonly [Verb in TitleVerb]?: string } = {
  allocated: 'to',
  leased: 'to',
  released: 'from',
  reserved: 'for',
}

function deedText(fields: Deed): string {
  const { verb, kind, subject, alias } = fields
  const preposition = kind === 'address' && alias ? holderPrepositions[verb] : undefined
  return sentence(verb, preposition ? `${subject} ${preposition} ${alias}` : objectText(fields))
}

function sentence(verb: TitleVerb, object: string): string {
  const [start, end] = verbs[verb].split('%')
  return end === undefined ? `${start} ${object}` : `${start}${object}${end}`
}

function objectText({ kind, subject, alias }: Named): string {
  const noun = kind === 'address' ? '' : kinds[kind][0]
  const name = subject ?? (kind === 'scope' ? 'all networks' : '')
  return [noun, name, alias && `(${alias})`].filter(Boolean).join(' ')
}

function partsText({ networks, count }: Parts): string {
  const more = count - networks.length
  return `${networks.join(', ')}${more > 0 ? ` and ${more} more` : ''}`
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}

function rowsText(count: number | undefined): string {
  return count === undefined ? '' : ` (${counted(count, 'row')})`
}

function copyText({ from, to, site }: Copy): string {
  return `${from} to ${to}${site === undefined ? '' : ` for site ${site}`}`
}

function holderText({ user, team }: Grant): string {
  return user ?? `team ${team}`
}

function termsText({ level, vrf, cidr, pool, zone }: Grant): string {
  const addresses = cidr === undefined ? `VRF ${vrf}` : `${cidr} in VRF ${vrf}`
  return `the level ${level} on ${zone ? `zone ${zone}` : pool ? `pool ${pool}` : addresses}`
}

function purposeText(fields: With<never, 'node' | 'replaces' | 'is_non_voting'>): string {
  if (fields.node !== undefined) return ` for node ${fields.node}`
  if (fields.replaces !== undefined) return ` to replace node ${fields.replaces}`
  return fields.is_non_voting ? ' for a non-voting node' : ''
}

function downtime({ seconds }: With<'seconds'>): string {
  return roughDuration(seconds * 1000)
}
