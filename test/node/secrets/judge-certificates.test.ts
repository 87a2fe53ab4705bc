// When new certificates are refused for the sake of the links to other members.
import { certificateRefusal } from '../../../src/node/secrets/judge-certificates.js'
import { newAuthority } from '../../support/certificates.js'
import { t } from '../../support/tap.js'

const old = newAuthority('the old CA')()
const fresh = newAuthority('the new CA')()
const both = { ...fresh, ca: fresh.ca + old.ca }

t.test('a step of a change of CA is refused while it would cut off a member', async t => {
  for (const change of [
    { now: old, wanted: both },
    { now: both, wanted: fresh },
  ]) {
    t.match(await certificateRefusal(change, async () => [3]), /no link to node 3\./)
    t.equal(await certificateRefusal(change, async () => []), null)
  }
})

t.test('every CA can still be replaced at once', async t => {
  t.equal(await certificateRefusal({ now: old, wanted: fresh }, async () => [2, 3]), null)
})
