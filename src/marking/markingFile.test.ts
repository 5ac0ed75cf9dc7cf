import { expect, test } from 'vitest'
import { decodeText } from '../runs/files/decodeText.ts'
import { isMarkingFile } from '../runs/files/isMarkingFile.ts'
import { type MarkingWork, readMarkingFile, writeMarkingFile } from './markingFile.ts'

/** A file of version 1, which must keep opening. */
const SAVED = `{
  "faultlineMarking": 1,
  "assigned": ["saga/step-done-twice"],
  "points": { "explanation": "2" },
  "adjustments": { "participant 7": { "points": { "explanation": "1,5" }, "comment": "Très clair." } },
  "choice": { "names": ["B"] },
  "table": { "name": "sheet.csv", "base64": "AOn/" },
  "folder": { "name": "class.zip", "files": [{ "path": "a.txt", "base64": "" }, { "path": "b.pdf", "base64": null }] }
}`

const WORK: MarkingWork = {
  assigned: ['saga/step-done-twice'],
  typedPoints: { explanation: '2' },
  missingAsZero: true,
  adjustments: { 'participant 7': { points: { explanation: '1,5' }, comment: 'Très clair.' } },
  choice: { names: ['B'] },
  source: {
    table: { name: 'sheet.csv', bytes: Uint8Array.of(0, 0xe9, 0xff) },
    folder: {
      name: 'class.zip',
      files: [
        { path: 'a.txt', bytes: new Uint8Array() },
        { path: 'b.pdf', bytes: null },
      ],
    },
  },
}

test.each([
  ['of version 1', Buffer.from(SAVED)],
  ['that was just written', Buffer.from(writeMarkingFile(WORK))],
  ['that an editor saved in UTF-16', Buffer.from(`\uFEFF${SAVED}`, 'utf16le')],
])('opens a file %s', (_, bytes) => {
  expect(isMarkingFile(bytes)).toBe(true)
  expect(readMarkingFile(bytes)).toEqual(WORK)
})

test('a former version’s table in UTF-16 gains its byte order mark', () => {
  const { source } = readMarkingFile(
    Buffer.from(SAVED.replace('AOn/', Buffer.from('Ann', 'utf16le').toString('base64'))),
  )
  expect(decodeText(source.table?.bytes ?? new Uint8Array())).toEqual({ text: 'Ann' })
})

test.each([
  [SAVED.replace(': 1,', ': 8,'), 'newer version'],
  [SAVED.slice(0, 200), 'damaged or incomplete'],
  [SAVED.replace('"1,5"', '1.5'), 'damaged or incomplete'],
  [SAVED.replace('AOn/', '???'), 'damaged or incomplete'],
])('refuses a file that it cannot read in full (%#)', (text, message) => {
  expect(isMarkingFile(Buffer.from(text))).toBe(true)
  expect(() => readMarkingFile(Buffer.from(text))).toThrow(message)
})

test('keeps what the entries were based on, a replaced grade, what stands for a file that is not loaded, and the teacher’s two ticks', () => {
  const bases = { explanation: { maximum: 2, answer: '0123456789abcdef', submittedAt: 'Monday', typedIn: 'row 3' } }
  const adjustments = { 'participant 7': { points: { explanation: '1' }, comment: '', bases, replacedGrade: '15.00' } }
  const files = [
    { path: 'a.txt', bytes: null, isDamaged: true as const },
    { path: 'b.pdf', bytes: null, size: 70_000, checksum: 0xfedc_ba98 },
  ]
  const source = { folder: { name: 'class', files } }
  const work = { ...WORK, source, adjustments, missingAsZero: false, choice: { noAttachments: true, ids: ['B'] } }
  expect(readMarkingFile(Buffer.from(writeMarkingFile(work)))).toEqual(work)
})
