import { useTexts } from '../../../ui/i18n/messages.ts'
import { ShortcutButton } from '../../playbackBar/ShortcutButton.tsx'
import { detailTexts } from '../detailTexts.ts'
import { findStep, stepChart } from './stepChart.ts'

/** Goes to a statechart's next (1) or previous (-1) transition. */
export function StepButton({ times, direction }: { readonly times: readonly number[]; readonly direction: 1 | -1 }) {
  const details = useTexts(detailTexts)
  const isNext = direction === 1
  return (
    <ShortcutButton
      icon={isNext ? 'stepForward' : 'stepBack'}
      title={isNext ? details.nextTransition : details.previousTransition}
      shortcut={isNext ? '→' : '←'}
      aria-disabled={findStep(times, direction) === undefined}
      onClick={() => stepChart(times, direction)}
    />
  )
}
