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

/**
 * True if only one statement has changed. Otherwise, the texts must name the same parts, and share at least half of the
 * shorter one's values. A statement is a line, or a part of one.
 */
function isSameFile(before: string, after: string): boolean {
  const [old, edited] = [statementsOf(before), statementsOf(after)]
  // Two flowcharts can have the same heading and arrows, and differ only in their labels.
  const labelled = old.filter((statement) => /\w[[({]/.test(statement))
  if (labelled.length > 1 && !labelled.some((statement) => after.includes(statement))) return false
  const changed = Math.max(countMissing(old, edited), countMissing(edited, old))
  if (changed <= 1 && changed < old.length) return true
  // Two Compose files can have the same stores, and differ only in their own services.
  const [oldServices, services] = [servicesOf(before), servicesOf(after)]
  if (countMissing(oldServices, services) > 0 && countMissing(services, oldServices) > 0) return false
  const [oldValues, values] = [old.filter(hasValue), edited.filter(hasValue)]
  const shared = oldValues.length - countMissing(oldValues, values)
  return shared > 0 && shared >= Math.min(oldValues.length, values.length) / 2
}

const statementsOf = (text: string): string[] => [...new Set(text.match(/[^\s;,][^\n;,]*/g))]

/** False for what any Compose file has, such as `ports:` or a closing brace. */
const hasValue = (statement: string): boolean => /\w/.test(statement) && !/:[\s[{]*$/.test(statement)

function countMissing(items: readonly string[], others: readonly string[]): number {
  const known = new Set(others)
  return items.filter((item) => !known.has(item)).length
}

/** The keys that are indented like the first one after `services:`. The text need not be valid while it is edited. */
function servicesOf(text: string): string[] {
  const keys = [...text.matchAll(/^([ \t]*)["']?([\w.-]+)["']?:/gm)]
  const start = keys.findIndex(([, , name]) => name === 'services')
  const below = start < 0 ? [] : keys.slice(start + 1)
  return below.flatMap(([, indent, name = '']) => (indent === below[0]?.[1] ? name : []))
}
