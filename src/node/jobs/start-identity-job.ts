// Connects the job that keeps the keys for logins, the first admin and the sealed values to a running member.
import {
  IdentityJob,
  type IdentityJobDependencies,
  identityJobDefaults,
} from '../../effects/index.js'
import { systemClock } from '../../raft/index.js'
import { firstAdminPasswordReader } from '../identity.js'
import type { NodeResources, RunningMember } from '../node-resources.js'
import { sealedKeyOf } from '../secrets/sealed-values.js'
import { SecretsToSeal } from '../secrets/secret-to-seal.js'

/** Old signing keys and failed logins are kept this much longer, as clocks and options may differ between nodes. */
const SLACK_MS = 5 * 60_000

export function startIdentityJob(
  opened: NodeResources,
  member: RunningMember,
  entryTimeMs: () => number,
): IdentityJob {
  const { gateway, driver, secretWatch } = member
  const { config, nodeEnvironment, state, identity, log } = opened
  const { store } = state
  const { keyRotationMs: rotationMs, accessTtlMs, lockMs } = config
  const secretsToSeal = new SecretsToSeal(identity.sealer)
  const retention = { keepMs: accessTtlMs + SLACK_MS, failuresKeptMs: lockMs + SLACK_MS }
  return new IdentityJob(
    { ...identityJobDefaults, rotationMs, ...retention },
    {
      gateway,
      raft: {
        isLeader: () => driver.roleStatus().role === 'leader',
        onStatus: listener => driver.onStatus(listener),
      },
      state: () => (store.reads.cluster() === null ? null : store.reads.identities()),
      entryTimeMs,
      keys: keysOf(opened, member),
      secretToSeal: () => secretsToSeal.next(store.reads, secretWatch?.isAgreed()),
      firstPassword: firstAdminPasswordReader(config, nodeEnvironment.environment),
      hash: password => identity.hasher.hash(password),
      print: nodeEnvironment.print,
      clock: systemClock,
      log,
    },
  )
}

function keysOf(
  { identity: { keys, sealer } }: NodeResources,
  { secretWatch }: RunningMember,
): IdentityJobDependencies['keys'] {
  return {
    make: () => keys.make(),
    // A key that another member can open is not lost, and replacing it would sign everybody out.
    canOpen: key => keys.canOpen(key) || secretWatch?.lacksSecretInUse() === true,
    needsSealing(key) {
      const { text, purpose } = sealedKeyOf(key)
      const isOutdated = sealer.sealedWith(text, purpose) === 'second' && secretWatch?.isAgreed()
      return isOutdated === true || keys.needsSealing(key)
    },
  }
}
