// `verify`: replays the links that a class handed in, and says which challenges each student solved.
import { resolve } from 'node:path'
import { loadPattern, unknownPattern } from '../patterns/loadPattern.ts'
import { decodeText } from '../runs/decodeText.ts'
import { findLinks } from '../runs/pasted.ts'
import { unknownName } from '../sim/interventions/unknownName.ts'
import { readBytes, writeText } from './files.ts'
import { markClass } from './homework/marks.ts'
import { marksAsCsv, marksInWords } from './homework/print.ts'
import { readSubmissions } from './homework/submissions.ts'
import * as texts from './homework/texts.ts'
import { type Io, tell, UsageError } from './io.ts'
import { readOptions } from './options.ts'

/** Exits with 0 whatever the students solved. */
export async function verify(args: readonly string[], io: Io): Promise<number> {
  const options = readOptions(args, { challenge: 'values', name: 'values', json: 'flag', csv: 'value' })
  const [path, ...more] = options.words
  const csv = options.value('csv')
  if (path === undefined || more.length > 0) throw new UsageError(texts.oneFile)
  if (csv !== undefined && (csv.startsWith('-') || resolve(csv) === resolve(path))) throw new UsageError(texts.csvFile)
  const wanted = await Promise.all(options.values('challenge').map(readChallenges))

  const { submissions, headingRow } = readSubmissions(readText(path, io), options.values('name'))
  if (submissions.length === 0) throw new UsageError(texts.empty)
  if (headingRow !== null && headingRow > 1) tell(io, texts.titlesSkipped(headingRow))
  if (headingRow === null && /\.[ct]sv$/i.test(path)) tell(io, texts.noHeadings)

  const marks = await markClass(submissions, wanted.length > 0 ? [...new Set(wanted.flat())] : null, io)
  io.out(options.flag('json') ? `${JSON.stringify(marks, null, 2)}\n` : marksInWords(marks, io.language))
  if (csv !== undefined) writeText(csv, [marksAsCsv(marks, io.language)], io)
  return 0
}

/** `word`: `pattern/challenge`, the link of a challenge, or a pattern for all its challenges. */
async function readChallenges(word: string): Promise<string[]> {
  const [link] = findLinks(word)
  const [id = '', challenge] = link ? [link.id, Object.fromEntries(link.parts).challenge] : word.split('/')
  const pattern = await loadPattern(id)
  if (!pattern) throw new UsageError(unknownPattern(id))
  const all = pattern.challenges.map((one) => one.id)
  if (challenge && !all.includes(challenge))
    throw new UsageError(unknownName({ en: 'challenge', fr: 'de défi' }, challenge, all))
  return (challenge ? [challenge] : all).map((one) => `${pattern.card.id}/${one}`)
}

/** Excel saves CSV in Windows-1252. Links are ASCII, so a wrong guess can only misspell names; it is said all the same. */
function readText(path: string, io: Io): string {
  const bytes = readBytes(path, io)
  const decoded = decodeText(bytes)
  // Without `stream`, some versions of Node decode Latin-1 instead, which has no œ.
  const text = 'text' in decoded ? decoded.text : new TextDecoder('windows-1252').decode(bytes, { stream: true })
  if (text.includes('\0') || /^(%PDF|\{\\rtf|\s*(\[\s*[[{]|\{\s*"|<!doctype|<html|<\?xml))/i.test(text))
    throw new UsageError(texts.notText)
  if ('why' in decoded) tell(io, texts.windows1252)
  return text
}
