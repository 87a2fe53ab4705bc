// Downloads a backup as the account that owns the node's data directory.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { BACKUP_KEY_FILE } from '../../src/lib/index.js'

/** @returns the header with which a backup of this node needs no sign-in */
export async function backupKeyHeader(
  url: string,
  signal: AbortSignal | null = null,
): Promise<{ authorization: string }> {
  const refusal = (await (await fetch(`${url}/api/v1/backup`, { signal })).json()) as {
    data_dir: string
  }
  const { key } = JSON.parse(readFileSync(join(refusal.data_dir, BACKUP_KEY_FILE), 'utf8'))
  return { authorization: `Bearer ${key}` }
}

export async function fetchBackup(url: string, query = '', method = 'GET'): Promise<Response> {
  return fetch(`${url}/api/v1/backup${query}`, { method, headers: await backupKeyHeader(url) })
}
