// A minimal page API over WebDriver: it finds elements by role and accessible name, and clicks them.
import { vi } from 'vitest'
import type { BrowserSession } from './driver.ts'

const SELECTORS = {
  button: 'button, summary, [role=button]',
  menuitem: '[role=menuitem]',
  radio: 'input[type=radio]',
  slider: '[role=slider]',
  status: 'output',
  timer: '[role=timer]',
} as const

type Role = keyof typeof SELECTORS

interface FoundElement {
  readonly text: string
  /** The centre of the element, or of its label if it has one, in px. */
  readonly x: number
  readonly y: number
}

/**
 * The timeout and polling interval for finding an element, in ms. The timeout is generous so that a busy machine does
 * not fail a test.
 */
const WAIT_OPTIONS = { timeout: 120_000, interval: 50 }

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

  /** Waits until a matching element is visible and not busy. */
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
    /** Always loads the page afresh, even if only the URL's hash differs. */
    async navigate(url: string): Promise<void> {
      await session.send('navigate', { url: 'about:blank' })
      await session.send('navigate', { url })
    },
  }
}

export type Page = ReturnType<typeof createPage>

// Returns the first visible element that matches the selector and the name and is not busy, or null. This function runs
// in the page.
function findElement(selector: string, name: string): FoundElement | null {
  for (const element of document.querySelectorAll<HTMLElement>(selector)) {
    const label = element instanceof HTMLInputElement ? element.labels?.[0] : undefined
    const text = (element.getAttribute('aria-label') ?? (label ?? element).textContent ?? '').trim()
    if (!new RegExp(name).test(text) || element.getAttribute('aria-busy') === 'true') continue
    element.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    const { x, y, width, height } = (label ?? element).getBoundingClientRect()
    if (width > 0) return { text: element.textContent?.trim() ?? '', x: x + width / 2, y: y + height / 2 }
  }
  return null
}
