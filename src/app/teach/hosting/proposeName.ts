import { useHosting } from '../../learn/course/hostingStore.ts'
import { useMyPlans } from '../../learn/course/planStore.ts'
import { tokenizeQuery } from '../../ui/i18n/tokenize.ts'
import { downloadPlan } from './downloadPlan.ts'

const WORDS_MAX = 4
/** Leaves room for a number. */
const STEM_MAX = 40
/** A host may serve something under any name. */
const REQUESTS_MAX = 20

/** Returns a name from the title that no plan here has and the host does not serve, or null if the host does not say. */
export async function proposeName(title: string): Promise<string | null> {
  const words = tokenizeQuery(title).filter((word) => /^[a-z\d]+$/.test(word))
  const stem = words.slice(0, WORDS_MAX).join('-').slice(0, STEM_MAX).replace(/-$/, '') || 'plan'
  const copies = useMyPlans.getState().plans.flatMap(({ hosted }) => hosted?.name ?? [])
  const taken = new Set([...Object.values(useHosting.getState().names), ...copies])
  for (let number = 1; number <= taken.size + REQUESTS_MAX; number++) {
    const name = number === 1 ? stem : `${stem}-${number}`
    if (taken.has(name)) continue
    const download = await downloadPlan(name)
    if ('cause' in download && download.cause !== 'broken') return download.cause === 'missing' ? name : null
  }
  return null
}
