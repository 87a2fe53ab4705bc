// Tests whether sending the SMTP password requires TLS. By default (`auto`) it does, unless the password was stored
// before command version 7, so that an upgrade does not break mail. `required` always needs TLS, `offered` never does.

import { passwordNeedsTls } from '../../../src/node/jobs/mail-password.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

t.test('an upgrade keeps mail working, and a new password requires TLS', async t => {
  // A cluster at command version 6.
  const gateway = await openGateway(t, 6)
  const setPassword = () =>
    gateway.apply({ type: 'settings.update', set: { smtpPassword: 'x' }, ifRevision: null })
  const needsTls = (mailTls: 'auto' | 'offered' | 'required' = 'auto') =>
    passwordNeedsTls({ mailTls }, gateway.store)
  setPassword()
  t.notOk(needsTls())
  t.ok(needsTls('required'))
  // Any command of version 7 raises the cluster's version.
  gateway.apply({ type: 'clock.settle', keep: false })
  t.equal(gateway.store.reads.cluster()?.commandVersion, 7, 'the cluster is upgraded')
  t.notOk(needsTls(), 'the old password')
  setPassword()
  t.ok(needsTls(), 'a new one')
  t.notOk(needsTls('offered'))
})
