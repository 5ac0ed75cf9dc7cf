// What a service does on each route, or a worker for each message.

import type { Step } from '../../../designer/design.ts'
import { routesOf } from '../../../designer/document/wiring.ts'
import { replaceRouting } from '../../../designer/editing/components.ts'
import { servedRoutes, stepTargets, stepTo } from '../../../designer/editing/defaultSteps.ts'
import { runInSequence, runWithPrevious, swapWithPrevious } from '../../../designer/editing/stepOrder.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import type { MenuItem } from '../../ui/menu/Menu.tsx'
import { MenuButton } from '../../ui/menu/MenuButton.tsx'
import { applyDesign } from '../state/currentDesign.ts'
import { describeStep, type StepSite } from './describeStep.ts'
import { Disclosure, Fold } from './fields/Fold.tsx'
import { RefusalNote } from './fields/Row.tsx'
import { useItemList } from './fields/useItemList.ts'
import { RemoveUnusedRoute } from './RemoveUnusedRoute.tsx'
import css from './Settings.module.css'
import { StepFields } from './StepFields.tsx'
import { settingsTexts } from './texts.ts'

export function CallerSteps({ design, caller }: Omit<StepSite, 'route'>) {
  const t = useTexts(settingsTexts)
  const routes = new Set([...servedRoutes(design, caller), ...routesOf(caller)])
  return (
    <Fold title={t.steps}>
      {[...routes].map((route) => (
        <RouteSteps key={route} design={design} caller={caller} route={route} />
      ))}
    </Fold>
  )
}

const isParallel = (step: Step): boolean => 'parallel' in step

function RouteSteps(site: StepSite) {
  const { design, caller, route } = site
  const t = useTexts(settingsTexts)
  const { language } = useMessages()
  const list = useItemList()
  const isWorker = caller.kind === 'worker'
  const steps = isWorker ? caller.steps : (caller.routes[route] ?? [])
  const title = isWorker ? t.eachMessage : t.routeNamed(route)
  const apply = (edited: readonly Step[]) =>
    applyDesign(
      replaceRouting(
        design,
        isWorker ? { ...caller, steps: edited } : { ...caller, routes: { ...caller.routes, [route]: edited } },
      ),
    )
  const additions = stepTargets(design, caller)
    .map(stepTo)
    .map(
      (step): MenuItem => ({
        icon: 'plus',
        title: describeStep(site, step, language),
        onSelect: () => list.placed(steps.length, apply([...steps, step])),
      }),
    )
  return (
    <fieldset className={css.group} aria-label={title}>
      <div className={css.header}>
        <h3>{title}</h3>
        <RemoveUnusedRoute design={design} component={caller} route={route} />
        <MenuButton
          className={controls.icon}
          title={t.addStep}
          aria-label={t.addStep}
          menuTitle={t.addStep}
          items={additions}
          data-focus={list.addKey}
        >
          <Icon name="plus" size={18} />
        </MenuButton>
      </div>
      {steps.length === 0 && <p className={css.note}>{t.noSteps}</p>}
      {steps.map((step, index) => (
        <Disclosure key={index} {...list.item(index)} title={describeStep(site, step, language)}>
          <StepFields site={site} step={step} onChange={(edited) => apply(steps.with(index, edited))} />
          {index > 0 && (
            <button
              type="button"
              className={controls.button}
              onClick={() => list.placed(index - 1, apply(runWithPrevious(steps, index)))}
            >
              {t.runWithPrevious}
            </button>
          )}
          {isParallel(step) && (
            <button
              type="button"
              className={controls.button}
              onClick={() => list.placed(index, apply(runInSequence(steps, index)))}
            >
              {t.runInSequence}
            </button>
          )}
          <div className={css.actions}>
            {index > 0 && (
              <button
                type="button"
                className={controls.button}
                onClick={() => list.placed(index - 1, apply(swapWithPrevious(steps, index)))}
              >
                {t.moveUp}
              </button>
            )}
            {index < steps.length - 1 && (
              <button
                type="button"
                className={controls.button}
                onClick={() => list.placed(index + 1, apply(swapWithPrevious(steps, index + 1)))}
              >
                {t.moveDown}
              </button>
            )}
            <IconButton
              icon="trash"
              size={18}
              className={css.remove}
              title={t.removeStep}
              onClick={() => list.removed(index, apply(steps.toSpliced(index, 1)))}
            />
          </div>
        </Disclosure>
      ))}
      <RefusalNote why={list.why} />
    </fieldset>
  )
}
