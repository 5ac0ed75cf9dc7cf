import { decodeClassText } from '../../runs/files/decodeText.ts'
import { isPlainText } from '../../runs/files/isPlainText.ts'
import { readRunFile } from '../../runs/files/readRunFile.ts'
import { readProgram } from '../../runs/grading/readAnswerFile.ts'
import { type ExtractedLink, findLinks } from '../../runs/links/findLinks.ts'
import { readExtractedLink, readLink, writeLink } from '../../runs/links/link.ts'
import { loadPatternOf } from '../../runs/patternOfRun.ts'
import { answeredExercise } from '../../runs/subjects/blankPageRun.ts'
import type { Run } from '../../sim/run.ts'
import * as texts from '../doubtTexts.ts'
import { ANY_URL, explanationIn, explanationOf } from './explanation.ts'
import { readHtml } from './html.ts'
import { type FileContext, matchExercise } from './matchExercise.ts'
import { UNREAD_ADDRESS } from './rowDoubts.ts'
import type { StudentFile, StudentFolder } from './studentFolders.ts'
import type { Doubt, Submission, SubmittedLink } from './submission.ts'
import { hashesIn, MAX_LINKS_PER_CELL } from './submissions.ts'

/** What was found in one file. */
interface Content {
  /** The student's words and links. */
  readonly text?: string
  /** The links that are not in `text`. */
  readonly links?: readonly SubmittedLink[]
  /** The other addresses behind the words of `text`. */
  readonly addresses?: readonly string[]
  readonly isProgram?: true
  readonly doubts?: readonly Doubt[]
}

/** A longer text is not searched for links. It is ten times the longest program. */
const MAX_TEXT_LENGTH = 500_000
const SOURCE_FILE = /\.[cm]?[jt]sx?(?:\.txt)?$/i
const PROGRAM_START = /\bexport\s+default\b/

/** `assigned` lists the challenges and exercises of the homework, or is null if it is not known. */
export async function readStudentFiles(
  { name, number, files }: StudentFolder,
  row: number,
  assigned: readonly string[] | null,
): Promise<Submission> {
  const answers = withoutHelpers(files)
  const context = { assigned, isOnlyProgram: answers.filter((file) => SOURCE_FILE.test(file.name)).length === 1 }
  const contents = await Promise.all([
    ...answers.map((file) => readFile(file, context)),
    ...files.filter((file) => SOURCE_FILE.test(file.name)).map((file) => readQuotedLinks(file, context)),
  ])
  const readFiles = answers.filter((_, index) => contents[index]?.text !== undefined || contents[index]?.links)
  const written = contents.flatMap(({ text }) => text ?? [])
  const explanation = explanationOf(written)
  const links = contents.flatMap(({ text = '', links = [] }) => [...findLinks(text, MAX_LINKS_PER_CELL), ...links])
  const distinctLinks = [...new Map(links.map((link) => [JSON.stringify({ ...link, file: '' }), link])).values()]
  const doubts = contents.flatMap((content) => content.doubts ?? [])
  if (links.length === 0 && doubts.length === 0 && explanation !== '')
    doubts.push({ when: 'unattempted', why: texts.textWithoutLink })
  if (contents.some(({ isProgram }) => isProgram)) doubts.push({ when: 'marks-differ', why: texts.severalPrograms })
  return {
    row,
    name,
    id: number && `Participant ${number}`,
    otherIds: [],
    identifiers: [],
    keys: [`folder ${name} ${number}`],
    explanation,
    written,
    raw: {
      texts: [...written, ...contents.flatMap(({ addresses = [] }) => addresses)],
      files: files.filter((file) => !readFiles.includes(file)),
    },
    otherCells: [],
    links: distinctLinks.slice(0, MAX_LINKS_PER_CELL),
    hashes: written.flatMap(hashesIn),
    hasAddress: ANY_URL.test(explanation),
    files: files.map(({ path, name }) => ({ path, name })),
    submissionStatus: '',
    doubts,
  }
}

/** Drops the source files that export no program, such as a student's own tests, unless no file exports one. */
function withoutHelpers(files: readonly StudentFile[]): readonly StudentFile[] {
  const sources = files.filter(({ name, bytes }) => bytes && SOURCE_FILE.test(name))
  const helpers = sources.filter((file) => !PROGRAM_START.test(textOf(file) ?? ''))
  return helpers.length < sources.length ? files.filter((file) => !helpers.includes(file)) : files
}

function textOf({ bytes }: StudentFile): string | null {
  return bytes && decodeClassText(bytes).text
}

/** What could not be read may be better than what could. */
function doubtFile(name: string, why: Doubt['why']): Doubt {
  return { when: 'unsolved', why, unread: `file ${name}` }
}

async function readFile(file: StudentFile, context: FileContext): Promise<Content> {
  const { name } = file
  const source = textOf(file)
  const why = file.isDamaged ? texts.fileDamaged(name) : texts.fileNotRead(name)
  const unread: Content = { doubts: [doubtFile(name, why)] }
  if (source === null) return unread
  const html = /\.html?$/i.test(name) ? readHtml(source) : undefined
  if (html === null) return unread
  const text = html?.text ?? source
  if (!isPlainText(text) || text.length > MAX_TEXT_LENGTH) return unread
  if (SOURCE_FILE.test(name)) return readSourceCode(text, name, context)
  if (/^\s*\{/.test(text) && !html) return /"(?:faultline|pattern)"/.test(text) ? readRun(text, name) : unread

  const links = html?.addresses.flatMap((address) => findLinks(address)) ?? []
  const addresses = html?.addresses.filter((address) => findLinks(address).length === 0) ?? []
  const doubts: Doubt[] = addresses.length > 0 || ANY_URL.test(explanationIn(text)) ? [UNREAD_ADDRESS] : []
  if (!PROGRAM_START.test(text)) return { text, links, addresses, doubts }
  // Code in a text counts if it passes. Otherwise the words around it, or an editor's changes, may be to blame.
  const code = html?.codeBlocks.find((block) => PROGRAM_START.test(block)) ?? text
  const pasted = await readSourceCode(code, name, context)
  return {
    text,
    addresses,
    links: [...links, ...(pasted.links ?? [])],
    doubts: [...doubts, ...(pasted.doubts ?? [{ when: 'program-fails', why: texts.pastedCode(name) }])],
  }
}

/**
 * Reads the links in the comments of a source file. Those to the file's own exercise are skipped, so that a quoted
 * program never replaces the one that was handed in.
 */
async function readQuotedLinks(file: StudentFile, context: FileContext): Promise<Content> {
  const source = textOf(file) ?? ''
  if (source.length > MAX_TEXT_LENGTH) return {}
  const ownExercise = matchExercise(file.name, context).card?.id
  const lines = source.split('\n')
  // Code such as `/#/g` looks like a link without parameters.
  const quoted = lines.flatMap((line) => findLinks(line)).filter(({ params }) => params.length > 0)
  const links: ExtractedLink[] = []
  for (const link of quoted.slice(0, MAX_LINKS_PER_CELL)) {
    const result = await readExtractedLink(link)
    const exercise = result.ok ? answeredExercise(result.run) : Object.fromEntries(link.params).exercise
    if (exercise === undefined || exercise !== ownExercise) links.push(link)
  }
  // An address in a comment is usually a reference, so it casts no doubt on an item that was attempted.
  const hasOtherAddress = lines.some((line) => ANY_URL.test(line) && findLinks(line).length === 0)
  return { links, doubts: hasOtherAddress ? [{ when: 'unattempted', why: texts.otherAddress }] : [] }
}

async function readRun(text: string, name: string): Promise<Content> {
  const result = await readRunFile(text)
  if (result.ok)
    return { links: await linksTo(result.run, name), ...(result.run.program !== undefined && { isProgram: true }) }
  return { doubts: [doubtFile(name, texts.inFile(name, result.why))] }
}

async function readSourceCode(source: string, name: string, context: FileContext): Promise<Content> {
  const answer = readProgram(source)
  if ('why' in answer) return { doubts: [doubtFile(name, texts.inFile(name, answer.why))] }
  const { card, doubt } = matchExercise(name, context)
  if (!card) return { doubts: [{ ...doubtFile(name, texts.unknownExercise(name)), needsAssignment: true }] }
  const start = await readLink(`#/${card.pattern}?exercise=${card.id}`)
  if (!start.ok) throw new Error(start.why.en)
  return {
    links: await linksTo({ ...start.run, program: answer.program }, name),
    isProgram: true,
    ...(doubt && { doubts: [doubt] }),
  }
}

async function linksTo(run: Run, file: string): Promise<readonly SubmittedLink[]> {
  const pattern = await loadPatternOf(run)
  if (!pattern) throw new Error(`There is no pattern ${run.pattern}.`)
  return findLinks((await writeLink(run, pattern)).hash).map((link) => ({ ...link, file }))
}
