// Tests values that are long enough to exhaust the stack of a regular expression, or to make it backtrack for hours.
import { noChoices } from '../../../src/import/choices.js'
import { readInProcess } from '../../../src/import/read-in-process.js'
import { t } from '../../support/tap.js'
import { summarizeRows } from '../summary.js'

const dump = "INSERT INTO ipaddresses (ip_addr) VALUES ('167772165');\n"

t.test('a string of many megabytes does not keep a file from being read', async t => {
  const long = 'x'.repeat(9_000_000)
  for (const file of [
    `${dump}INSERT INTO devices (id, picture) VALUES (1, '${long}');`,
    `{"hosts": [{"ip": "10.0.0.5"}], "picture": "${long}",}`,
  ])
    t.same(summarizeRows(file), ['address 10.0.0.5'])
})

t.test('long runs of one character are read', async t => {
  t.same(summarizeRows(`${dump}INSERT${' '.repeat(100)}x`), ['address 10.0.0.5'])
  t.same(summarizeRows(`IP,Name,1${'.'.repeat(30_000)}~.\n10.0.0.5,a`), [
    'address 10.0.0.5 hostname=a',
  ])
})

t.test('a file that overflows the stack is refused', async t => {
  const deep = `[{"ip": "10.0.0.5", "name": ${'['.repeat(200_000)}${']'.repeat(200_000)}}]`
  await t.rejects(readInProcess(Buffer.from(deep), noChoices, new AbortController().signal), {
    reason: 'file-too-large',
    message: /nested too deeply/,
  })
})
