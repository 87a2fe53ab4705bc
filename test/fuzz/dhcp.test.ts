// Replays the seeds of the fuzzer's group `dhcp`, and the inputs with which it found bugs.
import { t } from '../support/tap.js'
import { replayInputs } from './kept-inputs.js'

t.test('each input gives a result or a refusal', t => replayInputs(t, 'dhcp'))
