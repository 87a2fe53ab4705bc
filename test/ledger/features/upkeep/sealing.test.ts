// Replacing a plaintext secret with its sealed (encrypted) form changes no revision and writes no history.

import type { Command } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { World } from '../../world.js'

const seal = (
  what: Command<'secret.seal'>['what'],
  id: string,
  sealed: string,
): Command<'secret.seal'> => {
  return { type: 'secret.seal', what, id, sealed }
}

t.test('signing keys and the SMTP password are sealed without a history record', t => {
  const world = new World()
  const keys = () =>
    world.ledger
      .identities()
      .signingKeys()
      .map(({ secret }) => secret)
  // `keepMs` is how long older keys stay valid. `onlyFirst` would add the key only if there were none yet.
  const rotate = { type: 'signing-key.rotate', keepMs: 1000, onlyFirst: false } as const
  world.result({ ...rotate, id: 'a', secret: 'clear' })
  world.result({ type: 'settings.update', ifRevision: null, set: { smtpPassword: 'clear' } })
  const passwordRevision = world.revision
  world.result(seal('signing-key', 'a', 'sealed.1.x'))
  t.strictSame(world.lastChanges(), [])
  t.strictSame(keys(), ['sealed.1.x'])
  // The SMTP password is identified by the revision at which it was set.
  world.result(seal('smtp-password', `${passwordRevision - 1}`, 'sealed.1.old'))
  t.equal(
    world.ledger.catalogue().settings().smtpPassword,
    'clear',
    'a newer password is not overwritten',
  )
  world.result(seal('smtp-password', `${passwordRevision}`, 'sealed.1.y'))
  t.match(world.reopened().catalogue().settings(), {
    smtpPassword: 'sealed.1.y',
    revision: passwordRevision,
  })
  for (const what of ['signing-key', 'webhook'] as const) world.result(seal(what, '99', 'x'))
  t.strictSame(keys(), ['sealed.1.x'], 'unknown ids are ignored')
  t.end()
})
