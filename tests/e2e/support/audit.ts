import AxeBuilder from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'

/** Scans the part of the page that matches `selector`, so that unchanged or covered parts can be skipped. */
export async function findViolations(page: Page, selector = 'html') {
  const { violations } = await new AxeBuilder({ page })
    // Legacy mode avoids opening an extra page to merge the results of iframes, and this page has none.
    .setLegacyMode()
    .include(selector)
    .options({ resultTypes: ['violations'] })
    .analyze()
  return violations
    .map((violation) => ({ ...violation, nodes: violation.nodes.filter(({ html }) => applies(violation.id, html)) }))
    .filter(({ nodes }) => nodes.length > 0)
}

/**
 * axe takes every text inside a button for its label (WCAG 2.5.3). A simulated node's label is its name. The log entries
 * or balances drawn on it are a picture, which docs/accessibility.md lists under 1.1.1.
 */
function applies(rule: string, html: string): boolean {
  return rule !== 'label-content-name-mismatch' || !/^<g [^>]*data-node=/.test(html)
}

/** Fails on the serious and critical violations. */
export async function audit(page: Page, screenName: string, selector = 'html'): Promise<void> {
  const violations = await findViolations(page, selector)
  const severe = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
  const descriptions = severe.map(
    ({ id, nodes }) => `${screenName}: ${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`,
  )
  expect(descriptions).toEqual([])
}
