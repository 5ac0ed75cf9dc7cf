// A minimal page API over WebDriver: it finds elements by role and accessible name, and acts on them.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { vi } from 'vitest'
import type { BrowserSession } from './driver.ts'

const SELECTORS = {
  button: 'button, summary, [role=button]',
  checkbox: 'input[type=checkbox]',
  heading: 'h1, h2, h3',
  listitem: 'li',
  menuitem: '[role=menuitem]',
  radio: 'input[type=radio]',
  row: 'tr',
  slider: '[role=slider]',
  status: 'output',
  tab: '[role=tab]',
  textbox: 'textarea, [role=textbox]',
  timer: '[role=timer]',
} as const

type Role = keyof typeof SELECTORS

interface FoundElement {
  readonly text: string
  readonly isChecked: boolean
  /** Where to click the element, or its label if it has one, in px. */
  readonly x: number
  readonly y: number
}

/**
 * The timeout and polling interval for finding an element, in ms. The timeout is generous so that a busy machine does
 * not fail a test.
 */
export const WAIT_OPTIONS = { timeout: 120_000, interval: 50 }

export const exactly = (name: string) => new RegExp(`^${name}$`)

/** WebDriver's code for this key. */
const CONTROL = '\uE009'

export function createPage(session: BrowserSession) {
  /** Calls a function inside the page, where it can use only the page's globals and its arguments. */
  async function call<A extends unknown[], R>(fn: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
    const script = `const callback = arguments[arguments.length - 1]
      const args = [...arguments].slice(0, -1)
      new Promise((resolve) => resolve((${fn})(...args))).then(
        (value) => callback({ value }),
        (error) => callback({ error: String(error) }),
      )`
    const { value, error } = (await session.send('execute', { script, args })) as { value: Awaited<R>; error?: string }
    if (error !== undefined) throw new Error(error)
    return value
  }

  /** Waits until a matching element is visible, enabled and not busy. */
  function find(role: Role, name: RegExp): Promise<FoundElement> {
    const tryFind = async () => {
      const element = await call(findElement, SELECTORS[role], name.source)
      if (!element) throw new Error(`There is no ${role} ${name}.`)
      return element
    }
    return vi.waitFor(tryFind, WAIT_OPTIONS)
  }

  async function click(role: Role, name: RegExp, button: 'left' | 'right' = 'left'): Promise<void> {
    const { x, y } = await find(role, name)
    const buttonCode = { left: 0, right: 2 }[button]
    const steps = [
      { type: 'pointerMove', x: Math.round(x), y: Math.round(y), duration: 0, origin: 'viewport' },
      { type: 'pointerDown', button: buttonCode },
      { type: 'pointerUp', button: buttonCode },
    ]
    const pointer = { type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions: steps }
    await session.send('performActions', { actions: [pointer] })
  }

  return {
    call,
    find,
    click,
    /** Clicks again if the page has moved the box, or ticked it, just before the click. */
    async check(name: RegExp): Promise<void> {
      while (!(await find('checkbox', name)).isChecked) await click('checkbox', name)
    },
    /** Replaces the text of a field at once, as pasting does. */
    async fill(name: RegExp, text: string): Promise<void> {
      await click('textbox', name)
      const keys = [CONTROL, 'a']
      const steps = ['keyDown', 'keyUp'].flatMap((type) => keys.map((value) => ({ type, value })))
      await session.send('performActions', { actions: [{ type: 'key', id: 'keyboard', actions: steps }] })
      await call((inserted) => document.execCommand('insertText', false, inserted), text)
    },
    dropFile: (name: string, text: string) => call(dropFile, name, text),
    /** Waits until the browser has saved a file with such a name, and returns its text. */
    readDownload(name: RegExp): Promise<string> {
      const tryRead = () => {
        const file = readdirSync(session.downloads).find((saved) => name.test(saved))
        // Firefox first creates an empty file.
        const text = file && readFileSync(join(session.downloads, file), 'utf8')
        if (!text) throw new Error(`There is no download ${name}.`)
        return text
      }
      return vi.waitFor(tryRead, WAIT_OPTIONS)
    },
    /** Always loads the page afresh, even if only the URL's hash differs. */
    async navigate(url: string): Promise<void> {
      await session.send('navigate', { url: 'about:blank' })
      await session.send('navigate', { url })
    },
  }
}

export type Page = ReturnType<typeof createPage>

// Returns the first visible element that matches the selector and the name and can be used, or null. This function runs
// in the page.
function findElement(selector: string, name: string): FoundElement | null {
  for (const element of document.querySelectorAll<HTMLElement>(selector)) {
    const label = element.matches('input, textarea') ? (element as HTMLInputElement).labels?.[0] : undefined
    const text = (element.getAttribute('aria-label') ?? (label ?? element).textContent ?? '').trim()
    if (!new RegExp(name).test(text) || element.matches('[aria-busy=true], :disabled')) continue
    element.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    const { x, y, width, height } = (label ?? element).getBoundingClientRect()
    const isChecked = element.matches(':checked')
    // An editor's text can be taller than its pane.
    const depth = element.isContentEditable ? 10 : height / 2
    if (width > 0) return { text: element.textContent?.trim() ?? '', isChecked, x: x + width / 2, y: y + depth }
  }
  return null
}

// This function runs in the page.
function dropFile(name: string, text: string): void {
  const dataTransfer = new DataTransfer()
  dataTransfer.items.add(new File([text], name))
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
}
