// Leaves the members' URLs in the data directory. The command line of this machine may never have asked since they
// joined, and cannot once this node is dead.
import { join } from 'node:path'
import {
  type Log,
  MEMBERS_FILE,
  memberUrl,
  replaceFileAsync,
  votersFirst,
} from '../../lib/index.js'
import type { MembersState } from './cluster-connection.js'

/** For a node with the cluster's own CA. @returns a function that stops it */
export function keepMembersFile(
  directory: string,
  state: MembersState,
  log: Log,
): () => Promise<void> {
  const path = join(directory, MEMBERS_FILE)
  let seen: unknown
  let written = ''
  let writing = Promise.resolve()
  const write = async (text: string): Promise<void> => {
    if (text === written) return
    try {
      await replaceFileAsync(path, `${text}\n`)
      written = text
    } catch (error) {
      log.warn({ error }, 'the list of members for the command line was not written')
    }
  }
  const update = (): void => {
    const members = state.reads.cluster()?.members
    if (members === undefined || members === seen) return
    seen = members
    const text = votersFirst(members)
      .flatMap(({ apiAddress }) => memberUrl(apiAddress, true) ?? [])
      .join('\n')
    writing = writing.then(() => write(text))
  }
  update()
  const unsubscribe = state.onApplied(update)
  return () => {
    unsubscribe()
    return writing
  }
}
