// Builds the bash and fish completion scripts. They look up names (networks, users, ...) by running `ipam __names`.
// A path is a command with its subcommands, such as `ipam network show`.
import type { Completions, CompletionTable, OptionCompletions } from './completion.js'

/**
 * Also used for zsh, through bashcompinit. In the script, `place` is the path typed so far, `words` and `flags` are
 * fixed candidates, and `names` is the kind of name to look up.
 */
export function bashScript({ commands, options }: CompletionTable): string {
  const hasCandidates = ({ words, names }: Completions) => words.length > 0 || names !== null
  const optionCases = options
    .filter(hasCandidates)
    .map(completions => `    ${patternOf(completions)}) ${shellAssignments(completions)};;`)
  const freeTextPatterns = options.filter(completions => !hasCandidates(completions)).map(patternOf)
  const commandCases = [...commands].map(
    ([path, completions]) => `    "${path}") ${shellAssignments(completions)};;`,
  )
  const subcommandPatterns = [...commands.keys()].slice(1).map(path => `"${path}"`)
  return `_ipam() {
  local line="\${COMP_LINE:0:$COMP_POINT}" place=ipam words= names= flags= word
  # Not from COMP_WORDS: bash divides these at the colons of IPv6 addresses, too.
  local cur="\${line##* }" before="\${line% *}"
  local prev="\${before##* }"
  COMPREPLY=()
  for word in "\${COMP_WORDS[@]:1:$((COMP_CWORD-1))}"; do
    # \`ipam help network add\` goes by the same path.
    if [[ "$place $word" == "ipam help" ]]; then continue; fi
    case "$place $word" in ${subcommandPatterns.join('|')}) place="$place $word";; esac
  done
  case "$place" in
${commandCases.join('\n')}
  esac
  case "$place $prev" in
${optionCases.join('\n')}
    ${freeTextPatterns.join('|')}) return;;
  esac
  if [[ "$cur" == -* ]]; then words="$flags" names=; fi
  # Names are text of others: they are compared and quoted, never expanded.
  while IFS= read -r word; do
    if [[ -n "$word" && "$word" == "$cur"* ]]; then COMPREPLY+=("$(printf %q "$word")"); fi
  done <<< "$(printf '%s\\n' $words; [[ -n "$names" ]] && "\${COMP_WORDS[0]}" __names "$names" 2>/dev/null)"
  if [[ "$cur" == *:* && "\${COMP_WORDBREAKS-}" == *:* ]]; then
    COMPREPLY=("\${COMPREPLY[@]#"\${cur%"\${cur##*:}"}"}")
  fi
}
complete -o default -F _ipam ipam
`
}

/** The `case` pattern matching a command followed by this option. */
function patternOf({ flag, paths, isSameEverywhere }: OptionCompletions): string {
  return isSameEverywhere ? `*" ${flag}"` : paths.map(path => `"${path} ${flag}"`).join('|')
}

function shellAssignments({ words, names, flags }: Completions): string {
  return `words="${words.join(' ')}" names=${names ?? ''} flags="${flags.join(' ')}"`
}

export function fishScript({ commands, options }: CompletionTable): string {
  const lines = [...commands].map(([path, completions]) => {
    const subcommands = path.split(' ').slice(1)
    const descendants = [...commands.keys()].filter(other => other.startsWith(`${path} `))
    const children = descendants
      .map(other => other.slice(path.length + 1))
      .filter(word => !word.includes(' '))
    const conditions = subcommands.map(word => `__fish_seen_subcommand_from ${word}`)
    // `ipam delete` must not offer its addresses after `ipam network delete`.
    const nouns = subcommands.length === 1 ? nounsWith(subcommands.join(), commands) : []
    if (nouns.length > 0) conditions.push(`not __fish_seen_subcommand_from ${nouns.join(' ')}`)
    if (children.length > 0)
      conditions.push(`not __fish_seen_subcommand_from ${children.join(' ')}`)
    const condition = subcommands.length === 0 ? '__fish_use_subcommand' : conditions.join('; and ')
    return `complete -c ipam -f -n '${condition}' -a '${fishWords(completions)}'`
  })
  const { words = [] } = commands.get('ipam') ?? {}
  const topLevel = words.filter(word => word !== 'help').join(' ')
  lines.push(
    `complete -c ipam -f -n '__fish_seen_subcommand_from help; and not __fish_seen_subcommand_from ${topLevel}' -a '${topLevel}'`,
  )
  for (const { flag, paths, ...completions } of options) {
    if (fishWords(completions) === '') continue
    const commandNames = paths.map(path => path.split(' ').at(-1))
    const conditionOption = paths.includes('ipam')
      ? ''
      : ` -n '__fish_seen_subcommand_from ${commandNames.join(' ')}'`
    const name = flag.startsWith('--') ? `-l ${flag.slice(2)}` : `-s ${flag.slice(1)}`
    lines.push(`complete -c ipam${conditionOption} ${name} -x -a '${fishWords(completions)}'`)
  }
  return `${lines.join('\n')}\n`
}

function nounsWith(verb: string, commands: CompletionTable['commands']): string[] {
  return (commands.get('ipam')?.words ?? []).filter(noun => commands.has(`ipam ${noun} ${verb}`))
}

function fishWords({ words, names, flags }: Completions): string {
  return [
    ...words,
    ...flags,
    ...(names === null ? [] : [`(ipam __names ${names} 2>/dev/null)`]),
  ].join(' ')
}
