// Lists the records on a node's disk, and shows whether each would survive a crash, and with which value.

import { formatValue } from '../../../../sim/formatValue.ts'
import type { DiskRecordSnapshot } from '../../../../sim/replay/diskSnapshot.ts'
import type { NodeSnapshot } from '../../../../sim/replay/nodeSnapshot.ts'
import type { Messages } from '../../../ui/i18n/allTexts.ts'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import css from '../Inspector.module.css'

export function Disk({ node }: { readonly node: NodeSnapshot }) {
  const m = useMessages()
  const records = Object.entries(node.disk)
  if (records.length === 0) return null
  return (
    <section className={css.section}>
      <h4>{m.inspector.disk}</h4>
      <dl className={css.fields}>
        {records.map(([key, record]) => (
          <div key={key} className={css.field}>
            <dt>{key}</dt>
            <dd>
              <span>{formatValue(record.value)}</span>
              <span
                className={css.durability}
                data-status={record.corrupted ? 'corrupted' : record.synced ? 'synced' : 'buffered'}
              >
                {describeDurability(record, m)}
              </span>
            </dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

function describeDurability(
  { synced, corrupted, durable }: DiskRecordSnapshot,
  { inspector, language }: Messages,
): string {
  const details = detailTexts[language]
  if (corrupted) return inspector.corrupted
  if (synced) return inspector.synced
  return durable === undefined ? details.afterCrashNothing : details.afterCrash(formatValue(durable))
}
