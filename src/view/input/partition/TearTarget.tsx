import { pathThrough } from '../../../drawing/canvas/primitives.ts'
import type { Tear } from '../../../drawing/links/tear.ts'
import styles from './TearTarget.module.css'

/** The area in which a click hits a partition's tear. With the keyboard, each severed link offers the same repair. */
export function TearTarget({ tear }: { readonly tear: Tear }) {
  return <path className={styles.tear} data-tear d={tear.map(pathThrough).join('')} />
}
