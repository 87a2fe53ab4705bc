// Downloads a backup. A plain link would not tell the page why it failed. The download goes on while other pages are open.
import { askForSignIn, hasNoMajority } from '../api/call'
import { queryClient } from '../api/client'
import { refusalOf } from '../api/refusal'
import { linkTo } from '../api/request'
import { makeStore } from '../api/store'
import { collectWarnings } from '../api/warnings'
import { t } from '../ui/i18n'
import { statusKey } from './useStatus'

type Failure = {
  readonly type: 'failed'
  readonly why: string
  readonly lacksMajority?: boolean
  /** Set if the browser can only take it as a plain download. */
  readonly link?: string
}
type Running = {
  readonly type: 'running'
  /** null until the node has begun to send. */
  readonly megabytes: number | null
  readonly megabytesInAll: number
  readonly cancel: () => void
}

export const download = makeStore<Running | Failure | null>(null)

const MEGABYTE = 1e6
/** How long the node waits for a leader that is known to be missing. */
const NO_MAJORITY_TIMEOUT_SECONDS = 2
/** The browser opens the file some time after the click. */
const KEEP_URL_MS = 60_000

/** @param level `none` for this node's own state */
export async function downloadBackup(level?: 'none'): Promise<void> {
  const abort = new AbortController()
  const report = (megabytes: number | null, megabytesInAll = 0): void =>
    download.set({ type: 'running', megabytes, megabytesInAll, cancel: () => abort.abort() })
  const askBeforeLeaving = (event: Event): void => event.preventDefault()
  addEventListener('beforeunload', askBeforeLeaving)
  report(null)
  const url = linkTo({ path: '/api/v1/backup', query: { level } })
  const failure = await request(url, abort.signal).then(
    response => (isBackup(response) ? receive(response, report) : failureOf(response)),
    brokenConnection,
  )
  removeEventListener('beforeunload', askBeforeLeaving)
  download.set(abort.signal.aborted ? null : failure)
  await queryClient.invalidateQueries({ queryKey: statusKey })
}

/** Not through `call`, which retries without end, and takes this node's own state unasked. */
async function request(url: URL, signal: AbortSignal): Promise<Response> {
  const headers = hasNoMajority.get()
    ? { 'Request-Timeout': String(NO_MAJORITY_TIMEOUT_SECONDS) }
    : {}
  const response = await fetch(url, { headers, signal, cache: 'no-store' })
  return response.status === 401 && (await askForSignIn()) ? request(url, signal) : response
}

/** A proxy may send its own page with the status 200. */
const isBackup = ({ ok, headers }: Response): boolean =>
  ok && headers.get('Content-Type') === 'application/octet-stream'

const brokenConnection = (): Failure => ({ type: 'failed', why: t('backupBroke') })

async function failureOf(response: Response): Promise<Failure> {
  const body = await response.json().catch(() => undefined)
  const reason = response.headers.get('IPAM-Reason') ?? body?.reason
  if (reason === 'no-leader' || reason === 'timeout')
    return { type: 'failed', why: t('backupNoMajority'), lacksMajority: true }
  if (reason === 'backup-under-way') return { type: 'failed', why: t('backupUnderWay') }
  return { type: 'failed', why: (await refusalOf(response, body)).message }
}

/** Streams into a blob, which the browser keeps on disk if it is large. Only a whole backup becomes a file. */
async function receive(
  response: Response,
  report: (megabytes: number, megabytesInAll: number) => void,
): Promise<Failure | null> {
  const { body, headers, url } = response
  if (!body) return brokenConnection()
  collectWarnings(response, undefined)
  const reader = body.getReader()
  const megabytesInAll = Number(headers.get('Content-Length')) / MEGABYTE
  let [bytes, reported, hasBroken] = [0, -1, false]
  const counted = new ReadableStream<Uint8Array>({
    pull: async stream => {
      const { done, value } = await reader.read().catch(error => {
        hasBroken = true
        throw error
      })
      if (done) return stream.close()
      stream.enqueue(value)
      bytes += value.length
      const megabytes = Math.floor(bytes / MEGABYTE)
      if (megabytes > reported) report(megabytes, megabytesInAll)
      reported = megabytes
    },
  })
  try {
    save(
      await new Response(counted, {
        headers: { 'Content-Type': 'application/octet-stream' },
      }).blob(),
    )
    return null
  } catch {
    if (hasBroken) return brokenConnection()
    // The node sends one backup at a time.
    await reader.cancel().catch(() => undefined)
    return { type: 'failed', why: t('backupTooLarge'), link: url }
  }
}

export const backupFileName = (): string => `ipam-${new Date().toISOString().slice(0, 10)}.backup`

function save(backup: Blob): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(backup)
  link.download = backupFileName()
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_URL_MS)
}
