// Keeps the secrets of the identity providers equal to their files, so that rotating one needs no restart.
import type { Config } from '../../config/index.js'
import type { Log } from '../../lib/index.js'
import type { Clock } from '../../raft/index.js'

/** Kubernetes replaces a mounted secret without sending a signal. */
const POLL_MS = 10_000

type Dependencies = {
  readonly clock: Pick<Clock, 'after'>
  readonly log: Pick<Log, 'info' | 'warn'>
}

export function followProviderSecrets(
  { oidc, ldap }: Config['providers'],
  { clock, log }: Dependencies,
): { reload(): void; close(): void } {
  const secrets = [oidc?.clientSecret, ldap?.searcher?.password].flatMap(secret => secret ?? [])
  /** By option. Polling reports a problem only once, but every reload reports it again. */
  const problems = new Map<string, string>()
  const reread = (): void => {
    for (const secret of secrets) {
      const { option } = secret
      try {
        if (secret.reread()) log.info({ option }, 'new secret of the identity provider in use')
        problems.delete(option)
      } catch (error) {
        const reason = (error as Error).message
        if (problems.get(option) === reason) continue
        problems.set(option, reason)
        log.warn(
          { option, reason },
          'the secret of the identity provider cannot be read; this node keeps the one that it has',
        )
      }
    }
  }
  let cancel = clock.after(POLL_MS, function poll() {
    cancel = clock.after(POLL_MS, poll)
    reread()
  })
  return {
    reload() {
      problems.clear()
      reread()
    },
    close: () => cancel(),
  }
}
