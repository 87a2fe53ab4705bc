// The real pynetbox client reads the change log. The assertions are in change-log.py.
import { startNetBox } from '../http/netbox/netbox.js'
import { t } from '../support/tap.js'
import { pynetboxSkipReason, runPython } from './python.js'

t.test('pynetbox reads the change log', { skip: pynetboxSkipReason }, async t => {
  const { url, token } = await startNetBox(t)
  t.equal(await runPython('change-log.py', [url, token]), 'done\n')
})
