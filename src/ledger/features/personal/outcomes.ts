// Results and refusals for what belongs to one user: shares, saved filters, notifications and their rules, webhooks,
// jobs and preferences.
import type { ResourceType } from '../regions/entities.js'

export type PersonalRefusal =
  | {
      readonly code: 'personal-not-found'
      readonly noun: 'share' | 'filter' | 'notification' | 'rule' | 'webhook' | 'job'
      readonly id: number
    }
  /** The resource to share or watch does not exist. */
  | {
      readonly code: 'resource-not-found'
      readonly resourceType: ResourceType
      readonly id: number
    }
  | {
      readonly code: 'too-many-personal'
      readonly noun: 'shares' | 'rules' | 'webhooks' | 'jobs'
      readonly max: number
    }

export type PersonalResult = { readonly type: 'preferences'; readonly updatedMs: number }
