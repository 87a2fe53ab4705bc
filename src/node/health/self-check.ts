// Earlier releases could lose entries from the state when the disk failed. So a node checks a state that one of them
// wrote, in the background, at each start until it is found sound. A damaged node goes on serving: it may be the only one.
import type { DataDirectory, Log } from '../../raft/index.js'
import { checkStateInProcess } from '../../store/index.js'

export type SelfCheck = {
  isDamaged(): boolean
  /** The same, once the check has ended. */
  findsDamage(): Promise<boolean>
  close(): Promise<void>
}

const FINDINGS_LOGGED_MAX = 5

export function startSelfCheck(
  directory: Pick<DataDirectory, 'directory' | 'identity' | 'recordStateSound'>,
  { log, fail }: { readonly log: Log; readonly fail: (error: Error) => void },
): SelfCheck {
  const closing = new AbortController()
  let isDamaged = false
  const check = async (): Promise<void> => {
    if (directory.identity.isStateSound) return
    const { ok, findings } = await checkStateInProcess(directory.directory, closing.signal)
    isDamaged = !ok
    if (ok) {
      await directory.recordStateSound().catch(fail)
      log.info({}, 'the state that an earlier version left has passed its check')
      return
    }
    log.error(
      { findings: findings.slice(0, FINDINGS_LOGGED_MAX).map(({ message }) => message) },
      'the state of this node is damaged, and acknowledged writes may be missing; it goes on serving. See docs/operate/recover.md#repair-a-node-with-corrupt-data',
    )
  }
  const checked = check().catch(error => {
    if (!closing.signal.aborted)
      log.warn({ error: String(error) }, 'the state was not checked; the next start tries again')
  })
  return {
    isDamaged: () => isDamaged,
    findsDamage: () => checked.then(() => isDamaged),
    close() {
      closing.abort()
      return checked
    },
  }
}
