// Commands that delete a site or a network with its contents, and that undo the deletion of networks.
import type { Command } from '../../core/commands.js'
import { command } from '../../declarations/command.js'
import { DELETION_VERSION } from '../../declarations/command-versions.js'
import { flag, maybe, number, text } from '../../declarations/field.js'

/** The token of a preview. The command is refused if it would delete other objects than that preview listed. */
const ifContents = maybe(text)

export const deletionCommands = {
  /** `name` is the site's slug or name. */
  'site.delete': command(315, DELETION_VERSION, 'update', {
    name: text,
    withContents: flag,
    ifContents,
  }),
  'network.delete-with-contents': command(316, DELETION_VERSION, 'update', {
    id: number,
    ifRevision: maybe(number),
    ifContents,
  }),
  /** Restores the networks that the log entry `revision` deleted, and everything that was deleted with them. */
  'deletion.undo': command(317, DELETION_VERSION, 'update', { revision: number }),
}

export type DeletionCommand = Command<'site.delete' | 'network.delete-with-contents'>

/** `what` is the name of a site or pool, a CIDR or an address. */
export type DeletionRefusal =
  | { readonly code: 'site-not-found'; readonly name: string }
  | {
      readonly code: 'site-in-use'
      readonly name: string
      readonly allocations: number
      readonly reservations: number
    }
  | { readonly code: 'host-of-other-site'; readonly ip: string; readonly site: string }
  | { readonly code: 'deletion-too-large'; readonly what: string; readonly max: number }
  | { readonly code: 'deletion-changed'; readonly what: string }
  /** `taken` is `cidr` itself if the caller may not see what is in the way. */
  | { readonly code: 'taken-since-deletion'; readonly cidr: string; readonly taken: string }
  | { readonly code: 'changed-since-deletion'; readonly what: string }
