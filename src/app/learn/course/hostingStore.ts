// What the browser remembers about hosting on this site: the names that a teacher has given to their plans, and the host's
// last answer for each name. A name is kept beside its plan, so files, links and copies do not carry it.
import { create } from 'zustand'
import { asFields } from '../../../runs/files/runFile.ts'
import { digest } from '../../../runs/plans/digest.ts'
import { hasNotes, type Plan, type PlanContent, withoutNotes } from '../../../runs/plans/plan.ts'
import { toPlanFile, writePlanFile } from '../../../runs/plans/planFile.ts'
import { readPlanFile } from '../../../runs/plans/readPlan.ts'
import { isPlanName } from '../../../runs/plans/shortAddress.ts'
import { createStoredValue, onStorageChange } from '../../../session/persistence/storedValue.ts'
import { versionedFormat } from '../../../session/persistence/versionedFormat.ts'
import { SITE } from './hostedCopies.ts'

/** What the host had under a name. */
export type HostAnswer =
  | { readonly file: 'missing' | 'broken' }
  | { readonly file: 'plan'; readonly digest: string; readonly hasNotes: boolean }

interface Hosting {
  /** By the id of the plan. */
  readonly names: Readonly<Record<string, string>>
  /** By name. */
  readonly answers: Readonly<Record<string, HostAnswer>>
}

const stored = createStoredValue<Hosting>(
  `faultline.hosting.${SITE}`,
  versionedFormat({
    version: 1,
    parse: ({ names, answers }) => ({ names: parseEach(names, parseName), answers: parseEach(answers, parseAnswer) }),
  }),
)

function parseEach<T>(fields: unknown, parse: (value: unknown) => T | null): Record<string, T> {
  const entries = Object.entries(asFields(fields) ?? {}).map(([key, value]) => [key, parse(value)])
  return Object.fromEntries(entries.filter(([, value]) => value !== null))
}

function parseName(value: unknown): string | null {
  return typeof value === 'string' && isPlanName(value) ? value : null
}

function parseAnswer(value: unknown): HostAnswer | null {
  const { file, digest, hasNotes } = asFields(value) ?? {}
  if (file === 'missing' || file === 'broken') return { file }
  return file === 'plan' ? { file, digest: String(digest), hasNotes: hasNotes === true } : null
}

export const useHosting = create<Hosting>()(stored.read)

onStorageChange(() => useHosting.setState(stored.read(), true))

function update(change: (hosting: Hosting) => Partial<Hosting>): void {
  stored.update((hosting) => ({ ...hosting, ...change(hosting) }))
  useHosting.setState(stored.read(), true)
}

/** Returns the name in the plan's short address, if it has one. */
export function nameOfPlan({ id, hosted }: Plan, { names } = useHosting.getState()): string | undefined {
  return hosted?.name ?? names[id]
}

/** Null takes the name away. */
export function namePlan({ id }: Plan, name: string | null): void {
  update(({ names: { [id]: _, ...others } }) => ({ names: name === null ? others : { ...others, [id]: name } }))
}

export function rememberAnswer(name: string, answer: HostAnswer): void {
  update(({ answers }) => ({ answers: { ...answers, [name]: answer } }))
}

/** `plan` must come from `readPlanFile`, which trims its texts and rewrites its runs' links. */
export function toAnswer(plan: PlanContent): HostAnswer & { readonly file: 'plan' } {
  // Without the format's version, an answer still stands after an update.
  const { faultlinePlan: _, ...fields } = toPlanFile(withoutNotes(plan))
  return { file: 'plan', digest: digest(JSON.stringify(fields)), hasNotes: hasNotes(plan) }
}

/** Only a `current` file equals the plan without its notes. It is `unknown` until the host has answered once. */
export type HostedState = 'current' | 'outdated' | 'hasNotes' | 'missing' | 'broken' | 'unknown'

/** Compares a plan with the host's last answer for `name`. It makes no request to the host. */
export async function compareWithHost(plan: PlanContent, name: string): Promise<HostedState> {
  const { answers } = useHosting.getState()
  const answer = Object.hasOwn(answers, name) ? answers[name] : undefined
  if (answer?.file !== 'plan') return answer?.file ?? 'unknown'
  if (answer.hasNotes) return 'hasNotes'
  const read = await readPlanFile(writePlanFile(plan))
  if ('why' in read) return 'unknown'
  return toAnswer(read.plan).digest === answer.digest ? 'current' : 'outdated'
}
