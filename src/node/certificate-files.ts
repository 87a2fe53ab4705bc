// Reloads certificates when their files change, since certbot and Kubernetes replace them while the node runs.
import { statSync } from 'node:fs'
import { type CertificatePaths, type Certificates, readCertificates } from '../config/index.js'
import type { CertificateFault } from '../lib/index.js'
import type { Clock, Log } from '../raft/index.js'

/** How often the files are checked. */
const POLL_MS = 10_000
const WARN_BEFORE_EXPIRY_MS = 14 * 24 * 3_600_000

type FilesClock = Pick<Clock, 'after' | 'wallMs'>
export type FindFault = (certificates: Certificates) => Promise<CertificateFault | null>

export class CertificateFiles {
  readonly #paths: CertificatePaths
  readonly #clock: FilesClock
  readonly #log: Log
  readonly #findFault: FindFault
  readonly #listeners: (() => void)[] = []
  #current: Certificates
  /** Inode, mtime and size of each file at the last read. */
  #lastFingerprint: string
  /** Why the files could not be used when they were last read. */
  #lastError: string | null = null
  /** The expiry warning already logged for the current certificate. */
  #lastExpiryWarning: 'end' | 'nearing end' | null = null
  #cancelPoll: () => void
  /** Reloads run one after another, so that older files never replace newer ones. */
  #reloading: Promise<void> = Promise.resolve()

  /** @throws ConfigError when the files cannot be used */
  constructor(
    paths: CertificatePaths,
    findFault: FindFault,
    { clock, log }: { readonly clock: FilesClock; readonly log: Log },
  ) {
    this.#paths = paths
    this.#clock = clock
    this.#log = log
    this.#findFault = findFault
    this.#lastFingerprint = this.#fingerprint()
    this.#current = readCertificates(paths)
    this.#warnOfExpiry()
    this.#cancelPoll = clock.after(POLL_MS, () => this.#poll())
  }

  get cert(): string {
    return this.#current.cert
  }

  get key(): string {
    return this.#current.key
  }

  get ca(): string | null {
    return this.#current.ca
  }

  get expiresMs(): number {
    return this.#current.expiresMs
  }

  /** The listener is called after new certificates take effect. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener)
  }

  /** Reads the files now. If they cannot be used, nothing changes and the log says why. */
  reload(): Promise<void> {
    this.#reloading = this.#reloading.then(() => this.#replace())
    return this.#reloading
  }

  close(): void {
    this.#cancelPoll()
  }

  async #replace(): Promise<void> {
    this.#lastFingerprint = this.#fingerprint()
    let loaded: Certificates
    try {
      loaded = readCertificates(this.#paths)
      await this.#refuseIfWorse(loaded)
    } catch (error) {
      this.#logUnusable((error as Error).message)
      return
    }
    this.#lastError = null
    const { cert, key, ca } = this.#current
    if (loaded.cert === cert && loaded.key === key && loaded.ca === ca) return
    this.#current = loaded
    this.#lastExpiryWarning = null
    this.#log.info({ file: this.#paths.cert, ends: expiryText(loaded) }, 'new certificate in use')
    this.#warnOfExpiry()
    for (const listener of this.#listeners) listener()
  }

  /** @throws the reason why the other side would refuse `loaded`, unless the certificate in use is no better */
  async #refuseIfWorse(loaded: Certificates): Promise<void> {
    const fault = await this.#findFault(loaded)
    if (fault === null) return
    // A fault that both have may be none: the other nodes can trust a CA that this node's file lacks.
    const current = await this.#findFault(this.#current)
    if (current?.kind === fault.kind) return
    if (current?.kind === 'dates' && fault.kind !== 'usage') return
    throw new Error(fault.reason)
  }

  #poll(): void {
    this.#cancelPoll = this.#clock.after(POLL_MS, () => this.#poll())
    this.#warnOfExpiry()
    // Keep retrying rejected files, because the certificate and key are not replaced atomically.
    if (this.#lastError !== null || this.#fingerprint() !== this.#lastFingerprint)
      void this.reload()
  }

  #logUnusable(reason: string): void {
    if (this.#lastError === reason) return
    this.#lastError = reason
    this.#log.warn(
      { file: this.#paths.cert, reason, ends: expiryText(this.#current) },
      'new certificate cannot be used, the old one stays in use',
    )
  }

  #warnOfExpiry(): void {
    const leftMs = this.#current.expiresMs - this.#clock.wallMs()
    const warning = leftMs <= 0 ? 'end' : leftMs < WARN_BEFORE_EXPIRY_MS ? 'nearing end' : null
    if (warning === this.#lastExpiryWarning) return
    this.#lastExpiryWarning = warning
    const fields = { file: this.#paths.cert, ends: expiryText(this.#current) }
    if (warning === 'end') this.#log.error(fields, 'certificate has expired: it will be refused')
    else if (warning !== null) this.#log.warn(fields, 'certificate expires soon')
  }

  #fingerprint(): string {
    const { cert, key, ca } = this.#paths
    return [cert, key, ...(ca === null ? [] : [ca])].map(fingerprintOf).join(' ')
  }
}

function fingerprintOf(path: string): string {
  try {
    const { ino, mtimeMs, size } = statSync(path)
    return `${ino}:${mtimeMs}:${size}`
  } catch {
    // Missing or unreadable: reading it will log why, and the old certificate stays in use.
    return 'none'
  }
}

function expiryText({ expiresMs }: Certificates): string {
  return new Date(expiresMs).toISOString()
}
