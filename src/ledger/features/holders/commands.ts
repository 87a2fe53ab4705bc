// Commands that let go of holders. Each covers what the caller may release; a network stands for its inner ones too.
import { command } from '../../declarations/command.js'
import { maybe, number, numbers, text, texts } from '../../declarations/field.js'

export const holderCommands = {
  /** null does not narrow. `pool` names a number pool or an address pool. */
  'holder.release': command(250, 11, 'release', {
    name: text,
    networkId: maybe(number),
    pool: maybe(text),
    ip: maybe(text),
  }).asStep(11),
  /** Lets go of the names that start with `prefix`, but for `keep` and those taken after `untilRevision`. */
  'holder.keep': command(251, 11, 'release', {
    prefix: text,
    keep: texts,
    untilRevision: number,
    /** null: everywhere, numbers too. */
    networkIds: maybe(numbers),
    /** The `next` of the command before. */
    after: maybe(text),
  }),
}
