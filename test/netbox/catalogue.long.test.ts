// Tests sign-in, tags, tenants and VLANs with the real pynetbox client. The assertions are in catalogue.py.

import { startNetBox } from '../http/netbox/netbox.js'
import { PASSWORD } from '../http/subnet/office.js'
import { t } from '../support/tap.js'
import { pynetboxSkipReason, runPython } from './python.js'

t.test(
  'pynetbox signs in and manages tags, tenants and VLANs',
  { skip: pynetboxSkipReason },
  async t => {
    const { url } = await startNetBox(t)
    t.equal(await runPython('catalogue.py', [url, 'manager', PASSWORD]), 'done\n')
  },
)
