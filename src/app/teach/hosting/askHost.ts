// Asks the host for a plan, and remembers its answer. Nothing does so in the background, since that would disturb Moodle's login.
import { type Plan, withoutNotes } from '../../../runs/plans/plan.ts'
import { nameOfPlan, rememberAnswer, toAnswer } from '../../learn/course/hostingStore.ts'
import { keepHostedPlan } from '../../learn/course/planStore.ts'
import { type Download, downloadPlan, type Failure } from './downloadPlan.ts'

/** Whatever asks while a request is under way shares it. */
const requests = new Map<string, Promise<Download>>()

/** If the host cannot be reached, its last answer stands. */
export function askHost(name: string): Promise<Download> {
  const request = requests.get(name) ?? downloadAndRemember(name).finally(() => requests.delete(name))
  requests.set(name, request)
  return request
}

async function downloadAndRemember(name: string): Promise<Download> {
  const download = await downloadPlan(name)
  if ('plan' in download) rememberAnswer(name, toAnswer(download.plan))
  else if (download.cause !== 'unreachable') rememberAnswer(name, { file: download.cause })
  return download
}

/** Call it before sharing a plan. It does nothing for a plan without a name. */
export async function askHostAbout(plan: Plan): Promise<void> {
  const name = nameOfPlan(plan)
  if (name) await askHost(name)
}

/** Replaces the browser's copy, which never has notes, even if the file does. After a failure, the copy stays as it was. */
export async function refreshCopy(name: string): Promise<Failure | null> {
  const download = await askHost(name)
  if ('why' in download) return download
  keepHostedPlan(name, withoutNotes(download.plan))
  return null
}
