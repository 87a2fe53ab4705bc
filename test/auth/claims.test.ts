// The required claims and the subject claim of OpenID Connect.
import { type Claims, findUnmetClaim, identityOf } from '../../src/auth/providers/claims.js'
import { t } from '../support/tap.js'

t.test('every required claim needs one of its values', async t => {
  const required = { hd: ['a.example', 'b.example'], amr: ['mfa'], org: { paid: ['true'] } }
  const fitting = { hd: 'b.example', amr: ['pwd', 'mfa'], org: { paid: true } }
  t.equal(findUnmetClaim(fitting, required), null)
  const misfits: [Claims, string][] = [
    [{ hd: undefined }, 'hd is missing'],
    [{ hd: 'A.example' }, 'hd is "A.example", not a.example or b.example'],
    [{ hd: { toString: 1 } }, 'hd is {"toString":1}, not a.example or b.example'],
    [{ amr: [] }, 'amr is [], not mfa'],
    [{ org: 'paid' }, 'org.paid is missing'],
    [{ org: { paid: false } }, 'org.paid is false, not true'],
  ]
  for (const [changes, problem] of misfits)
    t.equal(findUnmetClaim({ ...fitting, ...changes }, required), `the required claim ${problem}`)
})

t.test('only a single, reliable value identifies somebody', async t => {
  const iss = 'https://login.example.com'
  const claims = {
    iss,
    sub: 'a',
    id: 7,
    list: ['b'],
    blank: '',
    email: 'a@b',
    email_verified: 'false',
  }
  t.same(identityOf(claims, 'sub'), { issuer: iss, subject: 'a' })
  t.same(identityOf(claims, 'id'), { issuer: `${iss}#id`, subject: '7' })
  t.throws(() => identityOf(claims, 'oid'), /oid, .* is missing; the provider sent blank, email,/)
  for (const name of ['list', 'blank', 'email'])
    t.throws(() => identityOf(claims, name), /is not one text/, name)
})

t.test('an unverified e-mail address meets no required claim', async t => {
  const email = 'noc@example.com'
  const problemWith = (verified: unknown): string | null =>
    findUnmetClaim({ email, email_verified: verified }, { email: [email] })
  for (const verified of [false, 'false'])
    t.equal(problemWith(verified), 'the required claim email is not verified by the provider')
  for (const verified of [true, 'true', undefined]) t.equal(problemWith(verified), null)
})
