// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { catalogueCommands } from './commands.js'
import { createCustomField, deleteCustomField, updateCustomField } from './custom-fields.js'
import { updateSettings } from './settings.js'
import { ofSiteRename, renameSite } from './site-rename.js'
import { createTag, deleteTag, editTag } from './tag-catalogue.js'

export const catalogue: Feature<typeof catalogueCommands> = {
  commands: catalogueCommands,
  rules: {
    'tag.create': [createTag],
    'tag.update': [editTag],
    'tag.delete': [deleteTag],
    'site.rename': [renameSite, 'manage', ofSiteRename],
    'custom-field.create': [createCustomField],
    'custom-field.update': [updateCustomField],
    'custom-field.delete': [deleteCustomField],
    'settings.update': [updateSettings],
  },
}
