// The files that a command is given; one that cannot be read or written is a UsageError.
import { quoted } from '../sim/interventions/problem.ts'
import { codeOf, type Io, UsageError } from './io.ts'

export function readBytes(path: string, io: Io): Uint8Array {
  try {
    return io.readFile(path)
  } catch (error) {
    const name = quoted(path)
    throw new UsageError({
      en: `The file ${name.en} cannot be read (${codeOf(error)}): check its name.`,
      fr: `Le fichier ${name.fr} ne peut pas être lu (${codeOf(error)}) : vérifiez son nom.`,
    })
  }
}

export function writeText(path: string, chunks: Iterable<string>, io: Io): void {
  try {
    io.writeFile(path, chunks)
  } catch (error) {
    const name = quoted(path)
    throw new UsageError({
      en: `The file ${name.en} cannot be written (${codeOf(error)}): choose another file.`,
      fr: `Le fichier ${name.fr} ne peut pas être écrit (${codeOf(error)}) : choisissez un autre fichier.`,
    })
  }
}
