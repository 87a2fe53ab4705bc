// A node answers searches while it still indexes history, but slowly. Benchmarks wait for the whole index.
import { setTimeout as sleep } from 'node:timers/promises'
import { call } from '../system/http.js'

const POLL_MS = 100
/** An index that has failed gives 503 too. */
const WAIT_MS_MAX = 900_000
/** Needs the history part, which is built last. */
const QUESTION = '/api/v1/changes?entity_type=subnet'

/** Begins the index if the node has not. */
export async function waitForIndex(
  url: string,
  headers: Record<string, string> = {},
): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS_MAX
  for (;;) {
    const { status, body } = await call(url, QUESTION, { headers })
    if (status === 200) return
    if (status !== 503 || performance.now() > deadlineMs)
      throw new Error(`${QUESTION}: ${status} ${JSON.stringify(body)}`)
    await sleep(POLL_MS)
  }
}
