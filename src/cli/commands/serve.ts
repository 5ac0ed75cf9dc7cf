// Implements `faultline` without a command, which serves the web app until the process is stopped, or zips it.
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import { errorCodeOf, type Io, printToStderr, UsageError } from '../io.ts'
import { parseInteger, parseOptions } from '../options.ts'
import { reserveOutputs, writeOutput } from '../outputs.ts'
import { SITE_ZIP, zipSite } from '../siteZip.ts'
import { serve } from '../staticServer.ts'

export const DEFAULT_PORT = '4173'
const MAX_PORT = 65_535
const BYTES_PER_MB = 1024 * 1024

const ZIP_USAGE = {
  en: `“--zip” takes the name of a ZIP file and no other option, as in “--zip ${SITE_ZIP}”.`,
  fr: `« --zip » attend le nom d’un fichier ZIP, sans autre option, par exemple « --zip ${SITE_ZIP} ».`,
}

/** Serves the built page in `folder`. With `--host`, other machines on the network can reach it, as in a classroom. */
export async function servePage(args: readonly string[], io: Io, folder: string): Promise<number> {
  const options = parseOptions(args, { host: 'flag', port: 'value', zip: 'value' })
  const [extra] = options.positionals
  if (extra !== undefined) throw unexpectedArgumentError(extra)
  const zip = options.value('zip')
  if (zip !== undefined) {
    if (!/\.zip$/i.test(zip) || options.flag('host') || options.value('port')) throw new UsageError(ZIP_USAGE)
    return writeZip(zip, io, folder)
  }
  const port = parseInteger('port', options.value('port') ?? DEFAULT_PORT, 1, MAX_PORT)
  const { localUrl, networkUrls } = await serve(folder, { port, isPublic: options.flag('host') }).catch(
    (error: unknown) => {
      throw portError(port, error)
    },
  )
  const networkHints = networkUrls.map(
    (url) => ({ en: `\nOn your network: ${url}`, fr: `\nSur votre réseau : ${url}` })[io.language],
  )
  const message = {
    en: `Faultline is ready: ${localUrl}${networkHints.join('')}\nPress Ctrl+C to stop.\n`,
    fr: `Faultline est prêt : ${localUrl}${networkHints.join('')}\nAppuyez sur Ctrl+C pour l’arrêter.\n`,
  }
  io.out(message[io.language])
  // The listening server keeps the process alive after the command returns.
  return 0
}

async function writeZip(path: string, io: Io, folder: string): Promise<number> {
  reserveOutputs({ zip: path }, io)
  const archive = await zipSite(folder)
  await writeOutput(path, [archive], io)
  const name = quote(path)
  const size = Math.ceil(archive.length / BYTES_PER_MB)
  printToStderr(io, {
    en: `The web app is in ${name.en} (${size} MB). Unzip it in Moodle or on a web space.`,
    fr: `L’application web se trouve dans ${name.fr} (${size} Mo). Décompressez ce fichier dans Moodle ou sur un espace web.`,
  })
  return 0
}

function unexpectedArgumentError(argument: string): UsageError {
  const input = quote(argument)
  return new UsageError({
    en: `Unexpected argument ${input.en}. Remove it or, if it is a command, put it before the options.`,
    fr: `Argument inattendu : ${input.fr}. Supprimez-le ou, s’il s’agit d’une commande, placez-le avant les options.`,
  })
}

function portError(port: number, error: unknown): UsageError {
  const code = errorCodeOf(error)
  return new UsageError({
    en: `Port ${port} cannot be used (${code}). Choose another one, as in “--port 8080”.`,
    fr: `Impossible d’utiliser le port ${port} (${code}). Choisissez-en un autre, par exemple avec « --port 8080 ».`,
  })
}
