// What a film adds to the projector's slides, and what it hides.
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import type { Language } from '../src/text/localizedText.ts'
import type { ScriptKind } from './storyScript.ts'

const en = {
  prompt: 'What do you think?',
  invitation: 'Crash a server, cut the network, and see what happens.',
  about: 'An open-source playground for distributed systems',
}

const fr: typeof en = {
  prompt: 'Qu’en pensez-vous\u202f?',
  invitation: 'Faites planter un serveur, coupez le réseau et observez les conséquences.',
  about: 'Un laboratoire open source de systèmes distribués',
}

const TEXTS = { en, fr }

const SLIDE = '[data-slide-state]'
const HEADLINE = `${SLIDE} > header`

const STYLE = `
  /* Buttons are of no use in a video, and links would lead to the recorder's own server. */
  nav, [data-projector-tools], [data-awaits-fault="true"], [data-class-link],
  :is([data-conclusion], [data-headline]) button { display: none !important }

  [data-film-text] { position: relative }
  [data-film-text] > * { visibility: hidden }
  [data-film-text]::before {
    content: attr(data-film-text);
    position: absolute; inset: 0; display: flex; align-items: center; padding: inherit;
    font-size: 1.2em; font-weight: 450; line-height: 1.22;
  }
  [data-film-count]::after {
    content: attr(data-film-count);
    position: absolute; inset: 0 0.75em 0 auto; display: grid; place-items: center;
    width: 1.8em; height: 1.8em; margin-block: auto; border-radius: 50%;
    color: var(--accent-ink); background: var(--accent); font-size: 1.6em; font-weight: 700;
  }

  [data-film-byline]::after {
    content: attr(data-film-byline);
    grid-area: strip; padding: 0.6em 1.25em; border-top: 1px solid var(--line); color: var(--ink-soft);
  }

  .film-card {
    position: fixed; inset: 0; z-index: 100; display: grid; place-content: center; justify-items: center; gap: 0.6em;
    background: var(--paper); font-size: 4vh; text-align: center;
  }
  .film-card > * { margin: 0 }
  .film-card h1 { display: flex; align-items: center; justify-content: center; gap: 0.25em; font-size: 3.2em }
  .film-card h2 { font-size: 2.2em }
  .film-card h2 + p { max-width: 28em; font-size: 1.3em; line-height: 1.35; text-wrap: balance }
  .film-card svg { width: 1.1em }
  .film-card p + p { color: var(--ink-soft) }`

/** A question takes the headline, and its answers a taller footer. The picture then keeps its size and place. */
const FULL_STYLE = `
  [data-story="true"] > footer { height: 3em }
  ${SLIDE}[data-story="true"] { grid-template: "headline" auto "main" minmax(0, 1fr) "strip" auto / minmax(0, 1fr) }
  ${SLIDE}[data-story="true"][data-wide] > section {
    grid-area: strip; z-index: 1; display: grid; align-items: center; width: auto; height: 3em; padding: 0 1.25em;
    overflow: hidden; border: 0; border-top: 1px solid var(--line); background: var(--surface);
  }
  ${SLIDE}[data-story="true"] > section fieldset { font-size: 0.72em }
  ${SLIDE}[data-story="true"] > section legend, [data-film-hides-answers] > section { display: none !important }
  [data-film-text]::before { padding-right: 4em; font-size: 1.1em }
  [data-film-long]::before { font-size: 0.9em }`

/** A longer text, which only a question can be, needs three lines of the headline. */
const MAX_TWO_LINE_LENGTH = 135

export async function addFilmStyle(page: Page, kind: ScriptKind): Promise<void> {
  await page.addStyleTag({ content: kind === 'full' ? STYLE + FULL_STYLE : STYLE })
}

export function hideAnswers(page: Page, isHidden: boolean): Promise<void> {
  return setAttribute(page, SLIDE, 'data-film-hides-answers', isHidden ? '' : null)
}

/** Shows a line for the course or the author, below the title card. Null removes it. */
export function showByline(page: Page, text: string | null): Promise<void> {
  return setAttribute(page, SLIDE, 'data-film-byline', text)
}

/** Shows a text in place of the slide's headline. Null brings the headline back. */
export async function coverHeadline(page: Page, text: string | null): Promise<void> {
  await setAttribute(page, HEADLINE, 'data-film-text', text)
  await setAttribute(page, HEADLINE, 'data-film-long', text && text.length > MAX_TWO_LINE_LENGTH ? '' : null)
}

/** Asks for the viewer's answer, in place of the headline. */
export function showPrompt(page: Page, lang: Language): Promise<void> {
  return coverHeadline(page, TEXTS[lang].prompt)
}

/** Shows the seconds that are left to answer, beside the prompt. Null removes them. */
export function showCountdown(page: Page, seconds: number | null): Promise<void> {
  return setAttribute(page, HEADLINE, 'data-film-count', seconds === null ? null : String(seconds))
}

/** Covers the slide with a pattern's name and what it is for, until the returned function is called. */
export async function showPurposeCard(page: Page, name: string, summary: string): Promise<() => Promise<void>> {
  const card = await page.evaluateHandle(
    ([heading, text]) => {
      const element = Object.assign(document.createElement('div'), { className: 'film-card' })
      element.append(Object.assign(document.createElement('h2'), { textContent: heading }))
      element.append(Object.assign(document.createElement('p'), { textContent: text }))
      return document.body.appendChild(element)
    },
    [name, summary],
  )
  return () => card.evaluate((element) => element.remove())
}

export async function showLastCard(page: Page, lang: Language): Promise<void> {
  const logo = readFileSync(new URL('../public/favicon.svg', import.meta.url), 'utf8')
  const { about, invitation } = TEXTS[lang]
  const card = `<div class="film-card"><h1>${logo}Faultline</h1><p>${about}</p><p>${invitation}</p></div>`
  await page.evaluate((html) => document.body.insertAdjacentHTML('beforeend', html), card)
}

function setAttribute(page: Page, selector: string, attribute: string, value: string | null): Promise<void> {
  return page
    .locator(selector)
    .evaluate(
      (element, [name, text]) => (text === null ? element.removeAttribute(name) : element.setAttribute(name, text)),
      [attribute, value] as const,
    )
}
