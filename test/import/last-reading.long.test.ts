// Tests when a node uses the rows of the last upload again, instead of parsing the file.
import { type Choices, noChoices } from '../../src/import/choices.js'
import { LastReading } from '../../src/import/last-reading.js'
import { READING_CAPS } from '../../src/import/limits.js'
import { readInProcess } from '../../src/import/read-in-process.js'
import { openReaderInThread } from '../support/reader-in-thread.js'
import { t } from '../support/tap.js'

type Changes = {
  readonly owner?: string
  readonly choices?: Partial<Choices>
  readonly included?: Uint8Array
}

const HOSTS = 'IP,Hostname,Description\n10.0.0.1,web,see 10.0.0.9\nten,db,at 10.0.0.7\n'
/** With no time for a process, only rows that are used again can be returned. */
const NO_TIME = { ...READING_CAPS, timeMs: 0 }
const PARSED_AGAIN = { message: /takes too long to read/ }

async function read(last: LastReading, text: string, caps = NO_TIME, changes: Changes = {}) {
  const { owner = '#1', included } = changes
  const choices = { ...noChoices, ...changes.choices }
  const openReader = caps === NO_TIME ? undefined : openReaderInThread
  const options = { caps, openReader, included, reuse: { last, owner } }
  const file = await readInProcess(
    Buffer.from(text),
    choices,
    new AbortController().signal,
    options,
  )
  return { ...file, rows: [...file.rows.all()] }
}

t.test('only the same upload of the same caller is spared the parsing', async t => {
  const last = new LastReading()
  const first = await read(last, HOSTS, READING_CAPS)
  t.same(await read(last, HOSTS, NO_TIME, { choices: { nowMs: 1000 } }), first)
  await t.rejects(read(last, HOSTS.replace('web', 'www')), PARSED_AGAIN)
  const others: Changes[] = [
    { owner: '#2' },
    { choices: { columns: { Description: 'none' } } },
    { choices: { zonesHere: ['example.com'] } },
    { included: Buffer.from('[]') },
  ]
  for (const changes of others) await t.rejects(read(last, HOSTS, NO_TIME, changes), PARSED_AGAIN)
})

t.test('rows that depend on the time or on the addresses of names are not used again', async t => {
  const files = [
    'IP,Hostname,Expires\n10.0.0.1,web,2030-01-31\n',
    'subnet 10.0.0.0 netmask 255.255.255.0 {}\nhost a { hardware ethernet 02:00:00:00:00:01; fixed-address a.example.com; }\n',
  ]
  for (const text of files) {
    const last = new LastReading()
    await read(last, text, READING_CAPS)
    await t.rejects(read(last, text), PARSED_AGAIN)
  }
})
