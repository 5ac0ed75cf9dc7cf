// The designer's home, a page without a run: every way to start a design or return to one.

import { useEffect, useMemo } from 'react'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { emptyDesign } from '../../../designer/editing/emptyDesign.ts'
import { designOfTemplate, type Template } from '../../../designer/templates/template.ts'
import { INTERVIEW_TEMPLATES, STARTER_TEMPLATES } from '../../../designer/templates/templates.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { CardSection, DesignCard } from '../cards/DesignCard.tsx'
import { DesignChallengeList } from '../challenges/DesignChallengeList.tsx'
import { resumeAttempt } from '../challenges/resumeAttempt.ts'
import { ImportButton } from '../exchange/ImportButton.tsx'
import { OutageList } from '../outages/OutageList.tsx'
import { MyDesigns } from '../saved/MyDesigns.tsx'
import { openInBuilder } from '../state/currentDesign.ts'
import css from './DesignerHome.module.css'
import { homeTexts } from './texts.ts'

export function DesignerHome() {
  const { page } = useMessages()
  const texts = useTexts(homeTexts)
  useEffect(() => void scrollTo(0, 0), [])
  return (
    <main id="stage" className={css.home}>
      <div className={css.welcome}>
        <div>
          <h1>{page.designer}</h1>
          <p className={css.tagline}>{texts.about}</p>
        </div>
        <div className={css.actions}>
          <button
            type="button"
            className={controls.primary}
            onClick={() => openInBuilder(writeDesign(emptyDesign(texts.firstClient)))}
          >
            <Icon name="plus" size={18} /> {texts.emptyCanvas}
          </button>
          <ImportButton />
        </div>
      </div>
      <CardSection title={texts.templates}>
        {STARTER_TEMPLATES.map((template) => (
          <TemplateCard key={template.id} template={template} />
        ))}
      </CardSection>
      <MyDesigns onOpen={(saved) => (saved.challenge ? resumeAttempt(saved) : openInBuilder(saved.design, saved.id))} />
      <CardSection title={texts.interviews} columns={3}>
        {INTERVIEW_TEMPLATES.map((template) => (
          <TemplateCard key={template.id} template={template} />
        ))}
      </CardSection>
      <DesignChallengeList />
      <OutageList />
    </main>
  )
}

function TemplateCard({ template }: { readonly template: Template }) {
  const { language } = useMessages()
  const design = useMemo(() => designOfTemplate(template, language), [template, language])
  return (
    <DesignCard
      design={design}
      title={template.title[language]}
      subtitle={template.summary[language]}
      onClick={() => openInBuilder(design)}
    />
  )
}
