// Renames a site in one log entry. Labels have no index, so the command lists the objects that carry the label, and
// the rule uses the tag counts to verify that none was missed.

import { tagValue } from '../../../lib/index.js'
import type { Place } from '../../core/access/places.js'
import type { Rights } from '../../core/access/rights.js'
import type { GrantCheckContext, Touches } from '../../core/access/touch.js'
import type { Tag } from '../../core/catalogue/entities.js'
import { recordSiteChange } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { KEPT_LABELS_VERSION, SIZE_LIMIT_VERSION } from '../../declarations/command-versions.js'
import { SITE_RENAME_OBJECTS_MAX } from './commands.js'
import { carrierFinders } from './labelled-objects.js'
import { updateTag } from './tag-catalogue.js'

type Rename = Command<'site.rename'>

/** It names no object, because the object may be hidden from the caller. */
export const SITE_NOT_MANAGED = {
  code: 'not-granted',
  level: 'manage',
  what: 'everything that belongs to the site',
} as const

/** A rename affects the objects of every user, so a grant that is limited to one's own does not allow it. */
export function mayRelabel(rights: Rights, place: Place | null): boolean {
  return place !== null && rights.allowances('manage', place).some(({ grant }) => !grant?.ownOnly)
}

/** From `SIZE_LIMIT_VERSION` on, `relabel` checks each object instead, so that a refusal does not read all of them. */
export function ofSiteRename(context: GrantCheckContext, command: Rename): Touches {
  const relabels = context.version < SIZE_LIMIT_VERSION ? command.relabels : []
  const isManaged = relabels.every(({ kind, ids }) =>
    ids.every(id => {
      const carrier = carrierFinders[kind](context, id)
      return carrier === null || mayRelabel(context.rights, carrier.place)
    }),
  )
  return isManaged && definitionOf(context, command) === null ? [] : refuse(SITE_NOT_MANAGED)
}

export function renameSite(context: CommandContext, command: Rename): Decision {
  let refused = checkRename(context, command)
  if (refused !== null) return refused
  context.atomically(() => {
    refused =
      relabel(context, command) ?? checkNoneLeft(context, command) ?? finish(context, command)
    return refused === null
  })
  return refused ?? done()
}

function checkRename(
  { catalogue, tagUses }: CommandContext,
  { from, to, relabels }: Rename,
): Refused | null {
  if (from.length === 0 || to === '') return invalid('name', to, 'needs an old and a new name')
  const rows = relabels.reduce((sum, { ids }) => sum + ids.length, 0)
  if (rows > SITE_RENAME_OBJECTS_MAX)
    return refuse({ code: 'too-many-rows', rows, rowsMax: SITE_RENAME_OBJECTS_MAX })
  const name = `site=${to}`
  const existing = catalogue.tagNamed(name)
  const isTaken = !from.includes(to) && (existing !== null || tagUses.count(name) > 0)
  return isTaken ? refuse({ code: 'tag-exists', name, id: existing?.id ?? 0 }) : null
}

/** Skips the objects that have left the site since the command was planned. */
function relabel(context: CommandContext, { from, relabels }: Rename): Refused | null {
  const { rights } = context
  for (const { kind, ids, value } of relabels)
    for (const id of ids) {
      const carrier = carrierFinders[kind](context, id)
      if (carrier === null) continue
      if (rights !== null && !mayRelabel(rights, carrier.place)) return refuse(SITE_NOT_MANAGED)
      const { tags = [] } = carrier
      const old = tagValue(tags, 'site')
      // A pool without a label can belong to a site through its name.
      const belongsToSite = old === null ? kind === 'number-pool' : from.includes(old)
      if (!belongsToSite || old === value) continue
      const at = old === null ? tags.length : tags.indexOf(`site=${old}`)
      const removal = context.version < KEPT_LABELS_VERSION ? [] : ['site=']
      const label = value === null ? removal : [`site=${value}`]
      const decision = carrier.retag(tags.toSpliced(at, 1, ...label))
      if (!decision.ok) return decision
    }
  return null
}

function checkNoneLeft(
  { tagUses }: CommandContext,
  { from, to, relabels }: Rename,
): Refused | null {
  const kept = new Set([to, ...relabels.map(({ value }) => value)])
  for (const value of from) {
    const name = `site=${value}`
    const uses = kept.has(value) ? 0 : tagUses.count(name)
    if (uses > 0) return refuse({ code: 'tag-in-use', name, id: 0, uses })
  }
  return null
}

/** Renames the tag's definition, and records the event by which undo and firewall lists recognize a rename. */
function finish(context: CommandContext, command: Rename): Refused | null {
  const { from, to, title } = command
  const [old = ''] = from
  const definition = definitionOf(context, command)
  if (definition !== null) {
    const set = { name: `site=${to}`, title }
    const decision = updateTag(context, {
      type: 'tag.update',
      id: definition.id,
      ifRevision: null,
      set,
    })
    if (!decision.ok) return decision
  }
  if (context.changesMade === 0) return invalid('name', title ?? to, 'there is nothing to rename')
  recordSiteChange(context, from, to)
  const before = { site: old, name: definition?.details?.title ?? old }
  const after = { site: to, name: title ?? to }
  context.record('site.renamed', 'cluster', context.state.cluster?.clusterId ?? 0, before, after)
  return null
}

function definitionOf({ catalogue }: CommandContext, { from }: Rename): Tag | null {
  return catalogue.tagNamed(`site=${from[0]}`)
}
