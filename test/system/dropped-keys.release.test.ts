// The count of idempotency keys can end them long before their time. Every node then says so.

import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { startCluster } from './cluster-of-three.js'
import { call, createNetwork } from './http.js'
import { until } from './until.js'

const KEYS_MAX = 1000
const AT_ONCE = 50

function withFewKeys({ options }: Daemon): Daemon {
  const environment = { ...options.environment, IPAM_IDEMPOTENCY_KEYS_MAX: `${KEYS_MAX}` }
  return new Daemon({ ...options, environment })
}

async function attentionAt(url: string): Promise<string[]> {
  const { body } = await call(url, '/api/v1/cluster/status')
  return (body as { attention: { code: string }[] }).attention.map(({ code }) => code)
}

async function oldestKeySecondsAt(url: string): Promise<number> {
  const { body } = await call(url, '/metrics')
  return Number(/^store_idempotency_oldest_age_seconds\S* (\S+)$/m.exec(String(body))?.[1])
}

t.test('keys that are dropped within an hour need attention', async t => {
  const { urls } = await startCluster(t, withFewKeys)
  const [first = ''] = urls
  const { id } = await createNetwork(first, '10.0.0.0/16')
  const allocate = (key: number) =>
    call(first, '/api/v1/allocations', {
      method: 'POST',
      body: { network_id: id },
      headers: { 'idempotency-key': `key-${key}` },
    })

  await allocate(0)
  for (const url of urls) {
    t.notOk((await attentionAt(url)).includes('keys-dropped'), 'a young key is no trouble')
    await until('the key ages without any write', async () => (await oldestKeySecondsAt(url)) > 1)
  }

  for (let sent = 1; sent <= KEYS_MAX; sent += AT_ONCE)
    await Promise.all(Array.from({ length: AT_ONCE }, (_, at) => allocate(sent + at)))
  for (const url of urls)
    await until('the status says so', async () => (await attentionAt(url)).includes('keys-dropped'))
})
