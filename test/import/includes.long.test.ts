// The command line collects a configuration's included files, and the server reads them as one.
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { collectIncludes } from '../../src/cli/included-files.js'
import { noChoices } from '../../src/import/choices.js'
import { readOldServer } from '../../src/import/old-server.js'
import { readFile } from '../../src/import/read-file.js'
import { withIncludes } from '../../src/import/uploaded-includes.js'
import { ipam } from '../support/command-line.js'
import { startImportServer } from '../support/import-server.js'

const subnet = 'subnet 10.1.0.0 netmask 255.255.255.0'
const host = (n: number) =>
  `host h${n} { hardware ethernet 2:0:0:0:0:${n}; fixed-address 10.1.0.${n}; }`
const fieldOf = (entries: unknown) => Buffer.from(JSON.stringify(entries))
const entry = (path: string, text: string) => ({ path, content: btoa(text) })

function expand(file: string, root?: string) {
  const bytes = readFileSync(file)
  const { included, warnings } = collectIncludes(bytes, { file, root })
  const { pieces } = withIncludes(bytes.toString(), fieldOf(included), null)
  const lines = pieces.flatMap(({ text }) => text.split('\n').map(line => line.trim()))
  return { lines: lines.filter(Boolean), warnings, included }
}

t.test('rows and unread lines name their own file and line', async t => {
  const { harness } = await startImportServer(t)
  const folder = t.testdir({
    main: `# include "no";\n${subnet} { include "d/a"; }\n${host(3)}\ninclude "gone";\n`,
    d: { a: Buffer.from(`\ufeff\r\n${host(1)} INCLUDE\r\n"b";\r\nnovel 10.3.0.1;`, 'utf16le') },
    b: Buffer.from(`${host(2)} # Büro`, 'latin1'),
  })
  const line = ['import', join(folder, 'main'), '--dry-run', '--server', harness.url]
  const { out, err } = await ipam([...line, '--old-server', '10.1.0.9/24'])
  t.match(err, /^warning: gone is not included, as .*gone is missing\n$/)
  for (const text of [
    /^2 +d\/a .*10.1.0.1\b/m,
    /^1 +b .*10.1.0.2\b/m,
    /^3 +-? +add.*10.1.0.3\b/m,
    /d\/a, line 4: novel/,
    /line 4: include "?gone/,
    /--old-server\) are not used/,
  ])
    t.match(out, text)
  t.match(await ipam([...line, '--old-server', '10.1.0.9']), { err: /such as 10.0.0.1\/24/ })
})

t.test('the old server has IPv4 host addresses', async t => {
  for (const text of ['10.0.0.1/24', '10.0.0.0/31']) t.equal(readOldServer(text), text)
  for (const text of ['', '10.0.0.0/24', '10.0.0.255/24', '10.0.0.1/33', 'fd00::1/64'])
    t.equal(readOldServer(text), null, text)
})

t.test("dnsmasq's files are read in its order, each once", async t => {
  const root = t.testdir({
    etc: {
      main: 'dhcp-optsfile=o1\ndhcp-optsfile=o\ndhcp-optsfile=o2\nconf-dir=/etc/d/,*.conf,.old.conf # all\nread-ethers\ndhcp-hostsdir="h"\naddn-hosts=hosts\nconf-dir=empty\n#conf-file=no\nlast',
      d: {
        'b.conf': 'b\nconf-file=main\nconf-file=d/a.conf',
        'a.conf': 'a',
        '.c.conf': 'no',
        'c.old.conf': 'no',
        README: 'no',
      },
      h: { one: 'pc,10.1.0.2\n', 'one~': 'no', '#one#': 'no' },
      ...{ o1: '1', o2: '2', o: { a: '3', b: '4' }, empty: {} },
      ethers: '2:0:0:0:0:1\t10.1.0.1',
      hosts: '10.1.0.3 nas files # old',
    },
  })
  t.same(expand(join(root, 'etc/main'), root).lines, [
    ...[
      'a',
      'b',
      '#conf-file=no',
      'last',
      'host-record=nas,files,10.1.0.3',
      'dhcp-host=2:0:0:0:0:1,10.1.0.1',
    ],
    ...[2, 1, 3, 4].map(n => `dhcp-option=${n}`),
    'dhcp-host=pc,10.1.0.2',
  ])
})

t.test('only regular files in the folder or under the root are read', async t => {
  const paths = ['../site2/x', 'link', `${t.testdirName}/site2/x`, 'd']
  const statements = paths.map(path => `include "${path}";`)
  const root = t.testdir({ site: { main: statements.join('\n'), d: {} }, site2: { x: 'x;' } })
  symlinkSync('../site2/x', join(root, 'site/link'))
  const main = join(root, 'site/main')
  t.match(expand(main), {
    lines: statements,
    warnings: [/use --root/, /use --root/, /use --root/, /not a regular file/],
    included: { length: 0 },
  })
  for (const wider of [root, '/'])
    t.same(expand(main, wider).lines, ['x;', 'x;', 'x;', statements[3]])
  t.throws(() => expand(main, main), /is not a folder/)
})

t.test('secrets are not uploaded', async t => {
  const folder = t.testdir({
    dhcpd: 'include "key";',
    key: 'key a { secret "hush"; }\nkey b {\n secret\n hush//+==;\n}',
    kea: '{ /* <?include "no"?> */ "password": <?include "word"?>, <?include "part"?> }',
    word: '"hush"',
    part: '"secret": "hush"',
  })
  for (const name of ['dhcpd', 'kea']) {
    const { included, warnings } = expand(join(folder, name))
    t.same([included.length, warnings], [1, []])
    t.notMatch(atob(included[0]?.content ?? ''), 'hush')
  }
})

t.test('the server keeps the limits itself', async t => {
  const chain = (length: number, times: number) =>
    Array.from({ length }, (_, n) => entry(`${n}`, `include "${n + 1}";`.repeat(times)))
  for (const [entries, message] of [
    [[entry('0', 'include "./0";')], /includes itself: the main file > 0 > 0/],
    [chain(17, 1), /more than 16 deep/],
    [chain(10, 10), /more than 10000 times/],
    [[...chain(1, 33), entry('1', '#'.repeat(1 << 20))], /more than 32 MiB/],
    [[null], /must be a JSON list/],
    [[{ path: '0', content: 'plain text;' }], /must be a JSON list/],
  ] as const) {
    const references = { included: fieldOf(entries) }
    t.throws(
      () => readFile(Buffer.from('include "0";'), noChoices, () => {}, undefined, references),
      message,
    )
  }
})

t.test('an Idempotency-Key covers the included files', async t => {
  const { harness } = await startImportServer(t)
  const post = async (text: string) => {
    const body = new FormData()
    body.set('file', new Blob(['include "a";']), 'main')
    body.set('included', JSON.stringify([entry('a', text)]))
    const headers = { 'Idempotency-Key': 'one' }
    return (await fetch(`${harness.url}/api/v1/imports`, { method: 'POST', body, headers })).text()
  }
  t.match(await post(host(1)), /"planned"/)
  t.match(await post(host(2)), /idempotency/i)
})
