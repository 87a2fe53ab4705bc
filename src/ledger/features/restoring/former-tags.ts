// Gives the tags of an object that is brought back their current names, and refuses those that another has taken.
import { tagKeyOf, tagValue } from '../../../lib/index.js'
import { aggregateText, parseAggregate } from '../../core/catalogue/aggregate-fields.js'
import { type Moment, type TracedSite, traceSite } from '../../core/catalogue/site-changes.js'
import {
  asSiteChanges,
  readTagRenames,
  type TagRename,
  type TracedTag,
  traceTag,
} from '../../core/catalogue/tag-renames.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { oncePerCommand } from '../../core/read-budget.js'
import { STALE_VALUE_VERSION } from '../../declarations/command-versions.js'
import { labelKeys } from '../../space/networks/tag-forms.js'
import type { WithTags } from './stored.js'
import { refuseTaken } from './taken-value.js'

export function checkTags(
  context: CommandContext,
  stored: WithTags,
  since: Moment,
): Refused | null {
  for (const tag of [stored, stored.details, stored.set].flatMap(part => part?.tags ?? [])) {
    const label = tagValue([tag], 'site')
    const refused =
      label === null ? checkLabel(context, tag, since) : checkSite(context, label, since)
    if (refused !== null) return refused
  }
  return null
}

/** An object with the label of another site would enter that site's firewall lists, and be deleted with it. */
function checkSite(context: CommandContext, label: string, since: Moment): Refused | null {
  const { name: site, isAnotherSite } = currentSite(context, label, since)
  if (!isAnotherSite) return null
  if (context.version >= STALE_VALUE_VERSION) return refuse({ code: 'site-name-taken', site })
  const isWarned = context.warnings?.some(
    one => one.code === 'site-name-reused' && one.site === site,
  )
  if (!isWarned) context.warn({ code: 'site-name-reused', site })
  return null
}

/** A tenant or role stands for somebody, whereas a plain tag means no more than its name. */
function checkLabel(context: CommandContext, tag: string, since: Moment): Refused | null {
  const { name, formerName } = currentTag(context, tag, since)
  if (formerName === null || !labelKeys.some(key => name.startsWith(`${key}=`))) return null
  const definition = context.catalogue.tagNamed(name)
  const owner = { entity: 'tag', name: definition?.details?.title ?? formerName } as const
  return definition && refuseTaken('tag', name, owner)
}

export function withCurrentTags<Value extends WithTags>(
  context: CommandContext,
  stored: Value,
  since: Moment,
): Value {
  const { tags, details, set, aggregate } = stored
  return {
    ...stored,
    ...(tags && { tags: currentTags(context, tags, since) }),
    ...(details?.tags && { details: withCurrentTags(context, details, since) }),
    ...(set && { set: withCurrentTags(context, set, since) }),
    ...(aggregate && { aggregate: currentAggregate(context, aggregate, since) }),
  }
}

/** An aggregate has a tenant and plain tags, but no site. */
function currentAggregate(context: CommandContext, text: string, since: Moment): string {
  const fields = parseAggregate(text)
  const tags = fields?.tags.map(tag => currentTag(context, tag, since).name) ?? []
  const isRenamed = fields !== null && tags.some((tag, index) => tag !== fields.tags[index])
  return isRenamed ? aggregateText({ ...fields, tags: [...new Set(tags)] }) : text
}

function currentTags(
  context: CommandContext,
  tags: readonly string[],
  since: Moment,
): readonly string[] {
  const current = tags.map(tag => {
    const label = tagValue([tag], 'site')
    if (label !== null) return `site=${currentSite(context, label, since).name}`
    const { name } = currentTag(context, tag, since)
    // An object has each key only once, so a tag cannot follow its definition to a key that the object has already.
    const isKeyTaken = tags.some(other => other !== tag && tagKeyOf(other) === tagKeyOf(name))
    return isKeyTaken ? tag : name
  })
  // An object that was tagged with two names of one site would otherwise have the same tag twice.
  return [...new Set(current)]
}

/** The answer is kept for the whole command, so the site does not look reused once its first network is back. */
function currentSite(context: CommandContext, label: string, since: Moment): TracedSite {
  return oncePerCommand(context, `site ${since.revision} ${since.timeMs} ${label}`, () => {
    const changes = oncePerCommand(context, 'site changes', () =>
      [...context.rows.siteChanges.all(), ...asSiteChanges(renamesIn(context).all)].sort(
        (a, b) => a.id - b.id,
      ),
    )
    return traceSite(context, changes, label, since)
  })
}

function currentTag(context: CommandContext, tag: string, since: Moment): TracedTag {
  const { all, names } = renamesIn(context)
  if (!names.has(tag)) return { name: tag, formerName: null }
  const key = `tag ${since.revision} ${since.timeMs} ${tag}`
  return oncePerCommand(context, key, () => traceTag(all, tag, since))
}

/** `names` has the old and the new name of each rename. */
function renamesIn(context: CommandContext): {
  readonly all: readonly TagRename[]
  readonly names: ReadonlySet<string>
} {
  return oncePerCommand(context, 'tag renames', () => {
    const all = readTagRenames(context)
    return { all, names: new Set(all.flatMap(({ oldName, newName }) => [oldName, newName])) }
  })
}
