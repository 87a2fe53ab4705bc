// Password hashing with Argon2id: parameters, rehashing, equal cost for unknown users, and the concurrency limit.

import {
  type Argon2,
  nativeArgon2,
  PasswordHasher,
  type PasswordHasherOptions,
  passwordHasherDefaults,
  systemRandom,
  TooBusyError,
} from '../../src/auth/index.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

const timer = new SimClock().node()
/** Argon2's minimum parameters, to keep the tests fast. */
const cheap = { memoryKib: 8, passes: 1, lanes: 1 }

function open(options: Partial<PasswordHasherOptions> = {}, argon2: Argon2 = nativeArgon2) {
  const merged = { ...passwordHasherDefaults, parameters: cheap, ...options }
  return new PasswordHasher(merged, { argon2, timer, random: systemRandom })
}

/** The real Argon2, wrapped to record its calls and the highest number running at once. */
function recordingArgon2() {
  const calls = { hash: 0, verified: [] as string[], running: 0, maxConcurrent: 0 }
  const counted = async <T>(job: Promise<T>): Promise<T> => {
    calls.running += 1
    calls.maxConcurrent = Math.max(calls.maxConcurrent, calls.running)
    return job.finally(() => {
      calls.running -= 1
    })
  }
  const argon2: Argon2 = {
    hash: (password, parameters) => {
      calls.hash += 1
      return counted(nativeArgon2.hash(password, parameters))
    },
    verify: (hash, password) => {
      calls.verified.push(hash)
      return counted(nativeArgon2.verify(hash, password))
    },
  }
  return { calls, argon2 }
}

t.test('a hash is a salted argon2id PHC string with the OWASP parameters', async t => {
  const hasher = open(passwordHasherDefaults)
  const [one, other] = [await hasher.hash('correct horse'), await hasher.hash('correct horse')]
  t.match(one, /^\$argon2id\$v=19\$m=19456,t=2,p=1\$[\w+/]{22}\$[\w+/]{43}$/)
  t.not(one, other)
  t.equal(await hasher.verify(one, 'correct horse'), true)
  t.equal(await hasher.verify(one, 'correct horsf'), false)
  t.equal(hasher.needsRehash(one), false)
})

t.test('a password verifies in either Unicode normalization form', async t => {
  const hasher = open()
  const hash = await hasher.hash('Zürich-Straße')
  t.equal(await hasher.verify(hash, 'Zu\u0308rich-Straße'), true)
})

t.test('a hash with other parameters needs rehashing, but still verifies', async t => {
  const [old, hasher] = [open(), open({ parameters: { ...cheap, passes: 2 } })]
  const hash = await old.hash('correct horse')
  t.equal(hasher.needsRehash(hash), true)
  t.equal(await hasher.verify(hash, 'correct horse'), true)
  for (const changed of [{ memoryKib: 16 }, { lanes: 2, memoryKib: 16 }]) {
    t.ok(open({ parameters: { ...cheap, ...changed } }).needsRehash(hash))
  }
  t.ok(hasher.needsRehash(hash.replace('argon2id', 'argon2i')), 'another variant')
  t.ok(old.needsRehash(hash.replace('v=19', 'v=16')), 'an older version')
})

t.test('an unknown user costs one verification with the same parameters', async t => {
  const { calls, argon2 } = recordingArgon2()
  const hasher = open({}, argon2)
  const hash = await hasher.hash('correct horse')
  t.equal(await hasher.verify(hash, 'wrong horse'), false)
  t.equal(await hasher.verify(null, 'wrong horse'), false)
  t.equal(calls.verified.length, 2)
  const [known, unknown] = calls.verified.map(phc => phc.split('$').slice(1, 4).join('$'))
  t.equal(unknown, known)
  t.equal(calls.verified[1]?.length, hash.length, 'and a salt and digest as long')
})

t.test('an unknown user is refused even if the password matches the dummy hash', async t => {
  const hasher = open({}, { ...nativeArgon2, verify: async () => true })
  t.equal(await hasher.verify(null, 'a lucky guess'), false)
})

t.test('an overlong password is refused without hashing, for known and unknown users', async t => {
  const { calls, argon2 } = recordingArgon2()
  const hasher = open({}, argon2)
  const hash = await hasher.hash('correct horse')
  for (const known of [hash, null]) {
    t.equal(await hasher.verify(known, 'x'.repeat(1_000_000)), false)
  }
  t.equal(calls.verified.length, 0)
  t.throws(() => hasher.hash('x'.repeat(1_000_000)), { name: 'AssertionError' })
})

t.test('fifty logins at once run one by one, and those beyond the queue are refused', async t => {
  const { calls, argon2 } = recordingArgon2()
  const hasher = open({ waitingMax: 20 }, argon2)
  const logins = Array.from({ length: 50 }, () => hasher.verify(null, 'correct horse'))
  t.equal(hasher.waitingCount, 20)
  const answers = await Promise.allSettled(logins)
  t.equal(calls.maxConcurrent, 1)
  t.equal(answers.filter(({ status }) => status === 'fulfilled').length, 21)
  for (const answer of answers) {
    if (answer.status === 'rejected') t.ok(answer.reason instanceof TooBusyError)
  }
  t.equal(hasher.waitingCount, 0)
})

t.test('hashing does not block the event loop', async t => {
  const hasher = open(passwordHasherDefaults)
  let turns = 0
  const counter = setInterval(() => {
    turns += 1
  }, 1)
  for (let i = 0; i < 5; i++) await hasher.hash('correct horse')
  clearInterval(counter)
  t.ok(turns > 5, `${turns} turns`)
})

t.test('errors contain neither the password nor the hash', async t => {
  const hasher = open()
  const error = await hasher.verify('$argon2id$broken-hash', 'correct horse').catch(String)
  t.type(error, 'string')
  t.notMatch(error, /correct horse|broken-hash/)
  t.notMatch(String(new TooBusyError('queue-full', 3)), /horse/)
})
