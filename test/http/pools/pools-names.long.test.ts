// Pool names in URL paths: any script or punctuation works when percent-encoded.
import { connect } from 'node:net'
import * as fc from 'fast-check'
import { runs } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { type Harness, harnessStarter } from '../harness.js'

const start = harnessStarter()
const IP = '/api/v1/ip-pools'

const names = [
  'a/b',
  '100%',
  '50%25',
  'two words',
  'größe',
  '東京 データセンター',
  '🦊'.repeat(100),
  'x'.repeat(100),
  '.hidden',
  '...',
  '?query#part',
  'it\'s "so" & <b>',
  'allocations',
  'a//b/',
  '\\',
  ':name',
]

/** Creates, uses and deletes a pool. Returns its name as four responses gave it, or the last two bodies on failure. */
async function runLifecycle(
  harness: Harness,
  name: string,
  cidr: string,
): Promise<readonly string[]> {
  const created = await harness.call('POST', IP, { name, pool_type: 'ipv4', cidr })
  const path = created.headers.get('location') ?? ''
  const detail = await harness.call('GET', path)
  const block = await harness.call('POST', `${path}/allocate`, { prefix_length: 30 })
  const list = await harness.call('GET', `${path}/allocations`)
  const { allocated_cidr } = block.json
  const freed = await harness.call('POST', `${path}/release`, { allocated_cidr })
  const gone = await harness.call('DELETE', path)
  if (freed.status !== 200 || gone.status !== 204) return [freed.text, gone.text]
  return [created.json.name, detail.json.name, block.json.pool_name, list.json.pool_name]
}

t.test('every allowed name is found under its percent-encoding', async t => {
  const harness = await start(t)
  for (const [index, name] of names.entries())
    t.same(await runLifecycle(harness, name, `10.${index}.0.0/24`), Array(4).fill(name), name)
})

t.test('any valid text of 1 to 100 code points works as a name', async t => {
  const harness = await start(t)
  const text = fc
    .string({ unit: 'binary', minLength: 1, maxLength: 100 })
    // Exclude ".", "..", control characters and lone surrogates.
    .filter(name => /^(?!\.{1,2}$)[^\p{Cc}\p{Cs}]*$/u.test(name))
  await fc.assert(
    fc.property(text, async name => {
      const returnedNames = await runLifecycle(harness, name, '10.0.0.0/24')
      return returnedNames.length === 4 && returnedNames.every(one => one === name)
    }),
    runs(50),
  )
})

t.test('unnecessary escapes and either hex case are accepted', async t => {
  const harness = await start(t)
  await harness.call('POST', IP, { name: 'a/b', pool_type: 'ipv4', cidr: '10.0.0.0/24' })
  for (const path of ['a%2Fb', 'a%2fb', '%61%2F%62'])
    t.equal((await harness.call('GET', `${IP}/${path}`)).json.name, 'a/b', path)
  t.equal((await harness.call('GET', `${IP}/a%2Fb/allocations`)).json.pool_name, 'a/b')
  t.equal((await harness.call('GET', `${IP}/a/b`)).status, 404)
  t.equal((await harness.call('GET', `${IP}/a%252Fb`)).status, 404, 'decoded once')
})

t.test('a raw non-ASCII name in the path is a 400', async t => {
  const harness = await start(t)
  const answer = await new Promise<string>(resolve => {
    const socket = connect(harness.port, '127.0.0.1')
    socket.setEncoding('utf8').once('data', (text: string) => {
      socket.destroy()
      resolve(text)
    })
    socket.write(`GET ${IP}/größe HTTP/1.1\r\nHost: x\r\n\r\n`)
  })
  t.match(answer, /^HTTP\/1.1 400 Bad Request/)
})
