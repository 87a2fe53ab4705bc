// A row of history that cannot be read is reported as damage on this node, never as pruning.
import { once } from 'node:events'
import type { Test } from 'tap'
import { WebSocket } from 'ws'
import { parseChangeLine } from '../../../src/store/tables/change-encoding.js'
import { t } from '../../support/tap.js'
import { type Harness, harnessStarter } from '../harness.js'

const start = harnessStarter('10.0.0.0/24')

function failReads({ gateway }: Harness, fail: () => unknown): void {
  Object.assign(gateway.store.reads, { changesAfter: fail, changesBefore: fail })
}

async function endsOf(t: Test, fail: () => unknown) {
  const harness = await start(t)
  failReads(harness, fail)
  const url = `${harness.url}/api/v1/watch?from=1`
  const [code] = await once(new WebSocket(url.replace('http', 'ws')), 'close')
  return { code, text: await (await fetch(url)).text(), logged: harness.logged.at(-1) }
}

t.test('a watch ends with the cause, and sends the client to another node', async t => {
  for (const line of ['[3,0,17', '[3,0]', 'null'])
    t.match(await endsOf(t, () => parseChangeLine(line)), {
      code: 4503,
      text: /event: end\n.*another node.*"reason":"history-damaged"/,
      logged: { level: 'error' },
    })
  const bug = await endsOf(t, () => JSON.parse('private'))
  t.match(bug, { code: 1011, text: /another node.*"reason":"internal"/ })
  t.notMatch(bug.text, 'private')
})

t.test('damage in a new change ends the watches that are up to date, not the node', async t => {
  const harness = await start(t)
  const stream = await fetch(`${harness.url}/api/v1/watch`)
  failReads(harness, () => parseChangeLine('['))
  await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1' })
  t.match(await stream.text(), '"reason":"history-damaged"')
})

t.test('other requests that read history get 503', async t => {
  const harness = await start(t)
  failReads(harness, () => parseChangeLine('['))
  for (const answer of [
    await harness.call('GET', '/api/v1/audit'),
    await harness.call('POST', '/api/v1/changes/2/undo', {}),
  ])
    t.match(answer, { status: 503, json: { reason: 'history-damaged', outcome: 'known' } })
})
