// Replays the seeds and kept inputs of the frames that nodes send each other.
import { t } from '../support/tap.js'
import { replayInputs } from './kept-inputs.js'

t.test('every frame gives a result or a refusal', t => replayInputs(t, 'frames'))
