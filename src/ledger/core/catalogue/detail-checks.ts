// Validates and merges the details (title, tags, custom fields) of VRFs, tags, custom fields, numbers and number pools.

import { isFailure } from '../../../lib/index.js'
import { checkLine, NAME_CHARACTERS_MAX } from '../checks.js'
import type { CommandContext } from '../command-context.js'
import type { Refused } from '../decision.js'
import { changeCustomFields } from './custom-values.js'
import { type DetailChanges, type Details, NO_DETAILS } from './details.js'
import { fieldEntityNamed } from './entities.js'
import { changeTags } from './tags.js'

/**
 * Empty details are null, both in `old` and in the result.
 * @param entityName whose custom field definitions apply, if it can have any
 */
export function changeDetails(
  context: CommandContext,
  old: Details | null,
  set: DetailChanges = {},
  entityName = '',
): { readonly details: Details | null } | Refused {
  const { title, tags, customFields } = old ?? NO_DETAILS
  const tagList = changeTags(context, tags, set.tags)
  if (isFailure(tagList)) return tagList
  const custom = changeCustomFields(
    context,
    fieldEntityNamed(entityName),
    customFields,
    set.customFields ?? {},
  )
  if (isFailure(custom)) return custom
  const { title: newTitle = title } = set
  const refused = newTitle === null ? null : checkLine('title', newTitle, NAME_CHARACTERS_MAX)
  if (refused !== null) return refused
  const details = { title: newTitle, tags: tagList.tags, customFields: custom.fields }
  return { details: isEmpty(details) ? null : details }
}

/** Returns the update without its detail fields, so that the rest can be copied into the entity as is. */
export function withoutDetails<Set extends DetailChanges>(
  set: Set,
): Omit<Set, keyof DetailChanges> {
  const { title: _, tags: __, customFields: ___, ...others } = set
  return others
}

function isEmpty({ title, tags, customFields }: Details): boolean {
  return title === null && tags.length === 0 && Object.keys(customFields).length === 0
}
