// Streams the XML files of a workbook, which can be far larger than the values that they hold.
// A spreadsheet library would hold each unpacked sheet in memory, whereas we must stop at our limits while reading.
import { Parser } from 'htmlparser2'
import type { ZipEntry } from './unzip.ts'

export type Attributes = Readonly<Partial<Record<string, string>>>

/** Elements are named without their namespace prefix. */
export interface XmlHandler {
  open?(element: string, attributes: Attributes): void
  /** `text` is what the element holds, if it has no children. */
  close?(element: string, text: string): void
}

/** A missing file is read like an empty one. */
export async function readXml(file: ZipEntry | undefined, { open, close }: XmlHandler): Promise<void> {
  const withoutPrefix = (name: string) => name.slice(name.indexOf(':') + 1)
  let text = ''
  const parser = new Parser(
    {
      onopentag(name, attributes) {
        text = ''
        open?.(withoutPrefix(name), attributes)
      },
      ontext(piece) {
        text += piece
      },
      onclosetag: (name) => close?.(withoutPrefix(name), text),
    },
    { xmlMode: true },
  )
  const decoder = new TextDecoder()
  await file?.read((chunk) => parser.write(decoder.decode(chunk, { stream: true })))
  parser.end()
}

/** Returns the attributes of every element with this name. */
export async function findElements(file: ZipEntry | undefined, wanted: string): Promise<Attributes[]> {
  const found: Attributes[] = []
  await readXml(file, { open: (element, attributes) => element === wanted && found.push(attributes) })
  return found
}

/** Returns the value of `r:id`, whatever its prefix. */
export function relationshipIdOf(attributes: Attributes): string | undefined {
  return Object.entries(attributes).find(([name]) => name.endsWith(':id'))?.[1]
}
