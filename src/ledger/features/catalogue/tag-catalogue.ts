// Creates, updates and deletes tag definitions. A tag that is in use can be renamed or deleted unless it has a title.

import { because, isFailure } from '../../../lib/index.js'
import { changeDetails, withoutDetails } from '../../core/catalogue/detail-checks.js'
import { Tag } from '../../core/catalogue/entities.js'
import { recordTagRename } from '../../core/catalogue/tag-renames.js'
import { readTags } from '../../core/catalogue/tags.js'
import { checkLine, checkRevision, checkText } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { IMPORT_EDIT_VERSION } from '../../declarations/command-versions.js'
import { imageOf } from '../../declarations/record.js'
import { TAGS_MAX } from './commands.js'

/** In code points. */
const NAME_CHARACTERS_MAX = 100
const DESCRIPTION_CHARACTERS_MAX = 4096
const COLOR = /^#[0-9a-f]{6}$/

export function createTag(context: CommandContext, command: Command<'tag.create'>): Decision {
  const { catalogue, timeMs, revision } = context
  const merged = changeDetails(context, null, command.details, entityNameOf(command.name))
  if (isFailure(merged)) return merged
  const tag = normalized({
    id: 0,
    name: command.name,
    color: command.color,
    description: command.description,
    createdMs: timeMs,
    updatedMs: timeMs,
    revision,
    details: merged.details,
  })
  const refused = checkTag(context, tag)
  if (refused !== null) return refused
  if (catalogue.tagCount >= TAGS_MAX) return refuse({ code: 'too-many-tags', max: TAGS_MAX })
  const created = { ...tag, id: context.rows.nextId('tag') }
  catalogue.saveTag(created)
  context.record('tag.created', 'tag', created.id, null, imageOf(Tag, created))
  return answer({ type: 'tag', tag: created })
}

/** The rule of `tag.update`. A site's rename calls `updateTag` instead, because it keeps a record of its own. */
export function editTag(context: CommandContext, command: Command<'tag.update'>): Decision {
  const oldName = context.catalogue.tag(command.id)?.name
  const decision = updateTag(context, command)
  const newName = context.catalogue.tag(command.id)?.name
  if (oldName !== undefined && newName !== undefined) recordTagRename(context, oldName, newName)
  return decision
}

export function updateTag(context: CommandContext, command: Command<'tag.update'>): Decision {
  const { catalogue, timeMs, revision } = context
  const { id } = command
  const old = catalogue.tag(id)
  if (old === null) return refuse({ code: 'tag-not-found', id })
  const merged = changeDetails(context, old.details, command.set, entityNameOf(old.name))
  if (isFailure(merged)) return merged
  const { details } = merged
  const tag = normalized({
    ...old,
    ...withoutDetails(command.set),
    updatedMs: timeMs,
    revision,
    details,
  })
  const refused =
    checkRevision(command.ifRevision, old.revision) ??
    checkTag(context, tag) ??
    (tag.name === old.name ? null : checkUnused(context, old))
  if (refused !== null) return refused
  if (changesNothing(context, old, tag)) return answer({ type: 'tag', tag: old })
  catalogue.saveTag(tag)
  context.record('tag.updated', 'tag', id, imageOf(Tag, old), imageOf(Tag, tag))
  return answer({ type: 'tag', tag })
}

export function deleteTag(context: CommandContext, command: Command<'tag.delete'>): Decision {
  const { id, ifRevision } = command
  const old = context.catalogue.tag(id)
  if (old === null) return refuse({ code: 'tag-not-found', id })
  const isOwnTag = context.version >= IMPORT_EDIT_VERSION && old.details?.tags.includes(old.name)
  const refused =
    checkRevision(ifRevision, old.revision) ?? checkUnused(context, old, isOwnTag ? 1 : 0)
  if (refused !== null) return refused
  context.catalogue.deleteTag(old)
  context.record('tag.deleted', 'tag', id, imageOf(Tag, old), null)
  return done()
}

/** A titled tag represents something such as a tenant, so it cannot be renamed or deleted while in use. */
function checkUnused(
  { tagUses }: CommandContext,
  { id, name, details }: Tag,
  ownUses = 0,
): Refused | null {
  const uses = (details?.title ?? null) === null ? 0 : tagUses.count(name) - ownUses
  return uses === 0 ? null : refuse({ code: 'tag-in-use', name, id, uses })
}

/** Normalizes the name as in tag lists (`env=` becomes `env`) and lowercases the colour. */
function normalized(tag: Tag): Tag {
  const parsed = readTags([tag.name])
  const name = ('tags' in parsed ? parsed.tags[0] : undefined) ?? tag.name
  return { ...tag, name, color: tag.color?.toLowerCase() ?? null }
}

function checkTag({ catalogue }: CommandContext, { id, name, color, description }: Tag) {
  const refused =
    checkLine('name', name, NAME_CHARACTERS_MAX) ??
    checkKey(name) ??
    (description === null
      ? null
      : checkText('description', description, DESCRIPTION_CHARACTERS_MAX))
  if (refused !== null) return refused
  if (color !== null && !COLOR.test(color))
    return invalid('color', color, because('colour', { example: '#ff0000' }))
  const existing = catalogue.tagNamed(name)
  return existing === null || existing.id === id
    ? null
    : refuse({ code: 'tag-exists', name, id: existing.id })
}

function checkKey(name: string): Refused | null {
  return name.startsWith('=') ? invalid('name', name, because('tag-key')) : null
}

/** Such as `tenant-tag` for `tenant=acme`. */
function entityNameOf(tag: string): string {
  return tag.includes('=') ? `${tag.split('=', 1)[0]}-tag` : ''
}
