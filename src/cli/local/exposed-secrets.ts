// Warns at startup about secret files that every user on the machine can read.
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { secretFilesOf } from '../../config/index.js'

/** The read and write permission bits for other users. */
const MODE_OTHERS = 0o006

const secrets = {
  secret_file: "the cluster's secret",
  'http.tls.key': 'the private key for clients',
  'tls.ca_key': "the key of the cluster's CA",
  'tls.peer_key': 'the private key for the other nodes',
} as const

/** @returns one warning line per exposed file */
export function exposedSecretWarnings(values: { readonly [option: string]: unknown }): string[] {
  const files = Object.entries<string>(secrets).map(([option, description]) => [
    values[option],
    description,
  ])
  files.push([secretFilesOf(values)?.also, "the cluster's second secret"])
  // Without a secret_file, the node generates its own in the data directory.
  if (values.secret_file === null)
    files.push([join(String(values.data_dir), 'secret'), "this node's secret"])
  return files.flatMap(([path, description]) => {
    if (typeof path !== 'string') return []
    const { mode = 0 } = statSync(path, { throwIfNoEntry: false }) ?? {}
    const isExposed = (mode & MODE_OTHERS) !== 0
    return isExposed
      ? [`warning: others can read ${description} in ${path}: chmod 600 ${path}\n`]
      : []
  })
}
