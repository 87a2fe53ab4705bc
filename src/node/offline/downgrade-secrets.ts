// Checks a stopped node's secrets before a rollback to a release that reads only one secret file.
import type { SecretFiles } from '../../config/index.js'
import type { Release } from '../../lib/index.js'
import { inspectSealedValues } from '../../store/index.js'
import { readOwnSecret } from '../secrets/own-secret.js'
import { unopenedBy } from './restore-sealed.js'

export type DowngradeSecrets = {
  /** null if no `secret_file` is known. */
  readonly files: SecretFiles | null
  /** Each secret is null if its file is missing or unreadable. */
  readonly main: string | null
  readonly second: string | null
  /** Why the configuration or a secret file could not be read. */
  readonly readErrors: readonly string[]
}

type Verdict = { readonly refusal: string | null; readonly warnings: readonly string[] }
type NodeFiles = { readonly directory: string; readonly databasePath: string }

/** Secret rotation was introduced by the release with this command version. */
const ROTATION_VERSION = 18

/**
 * Only a rotation in progress is refused. A lost secret or an unreadable file affects both releases equally, so a
 * refusal would block the rollback without protecting anything.
 */
export async function checkDowngradeSecrets(
  { directory, databasePath }: NodeFiles,
  { files, main, second, readErrors }: DowngradeSecrets,
  { version, commandVersion }: Release,
): Promise<Verdict> {
  if (commandVersion >= ROTATION_VERSION) return { refusal: null, warnings: [] }
  const problems = [...readErrors]
  const own = await readOwnSecret(directory).catch((error: Error) => {
    problems.push(error.message)
    return null
  })
  const usable = [main, own].filter(secret => secret !== null)
  const unopened = unopenedBy(usable, inspectSealedValues(databasePath))
  if (files !== null && second !== null && second !== main) {
    const dependentCount = unopened.length - unopenedBy([second], unopened).length
    return { refusal: rotationRefusal(files, version, dependentCount), warnings: [] }
  }
  const isMainKnown = (files === null ? own : main) !== null
  if (!isMainKnown && problems.length === 0)
    problems.push('no secret_file is known; give --config or set IPAM_SECRET_FILE')
  const warnings = problems.map(
    problem =>
      `not fully checked (${problem}). Make sure that no secret rotation is in progress, because ${version} reads only one secret.`,
  )
  if (isMainKnown && unopened.length > 0)
    warnings.push(
      `this node's secret cannot decrypt ${unopened.length} of the stored webhook secrets, TSIG keys and mail password. If you still have their secret, put it back as the second secret file and finish the rotation before you install ${version}. Otherwise, set these values again.`,
    )
  return { refusal: null, warnings }
}

function rotationRefusal(files: SecretFiles, version: string, dependentCount: number): string {
  const deletionNote =
    dependentCount === 0
      ? `If this release no longer starts: check that ${files.main} is the same on all nodes, and move ${files.also} elsewhere.`
      : `Do not just delete ${files.also}: its secret is needed to decrypt ${dependentCount} of the stored values.`
  return [
    `A secret rotation is in progress, and ${version} does not read the second secret in ${files.also}.`,
    'Start this node again with the current release and the upgrade hold, and do one of the following:',
    '- Finish the rotation: follow the steps that `ipam cluster status` shows. Every node must be running and upgraded.',
    '- Cancel it, if some node has not swapped its two secret files yet: swap them back and reload on each node that has. Then move the second file elsewhere and reload on every node.',
    deletionNote,
    'Then stop the node, and run this command again. See docs/operate/change-secrets.md.',
  ].join('\n')
}
