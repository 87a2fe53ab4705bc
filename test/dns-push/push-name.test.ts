// Tests what the state says after each outcome of an update, and that a hanging name does not delay others.
import type { Test } from 'tap'
import type { Answer } from '../../src/dns-push/compare.js'
import { keyOf } from '../../src/dns-push/index.js'
import { NameQueue } from '../../src/dns-push/name-queue.js'
import type { Reply } from '../../src/dns-push/nsupdate-process.js'
import { pushName } from '../../src/dns-push/push-name.js'
import { PushState } from '../../src/dns-push/push-state.js'
import { deferred } from '../../src/lib/index.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { wantedSet, ZONE } from './samples.js'

const WEB = wantedSet('web A 10.1.0.1')
const LOST: Reply = { rcode: null, complaint: 'timed out' }
const replyOf = (rcode: string): Reply => ({ rcode, tsigError: null })

/** Adds WEB. @param appears whether the server has its values after the update, whoever wrote them */
async function add(t: Test, reply: Reply, appears: boolean): Promise<unknown[]> {
  const directory = temporaryDirectory(t)
  const state = await PushState.open(directory, 'dc1')
  let present: Answer | undefined
  const records = {
    address: '127.0.0.1',
    listAt: async () => [],
    findZone: async () => ZONE,
    lookUp: async (name: string, type: string) => ({
      zone: ZONE,
      answer: name === WEB.name && type === 'A' ? present : undefined,
    }),
  }
  const send = async (_address: string, script: string): Promise<Reply> => {
    if (script.includes('ipam-probe')) return reply
    const onDisk = (await PushState.copy(directory, 'dc1')).sets.get(keyOf(WEB))
    t.same(onDisk?.intended, WEB.values, 'the intention is written first')
    if (appears) present = WEB
    return reply
  }
  const rules = { nowMs: 1, adopts: false, mayRemove: () => true }
  const job = { name: WEB.name, wanted: { A: WEB }, owned: {}, rules, isInFirstPush: true }
  const [row] = await pushName(job, { records, updater: { send, usesKerberos: false }, state })
  await state.close()
  const entry = (await PushState.copy(directory, 'dc1')).sets.get(keyOf(WEB))
  return [row?.result, entry && (entry.intended ? 'intended' : 'owned')]
}

t.test('a set becomes ours only if our update may have written it', async t => {
  t.same(await add(t, replyOf('NOERROR'), true), ['add', 'owned'])
  t.same(await add(t, LOST, true), ['add', 'owned'])
  t.same(await add(t, replyOf('YXRRSET'), true), ['unowned', undefined], 'somebody else was faster')
  t.same(await add(t, replyOf('REFUSED'), true), ['refused', undefined])
  t.same(await add(t, LOST, false), ['refused', 'intended'])
  t.same(await add(t, replyOf('NOERROR'), false), ['refused', 'intended'])
})

t.test(
  'hanging names give up their places, and a name that changes meanwhile runs again',
  async t => {
    const release = deferred<void>()
    const reached = deferred<void>()
    const started: string[] = []
    const queue = new NameQueue(async name => {
      started.push(name)
      if (name === 'quick') reached.resolve()
      else await release.promise
    })
    for (let index = 0; index < 8; index++) queue.add(`hanging-${index}`, false)
    queue.add('hanging-0', true)
    queue.add('quick', true)
    await reached.promise
    release.resolve()
    await queue.atRest()
    t.same(started.slice(8), ['quick', 'hanging-0'])
  },
)
