import { expect, test } from 'vitest'
import { parseFields } from '../../../session/persistence/versionedFormat.ts'
import { DEFAULT_PANELS, parsePanelChoices } from './panelChoices.ts'

test.each([null, '', 'null', '[1]', '{"version":1'])('storage that holds %j gives the default panels', (text) => {
  expect(parsePanelChoices(parseFields(text))).toEqual(DEFAULT_PANELS)
})

test('valid choices are kept, even beside invalid ones', () => {
  const text = '{"version":1,"leftOpen":"no","rightOpen":true,"rightTab":"weather","dockView":"charts"}'
  expect(parsePanelChoices(parseFields(text))).toEqual({ ...DEFAULT_PANELS, rightOpen: true, dockView: 'charts' })
})
