// Reads a running node's secret files again.
import { readSecondSecret, readSecret, type SecretFiles } from '../../config/index.js'
import type { Clock, Log } from '../../raft/index.js'
import { type NodeSecrets, type SecretPair, withoutDouble } from './node-secrets.js'

const POLL_MS = 1_000

export type ReloadRules = {
  /** Returns why the node must keep its current secrets, or null if it may use these. */
  readonly findRefusal: (wanted: SecretPair) => string | null
  readonly log: Pick<Log, 'info' | 'error'>
}

export class SecretReloader {
  readonly #secrets: NodeSecrets
  readonly #files: SecretFiles
  readonly #rules: ReloadRules
  #lastRefusal: string | null = null
  #premature: SecretPair | null = null

  constructor(secrets: NodeSecrets, files: SecretFiles, rules: ReloadRules) {
    this.#secrets = secrets
    this.#files = files
    this.#rules = rules
  }

  /** Handles the operator's request, and so always logs a refusal. */
  reload({ lacksSecret }: { readonly lacksSecret: boolean }): void {
    this.#lastRefusal = null
    const pair = this.#read()
    if (pair === null) return
    const isUsed = this.#tryUse(pair)
    this.#premature = isUsed || lacksSecret ? null : pair
  }

  /** Can be called repeatedly: it does nothing if the files are in use, and logs each refusal only once. */
  poll(): void {
    const pair = this.#read()
    // A step that was refused as too early must not take effect just because the peers that it would harm are down.
    if (pair === null || isSamePair(pair, this.#premature)) return
    const hasRefusal = this.#secrets.report.refusal !== undefined
    if (hasRefusal || !isSamePair(pair, this.#secrets.pair)) this.#tryUse(pair)
  }

  #read(): SecretPair | null {
    try {
      const main = readSecret(this.#files.main, true) as string
      return withoutDouble({ main, also: readSecondSecret(this.#files) })
    } catch (error) {
      this.#refuse((error as Error).message)
      return null
    }
  }

  #tryUse(pair: SecretPair): boolean {
    const reason = this.#rules.findRefusal(pair)
    if (reason !== null) {
      this.#refuse(reason)
      return false
    }
    const before = this.#secrets.pair
    this.#lastRefusal = null
    this.#premature = null
    this.#secrets.use(pair)
    const change = { isMainNew: pair.main !== before.main, hasSecond: pair.also !== null }
    if (!isSamePair(pair, before)) this.#rules.log.info(change, 'new secrets in use')
    return true
  }

  #refuse(reason: string): void {
    if (reason === this.#lastRefusal) return
    this.#lastRefusal = reason
    const { log } = this.#rules
    log.error({ reason }, 'the secret files are refused; this node keeps the secrets that it has')
    this.#secrets.refuse(reason)
  }
}

/**
 * Keeps the secrets equal to the files while a node waits to become part of a cluster. Such a node cannot always tell
 * that its secret is wrong, and it has no data or vote that a change could put at risk.
 * @returns a function that stops polling
 */
export function followSecretFiles(
  secrets: NodeSecrets | null,
  files: SecretFiles | null,
  { clock, log }: { readonly clock: Pick<Clock, 'after'>; readonly log: ReloadRules['log'] },
): () => void {
  if (secrets === null || files === null) return () => {}
  const reloader = new SecretReloader(secrets, files, { findRefusal: () => null, log })
  let cancel = clock.after(POLL_MS, function poll() {
    cancel = clock.after(POLL_MS, poll)
    reloader.poll()
  })
  return () => cancel()
}

function isSamePair(left: SecretPair, right: SecretPair | null): boolean {
  return left.main === right?.main && left.also === right.also
}
