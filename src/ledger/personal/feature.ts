// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../rules/feature.js'
import { createFilter, deleteFilter } from '../rules/filters.js'
import { createRule, deleteRule, updateRule } from '../rules/notification-rules.js'
import { deleteNotification, setNotificationRead } from '../rules/notifications.js'
import { tidyPersonal } from '../rules/personal-cleanup.js'
import { mergePreferences } from '../rules/preferences.js'
import { reviewRules } from '../rules/rule-review.js'
import { createShare, recordShareViews, revokeShare } from '../rules/shares.js'
import { personalCommands } from './commands.js'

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
