// The file in which a teacher saves their marking. It holds the class's answers and the teacher's decisions, but no
// marks: those are computed again when it is opened.
import * as z from 'zod'
import { fromBase64, toBase64 } from '../runs/files/base64.ts'
import { decodeText } from '../runs/files/decodeText.ts'
import type { Adjustments } from './adjustment.ts'
import { InputError } from './inputError.ts'
import type { FileChoice } from './reading/classFile.ts'
import type { ClassSource } from './reading/classSource.ts'
import { isZip } from './reading/unzip.ts'
import * as texts from './texts.ts'

/**
 * Version 2 added the adjustments' `bases` and the choice `noAttachments`, and 3 `replacedGrade` and `isDamaged`. Version 4
 * added `missingAsZero`, and 5 the choice `ids`. Both changed the hashes in the bases: see `formerHashes.ts`.
 * Version 6 added the bases' `typedIn`. Version 7 added the `size` and `checksum` of a file that is not loaded, and the
 * bases that are `OUTDATED`.
 */
const FORMAT_VERSION = 7

export interface MarkingWork {
  readonly source: ClassSource
  readonly choice: FileChoice
  /** The items that the teacher ticked. In a file of version 1 or 2, null stands for every item that a student attempted. */
  readonly assigned: readonly string[] | null
  /** The points as the teacher typed them, by part. */
  readonly typedPoints: Readonly<Record<string, string>>
  readonly missingAsZero: boolean
  readonly adjustments: Adjustments
}

/** The students' files are in base64, so that they are read again exactly as they were. */
export function writeMarkingFile({
  source: { table, folder },
  choice,
  assigned,
  typedPoints,
  missingAsZero,
  adjustments,
}: MarkingWork): string {
  const file = {
    faultlineMarking: FORMAT_VERSION,
    assigned,
    points: typedPoints,
    missingAsZero,
    adjustments,
    choice,
    table: table && { name: table.name, base64: toBase64(table.bytes) },
    folder: folder && {
      name: folder.name,
      files: folder.files.map(({ bytes, ...file }) => ({ ...file, base64: bytes && toBase64(bytes) })),
    },
  }
  return `${JSON.stringify(file, null, 2)}\n`
}

// The page's content security policy forbids the code that zod would generate.
z.config({ jitless: true })

const base64 = z.string().transform(fromBase64)
const basis = z.object({
  maximum: z.number().min(0),
  answer: z.string(),
  submittedAt: z.string(),
  typedIn: z.string().exactOptional(),
})
const adjustment = z.object({
  points: z.record(z.string(), z.string()),
  comment: z.string(),
  bases: z.record(z.string(), basis).exactOptional(),
  replacedGrade: z.string().exactOptional(),
})
const folderFile = z
  .object({
    path: z.string(),
    base64: base64.nullable(),
    isDamaged: z.literal(true).exactOptional(),
    size: z.int().min(0).exactOptional(),
    checksum: z.int().exactOptional(),
  })
  .transform(({ base64: bytes, ...file }) => ({ ...file, bytes }))
const table = z.object({ name: z.string(), base64 }).transform(({ name, base64: bytes }) => ({ name, bytes }))

const markingFile = z
  .object({
    faultlineMarking: z.int().min(1),
    assigned: z.array(z.string()).nullable(),
    points: z.record(z.string(), z.string()),
    // Up to version 3, a missing answer always counted as 0.
    missingAsZero: z.boolean().default(true),
    adjustments: z.record(z.string(), adjustment),
    choice: z.object({
      sheet: z.string().exactOptional(),
      fullestSheet: z.literal(true).exactOptional(),
      names: z.array(z.string()).exactOptional(),
      links: z.array(z.string()).exactOptional(),
      ids: z.array(z.string()).exactOptional(),
      noAttachments: z.boolean().exactOptional(),
    }),
    table: table.exactOptional(),
    folder: z.object({ name: z.string(), files: z.array(folderFile) }).exactOptional(),
  })
  .refine((file) => file.table ?? file.folder)

/** Versions 1 and 2 read a text whose first character has a zero byte as UTF-16, which now takes a byte order mark. */
function withByteOrderMark(bytes: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  const [first, second] = bytes
  if (bytes.length % 2 === 1 || (first === 0) === (second === 0)) return bytes
  return Uint8Array.from([...(first === 0 ? [0xfe, 0xff] : [0xff, 0xfe]), ...bytes])
}

/** Throws an InputError if the file is damaged or comes from a newer version. */
export function readMarkingFile(bytes: Uint8Array): MarkingWork {
  const decoded = decodeText(bytes)
  if ('why' in decoded) throw new InputError(decoded.why)
  try {
    const file = JSON.parse(decoded.text)
    if (file.faultlineMarking > FORMAT_VERSION) throw new InputError(texts.newerMarkingFile)
    const { faultlineMarking, assigned, points, missingAsZero, adjustments, choice, ...source } =
      markingFile.parse(file)
    if (faultlineMarking < 3)
      for (const saved of [source.table, ...(source.folder?.files ?? [])])
        if (saved?.bytes) saved.bytes = withByteOrderMark(saved.bytes)
    if (faultlineMarking < 4 && source.table && isZip(source.table.bytes)) choice.fullestSheet = true
    return { source, choice, assigned, typedPoints: points, missingAsZero, adjustments }
  } catch (error) {
    throw error instanceof InputError ? error : new InputError(texts.damagedMarkingFile)
  }
}
