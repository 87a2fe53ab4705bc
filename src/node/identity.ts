// Sets up authentication: the shared password hasher, the cache of verified tokens and the first admin's password.
import {
  FirstAdminError,
  type FirstAdminPassword,
  firstAdminPassword,
  KeyRing,
  type KeysSource,
  LdapDirectory,
  nativeArgon2,
  OidcProvider,
  PasswordHasher,
  passwordHasherDefaults,
  Sealer,
  systemRandom,
  VerifiedTokens,
  Workloads,
} from '../auth/index.js'
import type { Config } from '../config/index.js'
import type { Log } from '../lib/index.js'
import { systemClock } from '../raft/index.js'
import type { IdentityTools } from '../service/index.js'
import { fetchKeys } from './fetch-keys.js'
import type { NodeEnvironment } from './node-resources.js'
import { Outbound } from './outbound/outbound.js'
import { providerFetch } from './outbound/provider-fetch.js'
import type { NodeSecrets } from './secrets/node-secrets.js'
import { readOrCreateOwnSecret, readOwnSecret } from './secrets/own-secret.js'

/** @param secrets which the sealer then follows */
export async function createIdentityTools(
  {
    secret,
    dataDirectory,
    outbound,
    providers: { oidc, ldap, rules },
  }: Pick<Config, 'secret' | 'dataDirectory' | 'outbound' | 'providers'>,
  secrets: NodeSecrets | null = null,
): Promise<IdentityTools> {
  const random = systemRandom
  const hashing = { argon2: nativeArgon2, timer: systemClock, random }
  const hasher = new PasswordHasher(passwordHasherDefaults, hashing)
  // Without `secret_file`, a node generates a local secret. If `secret_file` is added later, the local secret is kept
  // to decrypt older values.
  const localSecret =
    secret === null
      ? await readOrCreateOwnSecret(dataDirectory)
      : await readOwnSecret(dataDirectory)
  // `secret_file` may name that very file. Then a change of the secret must end its use.
  const isOlder =
    localSecret !== null && localSecret !== secret && localSecret !== secrets?.pair.also
  // Encrypts stored secrets, such as signing keys and webhook secrets.
  const sealer = new Sealer(secret ?? localSecret, random, isOlder ? [localSecret] : [])
  secrets?.follow(({ main, also }) => sealer.use(main, also))
  const keys = new KeyRing(sealer, random)
  const fetch = providerFetch(new Outbound(outbound))
  const providers = {
    oidc: oidc && (await OidcProvider.open({ ...oidc, fetch })),
    ldap: ldap && (await LdapDirectory.open(ldap)),
    rules,
  }
  return { verified: new VerifiedTokens(), keys, sealer, hasher, random, providers }
}

/** Nothing is fetched before the first token comes, so an issuer that is down cannot delay the start. */
export function createWorkloads(
  { workloads, outbound }: Config,
  log: Log,
): Pick<IdentityTools, 'workloads'> {
  const dependencies = {
    fetchKeys: (source: KeysSource) => fetchKeys(source, new Outbound(outbound)),
    log,
    monotonicMs: () => systemClock.monotonicMs(),
  }
  return workloads.length === 0 ? {} : { workloads: new Workloads(workloads, dependencies) }
}

/** Rereads the password on every call, since the file may be added after startup. */
export function firstAdminPasswordReader(
  config: Pick<Config, 'adminPasswordFile'>,
  environment: NodeEnvironment['environment'],
): () => FirstAdminPassword {
  return () => firstAdminPassword({ environment, file: config.adminPasswordFile }, systemRandom)
}

/**
 * Aborts startup on an invalid password, before anything is opened. A missing file is fine, since it should be deleted
 * after use.
 * @throws FirstAdminError
 */
export function checkFirstPassword(password: () => FirstAdminPassword): void {
  try {
    password()
  } catch (error) {
    if (error instanceof FirstAdminError && error.code === 'file-unreadable') return
    throw error
  }
}
