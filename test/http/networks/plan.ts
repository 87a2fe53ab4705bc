// A node on SQLite with the network 10.0.0.0/24 (net-1), for tests of the address plan under /api/v1.
import type { Test } from 'tap'
import { StoreGateway } from '../../support/store-gateway.js'
import { Harness } from '../harness.js'

/** @param version the command version at which the cluster starts */
export async function startPlan(t: Test, version?: number) {
  const gateway = await StoreGateway.open(':memory:', version)
  const harness = await new Harness(gateway).start()
  t.teardown(async () => {
    await harness.server.close()
    await gateway.store.close()
  })
  /** @param line a method and a path below /api/v1, such as `GET /ranges` */
  const api = (line: string, body?: unknown, headers?: Record<string, string>) => {
    const [method = '', path] = line.split(' ')
    return harness.call(method, `/api/v1${path}`, body, headers)
  }
  const json = async (line: string, body?: unknown) => (await api(line, body)).json
  await api('POST /networks', { cidr: '10.0.0.0/24' })
  return { api, json, harness, gateway }
}

export const printers = {
  network_id: 'net-1',
  first: '10.0.0.20',
  last: '10.0.0.49',
  name: 'printers',
}
