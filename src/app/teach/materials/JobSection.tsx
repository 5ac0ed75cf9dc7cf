// One export in the dialog: what it produces, the button that starts it, and its progress or outcome.
import type { ReactNode } from 'react'
import { useText } from '../../ui/i18n/messages.ts'
import css from './Materials.module.css'
import type { JobState } from './useExportJob.ts'

interface Props<Result> {
  readonly title: string
  readonly help: string
  readonly button: ReactNode
  readonly job: JobState<Result>
  readonly runningText: string
  describeResult(result: Result): string
  readonly children?: ReactNode
}

export function JobSection<Result>({ title, help, button, job, runningText, describeResult, children }: Props<Result>) {
  const text = useText()
  return (
    <section className={css.section}>
      <div className={css.summary}>
        <div>
          <h3>{title}</h3>
          <p>{help}</p>
        </div>
        {button}
      </div>
      <p role="status" className={css.status} data-status={job.status}>
        {job.status === 'running' && <span>{runningText}</span>}
        {job.status === 'done' && <span>{describeResult(job.result)}</span>}
        {job.status === 'failed' && <span>{text(job.why)}</span>}
      </p>
      {job.status === 'running' && <progress className={css.progress} value={job.progress} aria-label={runningText} />}
      {children}
    </section>
  )
}
