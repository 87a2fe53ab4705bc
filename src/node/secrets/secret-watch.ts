// Takes a running member through a change of the cluster's secret.
import type { SecretFiles } from '../../config/index.js'
import { lacksSecretInUse, type MemberSecrets, type SecretReport } from '../../lib/index.js'
import { type RaftDriver, systemClock } from '../../raft/index.js'
import type { SecretFacts } from '../../service/index.js'
import { handOverLeadership } from '../cluster/hand-over.js'
import type { NodeResources } from '../node-resources.js'
import { describeNeed, reloadRefusal } from './judge-secrets.js'
import { type NodeSecrets, reportOf, type SecretPair } from './node-secrets.js'
import { neededValues, type SealedValue, sealedKeyOf } from './sealed-values.js'
import { SecretReloader } from './secret-reloader.js'

const LOOK_EVERY_MS = 1_000

export class SecretWatch implements SecretFacts {
  readonly #opened: NodeResources
  readonly #secrets: NodeSecrets
  readonly #files: SecretFiles
  readonly #driver: RaftDriver
  readonly #reloader: SecretReloader
  #lastNeed: string | null = null
  #cancelTimer: () => void = () => {}

  /** @returns null without `secret_file` */
  static start(opened: NodeResources, driver: RaftDriver): SecretWatch | null {
    const { secrets, config, closing } = opened
    if (secrets === null || config.secretFiles === null) return null
    const watch = new SecretWatch(opened, { secrets, files: config.secretFiles, driver })
    closing.add('watch of the secrets', () => watch.#cancelTimer())
    watch.#look()
    return watch
  }

  private constructor(
    opened: NodeResources,
    parts: {
      readonly secrets: NodeSecrets
      readonly files: SecretFiles
      readonly driver: RaftDriver
    },
  ) {
    this.#opened = opened
    this.#secrets = parts.secrets
    this.#files = parts.files
    this.#driver = parts.driver
    this.#reloader = new SecretReloader(parts.secrets, parts.files, {
      findRefusal: pair => this.#findRefusal(pair),
      log: opened.log,
    })
  }

  /** Reads both files again, and uses them if that harms nobody. */
  reload(): void {
    this.#reloader.reload({ lacksSecret: this.need() !== null })
    this.#noteSealing()
  }

  /** What this node needs before it can serve; null if nothing. */
  need(): string | null {
    return describeNeed({
      own: this.#secrets.report,
      others: this.#others(),
      isRefused: this.#opened.joining.links?.facts?.isSecretRefused === true,
      alsoFile: this.#files.also,
      isLeader: this.#isLeader,
    })
  }

  /** Whether every member was last heard with this node's main secret as its own. */
  isAgreed(): boolean {
    return this.#others().every(({ report }) => report?.main === this.#secrets.report.main)
  }

  /** Whether another member can open the newest key for logins, and this one cannot. */
  lacksSecretInUse(): boolean {
    const heard = this.#others().flatMap(({ isConnected, report }) => (isConnected && report) || [])
    return lacksSecretInUse(this.#secrets.report, heard)
  }

  members(): MemberSecrets[] {
    this.#noteSealing()
    const own = {
      nodeId: this.#opened.config.nodeId,
      isConnected: true,
      report: this.#secrets.report,
    }
    return [own, ...this.#others()].sort((left, right) => left.nodeId - right.nodeId)
  }

  countSealedWith(fingerprint: string): number {
    const values = neededValues(this.#opened.state.store.reads)
    // Thousands of reverse zones can share one sealed text, which is decrypted only once.
    const sealers = new Map<string, string | undefined>()
    for (const value of values)
      if (!sealers.has(value.text)) sealers.set(value.text, this.#sealerOf(value))
    return values.filter(({ text }) => sealers.get(text) === fingerprint).length
  }

  loginsEndMs(keptFingerprint: string): number | null {
    const keys = this.#opened.state.store.reads.identities().signingKeys()
    const lost = keys.filter(key => this.#sealerOf(sealedKeyOf(key)) !== keptFingerprint)
    const ends = lost.flatMap(({ retiresMs }) => retiresMs ?? [])
    return ends.length === 0 ? null : Math.max(...ends)
  }

  get #isLeader(): boolean {
    return this.#driver.roleStatus().role === 'leader'
  }

  #findRefusal(pair: SecretPair): string | null {
    const now = this.#secrets.report
    const wanted = reportOf(pair)
    const dropped = [now.main, now.also].filter(
      each => each !== wanted.main && each !== wanted.also,
    )
    const lostCount = dropped.reduce(
      (sum, each) => sum + (each ? this.countSealedWith(each) : 0),
      0,
    )
    return reloadRefusal({
      now,
      wanted,
      others: this.#others(),
      lostCount,
      isLeader: this.#isLeader,
    })
  }

  #others(): MemberSecrets[] {
    const { config, joining, members } = this.#opened
    const connected = joining.bootstrap.connectedPeers()
    const seen = joining.bootstrap.seenPeers()
    const listed = joining.memberIds() ?? members.map(({ nodeId }) => nodeId)
    return listed
      .filter(nodeId => nodeId !== config.nodeId)
      .map(nodeId => ({
        nodeId,
        isConnected: connected.some(peer => peer.nodeId === nodeId),
        report: seen.find(peer => peer.nodeId === nodeId)?.secrets ?? null,
      }))
  }

  /** The fingerprint of the one of this node's secrets that has sealed the value. */
  #sealerOf({ text, purpose }: SealedValue): string | undefined {
    const { main, also } = this.#secrets.report
    const which = this.#opened.identity.sealer.sealedWith(text, purpose)
    return which === null ? undefined : { main, second: also }[which]
  }

  #look(): void {
    this.#cancelTimer = systemClock.after(LOOK_EVERY_MS, () => this.#look())
    const { state, log, config } = this.#opened
    if (state.store.hasFailed() || state.store.isLoading) return
    this.#noteSealing()
    const need = this.need()
    if (need !== null && need !== this.#lastNeed)
      log.error({ reason: need }, 'this node lacks a secret')
    this.#lastNeed = need
    // systemd delivers no reload to a service that is still starting, so the node cannot wait for one.
    if (need !== null) {
      this.#reloader.poll()
      this.#noteSealing()
    }
    // It could send no webhook and no mail. A leader that has both secrets seals the values anew.
    if (this.lacksSecretInUse())
      void handOverLeadership(config, { raft: this.#driver, clock: systemClock })
  }

  #noteSealing(): void {
    const { state, nodeLog, fail } = this.#opened
    const newest = state.store.reads.identities().signingKeys().at(-1)
    const inUse = newest && this.#sealerOf(sealedKeyOf(newest))
    const noted: Pick<SecretReport, 'inUse' | 'retired'> = nodeLog.directory.identity.sealing ?? {}
    const isNews = inUse !== undefined && inUse !== noted.inUse
    const retired = isNews ? noted.inUse : noted.retired
    const isToNote = this.#secrets.pair.also !== null || noted.inUse !== undefined
    if (isNews && isToNote) nodeLog.directory.recordSecretInUse(inUse).catch(fail)
    this.#secrets.noteSealing({ ...(inUse && { inUse }), ...(retired && { retired }) })
  }
}
