// Tests the script deploy/ipam-backup against a real node: a backup that fails its check is reported, and no good
// backup is deleted to make room for it.
import { chmodSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Daemon, freePorts, ipamProgram, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { call, createNetwork } from '../system/http.js'
import { runIpam } from '../system/run-ipam.js'
import { runBash } from '../system/workflow.js'

const DAY_MS = 86_400_000
const PASSWORD = 'correct horse battery staple'
const script = join(projectRoot(), 'deploy', 'ipam-backup')

t.test('a new backup is checked before the oldest is deleted', async t => {
  const directory = temporaryDirectory(t)
  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const daemon = new Daemon({
    url,
    logFile: join(directory, 'node.log'),
    args: ['--data-dir', join(directory, 'data'), '--listen', `127.0.0.1:${port}`],
    environment: { IPAM_ADMIN_PASSWORD: PASSWORD },
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  await createNetwork(url, '10.0.0.0/24')

  const backups = join(directory, 'backups')
  mkdirSync(backups)
  // A wrapper for `ipam` that corrupts the backup just before it is checked, if IPAM_TEST_DAMAGE is set. With
  // IPAM_TEST_UNRESTORABLE, `ipam backup` keeps its file and fails. With IPAM_TEST_UNDECIDED, it gives no verdict.
  writeFileSync(
    join(directory, 'ipam'),
    `#!/bin/sh
echo "ran ipam $1" >&2
[ "$1" = backup ] && [ -n "$IPAM_TEST_UNDECIDED" ] && set -- "$@" --no-check
[ "$1" = check ] && [ -n "$IPAM_TEST_DAMAGE" ] && printf damage | dd of="$2" bs=1 seek=9000 conv=notrunc 2>/dev/null
[ "$1" = backup ] && [ -n "$IPAM_TEST_UNRESTORABLE" ] && { '${process.execPath}' '${ipamProgram()}' "$@"; exit 1; }
exec '${process.execPath}' '${ipamProgram()}' "$@"
`,
  )
  chmodSync(join(directory, 'ipam'), 0o755)
  const backupNames = () => readdirSync(backups).filter(name => !name.startsWith('.'))
  const runBackupScript = (variables = '') =>
    runBash(`PATH='${directory}':$PATH IPAM_SERVER=${url} ${variables} '${script}' '${backups}'`)

  for (const day of ['2020-01-01', '2020-01-02', '2020-01-03'])
    writeFileSync(join(backups, `ipam-${day}T020000Z.backup`), 'an old one')
  const firstRun = await runBackupScript('IPAM_BACKUPS_KEPT=3')
  t.match(firstRun, { exitCode: 0, printed: /ipam-20\S+\.backup is good\n$/ }, firstRun.errors)
  t.notMatch(firstRun.errors, /ran ipam check/, 'the trial restore is the only check')
  t.equal(backupNames().length, 3)
  t.notOk(backupNames().includes('ipam-2020-01-01T020000Z.backup'), 'the oldest was deleted')
  const firstBackup = join(backups, backupNames().at(-1) ?? '')
  t.match(await runIpam('check', firstBackup), { code: 0, text: /state: OK/ })

  const [tenDaysAgo, fortyDaysAgo] = [10, 40].map(days => {
    const day = new Date(Date.now() - days * DAY_MS).toISOString().slice(0, 10)
    writeFileSync(join(backups, `ipam-${day}T020000Z.backup`), 'an old one')
    return `ipam-${day}T020000Z.backup`
  })
  t.match(await runBackupScript('IPAM_TEST_UNDECIDED=yes'), {
    exitCode: 0,
    errors: /ran ipam check/,
  })
  t.notOk(
    backupNames().includes(String(fortyDaysAgo)),
    'backups are kept for thirty days by default',
  )
  t.ok(backupNames().includes(String(tenDaysAgo)))
  await setRetentionDays(url, 7)
  t.match(await runBackupScript(), { exitCode: 0 })
  t.notOk(
    backupNames().includes(String(tenDaysAgo)),
    'and for seven once the cluster is configured that way',
  )

  const before = backupNames()
  const newest = before.at(-1) ?? ''
  const failureNamingNewest = new RegExp(`BACKUP FAILED: .*The newest good one: ${newest}\n$`)
  const damaged = await runBackupScript(
    'IPAM_BACKUPS_KEPT=1 IPAM_TEST_UNDECIDED=yes IPAM_TEST_DAMAGE=yes',
  )
  t.match(damaged, { exitCode: 1, errors: failureNamingNewest })
  t.match(damaged.errors, /damaged did not pass its check/)
  t.same(backupNames(), ['damaged', ...before], 'every good one is still there')

  const unrestorable = await runBackupScript('IPAM_BACKUPS_KEPT=1 IPAM_TEST_UNRESTORABLE=yes')
  t.notMatch(unrestorable.errors, /ran ipam check/)
  t.match(unrestorable, { exitCode: 1, errors: failureNamingNewest })
  t.same(backupNames(), ['damaged', ...before])

  await daemon.end('SIGTERM')
  t.match(
    await runBackupScript(),
    { exitCode: 1, errors: failureNamingNewest },
    'the server is down',
  )
  t.match(await runBackupScript('IPAM_BACKUPS_KEPT=all'), {
    exitCode: 1,
    errors: /must be a number/,
  })
  t.match(await runBash(`'${script}' /nowhere`), { exitCode: 1, errors: /BACKUP FAILED/ })
  t.same(backupNames(), ['damaged', ...before])
})

async function setRetentionDays(url: string, days: number): Promise<void> {
  const login = { username: 'admin', password: PASSWORD }
  const { body } = await call(url, '/api/auth/login', { method: 'POST', body: login })
  const { access_token: token } = body as { readonly access_token: string }
  const change = { method: 'PUT', body: { backup_retention_days: days } }
  const headers = { authorization: `Bearer ${token}` }
  const { status } = await call(url, '/api/system/config', { ...change, headers })
  if (status !== 200) throw new Error(`the settings answered ${status}`)
}
