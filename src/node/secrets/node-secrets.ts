// The secrets that a node uses now. What it does with them is in the transport and the sealer, which follow this.
import { fingerprintOfSecret } from '../../auth/index.js'
import { type Config, readSecondSecret } from '../../config/index.js'
import { type Log, SECRET_REFUSAL_LENGTH_MAX, type SecretReport } from '../../lib/index.js'

export type SecretPair = { readonly main: string; readonly also: string | null }

export class NodeSecrets {
  readonly #followers: ((pair: SecretPair) => void)[] = []
  readonly #listeners: (() => void)[] = []
  #pair: SecretPair
  #report: SecretReport

  private constructor(pair: SecretPair) {
    this.#pair = withoutDouble(pair)
    this.#report = reportOf(this.#pair)
  }

  /**
   * A faulty second file does not end the start, or the same slip on every node would keep them all down after a power
   * cut.
   * @returns null without `secret_file`
   */
  static open({ secret, secretFiles }: Config, log: Pick<Log, 'error'>): NodeSecrets | null {
    if (secret === null || secretFiles === null) return null
    try {
      return new NodeSecrets({ main: secret, also: readSecondSecret(secretFiles) })
    } catch (error) {
      const reason = (error as Error).message
      log.error({ reason }, 'the second secret is not used')
      const secrets = new NodeSecrets({ main: secret, also: null })
      secrets.refuse(reason)
      return secrets
    }
  }

  get pair(): SecretPair {
    return this.#pair
  }

  get report(): SecretReport {
    return this.#report
  }

  /** Calls it with the secrets now, and after each reload. */
  follow(follower: (pair: SecretPair) => void): void {
    this.#followers.push(follower)
    follower(this.#pair)
  }

  /** Called after the report has changed. */
  onReport(listener: () => void): void {
    this.#listeners.push(listener)
  }

  use(pair: SecretPair): void {
    const { main: _, also: __, refusal: ___, ...sealing } = this.#report
    this.#pair = withoutDouble(pair)
    for (const follower of this.#followers) follower(this.#pair)
    this.#tell({ ...reportOf(this.#pair), ...sealing })
  }

  refuse(reason: string): void {
    this.#tell({ ...this.#report, refusal: reason.slice(0, SECRET_REFUSAL_LENGTH_MAX) })
  }

  noteSealing(sealing: Pick<SecretReport, 'inUse' | 'retired'>): void {
    const { inUse, retired, ...rest } = this.#report
    if (inUse !== sealing.inUse || retired !== sealing.retired) this.#tell({ ...rest, ...sealing })
  }

  #tell(report: SecretReport): void {
    this.#report = report
    for (const listener of this.#listeners) listener()
  }
}

export function reportOf({ main, also }: SecretPair): SecretReport {
  const second = also === null ? {} : { also: fingerprintOfSecret(also) }
  return { main: fingerprintOfSecret(main), ...second }
}

export function withoutDouble({ main, also }: SecretPair): SecretPair {
  return { main, also: also === main ? null : also }
}
