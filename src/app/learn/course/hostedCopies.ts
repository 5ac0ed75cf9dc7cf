// The browser's copies of this site's hosted plans. The host has the original, so a newer version replaces the copy in
// every tab, and a copy that storage refuses is no lost work.
import { digest } from '../../../runs/plans/digest.ts'
import type { Plan, PlanContent } from '../../../runs/plans/plan.ts'
import { parsePlanFile, toPlanFile } from '../../../runs/plans/planFile.ts'
import { siteOf } from '../../../runs/plans/shortAddress.ts'
import { keysWithPrefix } from '../../../session/persistence/storage.ts'
import { createStoredValues } from '../../../session/persistence/storedValue.ts'
import { versionedFormat } from '../../../session/persistence/versionedFormat.ts'

/** All the sites of a host share its storage, so each has its own keys. */
export const SITE = siteOf(globalThis.location?.pathname ?? '')

const KEY_PREFIX = `faultline.hostedPlan.${SITE}#`
const VERSION = 1

export function hostedPlanId(name: string): string {
  return `hosted_${name}_${digest(SITE)}`
}

function toCopy(name: string, content: PlanContent, receivedAt: number): Plan {
  return { ...content, id: hostedPlanId(name), hosted: { name, receivedAt } }
}

const storedCopy = createStoredValues<Plan | null>(KEY_PREFIX, (name) => ({
  ...versionedFormat({
    version: VERSION,
    parse({ file = null, receivedAt }) {
      const parsed = parsePlanFile(JSON.stringify(file))
      return 'plan' in parsed ? toCopy(name, parsed.plan, Number(receivedAt) || 0) : null
    },
  }),
  print: (copy) =>
    copy && JSON.stringify({ version: VERSION, receivedAt: copy.hosted?.receivedAt, file: toPlanFile(copy) }),
}))

/** The names of the copies written in this tab, which storage may have refused. */
const writtenNames = new Set<string>()

export function readHostedCopies(): Plan[] {
  const storedNames = keysWithPrefix(KEY_PREFIX).map((key) => key.slice(KEY_PREFIX.length))
  return [...new Set([...storedNames, ...writtenNames])].flatMap((name) => storedCopy(name).read() ?? [])
}

/** Null removes the copy. One that is equal to `content` keeps its date. */
export function writeHostedCopy(name: string, content: PlanContent | null): void {
  const print = (plan: PlanContent | null) => JSON.stringify(plan && toPlanFile(plan))
  writtenNames.add(name)
  storedCopy(name).update((kept) =>
    print(kept) === print(content) ? kept : content && toCopy(name, content, Date.now()),
  )
}
