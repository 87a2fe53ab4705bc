// A webhook's request in Slack's format, and with secrets that cannot be decrypted.
import { buildWebhookRequest } from '../../../src/effects/webhooks/webhook-request.js'
import { t } from '../../support/tap.js'

const target = {
  url: 'https://chat.example/***',
  format: 'slack',
  secret: 'whsec_1',
  secretUrl: 'https://chat.example/T0',
  authorization: 'Bearer abc',
} as const
const body = Buffer.from(JSON.stringify({ details: 'Created <!channel> & *co*', user: '<@U1>' }))
const event = { name: 'vrf_created', body, deliveryId: 'd', attempt: 1 }

t.test("users' text is neither a mention nor markup in Slack", async t => {
  const request = buildWebhookRequest(target, event, sealed => sealed)
  t.strictSame('post' in request && JSON.parse(request.post.body.toString()), {
    text: 'Created &lt;!channel&gt; &amp; *co* (by &lt;@U1&gt;)',
    mrkdwn: false,
  })
})

t.test('nothing is sent if any secret cannot be decrypted', async t => {
  for (const lost of [target.secret, target.secretUrl, target.authorization]) {
    const request = buildWebhookRequest(target, event, sealed => (sealed === lost ? null : sealed))
    t.match(request, { error: /another cluster secret/ })
  }
})
