// Runs a typical script with the real pynetbox client. The assertions are in calls.py.

import { startNetBox } from '../http/netbox/netbox.js'
import { t } from '../support/tap.js'
import { pynetboxSkipReason, runPython } from './python.js'

t.test('pynetbox allocates, lists, renames and releases', { skip: pynetboxSkipReason }, async t => {
  const { url, token } = await startNetBox(t)
  t.equal(await runPython('calls.py', [url, token]), 'done\n')
})
