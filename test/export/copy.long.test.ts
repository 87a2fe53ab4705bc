// Properties of copies: over random sites, and over the states that the walk ends in.
import { isDeepStrictEqual } from 'node:util'
import { cases, testSeed } from '../support/depth.js'
import { t } from '../support/tap.js'
import { finishImports } from './properties/quick-import.js'
import { buildSite, cidrsOf, type Site } from './properties/random-site.js'
import { runSeeds } from './properties/run.js'
import { type Json, TestNode } from './properties/test-node.js'

const NOW_MS = Date.UTC(2026, 0, 1)
const berlin: Site = { name: 'berlin', n: 3 }
const cologne: Site = { name: 'cologne', n: 144 }

async function run(node: TestNode, id: string, action: 'apply' | 'undo'): Promise<Json> {
  const { status, text } = await node.call('POST', `/api/v1/imports/${id}/${action}`)
  if (status !== 202) throw new Error(text)
  finishImports(node)
  return node.get(`/api/v1/imports/${id}`)
}

async function copy(node: TestNode, source: Site, target: Site): Promise<Json> {
  const pairs = cidrsOf(source).map((from, at) => ({ from, to: cidrsOf(target)[at] }))
  const planned = await node.call('POST', '/api/v1/networks/copy', { pairs, site: target.name })
  if (planned.status !== 201) throw new Error(planned.text)
  return run(node, planned.json.id, 'apply')
}

/** The order of tags, and of entries that go by id, means nothing. */
async function planOf(node: TestNode): Promise<Json[]> {
  const entries = (await node.entries()).map(entry => ({ ...entry, tags: entry.tags?.toSorted() }))
  const keyOf = ({ entry, network, address, pool, number }: Json) =>
    [entry, network, address, pool, number].join()
  return entries.sort((a, b) => keyOf(a).localeCompare(keyOf(b)))
}

t.setTimeout(900_000)

t.test('a copy equals its twin, comes back the same, and its undo leaves nothing', async t => {
  for (let seed = testSeed; seed < testSeed + cases(5); seed++) {
    const nodes = [1, 2, 3].map(() => TestNode.empty(NOW_MS))
    const [node, twin, bare] = (await Promise.all(nodes)) as [TestNode, TestNode, TestNode]
    t.teardown(() => Promise.all([node, twin, bare].map(one => one.close())))
    const removals = await buildSite(node, berlin, seed, true)
    await buildSite(twin, cologne, seed, false)
    await buildSite(bare, berlin, seed, false)

    const before = await node.entries()
    const first = await copy(node, berlin, cologne)
    t.match(first, { state: 'applied', summary: { refused: 0, same: 0 } }, `seed ${seed}: copied`)
    t.match(await run(node, first.id, 'undo'), { state: 'undone', kept: 0 })
    t.strictSame(await node.entries(), before, `seed ${seed}: the undo leaves nothing`)

    await copy(node, berlin, cologne)
    for (const removal of removals) await node.call(...removal)
    t.strictSame(await planOf(node), await planOf(twin), `seed ${seed}: it equals its twin`)
    await copy(node, cologne, berlin)
    const isBerlins = (entry: Json) => !/10\.144\.|db8:144:|cologne/.test(JSON.stringify(entry))
    t.strictSame((await planOf(node)).filter(isBerlins), await planOf(bare), `seed ${seed}: back`)
  }
})

t.test('any network is copied as its preview says, and the undo leaves nothing', t =>
  runSeeds(
    t,
    cases(4),
    async (node, seed, fail) => {
      finishImports(node)
      const before = await node.entries()
      const networks = before.filter(({ entry }) => entry === 'network')
      const sources = networks.filter(({ network }) => !/\/[0-7]$/.test(network))
      const source = sources.find(({ dhcp_settings }) => dhcp_settings) ?? sources[0]
      if (source === undefined) return
      const { network: from, vrf } = source
      const to = `${from.includes(':') ? 'fd00::' : '100.0.0.0'}/${from.split('/')[1]}`
      const body = { pairs: [{ from, to }], vrf, ...(seed % 2 === 0 && { site: 'cologne' }) }
      const { status, json, text } = await node.call('POST', '/api/v1/networks/copy', body)
      // The walk defines required fields that older networks lack.
      if (status === 400 && /required/.test(text)) return
      if (status !== 201) return fail('refused', text)
      const applied = await run(node, json.id, 'apply')
      if (!isDeepStrictEqual(applied.summary, json.summary))
        fail('surprise', JSON.stringify(applied))
      const refused = await node.get(`/api/v1/imports/${json.id}/rows?result=refused`)
      for (const { reason } of refused) if (!/required/.test(reason)) fail('row', reason)
      await run(node, json.id, 'undo')
      if (!isDeepStrictEqual(await node.entries(), before)) fail('undo', from)
    },
    { prefix: 'COPY' },
  ),
)
