import { expect, type Page } from '@playwright/test'

/** Goes through the open prediction, with the first answer to each question, until its activity opens. */
export async function passPrediction(page: Page, questionCount = 1): Promise<void> {
  // The previous page stays while the story loads, and has radio buttons too, but none with a shortcut.
  const answer = page.getByRole('radio', { disabled: false }).and(page.locator('[aria-keyshortcuts]')).first()
  const verdict = page.locator('[data-correct="true"]')
  await expect(page).toHaveURL(/story=predict-/)
  for (let question = 0; question < questionCount; question++) {
    await expect(answer).toBeAttached()
    await page.keyboard.press('1')
    await expect(answer).toBeChecked()
    await page.keyboard.press('PageDown')
    await expect(verdict).toBeVisible()
    await page.keyboard.press('PageDown')
  }
  await expect(page).not.toHaveURL(/story=/)
}
