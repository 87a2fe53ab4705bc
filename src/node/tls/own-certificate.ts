// The certificate that a node makes for itself with the cluster's CA. It lives in memory only, so a node that was off
// for years starts with a valid one, and renewal needs no other node.
import { issueCertificate, type KeyedCertificate, unpermittedHosts } from '../../lib/index.js'
import type { Clock, Log, PeerTls } from '../../raft/index.js'
import type { CertificateFiles } from './certificate-files.js'

const DAY_MS = 24 * 3_600_000
/** Valid this long before it is made, for clients and peers whose clocks are behind. */
const BACKDATED_MS = 30 * DAY_MS
const VALID_MS = 365 * DAY_MS
const RENEW_AFTER_MS = 30 * DAY_MS
/** The wall clock is polled, because it can be set, and a machine can sleep, while a timer waits. */
const POLL_MS = 10_000

type Dependencies = { readonly clock: Pick<Clock, 'after' | 'wallMs'>; readonly log: Log }
type Authority = Pick<CertificateFiles, 'cert' | 'key' | 'onChange'>
/** Whom the certificate is for. `hosts` is asked again at every poll. */
export type Subject = { readonly commonName: string; hosts(): readonly string[] }

type Issued = KeyedCertificate & {
  readonly ca: string
  readonly hosts: readonly string[]
  /** Those of `hosts` that the CA does not permit. With them, the certificate would be refused for all. */
  readonly leftOut: readonly string[]
  readonly issuedMs: number
}

export class OwnCertificate {
  readonly #authority: Authority
  readonly #subject: Subject
  readonly #dependencies: Dependencies
  readonly #listeners: (() => void)[] = []
  #current: Issued
  #cancelPoll: () => void
  /** Renewals run one after another, so that an older certificate never replaces a newer one. */
  #renewing: Promise<void> = Promise.resolve()

  static async open(
    authority: Authority,
    subject: Subject,
    dependencies: Dependencies,
  ): Promise<OwnCertificate> {
    const first = await issue(authority, subject, dependencies.clock.wallMs())
    return new OwnCertificate(first, authority, subject, dependencies)
  }

  private constructor(
    first: Issued,
    authority: Authority,
    subject: Subject,
    dependencies: Dependencies,
  ) {
    this.#current = first
    this.#authority = authority
    this.#subject = subject
    this.#dependencies = dependencies
    this.#cancelPoll = dependencies.clock.after(POLL_MS, () => this.#poll())
    authority.onChange(() => void this.renewIfDue())
  }

  /** The chain: this node's certificate, then the CA's. */
  get cert(): string {
    return this.#current.cert
  }

  get key(): string {
    return this.#current.key
  }

  /** The CAs whose nodes this one trusts. */
  get ca(): string {
    return this.#current.ca
  }

  get expiresMs(): number {
    return this.#current.issuedMs + VALID_MS
  }

  /** The listener is called after a new certificate takes effect. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener)
  }

  /** If no new certificate can be made, the old one stays and the log says why. */
  renewIfDue(): Promise<void> {
    this.#renewing = this.#renewing.then(async () => {
      try {
        if (this.#isDue()) await this.#renew()
      } catch (error) {
        const reason = (error as Error).message
        this.#dependencies.log.error({ reason }, 'cannot make a new certificate for this node')
      }
    })
    return this.#renewing
  }

  /** What this node would show and trust with another CA. */
  madeWith(authority: KeyedCertificate): Promise<PeerTls> {
    return issue(authority, this.#subject, this.#dependencies.clock.wallMs())
  }

  close(): void {
    this.#cancelPoll()
  }

  #isDue(): boolean {
    const { ca, hosts, issuedMs } = this.#current
    const ageMs = this.#dependencies.clock.wallMs() - issuedMs
    // A negative age: it was made while the clock was ahead, and may not be valid yet.
    if (ageMs >= RENEW_AFTER_MS || ageMs < -DAY_MS) return true
    return ca !== this.#authority.cert || hosts.join() !== this.#subject.hosts().join()
  }

  async #renew(): Promise<void> {
    const { clock, log } = this.#dependencies
    this.#current = await issue(this.#authority, this.#subject, clock.wallMs())
    const { hosts, leftOut } = this.#current
    log.info({ hosts, leftOut }, 'this node has made a new certificate')
    for (const listener of this.#listeners) listener()
  }

  #poll(): void {
    this.#cancelPoll = this.#dependencies.clock.after(POLL_MS, () => this.#poll())
    void this.renewIfDue()
  }
}

async function issue(
  { cert, key }: KeyedCertificate,
  subject: Subject,
  nowMs: number,
): Promise<Issued> {
  const hosts = subject.hosts()
  const leftOut = await unpermittedHosts({ cert, key }, hosts)
  const issued = await issueCertificate(
    { cert, key },
    {
      commonName: subject.commonName,
      hosts: hosts.filter(host => !leftOut.includes(host)),
      notBefore: new Date(nowMs - BACKDATED_MS),
      notAfter: new Date(nowMs + VALID_MS),
    },
  )
  return { ...issued, ca: cert, hosts, leftOut, issuedMs: nowMs }
}
