// Replays the seeds and kept inputs of backup files and of the states in them.
import { t } from '../support/tap.js'
import { replayInputs } from './kept-inputs.js'

t.test('every backup gives a result or a refusal', t => replayInputs(t, 'backup'))
