// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../../core/feature.js'
import { personalCommands } from './commands.js'
import { createFilter, deleteFilter } from './filters.js'
import { createRule, deleteRule, updateRule } from './notification-rules.js'
import { deleteNotification, setNotificationRead } from './notifications.js'
import { tidyPersonal } from './personal-cleanup.js'
import { mergePreferences } from './preferences.js'
import { reviewRules } from './rule-review.js'
import { createShare, recordShareViews, revokeShare } from './shares.js'

export const personal: Feature<typeof personalCommands> = {
  commands: personalCommands,
  rules: {
    'share.create': [createShare],
    'share.revoke': [revokeShare],
    'shares.viewed': [recordShareViews],
    'preferences.merge': [mergePreferences],
    'filter.create': [createFilter],
    'filter.delete': [deleteFilter],
    'notification.read': [setNotificationRead],
    'notification.delete': [deleteNotification],
    'rule.create': [createRule],
    'rule.update': [updateRule],
    'rule.delete': [deleteRule],
    'rules.review': [reviewRules],
    'personal.tidy': [tidyPersonal],
  },
}
