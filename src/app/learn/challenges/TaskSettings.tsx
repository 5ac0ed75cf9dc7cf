// The settings that a task lets the learner change. Resetting one returns to the task's value, not the pattern's default.
import type { Challenge } from '../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { challengeRun } from '../../../pattern-api/initialRuns.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { ParameterRow } from '../../lab/parameters/ParameterRow.tsx'
import { VariantPicker } from '../../lab/parameters/VariantPicker.tsx'
import { reportProblems } from '../../ui/notices/reportProblems.ts'

interface Props {
  readonly task: Challenge
  readonly pattern: Pattern
  readonly run: Run
}

export function TaskSettings({ task, pattern, run }: Props) {
  const settings = useSession((session) => session.settings)
  const setParameter = useSession((session) => session.setParameter)
  const original = resolveSettings(pattern, run.variant, challengeRun(pattern, task).parameters)
  const defaults = resolveSettings(pattern, run.variant, {})
  return task.limits.settings?.map((id) => {
    const parameter = pattern.parameters.find((candidate) => candidate.id === id)
    return parameter ? (
      <ParameterRow
        key={id}
        parameter={parameter}
        value={settings[id] ?? parameter.default}
        defaultValue={defaults[id] ?? parameter.default}
        originalValue={original[id] ?? parameter.default}
        warnings={[]}
        onChange={(value) => reportProblems(setParameter(id, value))}
      />
    ) : (
      <VariantPicker key={id} pattern={pattern} variant={run.variant} />
    )
  })
}
