// The rule of each command, and what a grant must allow for it.

import { createCustomField, deleteCustomField, updateCustomField } from '../rules/custom-fields.js'
import type { Feature } from '../rules/feature.js'
import { updateSettings } from '../rules/settings.js'
import { createTag, deleteTag, updateTag } from '../rules/tag-catalogue.js'
import { catalogueCommands } from './commands.js'

export const catalogue: Feature<typeof catalogueCommands> = {
  commands: catalogueCommands,
  rules: {
    'tag.create': [createTag],
    'tag.update': [updateTag],
    'tag.delete': [deleteTag],
    'custom-field.create': [createCustomField],
    'custom-field.update': [updateCustomField],
    'custom-field.delete': [deleteCustomField],
    'settings.update': [updateSettings],
  },
}
