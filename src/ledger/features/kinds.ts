// All entity kinds and change actions. Ids, storage, hashing, checks and results are driven by these lists.

import { Grant, Team } from '../core/access/entities.js'
import { ApiToken, LoginFailures, Revocation, SigningKey, User } from '../core/access/identity.js'
import { CustomField, Settings, Tag } from '../core/catalogue/entities.js'
import { SiteChange } from '../core/catalogue/site-changes.js'
import { TagRenames } from '../core/catalogue/tag-renames.js'
import { Range } from '../core/claims/range.js'
import { Reservation } from '../core/claims/reservation.js'
import { Network, NumberPool, OutsideNetwork, Vrf } from '../core/entities.js'
import { ActionRevision } from '../core/history/action-revision.js'
import type { RecordDescription, RecordOf, WithoutSecrets } from '../declarations/record.js'
import type { RecordRows } from '../declarations/rows.js'
import { Alert } from './alerts/entities.js'
import { DnsRecord, Zone } from './dns/entities.js'
import { ZoneKey } from './dns/updates/entities.js'
import { Import, ImportPart } from './imports/entities.js'
import { TagJob } from './jobs/entities.js'
import {
  Notification,
  NotificationRule,
  Preferences,
  SavedFilter,
  Share,
} from './personal/entities.js'
import { Comment, Country } from './regions/entities.js'
import { Scan } from './sightings/entities.js'
import { Source } from './sources/entities.js'
import { DeliveryAttempt, Webhook } from './webhooks/entities.js'

/**
 * The entity kinds that need only generic storage, keyed by table name: `rows.tags.save(tag)`. A row's primary key is
 * its first field.
 */
export const genericEntityKinds = {
  vrfs: Vrf,
  networks: Network,
  numberPools: NumberPool,
  users: User,
  apiTokens: ApiToken,
  signingKeys: SigningKey,
  revocations: Revocation,
  loginFailures: LoginFailures,
  tags: Tag,
  customFields: CustomField,
  alerts: Alert,
  countries: Country,
  comments: Comment,
  preferences: Preferences,
  ranges: Range,
  outsideNetworks: OutsideNetwork,
  teams: Team,
  grants: Grant,
  zones: Zone,
  dnsRecords: DnsRecord,
  scans: Scan,
  zoneKeys: ZoneKey,
  siteChanges: SiteChange,
  tagRenames: TagRenames,
}

/** The plain kinds, plus those whose storage interface has extra queries. */
export const kinds = {
  ...genericEntityKinds,
  shares: Share,
  savedFilters: SavedFilter,
  notifications: Notification,
  notificationRules: NotificationRule,
  webhooks: Webhook,
  deliveryAttempts: DeliveryAttempt,
  jobs: TagJob,
  imports: Import,
  importParts: ImportPart,
  sources: Source,
  actionRevisions: ActionRevision,
}

/** The type of a record's primary key, which is its first field. */
type KeyOf<Value> = Value extends { readonly id: infer Key }
  ? Key
  : Value extends { readonly userId: number } | { readonly networkId: number }
    ? number
    : string
type RowsOf<D extends RecordDescription<unknown, unknown>> = RecordRows<
  RecordOf<D>,
  KeyOf<RecordOf<D>>
>

export type GenericEntityRows = {
  readonly [Name in keyof typeof genericEntityKinds]: RowsOf<(typeof genericEntityKinds)[Name]>
}

/** The command results that consist of one entity, by result type: [stored code, property name, record description]. */
export const answers = {
  vrf: [1, 'vrf', Vrf],
  network: [2, 'network', Network],
  user: [11, 'user', User],
  'api-token': [12, 'token', ApiToken],
  tag: [20, 'tag', Tag],
  'custom-field': [21, 'field', CustomField],
  settings: [22, 'settings', Settings],
  reservation: [30, 'reservation', Reservation],
  country: [40, 'country', Country],
  comment: [42, 'comment', Comment],
  share: [50, 'share', Share],
  filter: [52, 'filter', SavedFilter],
  notification: [53, 'notification', Notification],
  rule: [54, 'rule', NotificationRule],
  webhook: [60, 'webhook', Webhook],
  job: [62, 'job', TagJob],
  range: [70, 'range', Range],
  team: [80, 'team', Team],
  grant: [81, 'grant', Grant],
  zone: [100, 'zone', Zone],
  record: [101, 'record', DnsRecord],
  'zone-key': [102, 'key', ZoneKey],
} as const
type Answers = typeof answers

/** A command result that consists of one entity. It excludes secrets, because results are stored for retries. */
export type EntityResult = {
  [Type in keyof Answers]: { readonly type: Type } & {
    readonly [Name in Answers[Type][1]]: WithoutSecrets<Answers[Type][2]>
  }
}[keyof Answers]

/** Independent id sequences, each starting at 1. Add new ones at the end. */
export const sequences = [
  'vrf',
  'network',
  'allocation',
  'pool',
  'block',
  'number-pool',
  'number',
  'user',
  'api-token',
  'tag',
  'custom-field',
  'reservation',
  'alert',
  'country',
  'comment',
  'share',
  'filter',
  'notification',
  'rule',
  'webhook',
  'delivery',
  'job',
  'team',
  'grant',
  'zone',
  'record',
  'zone-key',
  'source',
] as const
export type Sequence = (typeof sequences)[number]

/** The kinds of entity that appear in history. */
export type EntityKind =
  | 'cluster'
  | 'vrf'
  | 'network'
  | 'range'
  | 'allocation'
  | 'number-pool'
  | 'number'
  | 'user'
  | 'api-token'
  | 'team'
  | 'grant'
  | 'tag'
  | 'custom-field'
  | 'settings'
  | 'reservation'
  | 'alert'
  | 'country'
  | 'comment'
  | 'share'
  | 'preferences'
  | 'filter'
  | 'notification'
  | 'rule'
  | 'webhook'
  | 'job'
  | 'zone'
  | 'record'
  | 'zone-key'
  | 'source'

export type ChangeAction =
  | 'cluster.created'
  /** Recorded by `ipam restore` and `ipam cluster recover`, which give the cluster a new identity. */
  | 'cluster.restored'
  | 'cluster.recovered'
  /** The leader's background jobs were turned on or off. */
  | 'cluster.confirmed'
  | 'effects.switched'
  /** An operator ended the time in which scopes are unsure. */
  | 'dhcp.resumed'
  /** The whole cluster was down, and its clock has caught up. */
  | 'clock.stood-still'
  | 'clock.set'
  /** Leases that ran out while the cluster was down were either expired or extended by the length of the downtime. */
  | 'clock.settled'
  | 'member.added'
  | 'member.changed'
  | 'member.leaving'
  | 'member.removed'
  | 'invitation.created'
  | 'invitation.used'
  | 'invitation.revoked'
  | 'vrf.created'
  | 'vrf.updated'
  | 'vrf.deleted'
  | 'network.created'
  | 'network.updated'
  | 'network.deleted'
  | 'range.created'
  | 'range.updated'
  /** It followed its addresses into another network or VRF. */
  | 'range.moved'
  | 'range.deleted'
  | 'pool.created'
  | 'pool.updated'
  | 'pool.deleted'
  | 'number-pool.created'
  | 'number-pool.updated'
  | 'number-pool.deleted'
  | 'number.allocated'
  | 'number.updated'
  | 'number.released'
  | 'allocation.created'
  | 'allocation.updated'
  | 'allocation.renewed'
  | 'allocation.moved'
  | 'allocation.released'
  | 'allocation.restored'
  | 'allocation.expired'
  | 'allocation.hold-ended'
  | 'user.created'
  | 'user.updated'
  | 'user.password-changed'
  | 'user.deleted'
  | 'user.logged-in'
  | 'user.login-failed'
  | 'api-token.created'
  /** The token's dates were shifted by a clock correction. */
  | 'api-token.renewed'
  | 'api-token.revoked'
  | 'team.created'
  | 'team.updated'
  | 'team.deleted'
  | 'grant.created'
  /** Not recorded for a grant that goes with its user, team, VRF, pool or zone. */
  | 'grant.deleted'
  | 'signing-key.rotated'
  | 'tag.created'
  | 'tag.updated'
  | 'tag.deleted'
  /** A site has no row, so this is an event of the cluster. It follows the changes of the relabelled objects. */
  | 'site.renamed'
  | 'custom-field.created'
  | 'custom-field.updated'
  | 'custom-field.deleted'
  | 'settings.updated'
  | 'reservation.created'
  | 'reservation.updated'
  | 'reservation.moved'
  | 'reservation.renewed'
  | 'reservation.expired'
  /** The reservation became an allocation or a region. */
  | 'reservation.converted'
  | 'reservation.cancelled'
  /** Hidden from its holder's view. */
  | 'reservation.dismissed'
  | 'country.created'
  | 'country.updated'
  | 'country.deleted'
  | 'comment.created'
  | 'share.created'
  | 'share.renewed'
  | 'share.revoked'
  | 'preferences.updated'
  | 'filter.created'
  | 'filter.deleted'
  | 'notification.created'
  | 'notification.updated'
  | 'notification.deleted'
  | 'rule.created'
  | 'rule.updated'
  | 'rule.deleted'
  | 'webhook.created'
  | 'webhook.updated'
  /** After too many failures in a row. */
  | 'webhook.disabled'
  | 'webhook.deleted'
  | 'job.created'
  | 'job.completed'
  | 'zone.created'
  | 'zone.updated'
  | 'zone.deleted'
  | 'record.created'
  | 'record.updated'
  | 'record.deleted'
  | 'zone-key.created'
  | 'zone-key.deleted'
  | 'source.created'
  /** Its format, accounts or expected interval changed. A run alone is not recorded. */
  | 'source.updated'
  | 'source.deleted'
  | 'alert.raised'
  | 'alert.changed'
  | 'alert.resolved'
  | 'history.pruned'
  /** A row, import or tag job met a bug in a rule, and the leader's jobs go on without it. */
  | 'work.set-aside'
