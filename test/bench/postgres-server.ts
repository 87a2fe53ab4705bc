// Starts a PostgreSQL server with default settings on a Unix socket in a temporary folder, as a benchmark baseline.
import { execFileSync } from 'node:child_process'
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export type Postgres = {
  /** Runs one of its programs, such as psql. @returns what that printed */
  run(program: string, args: readonly string[], input?: string): string
  stop(): void
}

/** Debian keeps the server's programs out of PATH. */
const DEBIAN_INSTALL_DIRECTORY = '/usr/lib/postgresql'
const NOBODY_ID = 65_534

/** @throws when PostgreSQL is not installed */
export function startPostgres(): Postgres {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-postgres-'))
  // PostgreSQL refuses to run as root.
  const user = process.getuid?.() === 0 ? { uid: NOBODY_ID, gid: NOBODY_ID } : null
  if (user !== null) chownSync(directory, user.uid, user.gid)
  const versions = existsSync(DEBIAN_INSTALL_DIRECTORY) ? readdirSync(DEBIAN_INSTALL_DIRECTORY) : []
  const PATH = [
    ...versions.map(version => join(DEBIAN_INSTALL_DIRECTORY, version, 'bin')),
    process.env.PATH,
  ].join(':')
  const env = { PATH, PGHOST: directory, PGDATA: join(directory, 'data'), PGDATABASE: 'postgres' }
  const run: Postgres['run'] = (program, args, input = '') =>
    execFileSync(program, args, { ...user, env, input, cwd: directory, encoding: 'utf8' })
  run('initdb', ['--auth=trust'])
  run('pg_ctl', ['start', '--log=log', `--options=-h '' -k ${directory}`])
  return {
    run,
    stop() {
      run('pg_ctl', ['stop', '--mode=immediate'])
      rmSync(directory, { recursive: true })
    },
  }
}
