// Follows the steps of a lecture on sagas. One order succeeds, and another is refused and compensated in reverse order.
// A failed compensation needs an operator. A crash loses an event unless the transactional outbox is on.
import type { Page } from '@playwright/test'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const toQuery = (...lines: string[]) => lines.map((line) => `do=${encodeURIComponent(line)}`).join('&')
const ORDERS = toQuery('ask client order at 20ms', 'do delivery refuseNext at 600ms', 'ask client order at 620ms')
const RUN = `#/saga?variant=orchestration&requestRate=0&jitter=0&until=4s&${ORDERS}`
const CRASH = toQuery('ask client product at 20ms', 'crash product at 110ms', 'restart product at 600ms')
const NO_OUTBOX = `#/saga?variant=choreography&requestRate=0&jitter=0&until=6s&outbox=off&${CRASH}`

function sagasOf(page: Page) {
  const lab = labOf(page)
  const board = page.getByRole('region', { name: 'Sagas, step by step' })
  return {
    lab,
    sagaRow: (saga: number) => board.getByRole('row', { name: new RegExp(`^#${saga} `) }),
    violatedClaims: lab.inspector.getByRole('button', { name: /^Violated/ }),
  }
}

test('one order succeeds and the other is compensated step by step', async ({ page }) => {
  const { lab, sagaRow, violatedClaims } = sagasOf(page)
  await lab.open(`${RUN}&at=550ms`)
  await expect(sagaRow(1)).toHaveText(/completed\s*committed\s*committed\s*committed\s*committed/)
  await lab.seek(0.98)
  await expect(sagaRow(2)).toHaveText(/running\s*committed\s*committed\s*committed\s*running/)
  await lab.seek(1.1)
  await expect(sagaRow(2)).toHaveText(/compensating\s*committed\s*committed\s*compensating\s*rejected/)
  await expect(lab.node('payment', 'compensating')).toBeVisible()
  await lab.seek(1.5)
  await expect(sagaRow(2)).toHaveText(/compensated\s*compensated\s*compensated\s*compensated\s*rejected/)
  await expect(violatedClaims).toHaveCount(0)
})

test('a failed stock release waits for an operator, who resolves it @exhaustive', async ({ page }) => {
  const { lab, sagaRow } = sagasOf(page)
  await lab.open(`${RUN}&${toQuery('fail 100% at stock from 1100ms to 2500ms')}&at=2600ms`)
  await expect(sagaRow(2)).toHaveText(/stuck\s*committed\s*stuck\s*compensated\s*rejected/)
  await lab.node('orchestrator', 'saga stuck').click()
  await expect(lab.inspector.getByRole('figure', { name: 'Saga #2' }).locator('[aria-current]').first()).toContainText(
    'stuck',
  )
  await lab.inspector.getByRole('button', { name: /Resume stuck sagas/ }).click()
  await expect(lab.marker(/^Orchestrator: Resume stuck sagas/)).toBeVisible()
  await lab.waitForSimulation()
  await lab.seek(3.5)
  await expect(sagaRow(2)).toHaveText(/compensated/)
})

test('a crash between commit and publish loses the event only without the outbox @exhaustive', async ({ page }) => {
  const { lab, sagaRow, violatedClaims } = sagasOf(page)
  await lab.open(`${NO_OUTBOX}&at=5500ms`)
  await expect(sagaRow(1)).toHaveText(/abandoned\s*committed\s*not run\s*not run/)
  await expect(violatedClaims).toHaveCount(1)
  await lab.open(`${NO_OUTBOX.replace('&outbox=off', '')}&at=5500ms`)
  await expect(sagaRow(1)).toHaveText(/completed\s*committed\s*committed\s*committed/)
  await expect(violatedClaims).toHaveCount(0)
})
