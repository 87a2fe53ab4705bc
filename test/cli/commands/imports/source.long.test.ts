import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { temporaryDirectory } from '../../../store/support.js'
import { ipam } from '../../../support/command-line.js'
import { startImportServer } from '../../../support/import-server.js'
import { StoreGateway } from '../../../support/store-gateway.js'
import { t } from '../../../support/tap.js'

const HOUR_MS = 3_600_000
const PLAN = `networks:
  - { network: 10.30.1.0/24, gateway: 10.30.1.1 }
hosts:
  - { address: 10.30.1.10, hostname: web-1 }
  - { address: 10.30.1.11, hostname: db-1 }
`
/** Both clouds' listings have addresses that are no entries: in a tag, of a peer, and of a DNS server. */
const VPC = {
  VpcId: 'vpc-a',
  CidrBlock: '10.64.0.0/16',
  Tags: [{ Key: 'vpn', Value: '192.0.2.7' }],
}
const VNET = {
  name: 'hub',
  addressSpace: { addressPrefixes: ['10.65.0.0/16'] },
  dhcpOptions: { dnsServers: ['10.99.0.4'] },
  subnets: [{ name: 'web', addressPrefix: '10.65.1.0/24' }],
  virtualNetworkPeerings: [{ remoteAddressSpace: { addressPrefixes: ['10.66.0.0/16'] } }],
}
const FILES = {
  'aws.json': JSON.stringify({ Vpcs: [VPC] }),
  'azure.json': JSON.stringify([VNET]),
  'plan.yaml': PLAN,
  'typo.yaml': PLAN.replace('gateway', 'gatway'),
  'typo-moved.yaml': PLAN.replace('gateway', 'gatway').replace('.11', '.12'),
  'no-address.yaml': PLAN.replace('10.30.1.11', 'tbd'),
  'bad-mac.yaml': PLAN.replace('web-1', 'web-1, mac: zz'),
  'networks.csv': 'Subnet,Description\n10.0.0.0/24,Servers\n',
  'both.csv': 'IP address,Hostname\n10.0.0.5,web-1\n10.0.0.6,web-2\n',
  'one.csv': 'IP address,Hostname\n10.0.0.5,web-1\n',
  'renamed.csv': 'IP address,Hostname\n10.0.0.5,web-9\n',
  'reserved.csv': 'IP address,Status\n10.0.0.5,reserved\n',
  'bad.csv': 'IP address,Hostname\n10.0.0.5,web-1\n10.0.0.0,web-0\n',
  'empty.csv': 'IP address,Hostname\n',
}

/** A command line, its exit code, and a pattern for what it prints. */
type Step = readonly [line: string, code: number, printed?: RegExp]

function commandLine(t: Test, url: string) {
  const directory = temporaryDirectory(t)
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(directory, name), text)
  return async (...steps: readonly Step[]): Promise<string> => {
    let lastOutput = ''
    for (const [line, code, printed = /^/] of steps) {
      const words = line.split(' ').map(word => (word in FILES ? join(directory, word) : word))
      const run = await ipam(words, { IPAM_SERVER: url })
      t.match({ code: run.code, text: run.out + run.err }, { code, text: printed }, line)
      lastOutput = run.out
    }
    return lastOutput
  }
}

async function start(t: Test, version?: number) {
  const { harness, gateway } = await startImportServer(
    t,
    await StoreGateway.open(':memory:', version),
  )
  t.teardown(() => gateway.store.close())
  return { gateway, check: commandLine(t, harness.url) }
}

t.test('an entry becomes missing, is removed, and returns with the undo', async t => {
  const { check } = await start(t)
  const all = 'import networks.csv both.csv --source git'
  const fewer = 'import networks.csv one.csv --source git'
  const pruned = await check(
    [`${all} --check`, 5, /^RESULT +TYPE +VALUE +REASON\n.*git: 3 add\n/s],
    ['source list', 0, /^No sources/],
    [all, 2, /--yes imports without asking/],
    [`${all} --yes --expect-every 1h`, 0, /git: 3 add\nImported; to undo/],
    [`${all} --yes`, 0, /^Nothing has changed.\ngit: 3 same\n$/],
    [`${all} --check`, 0],
    [`${all} --check --json`, 0, /"differs": false/],
    [`${fewer} --yes --prune-after 7d`, 0, /missing +address +10.0.0.6 .*git: 1 missing, 2 same/s],
    [`${fewer} --check`, 5, /1 missing/],
    ['source list', 0, /git +3 +1 +0 +.* every hour/],
    [
      'source show git --missing',
      0,
      /missing: +1\n.*SINCE\nallocation +10.0.0.6 +default +web-2 +20/s,
    ],
    ['source show git -o csv --columns value', 0, /^value\n10.0.0.0\/24\n10.0.0.5\n10.0.0.6\n$/],
    ['who 10.0.0.6', 0, /source: +git\nmissing since: +20/],
    ['network show 10.0.0.0/24', 0, /source: +git\n/],
    ['__names sources', 0, /^git\n$/],
    [`${fewer} --yes --prune-after 0s`, 0, /remove +address +10.0.0.6 .*git: 1 remove, 2 same/s],
  )
  const undo = `import --undo ${/--undo (\w+)/.exec(pruned)?.[1]}`
  await check(
    [`${undo} --dry-run`, 0, /restore +address +10.0.0.6.*would undo 1 row/s],
    [undo, 0, /was undone/],
    ['source forget git --dry-run', 0, /keep its 3 entries.*Nothing was changed/s],
    ['source delete git', 0, /forgotten; 3 entries kept/],
    ['source show git', 1, /git/],
    [`${all} --yes --adopt`, 0],
    ['source list', 0, /git +3 +0/],
  )
})

t.test('--check without a source tells a difference from a refusal', async t => {
  const { check } = await start(t)
  await check(
    ['import networks.csv one.csv --check --yes', 5, /--yes is ignored with --check/],
    ['import networks.csv one.csv --yes', 0],
    ['import networks.csv one.csv --check', 0],
    ['import renamed.csv --check', 5, /web-9.*differs/s],
    ['import reserved.csv --check', 5, /in use here as web-1/],
    ['import bad.csv --check', 1, /1 row was refused/],
    ['import --apply 0123456789ab --check', 2, /cannot be used with/],
  )
})

t.test('every run of a listing that is not read completely fails, and names the cause', async t => {
  const { check } = await start(t)
  const run = (file: string) => `import ${file} --source git --prune-after 0s`
  const cause = /error: the listing was not read completely.*line 2: .*gatway: 10.30.1.1/
  await check([`${run('plan.yaml')} --yes`, 0])
  for (const flags of ['--check', '--dry-run', '--yes', '--yes --json', '--yes -o csv'])
    await check([`${run('typo.yaml')} ${flags}`, 1, cause])
  await check(
    [`${run('no-address.yaml')} --yes`, 1, /'tbd' is not an address.*error: .*is left out/s],
    [`${run('typo-moved.yaml')} --check`, 1, cause],
  )
  const preview = await check([`${run('typo-moved.yaml')} --dry-run --json`, 1, cause])
  await check(
    [`import --apply ${JSON.parse(preview).import_id}`, 1, /Imported; .*error: .*gatway/s],
    ['source list', 0, /FAILING SINCE\ngit +4 +0/],
    [`${run('plan.yaml')} --yes`, 0, /1 remove/],
    [`${run('typo-moved.yaml')} --yes`, 1, /Imported; .*error: .*gatway/s],
    ['import typo.yaml --yes', 0, /1 unread/],
  )
})

t.test("the clouds' listings and an export count as read completely", async t => {
  const { check } = await start(t)
  for (const file of ['aws.json', 'azure.json', 'plan.yaml'])
    await check([`import ${file} --source of-${file} --yes`, 0])
  for (const format of ['csv', 'json']) {
    const file = join(temporaryDirectory(t), `export.${format}`)
    // The output's bytes are captured as Latin-1.
    writeFileSync(file, await check([`export --format ${format}`, 0]), 'latin1')
    await check([`import ${file} --source copy --check`, 0])
  }
})

t.test('a value that cannot be read is shown although its entry is unchanged', async t => {
  const { check } = await start(t)
  const note = /10.30.1.10 changes nothing; 'zz' is not a MAC address/
  await check(['import plan.yaml --source git --yes', 0])
  for (const flags of ['--source git --check', '--source git --yes -o csv', '--check'])
    await check([`import bad-mac.yaml ${flags}`, 0, note])
})

t.test('a source whose every run is stopped becomes overdue', async t => {
  const { check, gateway } = await start(t)
  await check(['import networks.csv --source git --expect-every 1h --yes', 0])
  gateway.timeMs += 2 * HOUR_MS
  await check(
    ['import empty.csv --source git --yes --force', 1, /even with force.*ipam source show git/],
    ['import empty.csv --source git --check', 1],
    ['import networks.csv one.csv --source git --dry-run', 0],
    ['import networks.csv --source git --check', 0],
    ['source list', 0, /2 hours ago \(overdue\)/],
    ['import networks.csv --source git --yes', 0],
    ['source list --json', 0, /"overdue": false/],
  )
})

t.test('checks leave a preview in place, and a run can exclude CIDRs', async t => {
  const { check } = await start(t)
  const run = (file: string) => `import networks.csv ${file} --source git`
  await check([`${run('one.csv')} --yes`, 0])
  const preview = await check([`${run('both.csv')} --check --dry-run --json`, 5])
  for (let count = 0; count < 3; count++) await check([`${run('renamed.csv')} --check`, 5, /web-9/])
  await check(
    [`import --apply ${JSON.parse(preview).import_id}`, 0],
    [`${run('bad.csv')} --check`, 1],
    [`${run('bad.csv')} --check --exclude 10.0.0.0/32 --exclude 10.0.0.6/32`, 0, /excludes/],
  )
})

t.test('options that make no sense are refused with the cause', async t => {
  const { check } = await start(t)
  const run = 'import networks.csv --yes'
  for (const flag of [
    '--prune-after 0s',
    '--expect-every 1h',
    '--adopt',
    '--force',
    '--exclude ::/0',
  ])
    await check([`${run} ${flag}`, 2, new RegExp(`${flag.split(' ')[0]} needs --source`)])
  for (const time of ['7', '1w', '-1d', '1.5d'])
    await check([`${run} --source git --prune-after ${time}`, 2, /like 30m, 12h or 7d/])
  await check(
    [`${run} --source git --prune-after 99999999999999999999d`, 1, /prune_after_seconds/],
    [`${run} --source=`, 2, /A value is needed/],
    [`${run} --source ..`, 2, /letter or digit/],
    [`${run} --source AWS/prod`, 1, /AWS\/prod/],
    ['network list', 0, /^No networks/],
  )
})
