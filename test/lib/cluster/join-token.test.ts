// An invitation's token survives a paste, and says so when it has not.

import { decodeJoinToken, encodeJoinToken } from '../../../src/lib/index.js'
import { t } from '../../support/tap.js'

const content = {
  addresses: ['node1.example.com:8080', '[2001:db8::2]:8443'],
  caFingerprint: Buffer.alloc(32, 0xfb),
  secret: Buffer.alloc(32, 0x3e),
}
const token = encodeJoinToken(content)

t.test('a token is one word, and is read as people paste it', async t => {
  t.match(token, /^ipamjoin1_[\w-]+$/)
  const pastes = {
    plain: token,
    'from a file': `${token}\r\n`,
    quoted: `"${token}"`,
    'quoted by a word processor': `“${token}”`,
    wrapped: token.replace(/.{40}/g, '$&\n  '),
    'in a reply': token.replace(/.{40}/g, '$&\n> '),
    'the whole line': `sudo ipam cluster join ${token}`,
  }
  for (const [how, text] of Object.entries(pastes)) t.same(decodeJoinToken(text), content, how)
})

t.test('a token that is cut anywhere, or has a wrong character, is told', async t => {
  const damaged = { ok: false, problem: /cut short or altered: copy it again/ }
  const cuts = Array.from({ length: token.length - 10 }, (_, n) => token.slice(0, 10 + n))
  t.match(
    cuts.map(decodeJoinToken),
    cuts.map(() => damaged),
  )
  t.match(decodeJoinToken(`${token.slice(0, 30)}A${token.slice(31)}`), damaged)
})

t.test('other text is told from a token', async t => {
  t.match(decodeJoinToken('node1.example.com'), { problem: /not an invitation.*cluster invite/ })
  t.match(decodeJoinToken(`${token}\n${token}`), {
    problem: /2 invitations: give each machine one/,
  })
  t.match(decodeJoinToken(token.replace('join1', 'join2')), { problem: /newer ipam: install/ })
})
