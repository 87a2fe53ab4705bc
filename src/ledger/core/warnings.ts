// A warning goes with a command that succeeds but may surprise. Like a refusal it is plain data, the same on every node
// and stored for retries; src/http/warnings has the sentences.

import type { MoveWarning } from '../features/allocations/moving.js'
import type { DeletionWarning } from '../features/deletion/commands.js'
import type { UpdateWarning } from '../features/dns/updates/entities.js'
import type { ImportWarning } from '../features/imports/row-warnings.js'
import type { ReshapeWarning } from '../features/networks/outcomes.js'
import type { VrfUseWarning } from '../features/numbers/vrf-uses.js'
import type { RestoreWarning } from '../features/restoring/bring-back.js'
import type { GrantWarning } from '../features/teams/grant-cuts.js'
import type { WebhookWarning } from '../features/webhooks/webhooks.js'
import type { AllocationWarning } from './claims/allocation-warnings.js'
import type { KeptWarning } from './claims/kept-in-range.js'
import type { SourceWarning } from './claims/source-marks.js'
import type { HostWarning } from './dhcp/host-warnings.js'
import type { PromiseWarning } from './dhcp/promises.js'
import type { ScopeWarning } from './dhcp/scope.js'
import type { NameWarning } from './dns/published.js'

export type PlanWarning =
  | { readonly code: 'vlan-ids-shared'; readonly pool: string; readonly other: string }
  // The API gives these two, and they are not stored: only it knows what a request left out.
  | {
      readonly code: 'vlan-not-linked'
      readonly cidr: string
      readonly vlan: string
      readonly id: string
    }
  | { readonly code: 'other-family-stays'; readonly name: string; readonly ip: string }

/** The API gives these warnings for changes of the leader or the members. They are never stored. */
type ClusterWarning =
  | {
      readonly code: 'leader-not-preferred'
      readonly leader: number
      readonly preferred: number
    }
  | { readonly code: 'two-voters' }
  | { readonly code: 'last-upgrade-hold'; readonly node: number }
  | { readonly code: 'member-corrected'; readonly node: number; readonly previous: string }

export type Warning =
  | ClusterWarning
  | PlanWarning
  | GrantWarning
  | HostWarning
  | ImportWarning
  | KeptWarning
  | PromiseWarning
  | DeletionWarning
  | ScopeWarning
  | NameWarning
  | UpdateWarning
  | AllocationWarning
  | MoveWarning
  | ReshapeWarning
  | RestoreWarning
  | SourceWarning
  | VrfUseWarning
  | WebhookWarning

/** Of one command. Later ones are dropped. */
export const WARNINGS_MAX = 20
