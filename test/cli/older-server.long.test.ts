// Flags that an older server does not know, against a stand-in that refuses their fields as such a server does.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'

t.test('the message names the flag that the server is too old for', async t => {
  const server = createServer(({ url = '' }, response) => {
    const field = /to_parent|with_contents/.exec(url)?.[0] ?? 'carry'
    response.writeHead(400, { 'content-type': 'application/json', connection: 'close' })
    response.end(JSON.stringify({ error: 'Unknown.', reason: 'invalid', field, known: [] }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => server.close())
  const { port } = server.address() as AddressInfo
  const environment = { IPAM_SERVER: `http://127.0.0.1:${port}`, HOME: t.testdir() }
  for (const line of [
    'resize net-1 10.0.0.0/23 --carry',
    'delete net-1 --to-parent',
    'delete net-1 --with-contents',
  ])
    for (const mode of ['--yes', '--dry-run']) {
      const words = line.split(' ')
      const expected = { code: 1, err: `too old for ${words.at(-1)}` }
      t.match(await ipam(['network', ...words, mode], environment), expected, `${line} ${mode}`)
    }
})

t.test('lookups download less with the filters, and print the same without them', async t => {
  const { url } = await startHarness(t)
  const run = (line: string, server = url) => ipam(line.split(' '), { IPAM_SERVER: server })
  await run('number create oslo vlan 1 99')
  for (let n = 1; n <= 24; n++) {
    await run(`vlan add --name v${n}`)
    await run(`network add 10.0.${n}.0/24`)
    await run(`allocate -n net-${n} -H host-${n}`)
    await run(`range add 10.0.${n}.10-20 --name r${n}`)
  }
  await run('network add 10.9.0.0/24')
  let unknown: readonly string[] = []
  let bytes = 0
  const proxy = createServer(async (request, response) => {
    const target = new URL(`${url}${request.url}`)
    const field = unknown.find(name => target.searchParams.has(name))
    const answer = field
      ? Response.json({ field, known: [] }, { status: 400 })
      : await fetch(target)
    const text = await answer.text()
    if (answer.ok) bytes += text.length
    response.writeHead(answer.status, { connection: 'close' }).end(text)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => proxy.close())
  async function measure(line: string, refused: readonly string[]) {
    unknown = refused
    bytes = 0
    const { out } = await run(line, `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`)
    return { out, bytes }
  }
  for (const line of [
    'list',
    'list --hostname ST-7',
    'vlan show oslo/7',
    'vlan show v7',
    'range show r7',
  ]) {
    const current = await measure(line, [])
    const older = await measure(line, ['ids', 'bare', 'name', 'hostname_contains'])
    t.match(current.out, /(host-|v|r)7\b/, line)
    t.equal(older.out, current.out, line)
    t.ok(current.bytes < older.bytes, line)
  }
})

t.test('a server without /dry-run gets only reads from a preview', async t => {
  const { url } = await startHarness(t)
  for (const line of [
    'network add 10.0.0.0/24',
    'allocate -n net-1 -H a',
    'allocate -n net-1 -H b',
  ])
    await ipam(line.split(' '), { IPAM_SERVER: url })
  const methods = new Set<string | undefined>()
  const proxy = createServer(async (request, response) => {
    methods.add(request.method)
    const answer = request.url?.startsWith('/dry-run/')
      ? Response.json({ reason: 'no-such-path' }, { status: 404 })
      : await fetch(`${url}${request.url}`)
    response.writeHead(answer.status, { connection: 'close' }).end(await answer.text())
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => proxy.close())
  const environment = { IPAM_SERVER: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` }
  for (const hosts of [['a'], ['a', 'b']]) {
    const result = await ipam(['release', ...hosts, '--dry-run'], environment)
    t.match(result, { code: 0, out: /would release:\n {2}10\.0\.0\.1 \(a\)/, err: /^$/ })
  }
  t.same([...methods], ['GET'])
})
