// Shows a page of the documentation, built from the same Markdown. A link to another page opens it in a dialog, so
// closing that brings the reader back to the link. Screenshots are left out, to keep the site's archive small.
import '../../learn/lesson/prose.css'
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { parseLesson, renderLesson } from '../../learn/lesson/renderLesson.tsx'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import { anchorOf, GUIDE_PAGES } from './guidePages.ts'
import css from './HomeworkDialog.module.css'
import { homeworkTexts } from './texts.ts'

export function renderGuide(html: string): ReactNode {
  return renderLesson(parseLesson(html), { renderOtherLink: (href, title) => <GuideLink href={href} title={title} /> })
}

interface GuideProps {
  readonly html: string
  /** Only for a page that may not be in the interface's language. */
  readonly lang?: string
  /** The heading to start at. */
  readonly anchor?: string
}

export function Guide({ html, lang, anchor = '' }: GuideProps) {
  const elements = useMemo(() => renderGuide(html), [html])
  const article = useRef<HTMLElement>(null)
  useEffect(() => revealHeading(article.current, anchor), [anchor])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the article may have no focusable content, but must scroll by keyboard
    <article ref={article} className={`prose ${css.page}`} lang={lang} tabIndex={0}>
      {elements}
    </article>
  )
}

function revealHeading(page: Element | null, anchor: string): void {
  const headings = [...(page?.querySelectorAll<HTMLElement>('h2, h3, h4') ?? [])]
  const heading = headings.find(({ textContent }) => anchorOf(textContent) === anchor)
  if (!heading) return
  heading.tabIndex = -1
  heading.focus({ preventScroll: true })
  heading.scrollIntoView()
}

interface PageProps {
  readonly anchor: string
  onClose(): void
}

function PageDialog({ file, html, anchor, onClose }: PageProps & { readonly file: string; readonly html: string }) {
  const { language } = useMessages()
  const texts = useTexts(homeworkTexts)
  const title = useMemo(() => new DOMParser().parseFromString(html, 'text/html').querySelector('h1'), [html])
  const isFrench = file.endsWith('.fr.md')
  const hasFrench = isFrench || GUIDE_PAGES.has(file.replace(/md$/, 'fr.md'))
  return (
    <Dialog title={title?.textContent ?? file} width="wide" onClose={onClose}>
      {language === 'fr' && !hasFrench && <p className={css.language}>{texts.onlyInEnglish}</p>}
      <Guide html={html} lang={isFrench ? 'fr' : 'en'} anchor={anchor} />
    </Dialog>
  )
}

const PAGE_DIALOGS = new Map(
  [...GUIDE_PAGES].map(([file, loadHtml]) => {
    async function load() {
      const html = await loadHtml()
      return (props: PageProps) => <PageDialog file={file} html={html} {...props} />
    }
    return [file, lazyComponent(load, undefined, { preload: false })]
  }),
)

/** A link that leaves docs/, such as one to the source code, stays plain text. */
function GuideLink({ href, title }: { readonly href: string; readonly title: ReactNode }) {
  // Each press mounts the page anew, which tries again if it could not be loaded.
  const [presses, setPresses] = useState(0)
  const [file = '', anchor = ''] = decodeURI(href).split('#')
  const Page = PAGE_DIALOGS.get(file)
  if (file && !Page) return title
  return (
    <>
      <button
        type="button"
        className={controls.link}
        aria-haspopup={Page && 'dialog'}
        onClick={({ currentTarget }) =>
          Page ? setPresses(presses + 1) : revealHeading(currentTarget.closest('.prose'), anchor)
        }
      >
        {title}
      </button>
      {Page &&
        presses > 0 &&
        createPortal(<Page key={presses} anchor={anchor} onClose={() => setPresses(0)} />, document.body)}
    </>
  )
}
