// Runs one build's `ipam` again and again in this process, as starting Node for each line would take ten times as long.
// Each run loads the program anew, and ends as a process does: when nothing is left to do.
const { Writable } = require('node:stream')

const program = process.argv[2]
let output = { out: [], err: [] }

// These are real streams, because the program waits for the callback of a write, or for `drain`, before it prints more.
for (const name of ['out', 'err']) {
  const stream = new Writable({
    write(chunk, _encoding, done) {
      // The program may reuse or free its buffer once the write is done.
      output[name].push(Buffer.from(chunk))
      done()
    },
  })
  Object.defineProperty(process, `std${name}`, { value: stream })
}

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
