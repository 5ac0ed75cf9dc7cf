// The `import` command: prints the design of a flowchart or a Compose file. Its read-back and its notes go to
// standard error, so that the design can be piped.
import { basename, dirname, join } from 'node:path'
import type { Design } from '../../designer/design.ts'
import { isUnwired } from '../../designer/document/unfinished.ts'
import { writeDesign } from '../../designer/document/writeDesign.ts'
import type { ImportResult } from '../../designer/exchange/importDesign.ts'
import { NOTE_TITLES } from '../../designer/exchange/importTexts.ts'
import { nameWithKind, readBack } from '../../designer/exchange/readBack.ts'
import { readBackTexts } from '../../designer/exchange/readBackTexts.ts'
import { groupNotes, type ImportNote, skipped } from '../../designer/exchange/sketch/sketch.ts'
import { importFile } from '../../runs/files/importFile.ts'
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import { readTextFile } from '../files.ts'
import { type Io, printToStderr, toSafeLine, UsageError } from '../io.ts'
import { type OptionKinds, parseInteger, parseOptions } from '../options.ts'
import { trafficError } from '../trafficError.ts'

const OPTIONS: OptionKinds = { keep: 'values', flowchart: 'value', 'scale-down': 'flag', json: 'flag' }

export async function importCommand(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(args, OPTIONS)
  const [path, ...extra] = options.positionals
  if (path === undefined || extra.length > 0) throw new UsageError(NEEDS_ONE_FILE)
  const text = readTextFile(path, io)
  const flowchart = options.value('flowchart')
  const first = await importFile(text, io.language, {})
  const flowchartCount = first.flowchartLines?.length || 1
  const flowchartIndex = parseInteger('flowchart', flowchart ?? '1', 1, flowchartCount) - 1
  let result = flowchartIndex === 0 ? first : await importFile(text, io.language, { flowchartIndex })
  const kept = options.values('keep').flatMap((name) => keysOf(name, result))
  if (kept.length > 0) result = await importFile(text, io.language, { flowchartIndex, kept })

  if (flowchartCount > 1 && !flowchart) printToStderr(io, firstFlowchart(flowchartCount))
  const notes = [...overrideNotes(path, io), ...result.notes]
  for (const line of noteLines(notes, io.language)) io.err(`${toSafeLine(line)}\n`)
  if (result.restorable?.some(({ key }) => !kept.includes(key))) printToStderr(io, HOW_TO_KEEP)
  if (result.why) throw new UsageError(result.why)
  const { scaling, design = scaling?.design } = result
  if (scaling && !options.flag('scale-down')) throw trafficError(scaling, path)
  const unwired = design?.components.find((component) => isUnwired(design, component))
  if (unwired) throw new UsageError(lacksConnection(unwired.name ?? unwired.id))
  for (const paragraph of scaling?.paragraphs ?? []) printToStderr(io, paragraph)
  for (const line of design ? readBackLines(design, io.language) : []) io.err(`${toSafeLine(line)}\n`)
  if (result.sourceKeys) io.err(`${readBackTexts[io.language].guessed}\n`)
  if (design?.guessed) printToStderr(io, GUESSES)
  if (design) io.out(`${JSON.stringify(writeDesign(design), null, 2)}\n`)
  return 0
}

/** A box is given by its name, or by its id in the file. One that is imported anyway can be kept too. */
function keysOf(wanted: string, { restorable = [], sourceKeys = [], why }: ImportResult): string[] {
  if (sourceKeys.includes(wanted)) return [wanted]
  const keys = restorable.filter(({ key, name }) => wanted === key || wanted === name).map(({ key }) => key)
  if (keys.length > 0) return keys
  if (restorable.length === 0) throw new UsageError(why ?? NOTHING_TO_KEEP)
  const names = restorable.map(({ name }) => name)
  throw new UsageError(unknownName({ en: 'skipped service', fr: 'de service ignoré' }, wanted, names))
}

/** Compose merges an override file by itself, but only into a file that has one of its default names. */
const COMPOSE_FILE = /^(?:docker-)?compose\.ya?ml$/
const OVERRIDE_FILES = ['compose', 'docker-compose'].flatMap((stem) => [
  `${stem}.override.yml`,
  `${stem}.override.yaml`,
])

function overrideNotes(path: string, io: Io): ImportNote[] {
  const name = basename(path)
  const override = COMPOSE_FILE.test(name) && OVERRIDE_FILES.find((file) => isFile(join(dirname(path), file), io))
  return override ? [skipped(override, overrideNotRead(`docker compose -f ${name} -f ${override} config`))] : []
}

function isFile(path: string, io: Io): boolean {
  try {
    return io.readFolder(path) === null
  } catch {
    return false
  }
}

function noteLines(notes: readonly ImportNote[], lang: Language): string[] {
  return (['skipped', 'unreached', 'unconsumed', 'adapted'] as const).flatMap((kind) => {
    const lines = groupNotes(notes, kind, lang).map(({ reason, subjects }) => `  ${subjects}${COLON[lang]} ${reason}`)
    return lines.length > 0 ? [NOTE_TITLES[kind][lang], ...lines] : []
  })
}

function readBackLines(design: Design, lang: Language): string[] {
  const lines = design.components.flatMap((component) => {
    const line = readBack(design, component, lang)
    return line === undefined ? [] : `  ${nameWithKind(component, lang)}${COLON[lang]} ${line}`
  })
  return [readBackTexts[lang].title, ...lines]
}

const COLON: LocalizedText = { en: ':', fr: ' :' }
const NEEDS_ONE_FILE: LocalizedText = {
  en: 'Give exactly one Compose file or Mermaid flowchart, as in “import compose.yml”.',
  fr: 'Indiquez un seul fichier Compose ou diagramme Mermaid, par exemple « import compose.yml ».',
}
const HOW_TO_KEEP: LocalizedText = {
  en: 'To keep a skipped service, add “--keep NAME”.',
  fr: 'Pour conserver un service ignoré, ajoutez « --keep NOM ».',
}
const NOTHING_TO_KEEP: LocalizedText = {
  en: 'No service was skipped. Remove “--keep”.',
  fr: 'Aucun service n’a été ignoré. Retirez « --keep ».',
}
const GUESSES: LocalizedText = {
  en: 'Check the kinds, traffic, capacities and timings, which are guesses. The design lists its guessed numbers under "guessed".',
  fr: 'Vérifiez les types, le trafic, les capacités et les durées, qui sont des hypothèses. L’architecture liste ses valeurs estimées sous "guessed".',
}
const overrideNotRead = (command: string): LocalizedText => ({
  en: `This file was not read. To merge the two, run “${command}” in their folder, and import its output.`,
  fr: `Ce fichier n’a pas été lu. Pour fusionner les deux, lancez « ${command} » dans leur dossier, puis importez la sortie.`,
})
const lacksConnection = (name: string): LocalizedText => ({
  en: `The design could not be run, because “${name}” has no target to call or no queue to consume. Connect it in the file, or leave it out.`,
  fr: `L’architecture ne pourrait pas être exécutée, car « ${name} » n’a pas de cible à appeler ou pas de file à consommer. Reliez ce composant dans le fichier, ou retirez-le.`,
})
const firstFlowchart = (count: number): LocalizedText => ({
  en: `This file has ${count} flowcharts, and the first was read. Choose another with “--flowchart N”.`,
  fr: `Ce fichier contient ${count} diagrammes, dont le premier a été lu. Choisissez-en un autre avec « --flowchart N ».`,
})
