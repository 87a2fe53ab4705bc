// The text of `ipam help`, which fits on a screen of 24 lines and 80 columns: examples, and the names of all commands.
import type { Command, Help } from 'commander'

const EXAMPLES = `Examples:
  ipam serve                          run a standalone node
  ipam network add 10.0.0.0/24        add a network (subnet)
  ipam allocate 10.0.0.0/24 -H web-1  give its next free address to web-1
  ipam who 10.0.0.1                   show who has an address
  ipam list 10.0.0.0/24               list the allocations of a network
  ipam undo 42                        revert revision 42 of "ipam history"`

const FURTHER_HELP = 'Describe every command: ipam help --all. Show its options: ipam help COMMAND'

export function overviewOf(root: Command, help: Help): string {
  const groups = Map.groupBy(help.visibleCommands(root), command => command.helpGroup())
  const width = Math.max(...groups.keys().map(heading => heading.length))
  const lines = [...groups].map(([heading, commands]) =>
    help.formatItem(heading, width, commands.map(command => command.name()).join(' '), help),
  )
  return `${EXAMPLES}\n\nCommands:\n${lines.join('\n')}\n\n${FURTHER_HELP}`
}
