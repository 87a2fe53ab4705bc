// Tests restarts with clients that connect to the nodes directly over TLS and never retry after an error status.
import { t } from '../support/tap.js'
import { killLeaders, restartAll } from './direct-restarts.js'

t.test('a rolling restart causes no client errors', t => restartAll(t, 'https'))
t.test('killing the leader breaks connections, but no client gets a 5xx', t =>
  killLeaders(t, 'https'),
)
