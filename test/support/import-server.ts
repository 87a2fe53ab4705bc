// An HTTP API server with the leader's import job running, and helpers for calling the import endpoints.
import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { Test } from 'tap'
import { ImportJob } from '../../src/effects/index.js'
import { systemClock } from '../../src/raft/index.js'
import { Harness, type Reply } from '../http/harness.js'
import { StoreGateway } from './store-gateway.js'

/** @param gateway existing state to start from; default: an empty cluster, to which other servers' exports are foreign */
export async function startImportServer(t: Test, gateway?: StoreGateway) {
  const storeGateway =
    gateway ?? (await StoreGateway.openFor(t, undefined, undefined, randomUUID()))
  const harness = await new Harness(storeGateway).start()
  const job = new ImportJob(
    { pollMs: 10 },
    {
      gateway: storeGateway,
      isLeader: () => true,
      runningImports: limit => storeGateway.store.reads.imports.running(limit),
      clock: systemClock,
      log: { warn: (_, message) => t.comment(message) },
    },
  )
  t.teardown(() => {
    job.close()
    return harness.server.close()
  })
  /** Sends a request; `path` is relative to /api/v1/imports. */
  const ask = async (method: string, path: string, body?: string | FormData) => {
    const response = await fetch(`${harness.url}/api/v1/imports${path}`, {
      method,
      ...(body === undefined ? {} : { body }),
    })
    const text = await response.text()
    return { status: response.status, json: (text ? JSON.parse(text) : null) as Reply['json'] }
  }
  /** Waits until the import has been applied or undone, and returns it. */
  const finished = async (id: string) => {
    for (;;) {
      const { json } = await ask('GET', `/${id}`)
      if (json.state !== 'applying' && json.state !== 'undoing') return json
      await wait(10)
    }
  }
  return { harness, gateway: storeGateway, job, ask, finished }
}
