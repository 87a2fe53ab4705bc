// Reloads certificates when their files change, since certbot and Kubernetes replace them while the node runs.
import { statSync } from 'node:fs'
import {
  type CertificatePaths,
  type Certificates,
  type FindEnds,
  readCertificates,
} from '../../config/index.js'
import type { CertificateEnd, CertificateFault } from '../../lib/index.js'
import type { Clock, Log } from '../../raft/index.js'

/** How often the files are checked. */
const POLL_MS = 10_000

type FilesClock = Pick<Clock, 'after' | 'wallMs'>
export type FindFault = (certificates: Certificates) => Promise<CertificateFault | null>

export class CertificateFiles {
  /** Has the last word on files that are sound in themselves. It returns a reason, or null to let them be used. */
  findRefusal: (loaded: Certificates) => Promise<string | null> = async () => null
  readonly #paths: CertificatePaths
  readonly #clock: FilesClock
  readonly #log: Log
  readonly #findFault: FindFault
  readonly #findEnds: FindEnds
  readonly #listeners: (() => void)[] = []
  #current: Certificates
  #ends: readonly CertificateEnd[]
  /** Inode, mtime and size of each file at the last read. */
  #lastFingerprint: string
  /** Why the files could not be used when they were last read. */
  #lastError: string | null = null
  #cancelPoll: () => void
  /** Reloads run one after another, so that older files never replace newer ones. */
  #reloading: Promise<void> = Promise.resolve()

  /** @throws ConfigError when the files cannot be used */
  constructor(
    paths: CertificatePaths,
    { findFault, findEnds }: { readonly findFault: FindFault; readonly findEnds: FindEnds },
    { clock, log }: { readonly clock: FilesClock; readonly log: Log },
  ) {
    this.#paths = paths
    this.#clock = clock
    this.#log = log
    this.#findFault = findFault
    this.#findEnds = findEnds
    this.#lastFingerprint = this.#fingerprint()
    this.#current = readCertificates(paths)
    this.#ends = findEnds(paths, this.#current)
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

  get ends(): readonly CertificateEnd[] {
    return this.#ends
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
      const refusal = this.#isInUse(loaded) ? null : await this.findRefusal(loaded)
      if (refusal !== null) throw new Error(refusal)
    } catch (error) {
      this.#logUnusable((error as Error).message)
      return
    }
    this.#lastError = null
    if (this.#isInUse(loaded)) return
    this.#current = loaded
    this.#ends = this.#findEnds(this.#paths, loaded)
    this.#log.info({ file: this.#paths.cert, ends: expiryText(loaded) }, 'new certificate in use')
    for (const listener of this.#listeners) listener()
  }

  #isInUse(loaded: Certificates): boolean {
    const { cert, key, ca } = this.#current
    return loaded.cert === cert && loaded.key === key && loaded.ca === ca
  }

  /** @throws the reason why the other side would refuse `loaded`, unless the certificate in use is no better */
  async #refuseIfWorse(loaded: Certificates): Promise<void> {
    const fault = await this.#faultOf(loaded)
    if (fault === null) return
    // A fault that both have may be none: the other nodes can trust a CA that this node's file lacks.
    const current = await this.#faultOf(this.#current)
    if (current?.kind === fault.kind) return
    if (current?.kind === 'dates' && fault.kind !== 'usage') return
    throw new Error(fault.reason)
  }

  async #faultOf(pems: Certificates): Promise<CertificateFault | null> {
    const fault = await this.#findFault(pems)
    if (fault !== null) return fault
    const hasEnded = this.#findEnds(this.#paths, pems).some(
      ({ kind, endMs }) => kind === 'chain' && endMs <= this.#clock.wallMs(),
    )
    return hasEnded ? { kind: 'dates', reason: 'a CA in its chain has expired' } : null
  }

  #poll(): void {
    this.#cancelPoll = this.#clock.after(POLL_MS, () => this.#poll())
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
