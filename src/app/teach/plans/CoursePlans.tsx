// The start page's course plans: the user's own, then the built-in ones.
import type { Plan } from '../../../runs/plans/plan.ts'
import { HOSTING_LINK, START_HASH } from '../../../session/navigation/router.ts'
import { planLink, teacherPlanLink } from '../../learn/course/navigation.ts'
import { useMyPlans } from '../../learn/course/planStore.ts'
import { classPlans, topicPlans } from '../../learn/course/plans.ts'
import { useHash } from '../../ui/browser/useHash.ts'
import { useTexts } from '../../ui/i18n/messages.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import css from './CoursePlans.module.css'
import { OpenPlan } from './OpenPlan.tsx'
import { PlanList } from './PlanList.tsx'
import { planTexts } from './texts.ts'

const HostingDialog = lazyComponent(async () => (await import('../homework/HostingDialog.tsx')).HostingDialog)

export function CoursePlans() {
  const texts = useTexts(planTexts)
  const myPlans = useMyPlans((state) => state.plans)
  const [hash, replaceHash] = useHash()
  const openPlan = (plan: Plan) => replaceHash(planLink(plan))
  return (
    <>
      {myPlans.length > 0 && (
        <section className={css.plans} aria-labelledby="my-plans">
          <h2 id="my-plans">{texts.myPlans}</h2>
          <PlanList plans={myPlans} onOpen={openPlan} />
        </section>
      )}
      <section className={css.plans} aria-labelledby="plans">
        <h2 id="plans">{texts.plans}</h2>
        <PlanList plans={topicPlans} onOpen={openPlan} />
      </section>
      <section className={css.plans} aria-labelledby="classes">
        <h2 id="classes">{texts.classes}</h2>
        <PlanList plans={classPlans} onOpen={(plan) => replaceHash(teacherPlanLink(plan))} />
      </section>
      <OpenPlan hash={hash} replaceHash={replaceHash} />
      {hash.startsWith(HOSTING_LINK) && <HostingDialog hash={hash} onClose={() => replaceHash(START_HASH)} />}
    </>
  )
}
