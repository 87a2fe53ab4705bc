// The channel between two threads keeps the order of messages, and the class and fields of errors.
import { MessageChannel } from 'node:worker_threads'
import type { Test } from 'tap'
import { deferred } from '../../../src/lib/index.js'
import { channelOver } from '../../../src/node/raft-thread/thread-channel.js'
import { DirectoryInUseError } from '../../../src/raft/index.js'
import { t } from '../../support/tap.js'

type Api = {
  note(text: string): void
  notes(): string[]
  open(): void
  never(): Promise<void>
}

function connect(t: Test) {
  const { port1, port2 } = new MessageChannel()
  t.teardown(() => port1.close())
  const notes: string[] = []
  channelOver(port2).serve<Api>({
    note: text => void notes.push(text),
    notes: () => notes,
    open() {
      const cause = Object.assign(new Error('locked'), { code: 'LEVEL_LOCKED' })
      throw new DirectoryInUseError('/var/lib/ipam', { cause })
    },
    never: () => deferred<void>().promise,
  })
  const channel = channelOver(port1)
  return { channel, remote: channel.remote<Api>() }
}

t.test('a call sees the notices that were sent before it', async t => {
  const { remote } = connect(t)
  remote.tell('note', 'first')
  remote.tell('note', 'second')
  t.same(await remote.call('notes'), ['first', 'second'])
})

t.test('an error arrives with its class, fields and cause', async t => {
  const error: unknown = await connect(t)
    .remote.call('open')
    .catch(thrown => thrown)
  t.ok(error instanceof DirectoryInUseError)
  t.match(error, {
    name: 'DirectoryInUseError',
    message: /is in use by another process/,
    code: 'directory-in-use',
    directory: '/var/lib/ipam',
    cause: { message: 'locked', code: 'LEVEL_LOCKED' },
  })
})

t.test('when the other thread has ended, no call waits for it', async t => {
  const { channel, remote } = connect(t)
  const pending = remote.call('never')
  channel.close(new Error('it has ended'))
  await t.rejects(pending, { message: 'it has ended' })
  await t.rejects(remote.call('notes'), { message: 'it has ended' })
})
