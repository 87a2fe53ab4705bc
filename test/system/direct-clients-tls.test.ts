// Clients that talk to the nodes directly over TLS and never retry on a status.
import t from 'tap'
import { killLeaders, restartAll } from './direct-restarts.js'

t.test('a rolling restart is no error for anybody', t => restartAll(t, 'https'))
t.test('a killed leader breaks connections, and nobody hears a 5xx', t => killLeaders(t, 'https'))
