// The secrets that `ipam restore` reads, and what it says about the backup's sealed values.
import { readFileSync } from 'node:fs'
import {
  ConfigError,
  loadGivenOptions,
  readSecondSecret,
  readSecret,
  secretFilesOf,
} from '../../config/index.js'
import type { OldSecret, RestoreSecrets, SealedCounts, SealedReport } from '../../node/index.js'
import { CommandError, counted, exitCodes, type ProcessIo } from '../index.js'

const INDENT = ' '.repeat('secret:   '.length)

/** @throws CommandError if there are old secrets, and one of them or the configured one cannot be read */
export function restoreSecretsOf(
  oldFiles: readonly string[],
  configFile: string | undefined,
  environment: ProcessIo['environment'],
): RestoreSecrets {
  const readConfigured = (): string[] => {
    const given = loadGivenOptions({ file: configFile ?? null, environment, flags: {} })
    const files = secretFilesOf(given)
    const found = files === null ? [] : [readSecret(files.main, true), readSecondSecret(files)]
    return found.filter(secret => secret !== null)
  }
  const old = oldFiles.map(readOldSecret)
  if (old.length === 0) return { readConfigured, old }
  try {
    const configured = readConfigured()
    return { readConfigured: () => configured, old }
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    throw new CommandError(
      `--old-secret-file needs the node's secret to seal with: ${error.message}`,
      exitCodes.usage,
    )
  }
}

function readOldSecret(file: string): OldSecret {
  let secret: string
  try {
    secret = readFileSync(file, 'utf8').trim()
  } catch (error) {
    const reason = (error as Error).message
    throw new CommandError(`cannot read --old-secret-file ${file}: ${reason}`, exitCodes.usage)
  }
  if (secret === '') throw new CommandError(`--old-secret-file ${file} is empty`, exitCodes.usage)
  return { file, secret }
}

export function sealedJson({ sealedAnew, unopened, nodeSecret }: SealedReport): object {
  const isUnknown = nodeSecret.type === 'unreadable' && totalOf(unopened) > 0
  return {
    sealed_anew: sealedAnew === null ? 0 : totalOf(sealedAnew),
    sealed_unreadable: isUnknown ? null : totalOf(unopened),
  }
}

export function sealedLines(report: SealedReport): string[] {
  const done = report.sealedAnew === null ? [] : [sealedAnewLine(report.sealedAnew)]
  return [...done, ...unopenedLines(report)]
}

function sealedAnewLine(sealedAnew: SealedCounts): string {
  if (totalOf(sealedAnew) === 0) return 'sealed:   nothing anew, as no value needs an old secret'
  return `sealed:   anew with this node's secret, ${inWords(sealedAnew)}`
}

/** A value that does not open causes no error at the start, but mail, webhooks, zone transfers and updates fail later. */
function unopenedLines({ unopened, nodeSecret }: SealedReport): string[] {
  if (totalOf(unopened) === 0) return []
  const values = inWords(unopened)
  const again = 'restore again with --set-aside --old-secret-file FILE'
  switch (nodeSecret.type) {
    case 'present':
      return [
        `secret:   this node's secret cannot open ${values}`,
        `${INDENT}Set them again, or ${again}, once for each old secret`,
      ]
    case 'absent':
      return [
        `secret:   no secret_file is configured here, and the old secret is needed to open ${values}`,
        `${INDENT}Start the node with it, as secret_file or as the file "secret" in its directory; or ${again}`,
      ]
    case 'unreadable':
      return [
        `secret:   cannot tell whether this node's secret opens ${values}: ${nodeSecret.reason}`,
        `${INDENT}If it is not the backup's secret, ${again}`,
      ]
  }
}

/** `3 values (2 webhook secrets, the mail password)`. */
function inWords(counts: SealedCounts): string {
  const kinds = [
    ...(counts.webhook === 0 ? [] : [counted(counts.webhook, 'webhook secret')]),
    ...(counts.tsig === 0 ? [] : [counted(counts.tsig, 'TSIG key')]),
    ...(counts.updateKey === 0 ? [] : [counted(counts.updateKey, 'update key')]),
    ...(counts.smtp === 0 ? [] : ['the mail password']),
  ]
  return `${counted(totalOf(counts), 'value')} (${kinds.join(', ')})`
}

function totalOf({ webhook, tsig, updateKey, smtp }: SealedCounts): number {
  return webhook + tsig + updateKey + smtp
}
