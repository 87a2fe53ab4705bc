// Records the renames of tag definitions, such as a new slug for a site or tenant in the NetBox API. Released and deleted
// objects keep the former name, so this is how they get the current one when they are brought back.
import { tagValue } from '../../../lib/index.js'
import { OLD_REFERENCE_VERSION } from '../../declarations/command-versions.js'
import { count, texts, time } from '../../declarations/field.js'
import { type RecordOf, record } from '../../declarations/record.js'
import type { CommandContext } from '../command-context.js'
import { isAfter, type Moment, type SiteChange } from './site-changes.js'

/** Older rows are forgotten, because restoring an object with a tag reads them all. */
const ROWS_MAX = 5_000

/** The renames of one revision, in order. Both lists have one item for each rename. */
export const TagRenames = record({ id: count, timeMs: time, oldNames: texts, newNames: texts })
export type TagRenames = RecordOf<typeof TagRenames>

/** `id` is the revision. */
export type TagRename = Pick<TagRenames, 'id' | 'timeMs'> & {
  readonly oldName: string
  readonly newName: string
}

export type TracedTag = {
  readonly name: string
  /** What another definition was called before it took this name; null if none did. */
  readonly formerName: string | null
}

/** If live objects keep the old name, the rename has only moved the definition, and so is not recorded. */
export function recordTagRename(context: CommandContext, oldName: string, newName: string): void {
  const { rows, tagUses, version, revision: id, timeMs } = context
  if (version < OLD_REFERENCE_VERSION || oldName === newName || tagUses.count(oldName) > 0) return
  const earlier = rows.tagRenames.byKey(id)
  const oldNames = [...(earlier?.oldNames ?? []), oldName]
  const newNames = [...(earlier?.newNames ?? []), newName]
  rows.tagRenames.save({ id, timeMs, oldNames, newNames })
  if (earlier !== null) return
  for (const old of rows.tagRenames.all().slice(0, -ROWS_MAX)) rows.tagRenames.delete(old.id)
}

/** Oldest first. */
export function readTagRenames({ rows }: CommandContext): TagRename[] {
  return rows.tagRenames.all().flatMap(({ id, timeMs, oldNames, newNames }) =>
    oldNames.map((oldName, index) => ({
      id,
      timeMs,
      oldName,
      newName: newNames[index] ?? oldName,
    })),
  )
}

/** The renames of sites among them, in the form in which `site.rename` records its own. */
export function asSiteChanges(renames: readonly TagRename[]): SiteChange[] {
  return renames.flatMap(({ id, timeMs, oldName, newName: newTag }) => {
    const name = tagValue([oldName], 'site')
    const newName = tagValue([newTag], 'site')
    return name === null || newName === null
      ? []
      : { id, timeMs, names: [name], newName, undoneBy: null }
  })
}

/**
 * Follows a tag through the renames after that moment.
 * @param renames oldest first
 */
export function traceTag(renames: readonly TagRename[], tag: string, since: Moment): TracedTag {
  let name = tag
  let formerName: string | null = null
  for (const rename of renames) {
    if (!isAfter(rename, since)) continue
    if (rename.newName === name) formerName = rename.oldName
    if (rename.oldName !== name) continue
    // Once another definition has the name, a further rename only takes that definition away again.
    if (formerName === null) name = rename.newName
    formerName = null
  }
  return { name, formerName }
}
