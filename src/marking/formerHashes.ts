// Converts the hashes of a marking file of version 2 to 4. They covered our links, which name an engine, and the English
// words of some doubts. If those words change, keep the former ones here: tests/compat/teachingFiles.test.ts will fail.
import { deflate, inflate } from '../runs/links/deflate.ts'
import { ENGINE } from '../sim/run.ts'
import { type Adjustments, type Basis, OUTDATED, storedAdjustmentOf } from './adjustment.ts'
import { otherAddress } from './doubtTexts.ts'
import { hashAnswer, hashOf, linksFor, wordsFor } from './hashAnswer.ts'
import { explanationOf } from './reading/explanation.ts'
import { rowsOf, type Student } from './student.ts'

/** A basis that has a former hash, and the same basis with today's. */
export type Conversion = readonly [former: Basis, converted: Basis]

/** The engine of the last release that wrote such a file. */
const FORMER_ENGINE = '6'
/** Up to version 3, an address on the line above a link was taken for the start of that link. */
const FORMER_ADDRESS = /<?(?:https?:\/\/|(?:(?<![\w./~-])[\w./~-]+)?#\/)(?:(?:\S|\n(?:>+ )*)*?&end>?|\S*)/gi

/** Finds the entries of a row that were current when they were saved. The rows must be joined as they were then. */
export async function findConversions(student: Student, adjustments: Adjustments): Promise<Conversion[]> {
  const conversions: Conversion[] = []
  for (const [id, basis] of Object.entries(storedAdjustmentOf(student, adjustments).bases ?? {})) {
    const answer = hashAnswer(student, id)
    if (![answer, OUTDATED].includes(basis.answer) && (await listFormerHashes(student, id)).includes(basis.answer))
      conversions.push([basis, { ...basis, answer }])
  }
  return conversions
}

/** An adjustment that needs no conversion stays the same object. */
export function applyConversions(adjustments: Adjustments, conversions: ReadonlyMap<Basis, Basis>): Adjustments {
  const converted = Object.entries(adjustments).flatMap(([key, adjustment]) => {
    const bases = Object.entries(adjustment.bases ?? {})
    if (!bases.some(([, basis]) => conversions.has(basis))) return []
    const newBases = bases.map(([id, basis]) => [id, conversions.get(basis) ?? basis])
    return [[key, { ...adjustment, bases: Object.fromEntries(newBases) }]]
  })
  return { ...adjustments, ...Object.fromEntries(converted) }
}

/** Version 4 hashed all the rows of a student together, and earlier ones each row. */
async function listFormerHashes(student: Student, id: string): Promise<string[]> {
  const hashStudent = async (engine: string) => {
    const hashes = rowsOf(student).map((row) => hashRow(row, id, row.explanation, wordsOf(row), engine))
    return hashOf((await Promise.all(hashes)).sort())
  }
  const explanation = explanationOf(student.written, FORMER_ADDRESS)
  const unread = wordsOf(student)
  const lists =
    explanation === student.explanation ? [unread] : [unread, unread.filter((why) => why !== otherAddress.en)]
  // A student's own link may have named a newer engine than the teacher's.
  return Promise.all(
    [FORMER_ENGINE, ENGINE].flatMap((engine) => [
      hashStudent(engine),
      ...lists.map((list) => hashRow(student, id, explanation, list, engine)),
    ]),
  )
}

function wordsOf({ doubts }: Student): string[] {
  return [...new Set(doubts.filter(({ unread }) => unread).map(({ why }) => why.en))].sort()
}

async function hashRow(
  row: Student,
  id: string,
  explanation: string,
  unread: string[],
  engine: string,
): Promise<string> {
  const links = await Promise.all(
    linksFor(row, id).map(
      async ({ answer, link, status }) => answer?.program ?? (link ? withEngine(link, engine) : status),
    ),
  )
  return hashOf([links.sort(), wordsFor(explanation, id), unread])
}

/** We give our own engine to a link that names none, and to the replay of a design challenge. */
async function withEngine(link: string, engine: string): Promise<string> {
  const [, packed] = /\?z=([\w-]+)/.exec(link) ?? []
  if (packed === undefined) return link.replace(`?engine=${ENGINE}&`, `?engine=${engine}&`)
  const run = await inflate(packed, Number.POSITIVE_INFINITY)
  if (!('text' in run)) return link
  return link.replace(packed, await deflate(run.text.replace(`"engine":"${ENGINE}"`, `"engine":"${engine}"`)))
}
