// Builds the commands that delete a site or a network with its contents, and that undo a deletion.
import type { Command, DeletionCommand } from '../../src/ledger/index.js'

export function deleteSite(name: string, withContents = true): Command<'site.delete'> {
  return { type: 'site.delete', name, withContents, ifContents: null }
}

export function deleteWithContents(id: number): Command<'network.delete-with-contents'> {
  return { type: 'network.delete-with-contents', id, ifRevision: null, ifContents: null }
}

export function forced(command: DeletionCommand): DeletionCommand {
  return { ...command, force: true }
}

export function undoDeletion(revision: number): Command<'deletion.undo'> {
  return { type: 'deletion.undo', revision }
}
