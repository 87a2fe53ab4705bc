// The labels that stay through edits, deletions and reshaping, and the fields of a merged network. Part of the slow
// reference model that the ledger is compared with. The tests use no tenants, and no tags that remove a label.
import type { Network } from '../../src/ledger/index.js'
import { statusOf, tagValue } from '../../src/lib/index.js'
import type { Adopted } from './model-adoption.js'
import type { ModelClaims } from './model-claims.js'
import { refuse } from './model-refused.js'
import { isInside, isLive, rangeOf } from './model-space.js'

type Contents = Pick<Adopted, 'claims' | 'reservations' | 'ranges'>

const KEYS = ['site', 'role'] as const
const keyOf = (tag: string): string => tag.replace(/=.*/, '')
const isSame = (a: string | null, b: string | null): boolean =>
  a?.toLowerCase() === b?.toLowerCase()

export function tagsAfterEdit(
  old: readonly string[],
  tags: readonly string[] | undefined,
): readonly string[] {
  if (tags === undefined) return old
  const kept = unnamedLabels(old, tags)
  return old.filter(tag => !kept.includes(tag)).join() === tags.join() ? old : [...tags, ...kept]
}

export function unnamedLabels(old: readonly string[], tags: readonly string[]): string[] {
  return old.filter(
    tag => /^(site|role|status)=/.test(tag) && !tags.map(keyOf).includes(keyOf(tag)),
  )
}

function labelOf(network: Network, key: string, all: readonly Network[]): string | null {
  const around = all
    .filter(outer => key === 'site' && isInside(network, outer))
    .sort((a, b) => b.prefixLength - a.prefixLength)
  return [network, ...around].map(({ tags }) => tagValue(tags, key)).find(Boolean) ?? null
}

/** @param after the networks after the command @returns them with the sites that they would no longer inherit */
export function withKeptSites({ space, now }: ModelClaims, after: readonly Network[]): Network[] {
  const networks = [...after]
  const outerFirst = after.toSorted(
    (a, b) => Number(a.first - b.first) || a.prefixLength - b.prefixLength,
  )
  for (const network of outerFirst) {
    const old = space.networks.find(({ id }) => id === network.id)
    if (old === undefined) continue
    const from = labelOf(old, 'site', space.networks)
    const to = labelOf(network, 'site', networks)
    if (isSame(from, to)) continue
    const hasHosts = (one: Network): boolean =>
      (one === old || isInside(one, old)) &&
      labelOf(one, 'site', space.networks) === null &&
      space.claims(one.id, rangeOf(one)).some(isLive)
    if (from !== null) {
      const tags = [...network.tags, `site=${from}`]
      networks[networks.indexOf(network)] = {
        ...network,
        tags,
        updatedMs: now.timeMs,
        revision: now.revision,
      }
    } else if (space.networks.some(hasHosts)) refuse('label-would-change')
  }
  return networks
}

/** @param after the networks after the command @param parts what the target gets, in its own VRF */
export function checkContentLabels(
  { space }: ModelClaims,
  target: Network,
  after: readonly Network[],
  parts: readonly Contents[],
): void {
  const items = parts.flatMap(({ claims, reservations, ranges }) => [
    ...claims.filter(isLive),
    ...reservations
      .filter(one => !one.isKept && !one.discovered)
      .map(({ networkId, details }) => ({ networkId, tags: details?.tags ?? [] })),
    ...ranges,
  ])
  for (const { networkId, tags } of items)
    for (const key of KEYS.filter(one => tagValue(tags, one) === null)) {
      const old = space.networks.find(({ id }) => id === networkId)
      const from = old === undefined ? null : labelOf(old, key, space.networks)
      const to = labelOf(target, key, after)
      if (!isSame(from, to) && (key === 'site' || from !== null)) refuse('label-would-change')
    }
}

/** The merged network with each value that one of the sources has. */
export function withMergedValues(
  { space }: ModelClaims,
  merged: Network,
  sources: readonly Network[],
): Network {
  const [first] = sources as [Network]
  for (const other of sources)
    for (const key of KEYS)
      if (!isSame(labelOf(first, key, space.networks), labelOf(other, key, space.networks)))
        refuse('merge-conflict')
  for (const other of sources)
    for (const [field, value] of Object.entries(valuesOf(other))) {
      const one = sources.find(source => valuesOf(source)[field] !== undefined) ?? other
      if (value !== undefined && valuesOf(one)[field] !== value) refuse('merge-conflict')
    }
  const facets = sources.flatMap(({ subnet }) => subnet ?? [])
  const facet = merged.subnet ?? facets[0]
  const tags = sources.flatMap(source => source.tags)
  return {
    ...merged,
    description: sources.find(one => one.description)?.description ?? merged.description,
    holdHours: Math.max(...sources.map(one => one.holdHours)),
    tags: tags.filter((tag, at) => tags.map(keyOf).indexOf(keyOf(tag)) === at),
    subnet: facet
      ? {
          ...facet,
          vlanId: facets.find(one => one.vlanId)?.vlanId ?? null,
          vlanClaimId: facets.find(one => one.vlanClaimId)?.vlanClaimId ?? null,
          location: facets.find(one => one.location)?.location ?? facet.location,
          customFields: Object.assign({}, ...facets.map(one => one.customFields)),
        }
      : null,
  }
}

function valuesOf({ tags, subnet, ...network }: Network): Record<string, unknown> {
  const plainTags = tags.filter(tag => unnamedLabels([tag], []).length === 0)
  const customFields = Object.entries(subnet?.customFields ?? {})
  return {
    status: statusOf(tags),
    all_usable: network.allUsable,
    vlan_id: subnet?.vlanId ?? undefined,
    vlan: subnet?.vlanClaimId || undefined,
    hold_hours: network.holdHours || undefined,
    location: subnet?.location || undefined,
    description: network.description || undefined,
    ...Object.fromEntries(plainTags.map(tag => [`tags.${keyOf(tag)}`, tag])),
    ...Object.fromEntries(customFields.map(([name, value]) => [`custom_fields.${name}`, value])),
  }
}
