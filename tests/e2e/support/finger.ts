import type { Page } from '@playwright/test'

interface Point {
  readonly x: number
  readonly y: number
}

/**
 * Returns touch controls with separate down, move and up steps, which take one point per finger. Playwright itself offers
 * only a whole tap.
 */
export async function createFinger(page: Page) {
  const session = await page.context().newCDPSession(page)
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', points: Point[]) =>
    session.send('Input.dispatchTouchEvent', { type, touchPoints: points.map(({ x, y }, id) => ({ x, y, id })) })
  return {
    down: (...points: Point[]) => send('touchStart', points),
    move: (...points: Point[]) => send('touchMove', points),
    up: () => send('touchEnd', []),
  }
}
