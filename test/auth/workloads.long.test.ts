// Tests the tokens of workloads against an issuer on loopback, with a clock that the test moves.
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { exportJWK, generateKeyPair, SignJWT, UnsecuredJWT } from 'jose'
import type { Test } from 'tap'
import { Workloads } from '../../src/auth/index.js'
import { workloadsOf } from '../../src/config/workload-options.js'
import { fetchKeys } from '../../src/node/fetch-keys.js'
import { t } from '../support/tap.js'

const NOW_MS = Date.UTC(2030, 0)
const NOW = NOW_MS / 1000
const MINUTE_MS = 60_000
const entry = {
  issuer: 'https://issuer.test',
  keys_url: 'https://issuer.test/keys',
  audience: 'ipam',
  claims: { 'kubernetes.io': { namespace: 'lab' }, project_id: 7 },
  service_account: 'ci',
}
const good = {
  ...{ iss: entry.issuer, aud: ['ipam'], exp: NOW + 600 },
  ...{ 'kubernetes.io': { namespace: 'lab', pod: 'a' }, project_id: '7' },
}
const accepted = { serviceAccount: 'ci', expiresMs: NOW_MS + 600_000 }

async function makeKey(kid: string, alg = 'ES256') {
  const { publicKey, privateKey } = await generateKeyPair(alg)
  const sign = (claims: object = {}, header: object = {}) =>
    new SignJWT({ ...good, ...claims }).setProtectedHeader({ alg, kid, ...header }).sign(privateKey)
  return { jwk: { ...(await exportJWK(publicKey)), kid }, sign }
}

async function startIssuer(t: Test) {
  const key = await makeKey('first')
  const issuer = {
    keys: [key.jwk],
    answer: (response: ServerResponse): unknown =>
      response.end(JSON.stringify({ keys: issuer.keys })),
    paths: [] as unknown[],
    lines: [] as string[],
    passedMs: 0,
  }
  const server = createServer((request, response) => {
    issuer.paths.push(request.url)
    issuer.answer(response)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => void server.close().closeAllConnections())
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const note = (fields: object, text: string) =>
    void issuer.lines.push(`${text} ${JSON.stringify(fields)}`)
  const rules = workloadsOf({ 'auth.workloads': [{ ...entry, keys_url: `${url}/keys` }] })
  const workloads = new Workloads(rules, {
    fetchKeys,
    monotonicMs: () => issuer.passedMs,
    log: { debug: note, info: note, warn: note, error: note },
  })
  return { issuer, key, url, verify: (text: string) => workloads.verify(text, NOW_MS) }
}

t.test('a token needs the signature, the audience, the claims and an expiry', async t => {
  const { issuer, key, url, verify } = await startIssuer(t)
  const other = await makeKey('first')
  for (const claims of [{}, { aud: 'ipam' }, { nbf: NOW + 30 }, { padding: 'x'.repeat(5000) }])
    t.same(await verify(await key.sign(claims)), accepted)
  const symmetric = new SignJWT(good).setProtectedHeader({ alg: 'HS256', kid: 'first' })
  const refused: [string | Promise<string>, RegExp][] = [
    [key.sign({ aud: 'vault' }), /another audience/],
    [key.sign({ aud: undefined }), /another audience/],
    [key.sign({ project_id: '70' }), /fit no entry/],
    [key.sign({ project_id: ['7'] }), /fit no entry/],
    [key.sign({ project_id: undefined }), /fit no entry/],
    [key.sign({ 'kubernetes.io': { namespace: 'Lab' } }), /fit no entry/],
    [key.sign({ 'kubernetes.io': 'lab' }), /fit no entry/],
    [key.sign({ exp: NOW }), /expired/],
    [key.sign({ exp: NOW - 600 }), /expired/],
    [key.sign({ exp: undefined }), /"exp"/],
    [key.sign({ nbf: NOW + 120 }), /"nbf"/],
    [key.sign({ padding: 'x'.repeat(7000) }), /longer than 8 KB/],
    [other.sign({}, { jwk: other.jwk, jku: `${url}/other` }), /signature/],
    [symmetric.sign(Buffer.from(JSON.stringify(key.jwk))), /"alg"/],
    [new UnsecuredJWT(good).encode(), /"alg"/],
  ]
  for (const [token, why] of refused)
    t.match(await verify(await token), { code: 'workload-refused', why }, String(why))
  t.equal(await verify(await key.sign({ iss: url })), null, 'another issuer')
  t.equal(await verify('no token'), null)
  t.same(issuer.paths, ['/keys'])
})

t.test('keys are fetched again at most once a minute', async t => {
  const { issuer, key, verify } = await startIssuer(t)
  const token = await key.sign()
  t.same(await Promise.all([verify(token), verify(token)]), [accepted, accepted])
  const next = await makeKey('next', 'RS256')
  issuer.keys.push(next.jwk)
  issuer.passedMs = 20_000
  t.match(await verify(await next.sign()), { code: 'issuer-unavailable', waitMs: 40_000 })
  t.equal(issuer.paths.length, 1)
  issuer.passedMs = MINUTE_MS
  t.same(await verify(await next.sign()), accepted)
  t.match(issuer.lines.at(-1), /new keys .*"first","next"/)
  issuer.keys.shift()
  issuer.passedMs += 11 * MINUTE_MS
  t.match(await verify(token), { code: 'workload-refused', why: /no such key/ }, 'a withdrawn key')
  t.equal(issuer.paths.length, 3)
})

t.test('while the issuer fails, known keys work for an hour, and the log says why', async t => {
  const { issuer, key, verify } = await startIssuer(t)
  const token = await key.sign()
  const { answer } = issuer
  await verify(token)
  const failures: [typeof answer, RegExp][] = [
    [response => response.destroy(), /hang up/],
    [response => response.writeHead(302, { location: '/other' }).end(), /status 302/],
    [response => response.end('{"keys": 1}'), /malformed/],
    [response => response.end(' '.repeat(2 ** 21)), /longer than/],
    [response => response.write('{'), /no answer within/],
  ]
  for (const [failure, reason] of failures) {
    issuer.answer = failure
    issuer.passedMs += 11 * MINUTE_MS
    t.same(await verify(token), accepted)
    t.match(issuer.lines.at(-1), reason)
  }
  issuer.answer = response => response.writeHead(500).end()
  issuer.passedMs += 11 * MINUTE_MS
  const unavailable = { code: 'issuer-unavailable', why: /cannot be fetched/ }
  t.match(await verify(token), unavailable)
  issuer.answer = answer
  t.match(await verify(token), unavailable)
  issuer.passedMs += MINUTE_MS
  t.same(await verify(token), accepted)
  t.same(issuer.paths, Array(8).fill('/keys'))
})

t.test('an entry that would trust too much, or has a typo, is refused at the start', async t => {
  const github = 'https://token.actions.githubusercontent.com'
  const ownRepository = { ...entry, issuer: github, claims: { repository_id: 7 } }
  t.equal(workloadsOf({ 'auth.workloads': [ownRepository] }).length, 1)
  const wrong: [object, RegExp][] = [
    [{ audience: undefined }, /\[1\]\.audience is needed/],
    [{ claims: undefined }, /\[1\]\.claims needs exact values/],
    [{ claims: { aud: 'ipam' } }, /must name the workload/],
    [{ issuer: github, claims: { ref: 'refs/heads/main' } }, /anybody's jobs.*repository_id/],
    [{ issuer: 'https://gitlab.com', claims: { ref_protected: true } }, /project_id/],
    [{ claims: { 'kubernetes.io': {} } }, /claims\.kubernetes\.io needs/],
    [{ claims: { sub: ['a', 'b'] } }, /claims\.sub needs/],
    [{ keys_url: 'http://issuer.test/keys' }, /must be an https URL/],
    [{ keys_url: 'https://issuer.test/other' }, /the same keys_url/],
    [{ ca_file: '/no/such/file' }, /no\/such\/file/],
    [{ audiences: 'ipam' }, /unknown key audiences/],
  ]
  for (const [change, message] of wrong)
    t.throws(() => workloadsOf({ 'auth.workloads': [entry, { ...entry, ...change }] }), message)
})
