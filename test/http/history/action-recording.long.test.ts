// Which revisions form one action, and what a response says about its action.
import { setTimeout as wait } from 'node:timers/promises'
import type { Test } from 'tap'
import { ACTION_PAUSE_MS_MAX } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { OWN, startWorld } from '../access/confined-history-world.js'

type Options = { readonly id?: string; readonly user?: 'admin' | 'anna'; readonly key?: string }

async function start(t: Test) {
  const world = await startWorld(t)
  const networkId = await world.network(OWN, 'own')
  await world.grant(OWN)
  const { actions } = world.gateway.store.reads
  const send = async (path: string, body: unknown, { id, user = 'admin', key }: Options = {}) => {
    const headers = {
      authorization: `Bearer ${world.tokens[user]}`,
      'content-type': 'application/json',
      ...(id !== undefined && { 'ipam-action-id': id }),
      ...(key !== undefined && { 'idempotency-key': key }),
    }
    const request = { method: 'POST', headers, body: JSON.stringify(body) }
    const response = await fetch(`${world.harness.url}${path}`, request)
    const text = await response.text()
    return { status: response.status, text, revision: response.headers.get('ipam-action-revision') }
  }
  const allocate = async (options?: Options): Promise<number> =>
    Number((await send('/api/v1/allocations', { network_id: networkId }, options)).revision)
  /** Oldest first. */
  const revisionsOf = (revision: number): number[] => {
    const first = actions.of(revision)?.firstRevision
    if (first === undefined) return [revision]
    return actions
      .revisionsOf(first, { limit: 100 })
      .map(({ id }) => id)
      .reverse()
  }
  return { ...world, networkId, actions, send, allocate, revisionsOf }
}

t.test('only requests with the same id and user are joined', async t => {
  const { allocate, revisionsOf, send } = await start(t)
  const first = await allocate({ id: 'job' })
  const alone = await allocate()
  const ofAnna = await allocate({ id: 'job', user: 'anna' })
  const other = await allocate({ id: 'other' })
  const second = await allocate({ id: 'job' })
  t.same(revisionsOf(first), [first, second])
  t.same([alone, ofAnna, other].map(revisionsOf), [[alone], [ofAnna], [other]])
  t.has(await send('/api/v1/vrfs', { name: 'red' }, { id: 'two words' }), { status: 400 })
})

t.test('an id begins a new action after a long pause', async t => {
  const { gateway } = await start(t)
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const context = { origin, idempotency: null, timeoutMs: 1000, action: { id: 'nightly' } }
  const firstRevisionAfter = async (pauseMs: number, name: string): Promise<unknown> => {
    gateway.timeMs += pauseMs
    const { revision } = await gateway.submit(
      { type: 'vrf.create', name, description: '' },
      context,
    )
    return gateway.store.reads.actions.of(revision)?.firstRevision
  }
  const first = await firstRevisionAfter(0, 'red')
  t.equal(await firstRevisionAfter(ACTION_PAUSE_MS_MAX, 'green'), first)
  t.equal(await firstRevisionAfter(ACTION_PAUSE_MS_MAX + 1, 'blue'), gateway.store.appliedIndex())
})

t.test('the commands of one request are one action', async t => {
  const { harness, revisionsOf } = await start(t)
  const client = { address: null, userAgent: null, onGone: () => () => {} }
  const createTwo = async (prefix: string, isRequest: boolean): Promise<number[]> => {
    const access = harness.service.as(client, 1000)
    if (isRequest) access.action.begin(null)
    const create = (name: string) =>
      access.submit({ type: 'vrf.create', name, description: '' }, null)
    return [(await create(`${prefix}1`)).revision, (await create(`${prefix}2`)).revision]
  }
  const joined = await createTwo('request', true)
  t.same(joined.map(revisionsOf), [joined, joined])
  const apart = await createTwo('server', false)
  t.same(apart.flatMap(revisionsOf), apart, "a server's commands stay apart")
})

t.test('a response names its action only if the request changed something', async t => {
  const { send, allocate, networkId } = await start(t)
  const revision = await allocate({ key: 'k' })
  await allocate()
  t.equal(await allocate({ key: 'k' }), revision, 'a replay names the original')
  const resize = `/api/v1/networks/${networkId}/resize`
  t.has(await send(resize, { cidr: OWN }), { status: 200, revision: null })
  t.has(await send(`/dry-run/api/v1/changes/${revision}/undo`, {}), { status: 200, revision: null })
  t.has(await send('/api/v1/networks', { cidr: OWN }), { status: 409, revision: null })
})

t.test('an undo is an action of its own, which names the undone one', async t => {
  const { send, allocate, actions } = await start(t)
  const first = await allocate({ id: 'job' })
  const second = await allocate({ id: 'job' })
  const undo = Number((await send(`/api/v1/changes/${second}/undo`, {}, { id: 'job' })).revision)
  t.has(actions.undosOf(first, { limit: 9 }), {
    length: 1,
    0: { id: undo, firstRevision: undo, kind: 'undo', undoes: second },
  })
})

t.test('an import is one action, and its undo is another', async t => {
  const { admin, network, upload, tokens, runImports, actions, gateway } = await start(t)
  await network('10.8.0.0/16', 'large')
  const hosts = Array.from({ length: 726 }, (_, n) => `10.8.${n >> 7}.${1 + (n & 127)},h${n}`)
  const { id } = await upload(tokens.admin, `ip,hostname\n${hosts.join('\n')}\n`)
  runImports()
  const run = async (verb: string, state: string) => {
    await admin('POST', `/imports/${id}/${verb}`)
    while ((await admin('GET', `/imports/${id}`)).state !== state) await wait(5)
    const newest = actions.of(gateway.store.reads.chainHead().revision)
    return actions.revisionsOf(newest?.firstRevision ?? 0, { limit: 100 })
  }
  const applied = await run('apply', 'applied')
  t.ok(applied.length > 1)
  t.has(applied[0], { kind: 'import', uid: id, rowCount: 726, isCopy: false })
  const undone = await run('undo', 'undone')
  t.ok(undone.length > 1)
  t.has(undone[0], { kind: 'import-undo', undoneAction: applied[0]?.firstRevision })
})
