// What a restore does about a backup's sealed values: seals them anew if it is given their old secrets, and finds those
// that the node will not be able to open.
import {
  Sealer,
  SMTP_PASSWORD_PURPOSE,
  systemRandom,
  TSIG_SECRET_PURPOSE,
  WEBHOOK_SECRET_PURPOSE,
} from '../../auth/index.js'
import {
  readSealedValues,
  replaceSealedValues,
  type SealedKind,
  type SealedValue,
} from '../../store/index.js'
import { readOrCreateOwnSecret, readOwnSecret } from '../secrets/own-secret.js'

export type OldSecret = { readonly file: string; readonly secret: string }

export type RestoreSecrets = {
  /** The secret in `secret_file`, and the second one; none without that option. @throws a readable error */
  readonly readConfigured: () => readonly string[]
  readonly old: readonly OldSecret[]
}

/** All the secrets of webhooks are counted together. */
export type SealedCounts = {
  readonly [Kind in Exclude<SealedKind, 'webhookUrl' | 'webhookHeader'>]: number
}

export type SealedReport = {
  /** null without old secrets. */
  readonly sealedAnew: SealedCounts | null
  /** What no secret that the restore could read opens. */
  readonly unopened: SealedCounts
  readonly nodeSecret:
    | { readonly type: 'present' | 'absent' }
    | { readonly type: 'unreadable'; readonly reason: string }
}

const purposes: { readonly [Kind in SealedKind]: string } = {
  webhook: WEBHOOK_SECRET_PURPOSE,
  webhookUrl: WEBHOOK_SECRET_PURPOSE,
  webhookHeader: WEBHOOK_SECRET_PURPOSE,
  tsig: TSIG_SECRET_PURPOSE,
  updateKey: TSIG_SECRET_PURPOSE,
  smtp: SMTP_PASSWORD_PURPOSE,
}

type RestoredFiles = { readonly databasePath: string; readonly directory: string }

/**
 * Without old secrets, it only looks. With them, it makes the directory's own secret if there is none to seal with.
 * @throws a readable error, before it writes, if an old secret seems to be the wrong one
 */
export async function settleSealedValues(
  { databasePath, directory }: RestoredFiles,
  secrets: RestoreSecrets,
): Promise<SealedReport> {
  const values = readSealedValues(databasePath)
  if (secrets.old.length === 0) return surveyValues(values, directory, secrets)
  const nodeSecrets = await readNodeSecrets(directory, secrets)
  const allSecrets = [...nodeSecrets, ...secrets.old.map(({ secret }) => secret)]
  const unopened = unopenedBy(allSecrets, values)
  if (unopened.length > 0) requireEachOpensSome(secrets.old, unopenedBy(nodeSecrets, values))
  const secret = nodeSecrets[0] ?? (await readOrCreateOwnSecret(directory))
  const sealer = new Sealer(secret, systemRandom, allSecrets)
  const sealedAnew = values.flatMap(value => {
    const text = sealer.reseal(value.text, purposes[value.kind])
    return text === null ? [] : [{ ...value, text }]
  })
  replaceSealedValues(databasePath, sealedAnew)
  return {
    sealedAnew: countsOf(sealedAnew),
    unopened: countsOf(unopened),
    nodeSecret: { type: 'present' },
  }
}

/** An unreadable secret stops no restore, as it may be put in place before the start. */
async function surveyValues(
  values: readonly SealedValue[],
  directory: string,
  secrets: RestoreSecrets,
): Promise<SealedReport> {
  const sealedAnew = null
  try {
    const nodeSecrets = await readNodeSecrets(directory, secrets)
    const type = nodeSecrets.length === 0 ? 'absent' : 'present'
    return { sealedAnew, unopened: countsOf(unopenedBy(nodeSecrets, values)), nodeSecret: { type } }
  } catch (error) {
    const reason = (error as Error).message
    return { sealedAnew, unopened: countsOf(values), nodeSecret: { type: 'unreadable', reason } }
  }
}

/** The secrets with which the node will open values. It seals with the first. */
async function readNodeSecrets(directory: string, secrets: RestoreSecrets): Promise<string[]> {
  const found = [...secrets.readConfigured(), await readOwnSecret(directory)]
  return found.filter(secret => secret !== null)
}

function requireEachOpensSome(old: readonly OldSecret[], needy: readonly SealedValue[]): void {
  const useless = old.find(({ secret }) => unopenedBy([secret], needy).length === needy.length)
  if (useless === undefined) return
  throw new Error(
    `The secret in ${useless.file} opens none of the backup's values that need an old secret, and nothing was restored. Name the secret that the cluster had when the backup was taken, or leave this file out.`,
  )
}

function unopenedBy(secrets: readonly string[], values: readonly SealedValue[]): SealedValue[] {
  const sealer = new Sealer(secrets[0] ?? null, systemRandom, secrets.slice(1))
  return values.filter(({ kind, text }) => sealer.open(text, purposes[kind]) === null)
}

function countsOf(values: readonly SealedValue[]): SealedCounts {
  const count = (kind: SealedKind) => values.filter(value => value.kind === kind).length
  return {
    webhook: count('webhook') + count('webhookUrl') + count('webhookHeader'),
    tsig: count('tsig'),
    updateKey: count('updateKey'),
    smtp: count('smtp'),
  }
}
