// Clients that remember what they were told, and hold every later answer against it. An error is always allowed while
// the disk fails; a wrong answer never is.

import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { checkBackup } from '../../../src/node/index.js'
import { backupKeyHeader } from '../../support/backup-key.js'
import { type Allocation, type Answer, type CallOptions, call } from '../http.js'

const NETWORK = { cidr: '10.0.0.0/16' }
const WRITERS = 4
/** A follower that cannot catch up lets each read wait this long. */
const SHORT_WAIT = { 'request-timeout': '1' }
const ANSWER_MS_MAX = 30_000

export class Clients {
  /** Acknowledged allocations, by address. */
  readonly told: Map<string, Allocation>
  #networkId: string | null
  #hostCount: number

  /** @param earlier those who used the directory that this one is a copy of */
  constructor(earlier?: Clients) {
    this.told = new Map(earlier?.told)
    this.#networkId = earlier === undefined ? null : earlier.#networkId
    this.#hostCount = earlier === undefined ? 0 : earlier.#hostCount
  }

  /** Allocates one at a time, from several clients, until one of them gets an error. */
  async write(url: string, count: number): Promise<void> {
    if (!(await this.#hasNetwork(url))) return
    let left = count
    const writer = async () => {
      while (left-- > 0) {
        const answer = await post(url, 'allocations', this.#nextHost())
        if (answer?.status === 201) this.#remember(answer.body as Allocation)
        else left = 0
      }
    }
    await Promise.all(Array.from({ length: WRITERS }, writer))
  }

  async writeBulk(url: string, count: number): Promise<void> {
    if (!(await this.#hasNetwork(url))) return
    const steps = Array.from({ length: count }, () => ({ allocate: this.#nextHost() }))
    const answer = await post(url, 'allocations/bulk', { steps })
    if (answer?.status !== 201) return
    for (const one of (answer.body as { allocations: Allocation[] }).allocations)
      this.#remember(one)
  }

  /** Reads in every way: on the writing connection, through the search index, and in the worker thread. */
  async read(url: string): Promise<void> {
    const told = [...this.told.values()]
    const [first, last] = [told[0], told.at(-1)]
    if (first === undefined || last === undefined) return
    const expect = async (path: string, wanted: readonly Allocation[]) => {
      const answer = await attempt(url, path, { headers: SHORT_WAIT })
      if (answer === null || answer.status >= 500) return
      const words = new Set(JSON.stringify(answer.body).match(/[\w.-]+/g))
      const lacking = wanted.filter(({ ip }) => !words.has(ip))
      assert.equal(lacking.length, 0, `${path} answered ${answer.status} without ${lacking[0]?.ip}`)
    }
    await expect(`search?q=${last.hostname}`, [last])
    await expect(`allocations/${first.id}`, [first])
    await expect(`allocations/${last.id}`, [last])
    await expect('allocations', told)
    await expect('export?format=csv', told)
  }

  /** A backup that arrives whole must be sound and current. @returns whether it was written to `file` */
  async backUp(url: string, file: string): Promise<boolean> {
    const toldCount = this.told.size
    const signal = AbortSignal.timeout(ANSWER_MS_MAX)
    // A failing disk may prevent the key from being written. The backup is then refused.
    const headers = await backupKeyHeader(url, signal).catch(() => ({}))
    const bytes = await fetch(`${url}/api/v1/backup`, { headers, signal })
      .then(response => (response.ok ? response.arrayBuffer() : null))
      .catch(error => unlessSilent(error, 'backup'))
    if (bytes === null) return false
    writeFileSync(file, Buffer.from(bytes))
    const { state } = await checkBackup(file)
    assert.deepEqual(state.findings, [], 'the backup is damaged')
    assert.ok(state.verified.liveClaims >= toldCount, 'the backup lacks acknowledged allocations')
    return true
  }

  /** On healthy disks: every node has all that was acknowledged, the nodes agree, and no address is given again. */
  async verify(urls: readonly string[]): Promise<void> {
    for (const url of urls) {
      const toldCount = this.told.size
      await this.write(url, 1)
      assert.equal(this.told.size, toldCount + 1, `${url} does not allocate`)
    }
    const lists = await Promise.all(urls.map(url => call(url, '/api/v1/allocations')))
    for (const { body } of lists) {
      const hosts = new Map((body as Allocation[]).map(({ ip, hostname }) => [ip, hostname]))
      const lost = [...this.told.values()].filter(({ ip, hostname }) => hosts.get(ip) !== hostname)
      assert.equal(lost.length, 0, `${lost.length} acknowledged allocations are lost`)
    }
    // A write whose client got an error may still be applied, between two of the lists.
    const acknowledged = ({ body }: Answer) =>
      JSON.stringify((body as Allocation[]).filter(({ ip }) => this.told.has(ip)))
    assert.equal(new Set(lists.map(acknowledged)).size, 1, 'the nodes disagree')
  }

  async #hasNetwork(url: string): Promise<boolean> {
    if (this.#networkId !== null) return true
    const answer = await post(url, 'networks', NETWORK)
    // 409: it was made, but the answer was lost.
    if (answer?.status === 201 || answer?.status === 409) this.#networkId = 'net-1'
    return this.#networkId !== null
  }

  #nextHost(): object {
    const hostname = `host-${++this.#hostCount}-x`
    return { network_id: this.#networkId, hostname, description: hostname.padEnd(200, ' more') }
  }

  #remember(allocation: Allocation): void {
    assert.ok(!this.told.has(allocation.ip), `${allocation.ip} was given twice`)
    this.told.set(allocation.ip, allocation)
  }
}

/** null if the connection broke. */
function attempt(url: string, path: string, options: CallOptions = {}): Promise<Answer | null> {
  return call(url, `/api/v1/${path}`, options).catch(error => unlessSilent(error, path))
}

/** A node must answer or end. */
function unlessSilent(error: Error, path: string): null {
  assert.notEqual(error.name, 'TimeoutError', `${path} got no answer`)
  return null
}

function post(url: string, path: string, body: object): Promise<Answer | null> {
  return attempt(url, path, { method: 'POST', body })
}
