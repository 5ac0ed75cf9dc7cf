// Reads one sheet of a workbook as text, with the addresses behind its cells (ECMA-376, part 1, sections 18.3.1.4 and
// 18.3.1.47).
import { findLinks, looksLikeLink } from '../../runs/links/findLinks.ts'
import { isFilled, MAX_ROWS, type Row } from './findTable.ts'
import { type DateSystem, formatNumber } from './numberFormats.ts'
import { type Attributes, readXml, relationshipIdOf, type XmlHandler } from './readXml.ts'
import type { ZipEntry } from './unzip.ts'

/** Columns A to ZZ. */
const MAX_COLUMNS = 702
/** No spreadsheet has more rows. */
const LAST_ROW = 1_048_576

/** The first argument of a formula such as `HYPERLINK("…","My run")`. A long address is cut into strings joined by `&`. */
const HYPERLINK_FORMULA = /^HYPERLINK\(\s*((?:"[^"]*"\s*&?\s*)+)/i

/** What the other files of the workbook say about a sheet. */
export interface SheetContext {
  readonly strings: readonly string[]
  /** By cell style. */
  readonly formats: readonly string[]
  readonly dates: DateSystem
  /** The targets of the sheet's relationships, by id. */
  readonly targets: ReadonlyMap<string | undefined, string>
}

export interface SheetContent {
  /**
   * An empty row has no cells, so that a stray value far below the table costs little. A sheet with too many filled rows
   * ends with the first that is over the limit.
   */
  readonly rows: readonly Row[]
  /** The address of the first value that was too far to the right to be read, or null. */
  readonly droppedCell: string | null
}

export async function readSheet(file: ZipEntry | undefined, context: SheetContext): Promise<SheetContent> {
  /** By index. */
  const rows = new Map<number, string[]>()
  const filledRows = new Set<number>()
  const inlineText = createTextReader()
  let droppedCell: string | null = null
  // A row or a cell that gives no address follows the previous one.
  let rowNumber = 0
  let lastAddress = ''
  let cellsSince = 0
  let cell: Attributes = {}
  let stored = ''
  let formula = ''

  function addCell(): void {
    const value = stored || inlineText.take()
    if (value === '' && formula === '') return
    const shown = value && formatValue(value, cell, context)
    // A program that writes a formula may leave it to the spreadsheet to compute its value.
    const target = HYPERLINK_FORMULA.exec(formula)?.[1]?.replace(/"([^"]*)"\s*&?\s*/g, '$1') ?? ''
    const text = withTarget(shown, target)
    if (text === '') return
    const column = parseAddress(lastAddress).column + cellsSince
    if (!(rowNumber <= LAST_ROW)) throw new RangeError('The sheet has a row past the last one.')
    if (rowNumber > MAX_ROWS && (filledRows.size > MAX_ROWS || !isFilled(text))) return
    if (column >= MAX_COLUMNS) {
      droppedCell ??= cell.r ?? String(rowNumber)
      return
    }
    const cells = rows.get(rowNumber - 1) ?? []
    cells[column] = text
    rows.set(rowNumber - 1, cells)
    if (isFilled(text)) filledRows.add(rowNumber)
  }

  /** Excel stores the part after “#” separately, as the location. `ref` is a cell such as B2, or a range such as B2:C4. */
  function addHyperlink({ ref = '', location, ...attributes }: Attributes): void {
    const target = (context.targets.get(relationshipIdOf(attributes)) ?? '') + (location ? `#${location}` : '')
    const [first = '', last = first] = ref.split(':')
    const [from, to] = [parseAddress(first), parseAddress(last)]
    const indexes =
      from.row === to.row ? [from.row] : [...rows.keys()].filter((row) => row >= from.row && row <= to.row)
    for (const cells of indexes.map((index) => rows.get(index)))
      cells?.forEach((text, column) => {
        if (column >= from.column && column <= to.column) cells[column] = withTarget(text, target)
      })
  }

  await readXml(file, {
    open(element, attributes) {
      if (element === 'c') {
        cell = attributes
        stored = ''
        formula = ''
        lastAddress = cell.r ?? lastAddress
        cellsSince = cell.r ? 0 : cellsSince + 1
      } else if (element === 'row') {
        rowNumber = Number(attributes.r ?? rowNumber + 1)
        lastAddress = ''
        cellsSince = 0
      } else if (element === 'hyperlink') addHyperlink(attributes)
      else inlineText.open(element, attributes)
    },
    close(element, text) {
      if (element === 'c') addCell()
      else if (element === 'v') stored = text
      else if (element === 'f') formula = text
      else inlineText.close(element, text)
    },
  })
  const width = [...rows.values()].reduce((widest, { length }) => Math.max(widest, length), 0)
  const fill = (cells?: Row) => (cells ? Array.from({ length: width }, (_, column) => cells[column] ?? '') : [])
  const length = Math.max(-1, ...rows.keys()) + 1
  return { rows: Array.from({ length }, (_, index) => fill(rows.get(index))), droppedCell }
}

/** Returns the texts that the cells of all sheets refer to by their index. */
export async function readSharedStrings(file: ZipEntry | undefined): Promise<string[]> {
  const strings: string[] = []
  const { open, close, take } = createTextReader()
  await readXml(file, {
    open,
    close: (element, text) => (element === 'si' ? strings.push(take()) : close(element, text)),
  })
  return strings
}

/** Joins the differently styled pieces of a text, without its guide to pronunciation. */
function createTextReader(): Required<XmlHandler> & { take(): string } {
  const pieces: string[] = []
  let isPhonetic = false
  return {
    open(element) {
      if (element === 'rPh') isPhonetic = true
    },
    close(element, text) {
      if (element === 'rPh') isPhonetic = false
      if (element === 't' && !isPhonetic) pieces.push(text)
    },
    take: () => (pieces.length === 0 ? '' : pieces.splice(0).join('')),
  }
}

function formatValue(value: string, { t: type = 'n', s: style }: Attributes, context: SheetContext): string {
  if (type === 'n') return formatNumber(value, context.formats[Number(style ?? 0)] ?? '', context.dates)
  // An error, such as #N/A, would pass for a name or an identifier.
  if (type === 'e') return ''
  if (type === 'b') return String(value === '1')
  const text = type === 's' ? context.strings[Number(value)] : value
  if (text === undefined) throw new RangeError('The workbook lacks a string.')
  // A character that XML cannot hold is written as `_x000D_`.
  return text
    .replace(/_x([\dA-F]{4})_/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
    .replace(/\r*\n|\r/g, '\n')
}

/** Returns the zero-based indexes of a cell such as B2. Those of '' are -1. */
function parseAddress(address: string): { readonly row: number; readonly column: number } {
  const letters = [...address.replace(/\d/g, '')]
  return {
    row: Number(address.slice(letters.length)) - 1,
    column: letters.reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1,
  }
}

/**
 * Appends the address behind a cell's text, if it is a run's. A complete link in the text takes precedence, because a
 * spreadsheet keeps the old address when the text is edited, and truncates a long one.
 */
function withTarget(text: string, target: string): string {
  if (target === '' || !looksLikeLink(target) || findLinks(text).some(({ hasEndMarker }) => hasEndMarker)) return text
  // The text may be a shortened copy of the address.
  return `${text.replace(/\S*#\/\S*/g, '')} ${target}`
}
