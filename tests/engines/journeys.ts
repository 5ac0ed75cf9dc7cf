// What a student, a teacher and an engineer each do from start to end. They run at the exhaustive level.
import { csvFormatRows, csvParse } from 'd3-dsv'
import { expect } from 'vitest'
import { exchangeTexts } from '../../src/app/design/exchange/texts.ts'
import { exerciseTexts } from '../../src/app/learn/exercise/texts.ts'
import { en } from '../../src/app/ui/i18n/allTexts.ts'
import { readAnswer } from '../exercises/answers.ts'
import { exactly, type Page } from './page.ts'

async function passExercise(page: Page, address: string): Promise<void> {
  const texts = exerciseTexts.en
  await page.navigate(`${address}#/rate-limiter?exercise=token-bucket`)
  await page.click('button', new RegExp(`^${texts.tabs.checks}`))
  await page.find('button', exactly(texts.showFailure))
  await page.fill(exactly(texts.editor), readAnswer('token-bucket'))
  await page.find('heading', exactly(texts.allPassed))
}

async function markClass(page: Page, address: string): Promise<void> {
  const attempt = (line: string) => `${address}#/leader-election?challenge=two-leaders&do=${line}&end`
  const answers = csvFormatRows([
    ['Name', 'Link'],
    ['Zoé Martin', attempt('partition+n1,n2+%7C+n3,n4,n5+at+1234ms')],
    ['Sam Okafor', attempt('partition+n1,n2+%7C+n3,n4,n5+at+3990ms')],
  ])
  await page.navigate(`${address}#/marking`)
  await page.find('button', exactly('Choose a file'))
  await page.dropFile('class.csv', answers)
  await page.check(/two leaders/)
  await page.find('row', /^Zoé Martin.*1\s\/\s1/)
  await page.find('row', /^Sam Okafor.*0\s\/\s1/)
  await page.click('button', exactly('Download the results'))
  const results = csvParse((await page.readDownload(/\.csv$/)).replace(/^\uFEFF/, ''))
  expect([...results]).toMatchObject([
    { Name: 'Zoé Martin', Points: '1' },
    { Name: 'Sam Okafor', Points: '0' },
  ])
}

async function importAndRun(page: Page, address: string): Promise<void> {
  const texts = exchangeTexts.en
  await page.navigate(`${address}#/designer`)
  await page.click('button', exactly('Import'))
  await page.fill(exactly(texts.source), 'flowchart LR\n  Visitors --> Desk --> Cache --> Books[(Books)]')
  await page.click('button', exactly(texts.open))
  await page.click('tab', exactly('Run'))
  await page.find('button', /^Books, /)
  // The run only starts by itself if the Build tab had time to load.
  const playButton = `[aria-label="${en.playback.label}"] [aria-label="${en.playback.play}"]`
  await page.find('timer', /\d/)
  await page.call((selector) => document.querySelector<HTMLElement>(selector)?.click(), playButton)
  await page.find('listitem', /^[1-9][\d,]*\ssucceeded$/)
  await page.find('listitem', /^0\sfailed$/)
}

export const JOURNEYS = {
  'an exercise is passed': passExercise,
  'a class is marked, and its results are downloaded': markClass,
  'a design is imported and run': importAndRun,
}
