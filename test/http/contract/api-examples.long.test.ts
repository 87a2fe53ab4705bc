// Sends the request examples of the OpenAPI document in order; each must succeed. The browser version of this test is
// test/web/docs.long.test.ts.
import type { Test } from 'tap'
import type { OpenApiDocument } from '../../../src/http/operations/openapi.js'
import {
  ADMIN,
  apiExamples,
  LinkedParameters,
  refusedExamples,
  startMemberStubs,
  startOneNodeCluster,
} from '../../support/api-examples.js'
import { atFullDepth } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'

// The second document is a part of the first, and each needs a new node.
for (const [parent, path, examplesMin] of [
  [t, '/openapi.json', 70],
  [atFullDepth(t), '/openapi/v1.json', 50],
] as const)
  parent?.test(`each example of ${path} works on a new system, from top to bottom`, t =>
    sendExamples(t, path, examplesMin),
  )

async function sendExamples(t: Test, documentPath: string, examplesMin: number): Promise<void> {
  const { url } = await startOneNodeCluster(t)
  // Starts stubs for the nodes that the examples add, and gives a function that puts their addresses into a body.
  const withTestAddresses = await startMemberStubs(t)
  const document = (await (await fetch(url + documentPath)).json()) as OpenApiDocument
  const linked = new LinkedParameters()
  let cookie = ''
  const send = async (method: string, path: string, contentType: string, body: string) => {
    const headers = { cookie, 'content-type': contentType }
    const response = await fetch(url + path, { method, headers, body })
    // Keep the session cookie as a browser would, so requests after a sign-in example run as that user.
    cookie = response.headers.get('set-cookie')?.split(';', 1)[0] ?? cookie
    return response
  }
  const signIn = await send('POST', '/api/v1/session', 'application/json', JSON.stringify(ADMIN))
  t.equal(signIn.status, 200)

  // As the introduction says, users are made in another API.
  if (!('/api/users' in document.paths)) {
    const whole = (await (await fetch(`${url}/openapi.json`)).json()) as OpenApiDocument
    const user = apiExamples(whole).find(({ path }) => path === '/api/users')
    await send('POST', '/api/users', 'application/json', JSON.stringify(user?.body))
  }

  const examples = apiExamples(document)
  const failed: string[] = []
  for (const example of examples) {
    const { method, contentType, operation } = example
    if (operation.operationId === 'markNotification')
      await until('a notification rule has created a notification', async () => {
        const answer = await fetch(`${url}/ipam/notifications/unread`, { headers: { cookie } })
        return ((await answer.json()) as { unread_count: number }).unread_count > 0
      })
    const path = linked.pathOf(example)
    const body =
      typeof example.body === 'string'
        ? example.body
        : withTestAddresses(JSON.stringify(example.body ?? null))
    const response = await send(method.toUpperCase(), path, contentType, body)
    const text = await response.text()
    const refusal = refusedExamples[operation.operationId]
    if (refusal !== undefined) t.equal(JSON.parse(text).reason, refusal, operation.operationId)
    else if (response.ok) await linked.remember(operation, response, text)
    else failed.push(`${method} ${path} ${body}: ${response.status} ${text}`)
  }
  t.comment(`${examples.length - failed.length} of ${examples.length} succeed`)
  t.ok(examples.length > examplesMin)
  t.same(failed, [])
}
