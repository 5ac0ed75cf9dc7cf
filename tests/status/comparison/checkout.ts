import { fork } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Case, Saying } from './cases.ts'

/** A copy of the project, whose own sources answer in a process of their own. */
export interface Checkout {
  /** Returns what it says about each case. */
  answer(cases: readonly Case[]): Promise<Saying[][]>
  close(): void
}

/** What a checkout must contain, and what to say if it does not. */
const REQUIREMENTS = [
  ['.', 'there is no such folder'],
  ['src/sim/run.ts', 'it does not contain Faultline’s sources'],
  ['src/impact/whatIf.ts', 'its version is too old to answer a “what if?”'],
  ['node_modules/xstate', 'its packages are missing. Run `npm ci` there'],
] as const

/** Rejects with the reason if the folder is no usable checkout. */
export async function openCheckout(folder: string): Promise<Checkout> {
  const unusable = (why: string) => new Error(`Cannot compare with ${folder}: ${why}.`)
  for (const [path, why] of REQUIREMENTS) if (!existsSync(join(folder, path))) throw unusable(why)
  const child = fork(join(import.meta.dirname, 'answerCases.ts'), {
    cwd: folder,
    execArgv: ['--import', new URL('../../../build/setUpNode.mjs', import.meta.url).href],
    stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
  })
  let errors = ''
  child.stderr?.on('data', (text) => (errors += text))
  const failure = new Promise<never>((_, reject) =>
    child.on('close', () => reject(unusable(`its sources fail to run:\n${errors.trim()}`))),
  )
  const receive = <Message>() =>
    Promise.race([new Promise<Message>((resolve) => child.once('message', resolve)), failure])
  await receive()
  return {
    answer(cases) {
      child.send(cases)
      return receive<Saying[][]>()
    },
    close: () => child.kill(),
  }
}
