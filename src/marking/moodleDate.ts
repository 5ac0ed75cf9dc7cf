// Moodle writes a worksheet's dates in the teacher's language, but reads them back with PHP's `strtotime`, which knows only
// English. It then takes a row whose date it cannot read as outdated, and skips it.
import { normalize } from './reading/headings.ts'

const MONTHS = [
  'january february march april may june july august september october november december',
  'janvier fevrier mars avril mai juin juillet aout septembre octobre novembre decembre',
].flatMap((names) => names.split(' '))

/** A normalized `strftimedaydatetime`, as in “lundi 4 janvier 2027, 10:00” or “Monday, January 4, 2027, 10:00 AM”. */
const DATE = /^[a-z]+ (?:(\d\d?) ([a-z]+)|([a-z]+) (\d\d?)) (\d{4}) (\d\d?) (?:h )?(\d\d)(?: ([ap])m)?$/

/** Returns the date as `YYYY-MM-DD HH:MM`, or unchanged if it has another form. */
export function toUploadDate(text: string): string {
  const [, dayFirst, monthSecond, monthFirst, daySecond, year, hour, minute, half] = DATE.exec(normalize(text)) ?? []
  const monthIndex = MONTHS.indexOf(monthSecond ?? monthFirst ?? '')
  if (monthIndex < 0) return text
  const hours = half ? (Number(hour) % 12) + (half === 'p' ? 12 : 0) : Number(hour)
  return `${year}-${pad((monthIndex % 12) + 1)}-${pad(Number(dayFirst ?? daySecond))} ${pad(hours)}:${minute}`
}

function pad(value: number): string {
  return String(value).padStart(2, '0')
}
