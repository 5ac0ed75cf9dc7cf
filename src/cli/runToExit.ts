// Runs a command as the work of this process, and makes sure that the process ends properly.
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { type Io, printToStderr } from './io.ts'

const NO_RESULT = {
  en: 'The command was waiting for a result that can no longer come. Try again, and report a bug if it keeps happening.',
  fr: 'La commande attendait un résultat qui ne peut plus arriver. Réessayez, et signalez un bug si le problème persiste.',
}

/** `command` resolves to the exit code. */
export async function runToExit(command: Promise<number>, io: Io): Promise<void> {
  // Node is about to exit because nothing is left that could settle the promise. It would not say why.
  const reportNoResult = () => {
    printToStderr(io, NO_RESULT)
    process.exit(2)
  }
  process.once('beforeExit', reportNoResult)
  try {
    process.exitCode = await command
  } finally {
    process.off('beforeExit', reportNoResult)
    collectGarbage()
  }
}

/**
 * Avoids a deadlock in Node (https://github.com/nodejs/node/issues/54918). Before it exits, the main thread waits for
 * V8's compiler threads. If the heap is due for a collection, one of them may in turn wait for the main thread to collect
 * it. The process then stays idle for ever, most likely on a busy computer, where the compiler lags behind.
 */
function collectGarbage(): void {
  setFlagsFromString('--expose-gc')
  runInNewContext('gc()')
}
