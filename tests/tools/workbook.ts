// Builds small Excel workbooks for tests, with shared strings and hyperlinks stored as Excel stores them.
import { buildArchive } from './archive.ts'

/** `number` is written as it is, with an optional number format. `hyperlink` is a link behind the text, and `formula` a formula that displays it. */
export type Cell =
  | string
  | { readonly error: string }
  | { readonly number: string; readonly format?: string }
  | { readonly text: string; readonly hyperlink: string }
  | { readonly text: string; readonly formula: string }

const MAIN = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main'
const RELATIONSHIPS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
const NAMESPACES = `xmlns="${MAIN}" xmlns:r="${RELATIONSHIPS}"`

export function buildWorkbook(sheets: Readonly<Record<string, readonly (readonly Cell[])[]>>): Promise<Uint8Array> {
  const strings: string[] = []
  const formats: string[] = []
  const files: Record<string, string> = {}
  const names = Object.keys(sheets)
  for (const [index, rows] of Object.values(sheets).entries()) {
    const { xml, targets } = buildSheet(rows, strings, formats)
    files[`xl/worksheets/sheet${index}.xml`] = xml
    files[`xl/worksheets/_rels/sheet${index}.xml.rels`] = buildRelationships('hyperlink', targets)
  }
  const entries = names.map(
    (name, index) => `<sheet name="${escapeXml(name)}" sheetId="${index + 1}" r:id="rId${index}"/>`,
  )
  files['xl/workbook.xml'] = `<workbook ${NAMESPACES}><sheets>${entries.join('')}</sheets></workbook>`
  files['xl/_rels/workbook.xml.rels'] = buildRelationships(
    'worksheet',
    names.map((_, index) => `worksheets/sheet${index}.xml`),
  )
  files['xl/sharedStrings.xml'] =
    `<sst ${NAMESPACES}>${strings.map((text) => `<si><t>${escapeXml(text)}</t></si>`).join('')}</sst>`
  if (formats.length > 0) files['xl/styles.xml'] = buildStyles(formats)
  return buildArchive(files)
}

/** Style 0 is the default, and each format gets the next style. */
function buildStyles(formats: readonly string[]): string {
  const codes = formats.map((code, index) => `<numFmt numFmtId="${164 + index}" formatCode="${escapeXml(code)}"/>`)
  const styles = formats.map((_, index) => `<xf numFmtId="${164 + index}"/>`)
  return `<styleSheet ${NAMESPACES}><numFmts>${codes.join('')}</numFmts><cellXfs><xf numFmtId="0"/>${styles.join('')}</cellXfs></styleSheet>`
}

export function toInputFile(name: string, content: Uint8Array | string): File {
  return new File([Buffer.from(content)], name)
}

function buildSheet(rows: readonly (readonly Cell[])[], strings: string[], formats: string[]) {
  const targets: string[] = []
  const hyperlinks: string[] = []

  function buildCell(cell: Cell, ref: string): string {
    if (cell === '') return ''
    if (typeof cell === 'string') return `<c r="${ref}" t="s"><v>${strings.push(cell) - 1}</v></c>`
    if ('error' in cell) return `<c r="${ref}" t="e"><v>${cell.error}</v></c>`
    if ('number' in cell)
      return `<c r="${ref}"${cell.format ? ` s="${formats.push(cell.format)}"` : ''}><v>${cell.number}</v></c>`
    if ('formula' in cell)
      return `<c r="${ref}" t="str"><f>${escapeXml(cell.formula)}</f>${cell.text && `<v>${escapeXml(cell.text)}</v>`}</c>`
    const [address = '', location = ''] = cell.hyperlink.split('#')
    hyperlinks.push(
      `<hyperlink ref="${ref}" r:id="rId${targets.push(address) - 1}" location="${escapeXml(location)}"/>`,
    )
    return buildCell(cell.text, ref)
  }

  const data = rows.map((cells, index) => {
    const xml = cells.map((cell, column) => buildCell(cell, String.fromCharCode(65 + column) + (index + 1))).join('')
    return xml && `<row r="${index + 1}">${xml}</row>`
  })
  const links = hyperlinks.length > 0 ? `<hyperlinks>${hyperlinks.join('')}</hyperlinks>` : ''
  return { xml: `<worksheet ${NAMESPACES}><sheetData>${data.join('')}</sheetData>${links}</worksheet>`, targets }
}

function buildRelationships(type: string, targets: readonly string[]): string {
  const entries = targets.map(
    (target, index) => `<Relationship Id="rId${index}" Type="${RELATIONSHIPS}/${type}" Target="${escapeXml(target)}"/>`,
  )
  return `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">${entries.join('')}</Relationships>`
}

function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
}
