// The option http.keep_alive reaches the listener.
import { loadConfig } from '../../src/config/index.js'
import { httpOptions } from '../../src/node/options.js'
import { startHarness } from '../http/harness.js'
import { t } from '../support/tap.js'

t.test('responses announce the configured time', async t => {
  const { config } = loadConfig({
    file: null,
    environment: {},
    flags: { 'http.keep_alive': '620s' },
  })
  const { port } = await startHarness(t, { keepAliveMs: httpOptions(config).keepAliveMs })
  const response = await fetch(`http://127.0.0.1:${port}/healthz`)
  await response.arrayBuffer()
  t.equal(response.headers.get('keep-alive'), 'timeout=620')
})
