// The short address of a teacher's own plan: its name, its file to host, and whether the host has that file.
import { type RefObject, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { type Plan, withoutNotes } from '../../../runs/plans/plan.ts'
import { writePlanFile } from '../../../runs/plans/planFile.ts'
import { shortAddress } from '../../../runs/plans/shortAddress.ts'
import { Icon } from '../../../view/icons.tsx'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { compareWithHost, type HostedState, nameOfPlan, useHosting } from '../../learn/course/hostingStore.ts'
import { useMyPlans } from '../../learn/course/planStore.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { askHost } from './askHost.ts'
import type { Download } from './downloadPlan.ts'
import { PLAN_HOSTING_LINK } from './guideLink.ts'
import css from './Hosting.module.css'
import { NameForm } from './NameForm.tsx'
import { hostingTexts } from './texts.ts'
import { useHostRequest } from './useHostRequest.ts'

export function ShortAddress({ plan }: { readonly plan: Plan }) {
  const texts = useTexts(hostingTexts)
  const name = useHosting((hosting) => nameOfPlan(plan, hosting))
  const [isNaming, setNaming] = useState(false)
  // The focus goes here when the form disappears.
  const mainButton = useRef<HTMLButtonElement>(null)
  const closeForm = () => {
    flushSync(() => setNaming(false))
    mainButton.current?.focus()
  }
  if (isNaming) return <NameForm plan={plan} currentName={name} onDone={closeForm} />
  if (name !== undefined)
    return <NamedPlan plan={plan} name={name} saveButton={mainButton} onRename={() => setNaming(true)} />
  return (
    <div>
      <button ref={mainButton} type="button" className={controls.button} onClick={() => setNaming(true)}>
        {texts.giveName}
      </button>
    </div>
  )
}

interface NamedPlanProps {
  readonly plan: Plan
  readonly name: string
  readonly saveButton: RefObject<HTMLButtonElement | null>
  onRename(): void
}

function NamedPlan({ plan, name, saveButton, onRename }: NamedPlanProps) {
  const text = useText()
  const texts = useTexts(hostingTexts)
  const { outcome, repeat } = useHostRequest(askHost, name)
  const names = useHosting((hosting) => hosting.names)
  const namesake = useMyPlans(({ plans }) => plans.find(({ id }) => id !== plan.id && names[id] === name))
  const download = () =>
    saveFile(`${name}.json`, new Blob([writePlanFile(withoutNotes(plan))], { type: 'application/json' }))
  return (
    <section className={css.section} aria-label={texts.address}>
      <p>
        <strong>{texts.address}</strong> <span translate="no">{pageUrl(shortAddress(name))}</span>
      </p>
      {namesake && (
        <p role="alert" className={controls.error}>
          {texts.sharedName(text(namesake.title))}
        </p>
      )}
      <HostStatus plan={plan} name={name} download={outcome?.result} />
      <div className={css.buttons}>
        <button ref={saveButton} type="button" className={controls.button} onClick={download}>
          <Icon name="save" size={16} />
          {texts.saveFile}
        </button>
        <button type="button" className={controls.button} onClick={repeat}>
          {texts.checkAgain}
        </button>
        <button type="button" className={controls.button} onClick={onRename}>
          {texts.changeName}
        </button>
      </div>
      <p>
        <span>{texts.whereToPut(name)}</span>{' '}
        <a href={PLAN_HOSTING_LINK} target="_blank" rel="noopener">
          {texts.guide}
        </a>
      </p>
    </section>
  )
}

interface StatusProps {
  readonly plan: Plan
  readonly name: string
  /** Undefined while the host is being asked. */
  readonly download: Download | undefined
}

function HostStatus({ plan, name, download }: StatusProps) {
  const text = useText()
  const texts = useTexts(hostingTexts)
  const [compared, setCompared] = useState<{ readonly download: Download; readonly state: HostedState }>()
  useEffect(() => {
    if (download) void compareWithHost(plan, name).then((state) => setCompared({ download, state }))
  }, [plan, name, download])
  const state = download && compared?.download === download ? compared.state : undefined

  function describe(download: Download, state: HostedState): (string | false)[] {
    if ('plan' in download) {
      // The name may be that of another week's class.
      const title = text(download.plan.title)
      return [texts.states[state], state !== 'current' && title !== text(plan.title).trim() && texts.otherPlan(title)]
    }
    const isLastAnswer = download.cause === 'unreachable' && state !== 'unknown'
    return [texts.states[state], isLastAnswer && texts.lastAnswer, download.cause !== 'missing' && text(download.why)]
  }

  return (
    <p role="status" className={css.status} data-warns={state !== undefined && state !== 'current'}>
      {download && state ? describe(download, state).filter(Boolean).join(' ') : texts.checking}
    </p>
  )
}
