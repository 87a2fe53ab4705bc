// Runs one build's `ipam` again and again in this process, as starting Node for each line would take ten times as long.
// Each run loads the program anew, and ends as a process does: when nothing is left to do.
const program = process.argv[2]
let output = { out: [], err: [] }

for (const [name, stream] of Object.entries({ out: process.stdout, err: process.stderr }))
  stream.write = chunk => output[name].push(Buffer.from(chunk)) > 0

process.on('message', args => {
  output = { out: [], err: [] }
  process.argv = [process.execPath, program, ...args]
  process.channel.unref()
  process.once('beforeExit', answer)
  delete require.cache[require.resolve(program)]
  require(program)
})

function answer() {
  const code = Number(process.exitCode ?? 0)
  process.exitCode = 0
  process.stdout.removeAllListeners('error')
  process.stderr.removeAllListeners('error')
  process.channel.ref()
  const textOf = chunks => Buffer.concat(chunks).toString()
  process.send({ code, out: textOf(output.out), err: textOf(output.err) })
}
