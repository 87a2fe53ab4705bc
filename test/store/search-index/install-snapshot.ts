// Copies one store's state to another by taking, transferring and installing a snapshot.
import type { Store } from '../../../src/store/index.js'

const CHUNK_BYTES = 100_000

export async function installSnapshot(from: Store, to: Store): Promise<void> {
  // Any snapshot at log index 1 or later will do.
  const source = await from.take(1)
  const { header } = source
  const sink = await to.receive(header)
  while (sink.received < header.bytes) {
    await sink.write(await source.read(sink.received, CHUNK_BYTES))
  }
  await sink.finish()
  source.release()
  await to.install(header.mark)
}
