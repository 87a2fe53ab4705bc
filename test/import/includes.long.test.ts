// The command line collects a configuration's included files, and the server reads them as one.
import assert from 'node:assert'
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { collectIncludes } from '../../src/cli/included-files.js'
import { noChoices } from '../../src/import/choices.js'
import { readOldServer } from '../../src/import/old-server.js'
import { readFile } from '../../src/import/read-file.js'
import { withIncludes } from '../../src/import/uploaded-includes.js'
import { includeSyntaxOf, withoutSecrets } from '../../src/lib/index.js'
import { ipam } from '../support/command-line.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

const subnet = 'subnet 10.1.0.0 netmask 255.255.255.0'
const host = (n: number) =>
  `host h${n} { hardware ethernet 2:0:0:0:0:${n}; fixed-address 10.1.0.${n}; }`
const fieldOf = (entries: unknown) => Buffer.from(JSON.stringify(entries))
const entry = (path: string, text: string) => ({ path, content: btoa(text) })

function expand(file: string, root?: string) {
  const bytes = readFileSync(file)
  const { included, warnings } = collectIncludes(bytes, { file, root })
  const { pieces = [] } = withIncludes(bytes.toString(), fieldOf(included), null) ?? {}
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
    /^Included files that were read: d\/a, b\.$/m,
  ])
    t.match(out, text)
  t.match(await ipam([...line, '--old-server', '10.1.0.9']), { err: /such as 10.0.0.1\/24/ })
})

t.test('a note and a refusal name the included file and its line', async t => {
  const main = Buffer.from(`${subnet} { }\ninclude "a";\n`)
  const readWith = (text: string) =>
    readFile(main, noChoices, () => {}, undefined, { included: fieldOf([entry('a', text)]) })
  const { notes } = readWith('\n\ninclude "gone";')
  t.match(notes.flat()[0]?.text, /^Row 3 of a: gone is an included file/)
  t.throws(() => readWith(`\n${'group {'.repeat(200)}`), {
    message: 'Row 2 of a: too many brackets are open.',
  })
})

t.test('each file that was read is listed, also where the note has no room', async t => {
  const { harness } = await startImportServer(t)
  const names = Array.from({ length: 101 }, (_, n) => `h${100 + n}`)
  const folder = t.testdir({
    many: 'dhcp-range=10.1.0.10,10.1.0.20,255.255.255.0\nconf-dir=d\n',
    d: Object.fromEntries(names.map(name => [name, '# empty\n'])),
    one: `${subnet} { include "d/h100"; }`,
  })
  const options = ['--dry-run', '--server', harness.url]
  const many = await ipam(['import', join(folder, 'many'), ...options])
  t.equal(many.err, names.map(name => `included: d/${name}\n`).join(''))
  const asCsv = await ipam(['import', join(folder, 'one'), '-o', 'csv', ...options])
  t.match(asCsv.err, /^included: d\/h100$/m)
})

const planted = [
  'conf-file=notes',
  'dhcp-range=10.9.0.10,10.9.0.20,255.255.255.0\nconf-dir=.',
  '$INCLUDE notes',
  '$TTL 60\n$INCLUDE notes',
  'host a { }\ninclude "notes";',
  '<?include "notes"?>',
]

t.test('a cell that looks like an include stays text', async t => {
  const folder = t.testdir({ notes: 'private' })
  const places = { file: join(folder, 'hosts.csv'), root: undefined }
  // An older command line still sends the file.
  const references = { included: fieldOf([entry('notes', 'private')]) }
  const headers = [
    ['IP Address', 'Hostname', 'Description'],
    ['address', 'hostname', 'description'],
    ['#', 'IP', 'Description'],
  ]
  for (const separator of [',', ';', '\t'])
    for (const header of headers)
      for (const line of planted) {
        const description = `rack 3\n${line}\nask Anna`
        const cells = header[0] === '#' ? ['1', '10.1.0.20'] : ['10.1.0.20', 'db']
        const row = [...cells, `"${description.replaceAll('"', '""')}"`]
        const text = `${header.join(separator)}\n${row.join(separator)}\n`
        t.same(collectIncludes(Buffer.from(text), places), { included: [], warnings: [] }, text)
        const rows: unknown[] = []
        readFile(Buffer.from(text), noChoices, row => rows.push(row), undefined, references)
        t.has(rows, [{ item: { ip: '10.1.0.20', description } }], text)
      }
})

t.test('no other kind of file includes anything', async t => {
  const starts = [
    'sep=;\nIP;Name\n10.1.0.1;a;',
    'IP-Adresse;Name\n10.1.0.1;a;',
    'Hosts in a rack,,\n',
    'ip\n10.1.0.1',
    '10.1.0.1 a',
    '[web]\na ansible_host=10.1.0.1',
    'hosts:\n  - ip: 10.1.0.1\n    note: |',
    '| IP | Note |\n|--|--|',
    '<DHCPServer><Description>',
    "INSERT INTO subnets VALUES ('",
  ]
  for (const start of starts)
    for (const line of planted) t.equal(includeSyntaxOf(`${start}\n${line}\n`), null, start + line)
})

t.test('a configuration is known by how it begins', async t => {
  const formats = [
    {
      kind: 'dhcpd-conf',
      include: 'include "a";',
      starts: [
        ...['authoritative;', 'not authoritative;', 'ddns-update-style none;', 'allow bootp;'],
        ...['option domain-name "a";', 'DHCPDARGS=eth0;', 'group\n{', `${subnet} {`],
        ...['failover peer "a" {', 'key a {', '```conf\nlog-facility local7;'],
      ],
    },
    {
      kind: 'zone-file',
      include: '$INCLUDE a',
      starts: [
        ...['; zone\n$TTL 1h', '@ SOA ns root (1 2 3 4 5)', 'a.example. 60 IN SOA ns.a. r.a. ('],
        ...['www A 10.1.0.1', '  IN NS ns', '1 PTR a.example.', 'www 60 IN AAAA fd00::1'],
      ],
    },
    {
      kind: 'kea-config',
      include: '<?include "a"?>',
      starts: ['{', '// Kea\n{ "Dhcp4": {', '/* a */ [ { "subnet":', '"subnet4": ['],
    },
    {
      kind: 'dnsmasq',
      include: 'conf-file=a',
      starts: ['domain-needed\nbogus-priv # why', 'interface = eth0', 'txt-record=a,"b # c"'],
    },
  ]
  for (const { kind, include, starts } of formats)
    for (const start of ['', '# first', ...starts])
      t.equal(includeSyntaxOf(`${start}\n${include}\n`)?.kind, kind, start)
})

t.test('included files are not read as another format', async t => {
  const references = { included: fieldOf([entry('a', 'IP,Description\n10.1.0.1,private\n')]) }
  t.throws(
    () => readFile(Buffer.from('conf-file=a'), noChoices, () => {}, undefined, references),
    /includes of the format dnsmasq, but/,
  )
})

t.test('the search for secrets goes over no line twice', async t => {
  const syntax = includeSyntaxOf('include "a";')
  assert(syntax?.secret)
  for (const line of ['#;secret #\n', ';secret #', 'secret\n']) {
    const text = line.repeat(10_000)
    const matched = [...text.matchAll(syntax.secret)].reduce((sum, [all]) => sum + all.length, 0)
    t.ok(matched >= text.length - line.length, 'a search that fails would begin again')
    t.equal(withoutSecrets(text, syntax), text)
  }
  t.equal(withoutSecrets('secret # a\n# b\n "hush";', syntax), 'secret ""\n\n;')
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
