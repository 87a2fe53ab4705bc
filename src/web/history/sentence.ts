// What a user did, as Overview and History say it after the user's name.
import { holderText, levelNames, scopeText } from '../access/grants'
import { type TextKey, t } from '../ui/i18n'
import { clusterWordsOf } from './cluster-words'
import {
  actionLabelOf,
  aliasOf,
  asText,
  countOf,
  type Entry,
  type EntryGroup,
  isOwnSignIn,
  isReshaping,
  isReverseZone,
  kindOf,
  nameOf,
  renamesSite,
  renumberingOf,
  type Values,
} from './entry'
import { type LookUp, scopeTypeOf } from './useNames'

/** In reading order: "allocated", "VLAN", "20", "Cameras", "in pool campus". All but the verb may be empty. */
export type Words = {
  readonly verb: string
  readonly kind: string
  readonly name: string
  readonly alias: string
  readonly rest: string
}
/** `moreCount`: the group's changes that the words do not cover. */
export type Sentence = Words & { readonly moreCount: number }

const NAMES_MAX = 4

const numberKinds: { readonly [kind: string]: TextKey } = {
  vlan: 'vlan',
  asn: 'kindAsNumber',
  rt: 'kindRouteTarget',
  rd: 'kindRouteDistinguisher',
}

export function sentenceOf(group: EntryGroup, lookUp: LookUp): Sentence {
  const { first } = group
  return {
    verb: actionLabelOf(group),
    kind: kindOf(first),
    name: nameOf(first),
    rest: '',
    alias: aliasOf(first),
    ...ownWordsOf(group, lookUp),
    moreCount: moreCountOf(group),
  }
}

function ownWordsOf(group: EntryGroup, lookUp: LookUp): Partial<Words> {
  const { first } = group
  const values = first.new_values ?? first.old_values ?? {}
  if (first.site !== undefined) {
    const verb = t(first.action === 'DELETE' ? 'didDelete' : 'didRestore')
    return { verb, kind: t('kindSite'), name: first.site, alias: '' }
  }
  const renumbering = renumberingOf(first, group.entries)
  if (renumbering) {
    const name = asText(values.hostname)
    const kind = name ? '' : t('kindAddress')
    return { verb: t('didMove'), kind, name, rest: t('saidFromTo', renumbering), alias: '' }
  }
  if (isOwnSignIn(first)) return { kind: '', name: '', alias: '' }
  if (first.action === 'MOVE') {
    const name = asText(lookUp('subnet', values.subnet_id)?.network)
    return { rest: name && t('saidTo', { name }) }
  }
  const sourceChange = sourceChangeOf(first)
  if (sourceChange) return { rest: t(sourceChange) }
  switch (first.entity_type) {
    case 'cluster':
      return clusterWordsOf(first)
    case 'subnet':
      return isReshaping(first) ? reshapingWordsOf(group, lookUp) : networkWordsOf(group)
    case 'grant':
      return values.scope_kind ? grantWordsOf(first, values, lookUp) : {}
    case 'number':
      return {
        kind: t(numberKinds[asText(lookUp('number_pool', values.pool_id)?.kind)] ?? 'kindNumber'),
        rest: t('saidInPool', { name: asText(values.pool_name) }),
        alias: asText(values.name) || asText(values.assigned_to),
      }
    case 'zone': {
      const n = group.entries.filter(entry => comesWith(first, entry)).length
      return n > 0 ? { rest: t('saidReverseZones', { n }) } : {}
    }
    default:
      return {}
  }
}

/** The text for an edit by which an import source adopts an entry, or sets or clears its missing mark. */
function sourceChangeOf({ action, old_values: before, new_values: after }: Entry): TextKey | null {
  if (action !== 'UPDATE' || !before || !after?.source_id) return null
  if (before.source_id !== after.source_id) return 'saidAdopted'
  if (Boolean(before.missing_since) === Boolean(after.missing_since)) return null
  return after.missing_since ? 'saidMissing' : 'saidListed'
}

function networkWordsOf({ first, entries }: EntryGroup): Partial<Words> {
  const { old_values: before, new_values: after } = first
  if (!after) {
    const moved = entries.find(
      each => each.action === 'MOVE' && each.old_values?.subnet_id === first.entity_id,
    )
    const parentId = moved?.new_values?.subnet_id
    const parent = entries.find(
      each => each.entity_type === 'subnet' && each.entity_id === parentId,
    )
    return parent ? { rest: t('saidContentsTo', { name: nameOf(parent) }) } : {}
  }
  // A pool is stored as a part of its network.
  if (!before || Boolean(before.pool_name) === Boolean(after.pool_name)) return {}
  return {
    verb: t(after.pool_name ? 'didCreate' : 'didDelete'),
    kind: t('kindPool'),
    name: asText(after.pool_name ?? before.pool_name),
    alias: asText(after.network),
  }
}

function reshapingWordsOf({ first, entries }: EntryGroup, lookUp: LookUp): Partial<Words> {
  const { old_values: before, new_values: after } = first
  const networks = (action: Entry['action']): Entry[] =>
    entries.filter(each => each.entity_type === 'subnet' && each.action === action)
  const [merged, parts, cidr] = [networks('DELETE'), networks('CREATE'), asText(after?.network)]
  if (merged.length + parts.length > 0)
    return {
      name: listed(nameOf(first), merged),
      rest: t('saidInto', { name: listed(cidr, parts) }),
    }
  if (before?.vrf_id === after?.vrf_id) return { rest: t('saidResizedTo', { name: cidr }) }
  const vrf = asText(lookUp('vrf', after?.vrf_id)?.name)
  return { rest: vrf && t('saidTo', { name: `${t('vrf')} ${vrf}` }) }
}

function listed(name: string, others: readonly Entry[]): string {
  const shown = [name, ...others.map(nameOf)].slice(0, NAMES_MAX).join(', ')
  const n = 1 + countOf(others) - NAMES_MAX
  return n > 0 ? `${shown} ${t('andMore', { n })}` : shown
}

function grantWordsOf({ action }: Entry, values: Values, lookUp: LookUp): Partial<Words> {
  const named = (...[type, id]: Parameters<LookUp>): string => {
    const found = lookUp(type, id)
    return asText(found?.username ?? found?.name) || `#${id}`
  }
  const { user_id: userId, team_id: teamId, scope_id: scopeId, scope_kind: kind } = values
  const place = named(scopeTypeOf(values), scopeId)
  const cidr = asText(values.scope_cidr)
  const scope = scopeText(
    cidr ? { vrf: place, cidr } : { [kind === 'number-pool' ? 'pool' : asText(kind)]: place },
  )
  const level = t(levelNames[values.level as keyof typeof levelNames])
  return {
    verb: t(action === 'CREATE' ? 'didGrant' : 'didRevokeGrant'),
    kind: '',
    name: holderText(teamId ? { team: named('team', teamId) } : { user: named('user', userId) }),
    rest: t('saidGrant', { level, scope }),
  }
}

/** Whether the entry only follows from the one that its group is named after. */
function comesWith(first: Entry, entry: Entry): boolean {
  if (first.entity_type === 'zone')
    return first.action === 'CREATE' && !isReverseZone(first) && isReverseZone(entry)
  if (renamesSite(first) || first.site !== undefined) return true
  if (isReshaping(first)) return !isReshaping(entry)
  if (first.entity_type === 'cluster') return first.action === 'CREATE'
  if (first.entity_type !== 'subnet') return false
  if (entry.entity_type !== 'subnet') return entry.action === 'MOVE'
  // Creating or deleting a network also updates its pool or its parent.
  return first.action !== 'UPDATE' && entry.action === 'UPDATE'
}

function moreCountOf({ first, entries }: EntryGroup): number {
  const counted = entries.filter(entry => entry === first || !comesWith(first, entry))
  // The two halves of a renumbering count once.
  const listedCount = new Set(
    counted.map(entry => JSON.stringify(renumberingOf(entry, entries) ?? entry.id)),
  ).size
  const omittedCount = counted.reduce((sum, entry) => {
    const isHalf = renumberingOf(entry, entries) !== null
    return comesWith(first, entry) ? sum : sum + (entry.omitted ?? 0) / (isHalf ? 2 : 1)
  }, 0)
  return listedCount + Math.ceil(omittedCount) - 1
}
