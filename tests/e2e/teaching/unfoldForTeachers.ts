import type { Locator, Page } from '@playwright/test'

/** A summary has no role of its own, so it is found by its text within its group. */
export async function unfoldForTeachers(scope: Page | Locator): Promise<void> {
  await scope.getByRole('group').getByText('For teachers', { exact: true }).click()
}
