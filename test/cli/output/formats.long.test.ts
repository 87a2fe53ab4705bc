// Tests the output formats (table, JSON, YAML, CSV), sorting, truncation to the terminal, and escaping of control
// characters.

import { parse as parseYaml } from 'yaml'
import { startHarness } from '../../http/harness.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'

t.test('lists can be printed in every format, and sorted', async t => {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  await cli('network', 'add', '10.0.0.0/24')
  for (const [ip, host] of [
    ['10.0.0.10', 'web-10'],
    ['10.0.0.9', 'web-9'],
    ['10.0.0.100', 'db'],
  ])
    await cli('allocate', '-n', 'net-1', '--ip', ip as string, '-H', host as string, '-t', 'a,b')
  const listedIps = async (...args: string[]) =>
    JSON.parse((await cli('list', '-o', 'json', ...args)).out).map((row: { ip: string }) => row.ip)
  t.same(await listedIps(), ['10.0.0.10', '10.0.0.9', '10.0.0.100'])
  t.same(await listedIps('--sort', 'ip'), ['10.0.0.9', '10.0.0.10', '10.0.0.100'])
  t.same(await listedIps('--sort', '-hostname'), ['10.0.0.10', '10.0.0.9', '10.0.0.100'])
  t.same(await listedIps('--sort', 'status,-IP'), ['10.0.0.100', '10.0.0.10', '10.0.0.9'])
  t.match(await cli('list', '--sort', 'size'), { code: 2, err: /cannot sort by size.*hostname/ })
  t.same(await listedIps('--hostname', 'WEB'), ['10.0.0.10', '10.0.0.9'])
  t.same(await listedIps('--tag', 'c'), [])
  t.same(await listedIps('--status', 'released'), [])

  const yaml = parseYaml((await cli('list', '-o', 'yaml', '--sort', 'ip')).out)
  t.match(yaml, [{ ip: '10.0.0.9', tags: ['a', 'b'] }, {}, {}])
  const csv = (await cli('list', '-o', 'csv')).out.split('\n')
  t.match(csv[0], /^id,network_id,ip,end_ip,hostname,/)
  t.match(csv[1], /^alloc-1,net-1,10\.0\.0\.10,,web-10,.*"a,b"/)
  await cli('allocate', '-n', 'net-1', '-d', 'Büro')
  t.match(
    await cli('list', '-o', 'csv'),
    { out: /^\ufeffid,/ },
    'non-ASCII CSV starts with a byte order mark',
  )
  t.match(await cli('list', '-o', 'wide'), { out: /ID .* TAGS +ALLOCATED.*\n.* a,b +2024/ })
  t.match(await cli('-o', 'csv', 'network', 'show', 'net-1'), { out: /^id,cidr,.*\nnet-1,10/ })
  t.match(await cli('list', '-o', 'xml'), { code: 2, err: /table, wide, json, yaml, csv/ })
})

t.test('control characters in a description cannot forge a row or reach the terminal', async t => {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  await cli('network', 'add', '10.0.0.0/24')
  const text = 'x\nalloc-9  10.0.0.66\u001b[2J'
  harness.gateway.apply({
    type: 'allocation.create',
    networkId: 1,
    place: { count: 1 },
    hostname: null,
    description: text,
    tags: [],
    ttlMs: null,
  })
  const { out } = await cli('list')
  t.equal(out.split('\n').length, 3, 'a header, one row and the final newline')
  t.match(out, 'x\\nalloc-9  10.0.0.66\\u001b[2J')
  t.equal(JSON.parse((await cli('list', '--json')).out)[0].description, text)
  t.match((await cli('list', '-o', 'csv')).out, '"x\nalloc-9')
})

t.test('rows are truncated to the terminal width, including double-width characters', async t => {
  const harness = await startHarness(t)
  const cli = (args: string[], columns: number) =>
    ipam(args, { IPAM_SERVER: harness.url, NO_COLOR: '1' }, { columns, isTerminal: true })
  const description = 'the laboratory on the second floor, behind the lift'
  await cli(['network', 'add', '10.0.0.0/24', '-d', description], 80)
  await cli(
    ['network', 'add', '10.0.1.0/24', '-d', '二楼的实验室在电梯后面在电梯后面在电梯后面'],
    80,
  )
  for (const columns of [100, 80, 60, 40, 20]) {
    const { out } = await cli(['network', 'list'], columns)
    const lines = out.trimEnd().split('\n')
    t.equal(lines.length, 3)
    for (const line of lines) {
      const doubleWidthCount = line.match(/\p{Script=Han}/gu)?.length ?? 0
      t.ok(line.length + doubleWidthCount <= columns, `${columns}: ${line}`)
    }
  }
  await cli(['allocate', '-n', 'net-1', '-k', '2', '-H', 'web-1', '-d', description], 80)
  const narrow = (await cli(['list'], 50)).out
  t.match(narrow, /^ID +IP +HOSTNAME +DESCRIPTION\n.* web-1 +the .*…\n$/, 'the host name is kept')
  t.match((await cli(['list'], 80)).out, /STATUS +HOSTNAME/)
  t.match((await cli(['network', 'list'], 80)).out, /net-1 +10\.0\.0\.0\/24 .*the labor.*…\n/)
  t.match(await ipam(['network', 'list'], { IPAM_SERVER: harness.url }), { out: description })
})

t.test('colours are used only in a terminal, and not with NO_COLOR', async t => {
  const harness = await startHarness(t)
  const list = (environment: Record<string, string>, isTerminal: boolean) =>
    ipam(
      ['cluster', 'status'],
      { IPAM_SERVER: harness.url, ...environment },
      {
        isTerminal,
        columns: isTerminal ? 200 : null,
      },
    )
  t.match((await list({}, true)).out, '\u001b[1mNODE')
  for (const { out } of [
    await list({ NO_COLOR: '1' }, true),
    await list({ TERM: 'dumb' }, true),
    await list({}, false),
  ])
    t.notMatch(out, '\u001b')
})
