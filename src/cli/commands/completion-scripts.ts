// The completion scripts themselves. They look names up by calling the program again.
import type { OptionPlace, Place, Places } from './completion.js'

/** Also used for zsh, through bashcompinit. */
export function bashScript({ commands, options }: Places): string {
  const isValued = ({ words, names }: Place) => words.length > 0 || names !== null
  const values = options
    .filter(isValued)
    .map(place => `    ${patternOf(place)}) ${setting(place)};;`)
  const free = options.filter(place => !isValued(place)).map(patternOf)
  const paths = [...commands].map(([path, place]) => `    "${path}") ${setting(place)};;`)
  const known = [...commands.keys()].slice(1).map(path => `"${path}"`)
  return `_ipam() {
  local line="\${COMP_LINE:0:$COMP_POINT}" place=ipam words= names= flags= word
  # Not from COMP_WORDS: bash divides these at the colons of IPv6 addresses, too.
  local cur="\${line##* }" before="\${line% *}"
  local prev="\${before##* }"
  COMPREPLY=()
  for word in "\${COMP_WORDS[@]:1:$((COMP_CWORD-1))}"; do
    # \`ipam help network add\` goes by the same path.
    if [[ "$place $word" == "ipam help" ]]; then continue; fi
    case "$place $word" in ${known.join('|')}) place="$place $word";; esac
  done
  case "$place" in
${paths.join('\n')}
  esac
  case "$place $prev" in
${values.join('\n')}
    ${free.join('|')}) return;;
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
function patternOf({ flag, paths, isSame }: OptionPlace): string {
  return isSame ? `*" ${flag}"` : paths.map(path => `"${path} ${flag}"`).join('|')
}

function setting({ words, names, flags }: Place): string {
  return `words="${words.join(' ')}" names=${names ?? ''} flags="${flags.join(' ')}"`
}

export function fishScript({ commands, options }: Places): string {
  const lines = [...commands].map(([path, place]) => {
    const seen = path.split(' ').slice(1)
    const under = [...commands.keys()].filter(other => other.startsWith(`${path} `))
    const next = under
      .map(other => other.slice(path.length + 1))
      .filter(word => !word.includes(' '))
    const conditions = seen.map(word => `__fish_seen_subcommand_from ${word}`)
    if (next.length > 0) conditions.push(`not __fish_seen_subcommand_from ${next.join(' ')}`)
    const condition = seen.length === 0 ? '__fish_use_subcommand' : conditions.join('; and ')
    return `complete -c ipam -f -n '${condition}' -a '${fishWords(place)}'`
  })
  const { words = [] } = commands.get('ipam') ?? {}
  const roots = words.filter(word => word !== 'help').join(' ')
  lines.push(
    `complete -c ipam -f -n '__fish_seen_subcommand_from help; and not __fish_seen_subcommand_from ${roots}' -a '${roots}'`,
  )
  for (const { flag, paths, ...place } of options) {
    if (fishWords(place) === '') continue
    const owners = paths.map(path => path.split(' ').at(-1))
    const where = paths.includes('ipam')
      ? ''
      : ` -n '__fish_seen_subcommand_from ${owners.join(' ')}'`
    const name = flag.startsWith('--') ? `-l ${flag.slice(2)}` : `-s ${flag.slice(1)}`
    lines.push(`complete -c ipam${where} ${name} -x -a '${fishWords(place)}'`)
  }
  return `${lines.join('\n')}\n`
}

function fishWords({ words, names, flags }: Place): string {
  return [
    ...words,
    ...flags,
    ...(names === null ? [] : [`(ipam __names ${names} 2>/dev/null)`]),
  ].join(' ')
}
