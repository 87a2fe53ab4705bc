// The lines that went into no row reach the API and the command line.
import { join } from 'node:path'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

const subnet = 'subnet 10.1.0.0 netmask 255.255.255.0 {\n}\n'
const withUnread = `${subnet}novel 10.3.0.1;\n`

t.test('the summary counts the unread lines, and the answer lists them', async t => {
  const { ask } = await startImportServer(t)
  const { json } = await ask('POST', '', withUnread)
  t.match(json.summary, { add: 1, unread: 1 })
  t.same(json.unread_lines, [{ row: 3, sheet: null, text: 'novel 10.3.0.1;' }])
  const { json: whole } = await ask('POST', '', subnet)
  t.same([whole.summary.unread, whole.unread_lines], [undefined, []])
})

t.test('ipam import shows them, also with --yes', async t => {
  const { harness } = await startImportServer(t)
  const file = join(t.testdir({ 'dhcpd.conf': withUnread }), 'dhcpd.conf')
  const { code, out } = await ipam(['import', file, '--yes', '--server', harness.url])
  t.equal(code, 0)
  t.match(out, /\n {2}line 3: novel 10\.3\.0\.1;\ndhcpd-conf: 1 add, 1 unread\n/)
})
