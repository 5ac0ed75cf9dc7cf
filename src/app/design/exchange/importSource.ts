// The text in the Import dialog. A Compose file may hold secrets, so it is kept only in memory, until its design is opened.
import { create } from 'zustand'
import type { ImportChoices } from '../../../designer/exchange/importDesign.ts'
import { openDialog } from '../../ui/state/uiStore.ts'

export interface ImportSource extends Required<ImportChoices> {
  readonly text: string
}

const EMPTY: ImportSource = { text: '', flowchartIndex: 0, kinds: new Map(), kept: [] }

export const useImportSource = create(() => EMPTY)

export function openImport(text: string): void {
  openDialog('importDesign')
  useImportSource.setState({ ...EMPTY, text })
}

export const clearImport = (): void => useImportSource.setState(EMPTY)

/** The user's corrections follow the components' ids, so they outlast an edit. Another file may reuse ids such as `A`. */
export function editImport(text: string): void {
  useImportSource.setState((source) => (isSameFile(source.text, text) ? { text } : { ...EMPTY, text }))
}

/** True if at least half of the shorter text's lines, or of its statements on one line, are in the other. */
function isSameFile(before: string, after: string): boolean {
  const [old, edited] = [statementsOf(before), statementsOf(after)]
  // Two flowcharts can have the same heading and arrows, and differ only in their labels.
  const labelled = [...old].filter((statement) => /\w[[({]/.test(statement))
  if (labelled.length > 1 && !labelled.some((statement) => after.includes(statement))) return false
  const shared = [...old].filter((statement) => edited.has(statement)).length
  return shared > 0 && shared >= Math.min(old.size, edited.size) / 2
}

const statementsOf = (text: string): Set<string> => new Set(text.match(/[^\s;,][^\n;,]*/g))
