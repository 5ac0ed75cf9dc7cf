// Tells the files that can be imported from other text, such as a fault script, without loading the importers.
import { findFlowcharts } from './mermaid/findFlowcharts.ts'

export const IMPORT_EXTENSIONS = ['.yml', '.yaml', '.mmd', '.mermaid', '.md']

/** Undoes what editors and web pages do to copied text. */
export function tidyText(text: string): string {
  return text
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replaceAll('\u00a0', ' ')
}

/** Its services start a line, or are in braces as in JSON. It may also just include other files. */
export const isCompose = (text: string): boolean =>
  /^[ \t]*["']?services["']?[ \t]*:|[{,]\s*["']?services["']?\s*:\s*\{|^(?:\{\s*)?["']?include["']?[ \t]*:/m.test(text)

/** A Compose file may quote a manifest, but only under one of its own fields. */
export const isKubernetes = (text: string): boolean =>
  /(?:^|[\s{,])"?apiVersion"?:/.test(text) && /\bkind"?:/.test(text) && !/^["']?services\b/m.test(text)

export function isImportable(text: string, fileName = ''): boolean {
  const tidy = tidyText(text)
  return (
    /\.(?:ya?ml|mmd|mermaid)$/i.test(fileName) ||
    isCompose(tidy) ||
    isKubernetes(tidy) ||
    findFlowcharts(tidy).length > 0
  )
}
