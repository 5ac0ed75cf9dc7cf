import { expect, type Page } from '@playwright/test'
import { type Language, labOf } from './lab.ts'

/** Projects a story's step, and waits for its “what if?”, because the lab's keys do nothing until that is shown. */
export async function startWhatIf(
  page: Page,
  step = 'leader-election?story=one-leader-or-two&step=heartbeats',
  language: Language = 'en',
): Promise<void> {
  await page.goto(`./#/${step}`)
  const { next, showAnswer, whatIf } = labOf(page, language).labels.walkthrough
  await expect(page.getByRole('button', { name: new RegExp(`^(${next}|${showAnswer})$`) })).toBeVisible()
  await page.keyboard.press('p')
  await page.keyboard.press('w')
  await expect(page.getByRole('region', { name: whatIf })).toBeVisible()
}
