// Tests that passwords can be typed or piped in, and are never echoed.

import { PASSWORD, startOffice } from '../../http/subnet/office.js'
import { t } from '../../support/tap.js'
import { runPiped, Terminal } from '../../support/terminal.js'

const LIST = ['token', 'list', '--user', 'manager']

t.test('a password can be piped in, with or without a newline', async t => {
  const server = await startOffice(t)
  const environment = { IPAM_SERVER: server.harness.url }
  for (const input of [PASSWORD, `${PASSWORD}\n`, `${PASSWORD}\r\nmore\n`])
    t.match(await runPiped(LIST, environment, input), { code: 0, out: /No tokens/, err: '' })
  t.match(await runPiped(LIST, environment, 'wrong'), { code: 1, err: /password is wrong/ })
  for (const input of [null, '\n'])
    t.match(await runPiped(LIST, environment, input), { code: 1, err: /a password is needed/ })
})

t.test('a typed password is not echoed', async t => {
  const server = await startOffice(t)
  const environment = { IPAM_SERVER: server.harness.url }
  const right = new Terminal(LIST, { environment })
  // A typo is corrected with backspace.
  await right.answer('Password for manager: ', `${PASSWORD}x\u007f\r`)
  const { code, out } = await right.ended()
  t.equal(code, 0, out)
  t.match(out, /No tokens/)
  t.notMatch(out, PASSWORD)

  const interrupted = new Terminal(LIST, { environment })
  // Ctrl-C
  await interrupted.answer('Password for manager: ', '\u0003')
  t.match(await interrupted.ended(), { code: 130, out: /^Password for manager: \r\n$/ })
  const endOfInput = new Terminal(LIST, { environment })
  // Ctrl-D
  await endOfInput.answer('Password for manager: ', '\u0004')
  t.match(await endOfInput.ended(), { code: 1, out: /a password is needed/ })
})

t.test('a new password is typed twice', async t => {
  const server = await startOffice(t)
  const environment = {
    IPAM_SERVER: server.harness.url,
    IPAM_API_TOKEN: await server.token('admin'),
  }
  const add = (name: string) => ['user', 'add', name, '-e', `${name}@example.com`]
  const right = new Terminal(add('anna'), { environment })
  // Both lines are pasted at once; the second must not be lost.
  await right.answer('Password for anna: ', 'a long password\ra long password\r')
  t.match(await right.ended(), { code: 0, out: /User anna added/ })
  t.equal((await server.login('anna', 'a long password')).status, 200)
  const wrong = new Terminal(add('berta'), { environment })
  await wrong.answer('Password for berta: ', 'a long password\r')
  await wrong.answer('Repeat the password: ', 'another password\r')
  t.match(await wrong.ended(), { code: 1, out: /the two passwords differ/ })
})
