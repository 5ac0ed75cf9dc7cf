// Tells the files that can be imported from other text, such as a fault script, without loading the importers.
import { isCompose } from './compose/isCompose.ts'
import { findFlowcharts } from './mermaid/findFlowcharts.ts'

export const IMPORT_EXTENSIONS = ['.yml', '.yaml', '.mmd', '.mermaid', '.md']

/** Undoes what editors and web pages do to copied text. */
export function tidyText(text: string): string {
  return text
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replaceAll('\u00a0', ' ')
}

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
