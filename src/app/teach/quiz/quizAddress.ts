// A quiz's address names its plan, as in `#/quiz/failures`, or ends like that plan's link: `#/quiz?z=…&end`, or
// `#/quiz?name=week-3` for a hosted plan.
import type { Plan } from '../../../runs/plans/plan.ts'
import { readPlanLink, writePlanLink } from '../../../runs/plans/planLink.ts'
import { readShortAddress } from '../../../runs/plans/readShortAddress.ts'
import { QUIZ_LINK } from '../../../session/navigation/router.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { BUILT_INS } from '../../learn/course/builtIns.ts'
import { downloadChapter } from '../../learn/course/chapterPlanStore.ts'
import { findPlan } from '../../learn/course/followedPart.ts'
import { hostedPlanId } from '../../learn/course/hostedCopies.ts'
import { planLink } from '../../learn/course/navigation.ts'
import { isBuiltIn } from '../../learn/course/plans.ts'
import { quizLink } from '../../learn/course/quiz.ts'
import { type SharedLink, sharedPlanLink } from '../../learn/course/sharedPlanLink.ts'
import { askHostAbout, refreshCopy } from '../hosting/askHost.ts'
import { selfTestTexts } from './texts.ts'

export interface QuizSource {
  readonly plan: Omit<Plan, 'id'>
  /** Opens the plan in this browser. */
  readonly planHash: string
  /** Opens the quiz in anyone's browser. */
  readonly shared: SharedLink
  /** True if the host did not send the plan, so that the browser's copy stands in for it. */
  readonly mayBeOutdated?: boolean
}

type QuizResult = QuizSource | { readonly why: LocalizedText }

const UNKNOWN_PLAN = { why: { en: selfTestTexts.en.unknown, fr: selfTestTexts.fr.unknown } }

/** Ignores capitals in an id, and what a sentence or another site has appended. A plan that the link carries is not kept. */
export async function readQuizAddress(hash: string): Promise<QuizResult> {
  const [, id] = /^\/([\w-]+)/.exec(hash.slice(QUIZ_LINK.length).toLowerCase()) ?? []
  if (id !== undefined) return findQuiz(id)
  const address = readShortAddress(hash, globalThis.location)
  if (address) return 'why' in address ? address : findHostedQuiz(address.name)
  const received = await readPlanLink(hash, BUILT_INS)
  if ('why' in received) return received
  const link = await writePlanLink(received.plan, BUILT_INS)
  return { plan: received.plan, planHash: link.hash, shared: toQuizLink(link) }
}

async function findQuiz(id: string): Promise<QuizResult> {
  await downloadChapter(id)
  const plan = findPlan(id)
  if (!plan) return UNKNOWN_PLAN
  await askHostAbout(plan)
  return toSource(plan)
}

async function findHostedQuiz(name: string): Promise<QuizResult> {
  const failure = await refreshCopy(name)
  const plan = findPlan(hostedPlanId(name))
  return plan ? { ...(await toSource(plan)), mayBeOutdated: failure !== null } : (failure ?? UNKNOWN_PLAN)
}

async function toSource(plan: Plan): Promise<QuizSource> {
  const shared = isBuiltIn(plan) ? { hash: quizLink(plan), tooLong: false } : toQuizLink(await sharedPlanLink(plan))
  return { plan, planHash: planLink(plan), shared }
}

function toQuizLink({ hash, tooLong }: SharedLink): SharedLink {
  return { hash: QUIZ_LINK + hash.slice(hash.indexOf('?')), tooLong }
}
