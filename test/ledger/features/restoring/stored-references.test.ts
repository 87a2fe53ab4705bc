// Tests that every stored field is either declared as a reference, which `bringBack` then checks, or listed here as
// plain. A new field or kind of entity fails here until somebody has decided whether an undo must check it.
import {
  type ReferringEntity,
  storedReferences,
} from '../../../../src/ledger/core/references/stored-references.js'
import { kinds } from '../../../../src/ledger/features/kinds.js'
import * as ledger from '../../../../src/ledger/index.js'
import { builtInDetails, builtInFields } from '../../../../src/lib/index.js'
import { ALLOCATION_COLUMNS } from '../../../../src/store/tables/allocation-row.js'
import { t } from '../../../support/tap.js'

type Described = Pick<typeof ledger.Vrf, 'fields'>

/** No restore or undo writes these from stored values. Grants return only with their network, by ids. */
const NEVER_BROUGHT_BACK = `users apiTokens signingKeys revocations loginFailures alerts countries comments preferences
  outsideNetworks teams grants scans zoneKeys siteChanges tagRenames shares savedFilters notifications notificationRules
  webhooks deliveryAttempts jobs imports importParts sources actionRevisions`

/** The fields whose value means the same whatever else has changed. The object's own addresses are checked by its rule. */
const PLAIN_EVERYWHERE = `id revision createdMs updatedMs description title owner status family first last
  prefixLength expiresMs allocatedMs releasedMs missingSinceMs keptMask location`
const PLAIN_SETTINGS = 'leaseSeconds domain search options sendHostname alwaysSend'
const plain: Record<ReferringEntity, string> = {
  vrf: '',
  network: `holdHours allUsable scopeSite strategy strategyRevision createdByName dhcp ${PLAIN_SETTINGS}
    ignoreClientId pingCheck enabled`,
  allocation: `kind blockId heldUntilMs formerMacs deviceType releaseReason shared dhcp promises promisesAtMs untilMs
    isNamed unpublished confirmedAt isPxe nameFrom dhcpSettings ${PLAIN_SETTINGS} osType application costCenter purpose
    notes holderOrigin`,
  reservation: `uid reason holder endedMs cancelReason isHidden discovered isKept mentionedAs isCloud isFormerGateway`,
  range: 'name',
  number: 'name',
  'number-pool': 'kind format administrator rangeStart rangeEnd',
  zone: 'ttl nsTtl contact tsigKey secret changed floor serialOffset',
  record: 'name nameKey type ttl strings',
  tag: 'color',
  'custom-field': 'entityType fieldType isRequired fieldOptions',
}
const PLAIN_BUILT_IN = `made_as ip_range is_pool mark_populated mark_utilized comments date_added mask_length
  assigned_object_type assigned_object_id unseen slug weight is_private facility time_zone physical_address
  shipping_address latitude longitude`

/** The records of each entity, including those that it stores as JSON. */
const records: Record<ReferringEntity, readonly Described[]> = {
  vrf: [kinds.vrfs],
  network: [kinds.networks, ledger.DhcpScope],
  allocation: [ledger.AllocationDetails],
  reservation: [ledger.Reservation],
  range: [kinds.ranges],
  number: [ledger.NumberClaim],
  'number-pool': [kinds.numberPools],
  zone: [kinds.zones],
  record: [kinds.dnsRecords],
  tag: [kinds.tags],
  'custom-field': [kinds.customFields],
}

function without(names: readonly string[], listed: string): string[] {
  return names.filter(name => !listed.split(/\s+/).includes(name))
}

/** A nested record is listed field by field, unless it is declared or listed as a whole. */
function undecided(entity: ReferringEntity, { fields }: Described): string[] {
  const decided = `${Object.keys(storedReferences[entity]).join(' ')} ${plain[entity]} ${PLAIN_EVERYWHERE}`
  return fields.flatMap(([name, { of }]) => {
    if (without([name], decided).length === 0) return []
    return of === null ? [name] : undecided(entity, of)
  })
}

function textFields(names: readonly string[]): Described {
  const [[, field] = []] = ledger.Vrf.fields
  return { fields: names.flatMap(name => (field ? [[name, field] as const] : [])) }
}

t.test('every stored field is declared as a reference or listed as plain', async t => {
  for (const [entity, all] of Object.entries(records) as [ReferringEntity, Described[]][])
    t.same(
      all.flatMap(one => undecided(entity, one)),
      [],
      entity,
    )
  const columns = without(ALLOCATION_COLUMNS.split(/,\s*/), 'details').map(column =>
    column.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()),
  )
  t.same(undecided('allocation', textFields(columns)), [], 'the columns of an allocation')
  t.same(undecided('vrf', textFields(['peerVrf'])), ['peerVrf'], 'a new field would be found')
})

t.test('so is every built-in custom field', async t => {
  const declared = Object.values(storedReferences).flatMap(references => Object.keys(references))
  const names = without([...builtInFields, ...builtInDetails], PLAIN_BUILT_IN)
  t.same(
    names.filter(name => !declared.includes(`customFields.${name}`)),
    [],
  )
})

t.test('every kind of entity is declared, or is never brought back', async t => {
  const described = Object.values(records).flat()
  const others = Object.entries(kinds).filter(([, record]) => !described.includes(record))
  t.same(
    without(
      others.map(([name]) => name),
      NEVER_BROUGHT_BACK,
    ),
    [],
  )
})
