// Commands that delete a site or a network with its contents, and that undo the deletion of networks.
import type { Command } from '../../core/commands.js'
import { command, since } from '../../declarations/command.js'
import { DELETION_VERSION, FORCED_DELETION_VERSION } from '../../declarations/command-versions.js'
import { flag, maybe, number, optional, text } from '../../declarations/field.js'
import type { RestoreRefusal } from '../restoring/taken-value.js'

/** The token of a preview. The command is refused if it would delete other objects than that preview listed. */
const ifContents = maybe(text)
/** The caller states that the DHCP clients are gone, so their leases do not prevent the deletion. */
const force = since(FORCED_DELETION_VERSION, optional(flag))

export const deletionCommands = {
  /** `name` is the site's slug or name. */
  'site.delete': command(315, DELETION_VERSION, 'update', {
    name: text,
    withContents: flag,
    ifContents,
    force,
  }),
  'network.delete-with-contents': command(316, DELETION_VERSION, 'update', {
    id: number,
    ifRevision: maybe(number),
    ifContents,
    force,
  }),
  /** Restores the networks or number pools that the log entry `revision` deleted, and everything that was deleted with them. */
  'deletion.undo': command(317, DELETION_VERSION, 'update', { revision: number }),
}

export type DeletionCommand = Command<'site.delete' | 'network.delete-with-contents'>

/** The addresses that DHCP clients may still use. `first` has only some of them, and `until` is when the last ends. */
export type LeaseList = {
  readonly count: number
  readonly first: readonly {
    readonly ip: string
    readonly mac: string | null
    readonly hostname: string | null
    readonly until: string
  }[]
  readonly until: string
}

/** `first` has the CIDRs of only some of them. */
export type EnabledScopes = { readonly count: number; readonly first: readonly string[] }

/** A forced deletion freed addresses that DHCP clients were told they may use, the last of them `until` then. */
export type DeletionWarning = {
  readonly code: 'leases-ended'
  readonly count: number
  readonly addresses: string
  readonly until: string
}

/** `what` is the name of a site or pool, a CIDR or an address. */
export type DeletionRefusal =
  | RestoreRefusal
  | { readonly code: 'site-not-found'; readonly name: string }
  /** What is to be restored has a site's name or a VLAN id that has passed to another site or VLAN. */
  | { readonly code: 'site-name-taken'; readonly site: string }
  | {
      readonly code: 'vlan-id-taken'
      readonly cidr: string
      readonly vlan: number
      readonly pool: string
    }
  | {
      readonly code: 'site-in-use'
      readonly name: string
      readonly allocations: number
      readonly reservations: number
    }
  | { readonly code: 'host-of-other-site'; readonly ip: string; readonly site: string }
  | { readonly code: 'scope-enabled'; readonly scopes: EnabledScopes }
  | { readonly code: 'deletion-too-large'; readonly what: string; readonly max: number }
  | { readonly code: 'deletion-changed'; readonly what: string }
  /** `taken` is `cidr` itself if the caller may not see what is in the way. */
  | { readonly code: 'taken-since-deletion'; readonly cidr: string; readonly taken: string }
  | { readonly code: 'changed-since-deletion'; readonly what: string }
