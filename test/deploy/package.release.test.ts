// Makes the packages, and uses them as their users do: with tar, apt and systemd.
import { execFile, spawnSync } from 'node:child_process'
import { chmodSync, existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { freePorts, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { environmentWithoutTestHooks, runBash } from '../system/workflow.js'
import { boot, skipReason, TIMEOUT_MS } from './systemd-container.js'

t.setTimeout(3 * TIMEOUT_MS)
const packages = temporaryDirectory(t)
// apt reads a package as a user of its own.
chmodSync(packages, 0o755)
const lacks = (program: string) =>
  spawnSync(program, ['--version']).status === 0 ? false : `${program} is not installed`
const isSharedNode = Object.entries(process.config.variables).some(
  ([name, value]) => name.startsWith('node_shared') && value === true,
)
const noTarball =
  process.platform !== 'linux' ? 'not Linux' : isSharedNode && 'this Node cannot be packed'
const noDeb = noTarball || lacks('dpkg-shlibdeps')

/** What package-use.sh prints. */
const USED = [
  'console',
  '10.0.0.77',
  'workbook written and read',
  'PDF with NotoSansSC SourceSans',
  'backup',
  'CNI plugin',
]
const RUNNING = [
  'ipam: the node is running. Its options are in /etc/ipam/cluster.yaml.',
  '  console:           http://127.0.0.1:8080/ui/',
]

/** Some images have Node without its licence. These packages are thrown away, so a placeholder is enough. */
function licenceVariable(): NodeJS.ProcessEnv {
  if (existsSync(join(process.execPath, '..', '..', 'LICENSE'))) return {}
  const path = join(temporaryDirectory(t), 'LICENSE')
  writeFileSync(path, 'Node.js is licensed under the terms that this placeholder stands for.\n')
  return { IPAM_NODE_LICENSE: path }
}
const licence = licenceVariable()

function makePackages(environment: NodeJS.ProcessEnv = {}): Promise<unknown> {
  const args = [join(projectRoot(), 'bin', 'package.mjs'), packages]
  const env = { ...environmentWithoutTestHooks(), ...licence, ...environment }
  return promisify(execFile)(process.execPath, args, { env })
}

async function linesOf(script: string): Promise<string[]> {
  const { exitCode, printed, errors } = await runBash(script, { directory: packages })
  if (exitCode !== 0) throw new Error(`${script} failed: ${printed}${errors}`)
  return printed.trim().split('\n')
}

t.test('a Node that needs other libraries is refused', { skip: noDeb }, async t => {
  const refusal = /cannot be packed: it needs libraries that other machines lack \(.*libz\.so\.1/
  await t.rejects(makePackages({ LD_PRELOAD: 'libz.so.1' }), refusal)
  t.same(readdirSync(packages), [])
})

t.test('a named licence that does not exist is refused', { skip: noTarball }, async t => {
  const refusal = /IPAM_NODE_LICENSE names missing.txt, which is not a file/
  await t.rejects(makePackages({ IPAM_NODE_LICENSE: 'missing.txt' }), refusal)
  t.same(readdirSync(packages), [])
})

t.test(
  'the packages have checksums, licences and nothing to spare',
  { skip: noTarball },
  async t => {
    await makePackages()
    t.match(await linesOf('sha256sum --check SHA256SUMS'), [
      /\.tar\.gz: OK$/,
      ...(noDeb ? [] : [/\.deb: OK$/]),
    ])

    const files = await linesOf('tar -tzf *.tar.gz')
    t.same(
      files.filter(path => /\.(c|cc|cpp|h|o|a|ts|map|cache)$/.test(path)),
      [],
    )
    const binaries = files.filter(path => path.endsWith('.node'))
    for (const addon of ['sqlite', 'classic-level', 'argon2', 'crc32'])
      t.equal(binaries.filter(path => path.includes(addon)).length, 1, `one binary of ${addon}`)

    const licences = (await linesOf("tar -xzOf *.tar.gz --wildcards '*/THIRD-PARTY-*'")).join('\n')
    const expected = [
      'Node.js is licensed',
      '\ncommander ',
      '\nbetter-sqlite3 ',
      'The LevelDB Authors',
      '\nreact ',
      '/public-sans ',
      '/noto-sans-sc ',
      'SIL OPEN FONT LICENSE',
    ]
    t.same(
      expected.filter(text => !licences.includes(text)),
      [],
    )
  },
)

t.test('the program runs from wherever it is unpacked', { skip: noTarball }, async t => {
  const [port] = await freePorts(1)
  const script = join(projectRoot(), 'test', 'deploy', 'package-unpacked.sh')
  const { printed, errors } = await runBash(`bash '${script}' '${packages}'/*.tar.gz ${port}`, {
    directory: temporaryDirectory(t),
  })
  t.same(printed.trim().split('\n'), [...USED, 'stopped: 0'], { errors })
})

t.test('apt installs, upgrades and removes the .deb', { skip: noDeb || skipReason() }, async t => {
  const { outputLines, errorOutput } = await boot(t, 'package-trial.sh', {
    IPAM_PACKAGES: packages,
  })
  // A number after a colon is apt's exit code, and is followed by what the package said.
  const expected = [
    'install: 0',
    ...RUNNING,
    '  password of admin: sudo journalctl -u ipam | grep password',
    '  then:              ipam login --user admin',
    '  or, for a cluster: sudo ipam cluster init (on the first machine), or join (on the others)',
    'enabled, continue, on 1 loopback port',
    'without a token: 401',
    '10.0.0.1',
    ...USED,
    'backed up and reloaded',
    'complete -o default -F _ipam ipam',
    'upgrade: 0',
    ...RUNNING,
    'newer, # mine, 10.0.0.1',
    'remove: 0',
    'ipam: /var/lib/ipam is kept, also by a purge.',
    'ipam: /var/lib/ipam-backups is kept, also by a purge.',
    'inactive, left: /etc/ipam/cluster.yaml',
    'install again: 0',
    ...RUNNING,
    '10.0.0.1',
    'IPAM_AUTH_CORE=open in /etc/ipam/node.env',
    'ipam 600 ipam 600 root 644',
    '10.0.0.1',
    'a member is backed up',
    'purge: 0',
    'ipam: /var/lib/ipam is kept, also by a purge.',
    'ipam: /var/lib/ipam-backups is kept, also by a purge.',
    'left: /var/lib/ipam',
    'only the command: 0',
    'ipam: no node is started, as ipam.service is masked.',
    'inactive, newer',
    'without systemd: 0',
    'ipam: no node is started, as systemd is not running. To run one:',
    '  runuser -u ipam -- ipam serve --config /etc/ipam/cluster.yaml --data-dir /var/lib/ipam',
    'with a configuration: 0',
    'ipam: the node was not started. To start it: systemctl enable --now ipam',
    'upgrade of a member: 0',
    "ipam: /etc/systemd/system/ipam.service is used instead of the package's file, until you remove it.",
    'ipam: the node is not ready yet; in a cluster it waits for the others. See: journalctl -u ipam',
    'cluster.secret cluster.yaml node.env',
  ]
  t.same(outputLines, expected, { errorOutput })
})

t.test('lintian finds no error', { skip: noDeb || lacks('lintian') }, async t => {
  const { exitCode, printed } = await runBash('lintian --fail-on error *.deb', {
    directory: packages,
  })
  t.equal(exitCode, 0, { printed })
})
