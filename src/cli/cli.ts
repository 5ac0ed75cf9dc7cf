// Dispatches the command line to one of the commands in commands/.
import manifest from '../../package.json' with { type: 'json' }
import { unknownName } from '../sim/interventions/syntax/unknownName.ts'
import { ENGINE } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { check } from './commands/check.ts'
import { exercises } from './commands/exercises.ts'
import { explore } from './commands/explore.ts'
import { grade } from './commands/grade.ts'
import { list } from './commands/list.ts'
import { run } from './commands/run.ts'
import { verify } from './commands/verify.ts'
import { why } from './commands/why.ts'
import { formatHelp } from './help.ts'
import { type Io, printToStderr, UsageError } from './io.ts'
import { ThreadError } from './threads/nextMessage.ts'

export type Command = (args: readonly string[], io: Io) => Promise<number>

// These load the designer on demand, so that the other commands do not wait for it.
const draw: Command = async (args, io) => (await import('./commands/draw.ts')).draw(args, io)
const importCommand: Command = async (args, io) => (await import('./commands/import.ts')).importCommand(args, io)
const weakPoints: Command = async (args, io) => (await import('./commands/weakPoints.ts')).weakPoints(args, io)

const COMMANDS: Readonly<Record<string, Command>> = {
  list,
  run,
  why,
  check,
  explore,
  'weak-points': weakPoints,
  draw,
  import: importCommand,
  verify,
  exercises,
  grade,
}

/**
 * Runs a command and returns its exit code: 0 on success, 1 if a check failed (for example, a claim was violated
 * although its assumptions held), and 2 for bad usage, a run that hit a limit or a thread that failed. `defaultCommand`
 * runs if no command is named.
 */
export async function runCli(args: readonly string[], io: Io, defaultCommand?: Command): Promise<number> {
  try {
    const [name, ...rest] = args
    if (name === 'help' || args.includes('--help') || args.includes('-h')) {
      io.out(formatHelp(io.language, { canServe: defaultCommand !== undefined }))
      return 0
    }
    if (name === '--version') {
      io.out(`faultline ${manifest.version} (engine ${ENGINE})\n`)
      return 0
    }
    if (defaultCommand && (name === undefined || name.startsWith('-'))) return await defaultCommand(args, io)
    const command = name !== undefined && Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
    if (!command) throw unknownCommand(name)
    return await command(rest, io)
  } catch (error) {
    if (error instanceof UsageError) printToStderr(io, error.text)
    else if (error instanceof ThreadError) printToStderr(io, threadFailed(error))
    else throw error
    return 2
  }
}

function threadFailed({ message }: ThreadError): LocalizedText {
  return {
    en: `The command stopped because one of its threads failed (${message}). Try again, and report a bug if it keeps happening.`,
    fr: `La commande s’est arrêtée, car l’un de ses threads a échoué (${message}). Réessayez, et signalez un bug si le problème persiste.`,
  }
}

function unknownCommand(name: string | undefined): UsageError {
  const names = Object.keys(COMMANDS)
  if (name !== undefined) return new UsageError(unknownName({ en: 'command', fr: 'de commande' }, name, names))
  const nameList = names.join(', ')
  return new UsageError({
    en: `No command was given. Choose from: ${nameList}. Use “--help” for details.`,
    fr: `Aucune commande n’a été indiquée. Choix possibles : ${nameList}. Utilisez « --help » pour en savoir plus.`,
  })
}
