// Downloads a hosted plan's file from the page's own site.
import { decodeText } from '../../../runs/files/decodeText.ts'
import { tooLarge } from '../../../runs/plans/errorTexts.ts'
import { isPlanFile } from '../../../runs/plans/isPlan.ts'
import type { PlanContent } from '../../../runs/plans/plan.ts'
import { hostedFilePath } from '../../../runs/plans/shortAddress.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { MAX_FILE_BYTES } from '../../ui/browser/fileLimit.ts'
import * as errorTexts from './errorTexts.ts'

const TIMEOUT_MS = 20_000

export interface Failure {
  /** With `unreachable`, nothing is known about the file. */
  readonly cause: 'missing' | 'broken' | 'unreachable'
  /** Names the file and the cause. */
  readonly why: LocalizedText
}

export type Download = { readonly plan: PlanContent } | Failure

export async function downloadPlan(name: string): Promise<Download> {
  const path = hostedFilePath(name)
  const fail = (cause: Failure['cause'], why: LocalizedText) => ({ cause, why: errorTexts.aboutPath(path, why) })
  const loading = Promise.all([request(path), import('../../learn/lesson/lessonParts.ts')])
  const [response, reader] = (await loading.catch(() => null)) ?? []
  if (!response || !reader) return fail('unreachable', errorTexts.noAnswer)
  const { status, bytes } = response
  if (status === 404 || status === 410) return fail('missing', errorTexts.missing)
  if (status === 401 || status === 403) return fail('unreachable', errorTexts.refused(status))
  if (status !== 200) return fail('unreachable', errorTexts.hostError(status))
  const start = new TextDecoder().decode(bytes.subarray(0, MAX_FILE_BYTES))
  if (/^\s*</.test(start) || (response.isHtml && !isPlanFile(start))) return fail('unreachable', errorTexts.webPage)
  if (bytes.length > MAX_FILE_BYTES) return fail('broken', tooLarge)
  const decoded = decodeText(bytes)
  const result = 'why' in decoded ? decoded : await reader.readPlanFileWithSections(decoded.text)
  return 'why' in result ? fail('broken', result.why) : result
}

/** `no-store` gets past the browser's cache, and a new query past a proxy's or a CDN's, which may ignore that header. */
async function request(path: string) {
  const response = await fetch(`${path}?t=${Date.now()}`, {
    cache: 'no-store',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  })
  const isHtml = response.headers.get('Content-Type')?.includes('html') ?? false
  return { status: response.status, isHtml, bytes: new Uint8Array(await response.arrayBuffer()) }
}
