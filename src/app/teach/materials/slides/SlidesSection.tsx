// Prepares the slides of a story or a plan, previews them, and prints them.
import { Icon } from '../../../../view/icons.tsx'
import { Printout } from '../../../lab/share/print/Printout.tsx'
import controls from '../../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { browserEnvironment } from '../environment.ts'
import { JobSection } from '../JobSection.tsx'
import type { MaterialSource } from '../source.ts'
import { useExportJob } from '../useExportJob.ts'
import { buildSlides } from './buildSlides.ts'
import { SlidePage } from './SlidePage.tsx'
import css from './SlidesSection.module.css'
import { slideTexts } from './texts.ts'

/** The usual size of a widescreen presentation: 13.33 × 7.5 inches. */
const PAGE_WIDTH = 1280
const PAGE_RULE = `@page { size: ${PAGE_WIDTH}px 720px; margin: 0 }`

export function SlidesSection({ source }: { readonly source: MaterialSource }) {
  const { language } = useMessages()
  const texts = useTexts(slideTexts)
  const [job, prepare] = useExportJob((control) => buildSlides(source, browserEnvironment(language), control))
  const pages =
    job.status === 'done' &&
    job.result.map((slide, index) => <SlidePage key={index} slide={slide} number={index + 1} />)
  return (
    <JobSection
      title={texts.title}
      help={texts.help}
      job={job}
      runningText={texts.preparing}
      describeResult={(slides) => texts.ready(slides.length)}
      button={
        <button
          type="button"
          className={pages ? controls.primary : controls.button}
          onClick={pages ? () => window.print() : prepare}
        >
          <Icon name={pages ? 'document' : 'picture'} size={16} />
          <span>{pages ? texts.print : texts.prepare}</span>
        </button>
      }
    >
      {pages && (
        <>
          <section className={css.preview} aria-label={texts.preview}>
            {pages}
          </section>
          <Printout title={source.title[language]} pageRule={PAGE_RULE} measuredWidth={PAGE_WIDTH}>
            {pages}
          </Printout>
        </>
      )}
    </JobSection>
  )
}
