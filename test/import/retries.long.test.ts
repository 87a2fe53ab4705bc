// Tests uploads that are repeated with one Idempotency-Key.

import { GatewayError } from '../../src/gateway/index.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'
import { startCluster } from '../system/cluster-of-three.js'

/** Its plan has several parts. */
const file = `IP,Hostname\n${Array.from({ length: 250 }, (_, at) => `10.0.0.${at + 1},host-${at}`).join('\n')}`

async function upload(url: string, text = file, query = '') {
  const body = new FormData()
  body.set('file', new Blob([text]), 'hosts.csv')
  const headers = { 'idempotency-key': 'once' }
  const response = await fetch(`${url}/api/v1/imports${query}`, { method: 'POST', headers, body })
  return { status: response.status, json: JSON.parse(await response.text()) }
}

t.test('every node gives the first answer, and refuses the key for another request', async t => {
  const [one = '', two = '', three = ''] = (await startCluster(t)).urls
  const [first, atOnce] = await Promise.all([upload(one), upload(two)])
  t.match(first, { status: 201, json: { state: 'planned' } })
  t.same(atOnce, first)
  await fetch(`${one}/api/v1/imports/${first.json.id}/apply`, { method: 'POST' })
  t.same(await upload(three), first, 'also after it was applied')
  const reused = { status: 422, json: { reason: 'idempotency-key-reused' } }
  t.match(await upload(two, `${file}x`), reused)
  t.match(await upload(two, file, '?existing=overwrite'), reused)
  t.match(await (await fetch(`${one}/api/v1/imports`)).json(), { length: 1 })
})

for (const isChanged of [false, true])
  t.test(
    `an upload that was cut off is completed, ${isChanged ? 'with a new' : 'with the same'} plan`,
    async t => {
      const { harness, gateway, ask, finished } = await startImportServer(t)
      const submit = gateway.submit.bind(gateway)
      gateway.submit = async (command, context) => {
        t.ok((context.version ?? 1) <= 8, 'a cluster that is being upgraded can apply it')
        if (command.type === 'import.fill') throw new GatewayError('stopping', 'known', 'gone')
        return submit(command, context)
      }
      t.equal((await upload(harness.url)).status, 503)
      gateway.submit = submit
      const [cutOff] = (await ask('GET', '')).json
      t.equal(cutOff.state, 'filling')
      if (isChanged) {
        const { json } = await ask('POST', '', 'IP,Hostname\n10.0.0.1,host-0')
        await ask('POST', `/${json.id}/apply`)
        await finished(json.id)
        await ask('DELETE', `/${json.id}`)
      }
      const { json } = await upload(harness.url)
      t.equal(json.id === cutOff.id, !isChanged)
      t.same((await upload(harness.url)).json, json)
      t.match((await ask('GET', '')).json, { length: 1, 0: { id: json.id, state: 'planned' } })
      await ask('POST', `/${json.id}/apply`)
      t.match(await finished(json.id), { made: isChanged ? 249 : 251, summary: { refused: 0 } })
    },
  )
