// Finds each row of a class again in a newer file. Its position says nothing, since a sheet may be sorted.
//
// Invariant: two rows pair only if their cells are equal, or if they name one student and nothing names two. The teacher
// decides about any other row. A needless question costs a click, whereas a guess gives someone a classmate's points.
import { digitsOf, type Identity, isAddress, isFullNumber, listByKey, readIdentities } from '../identity.ts'
import { areRelated, isSameName, keyOfName } from '../reading/names.ts'
import type { Submission } from '../reading/submission.ts'
import { describeRows, type RowContent, type Rows } from './describeRows.ts'
import { toKey } from './handedIn.ts'
import { isNoAnswer } from './matchColumns.ts'
import { findRelatives, type Relatives } from './relatives.ts'

export interface Pair {
  readonly former: Submission
  readonly newer: Submission
}

export interface Row extends RowContent, Relatives {
  readonly submission: Submission
  readonly identity: Identity
  /** The key of its name or, if it has none, of what stands for it. Empty if the column of names is a mere guess. */
  readonly name: string
  readonly ids: Readonly<Record<(typeof ID_KINDS)[number], readonly string[]>>
  /** The name and all the identifiers. */
  readonly labels: readonly string[]
}

/** Each row is in exactly one of the three lists. */
export interface Pairing {
  readonly pairs: readonly Pair[]
  readonly removed: readonly Submission[]
  readonly added: readonly Submission[]
  /** Describes a row of either file. */
  rowOf(submission: Submission): Row
}

/** The first three say who a student is. A login cannot be told from a placeholder such as “none”. */
const ID_KINDS = ['chosen', 'address', 'number', 'login'] as const
const SURE_KINDS = ID_KINDS.slice(0, 3)
/** A form's count of its responses. */
const COUNT = /^\d{1,3}$/

/** In a sheet that is not open, any column may have been the identifier, so only equal rows pair. */
export function pairRows(formerFile: Rows, newerFile: Rows, isOpen = true): Pairing {
  const contents = describeRows(formerFile, newerFile)
  const [formerRows, newerRows] = [listRows(formerFile, contents), listRows(newerFile, contents)]
  const byLabel = (rows: readonly Row[]) => listByKey(rows, ({ labels }) => [...labels])
  const [formerByLabel, newerByLabel] = [byLabel(formerRows), byLabel(newerRows)]
  const free = new Set([...formerRows, ...newerRows])
  const freeOf = (rows: readonly Row[]) => rows.filter((row) => free.has(row))

  /** Pairs the free rows that share a key. Several rows pair in order if they are alike, and otherwise not at all. */
  function pairBy(keysOf: (row: Row) => string[], likenessOf: (row: Row) => string, test: Test): Pair[] {
    const newerByKey = listByKey(freeOf(newerRows), keysOf)
    const areAlike = (rows: readonly Row[]) => new Set(rows.map(likenessOf)).size === 1
    const offers = [...listByKey(freeOf(formerRows), keysOf)].flatMap(([key, formers]) => {
      const newers = newerByKey.get(key) ?? []
      if (!areAlike(formers) || !areAlike(newers)) return []
      return formers.flatMap((a, index) =>
        newers[index] && test(a, newers[index]) ? [[a, newers[index]] as const] : [],
      )
    })
    const partners = new Map<Row, Set<Row>>()
    for (const offer of offers)
      for (const row of offer) partners.set(row, new Set([...(partners.get(row) ?? []), ...offer]))
    const sure = new Map(offers.filter((offer) => offer.every((row) => partners.get(row)?.size === 2)))
    for (const row of [...sure].flat()) free.delete(row)
    return [...sure].map(([a, b]) => ({ former: a.submission, newer: b.submission }))
  }

  /** A name or an identifier that the other file has in another row is someone else's, as when two were swapped. */
  function namesAnother(a: Row, b: Row): boolean {
    return (
      a.labels.some((label) => !b.labels.includes(label) && newerByLabel.has(label)) ||
      b.labels.some((label) => !a.labels.includes(label) && formerByLabel.has(label))
    )
  }

  function pairByIdentifier(withWork: boolean): Pair[] {
    const keysOf = ({ ids, work }: Row) =>
      SURE_KINDS.flatMap((kind) => ids[kind].map((id) => toKey([kind, id, withWork ? work : ''])))
    return pairBy(keysOf, nameAndWorkOf, (a, b) => areOneStudent(a, b) && !namesAnother(a, b))
  }

  /** If another new row has the rest of the cells, the name was corrected there, and this one may be a late namesake. */
  function pairByName(): Pair[] {
    const newerByRest = listByKey(freeOf(newerRows), ({ rest }) => [rest])
    const isOwn = ({ name, joined }: Row, rows: ReadonlyMap<string, readonly Row[]>) =>
      rows.get(name)?.every(({ submission }) => joined.includes(submission)) === true
    const test: Test = (a, b) =>
      isOwn(a, formerByLabel) &&
      isOwn(b, newerByLabel) &&
      !haveOtherChosenIds(a, b) &&
      listDiffering(a, b).length === 0 &&
      !namesAnother(a, b) &&
      (newerByRest.get(a.rest) ?? []).every((other) => other.name === a.name)
    return pairBy(({ name }) => (name ? [name] : []), nameAndWorkOf, test)
  }

  const equal = pairBy(
    ({ cells }) => (cells ? [cells] : []),
    ({ all }) => all,
    // The identifiers may be under other headings.
    (a, b) => listDiffering(a, b).every((kind) => kind === 'chosen'),
  )
  const pairs = isOpen ? [...equal, ...pairByIdentifier(true), ...pairByIdentifier(false), ...pairByName()] : equal
  const rows = new Map([...formerRows, ...newerRows].map((row) => [row.submission, row]))
  return {
    pairs,
    removed: freeOf(formerRows).map(({ submission }) => submission),
    added: freeOf(newerRows).map(({ submission }) => submission),
    rowOf: (submission) => rows.get(submission) as Row,
  }
}

type Test = (former: Row, newer: Row) => boolean

function nameAndWorkOf({ labels, work }: Row): string {
  return toKey([...labels, work])
}

/** For two rows that share an identifier. Either the name or one other identifier may have been corrected. */
function areOneStudent(a: Row, b: Row): boolean {
  const differing = listDiffering(a, b)
  const sharedKinds = SURE_KINDS.filter(
    (kind) => !differing.includes(kind) && a.ids[kind].some((id) => b.ids[kind].includes(id)),
  )
  if (haveOtherChosenIds(a, b) || sharedKinds.length === 0 || differing.length > 1) return false
  if (a.identity.name === '' || b.identity.name === '') return differing.length === 0
  if (isSameName(a.identity.words, b.identity.words)) return true
  // Under another name, the identifier may be a classmate's mistake, and a number is easily mistyped.
  const hasSameWork = a.work !== '' && a.work === b.work
  return (
    differing.length === 0 &&
    hasSameWork &&
    (sharedKinds.includes('address') || areRelated(a.identity.words, b.identity.words))
  )
}

function haveOtherChosenIds({ identity: a }: Row, { identity: b }: Row): boolean {
  return a.chosen !== null && b.chosen !== null && a.chosen.looseKeys[0] !== b.chosen.looseKeys[0]
}

/** An identifier that only one of the rows gives is no difference. */
function listDiffering(a: Row, b: Row): (typeof ID_KINDS)[number][] {
  const hasOwn = (ids: readonly string[], others: readonly string[]) => ids.some((id) => !others.includes(id))
  return ID_KINDS.filter((kind) => hasOwn(a.ids[kind], b.ids[kind]) && hasOwn(b.ids[kind], a.ids[kind]))
}

function listRows({ submissions, table, columns }: Rows, contents: ReadonlyMap<Submission, RowContent>): Row[] {
  const relatives = findRelatives(submissions)
  const isGuess = table && columns?.names.some((column) => !isNoAnswer(column, table))
  return readIdentities(submissions).map((identity, index) => {
    const submission = submissions[index] as Submission
    const { chosen } = identity
    const chosenKey = chosen?.looseKeys[0] ?? ''
    // The identity of a folder has its key in place of identifiers.
    const values = submission.identifiers.length > 0 ? identity.identifiers.filter((id) => id && !COUNT.test(id)) : []
    const ids = {
      // Chosen words are no more than a name.
      chosen: chosen && chosen.kind !== 'words' ? [chosenKey] : [],
      address: values.filter(isAddress),
      number: values.filter(isFullNumber).map(digitsOf),
      login: values.filter((id) => !isAddress(id) && !isFullNumber(id)),
    }
    const name = (isGuess ? '' : keyOfName(submission.name)) || chosenKey
    const labels = [...new Set([name, ...Object.values(ids).flat()])].filter(Boolean)
    const described = { ...(contents.get(submission) as RowContent), ...(relatives.get(submission.row) as Relatives) }
    return { ...described, submission, identity, name, ids, labels }
  })
}
