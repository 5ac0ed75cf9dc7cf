// The accounts of the four properties of Raft's log. A position counts from 0, and an index from 1.

import { required } from '../../../../pattern-parts/accounts/events.ts'
import { listElections } from '../../../../pattern-parts/raft/accounts.ts'
import type { Account, AccountStep } from '../../../../sim/violation.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { entryAt, firstDifference, logLength, termOf } from '../serverLogs.ts'
import {
  type ConsensusViolation,
  citedSightings,
  commitStep,
  findLostEntries,
  findPosition,
  nameEntry,
  pointOf,
  type Sighting,
  sightingAt,
} from './sightings.ts'

export function explainShortenedLog(violation: ConsensusViolation): Account {
  const [before, after] = citedSightings(violation)
  const {
    node,
    event,
    log: { term },
  } = after
  const position = required(firstDifference(before.log, after.log))
  const [entry, index] = [nameEntry(before, position), position + 1]
  const loss = findLostEntries(violation, event.t, (id) => id === node)
  const has = {
    en: `@${node} leads term ${term}, and has ${entry} at index ${index}.`,
    fr: `@${node} dirige le mandat ${term}, et a ${entry} à l’index ${index}.`,
  }
  const lacks =
    event.type === 'node.state'
      ? {
          en: `@${node} is elected for term ${term} again, without that entry.`,
          fr: `@${node} remporte de nouveau le mandat ${term}, sans cette entrée.`,
        }
      : { en: `@${node} removes that entry from its log.`, fr: `@${node} retire cette entrée de son journal.` }
  const label = { en: `lost ${entry}`, fr: `a perdu ${entry}` }
  return {
    what: {
      en: `@${node}, the leader of term ${term}, no longer had entry ${index} (${entry}), which was in its log earlier in that term.`,
      fr: `@${node}, leader du mandat ${term}, n’avait plus l’entrée ${index} (${entry}), présente dans son journal plus tôt dans ce mandat.`,
    },
    marks: [{ node, label, isWrong: true }],
    steps: [{ event: before.event, says: has }, ...loss.steps, { event, says: lacks }],
    diagram: {
      kind: 'lanes',
      points: [pointOf(before, { en: `has ${entry}`, fr: `a ${entry}` }), pointOf(after, label, true)],
    },
    limit: loss.limit,
  }
}

export function explainMismatch(violation: ConsensusViolation): Account {
  const [first, second] = citedSightings(violation)
  const previousTerm = ({ log }: Sighting, at: number) => termOf(entryAt(log, at - 1))
  const position = findPosition(Math.max(first.log.compacted, second.log.compacted), logLength(second.log), (at) => {
    const [one, other] = [entryAt(first.log, at), entryAt(second.log, at)]
    const previousTerms = [previousTerm(first, at), previousTerm(second, at)]
    return (
      termOf(one) === termOf(other) &&
      (one !== other || (!previousTerms.includes(0) && previousTerms[0] !== previousTerms[1]))
    )
  })
  const [index, term] = [position + 1, termOf(entryAt(second.log, position))]
  const [one, other] = [nameEntry(first, position), nameEntry(second, position)]
  const isSameEntry = entryAt(first.log, position) === entryAt(second.log, position)
  const holding = (sighting: Sighting): AccountStep => {
    const { event, node } = sighting
    const [entry, previous] = [nameEntry(sighting, position), previousTerm(sighting, position)]
    const after = isSameEntry
      ? { en: `, after an entry from term ${previous}`, fr: `, après une entrée du mandat ${previous}` }
      : { en: '', fr: '' }
    const says = {
      en: `@${node} has ${entry} at index ${index}, from term ${term}${after.en}.`,
      fr: `@${node} a ${entry} à l’index ${index}, du mandat ${term}${after.fr}.`,
    }
    return { event, says }
  }
  const loss = findLostEntries(violation, second.event.t)
  return {
    what: isSameEntry
      ? {
          en: `Entry ${index} of term ${term} followed one entry in the log of @${first.node}, and a different one in the log of @${second.node}.`,
          fr: `L’entrée ${index} du mandat ${term} suivait une entrée dans le journal de @${first.node}, et une autre dans celui de @${second.node}.`,
        }
      : {
          en: `@${second.node} had ${other} as entry ${index} of term ${term}, although @${first.node} had stored ${one} with the same index and term.`,
          fr: `@${second.node} avait ${other} comme entrée ${index} du mandat ${term}, alors que @${first.node} avait enregistré ${one} avec le même index et le même mandat.`,
        },
    ...compare(first, second, position),
    steps: [holding(first), ...loss.steps, ...findRepeatedTerm(violation, term), holding(second)],
    limit: loss.limit,
  }
}

/** Marks and draws the entries that two servers have at one position. */
function compare(first: Sighting, second: Sighting, position: number): Pick<Account, 'marks' | 'diagram'> {
  const labelOf = (sighting: Sighting) => {
    const entry = nameEntry(sighting, position)
    return { en: `entry ${position + 1}: ${entry}`, fr: `entrée ${position + 1}\u202f: ${entry}` }
  }
  const [right, wrong] = [pointOf(first, labelOf(first)), pointOf(second, labelOf(second), true)]
  return {
    marks: first.node === second.node ? [wrong] : [wrong, right],
    diagram: { kind: 'lanes', points: [right, wrong] },
  }
}

function findRepeatedTerm(violation: ConsensusViolation, term: number): AccountStep[] {
  const [, second] = listElections(violation).filter((election) => election.term === term)
  if (!second) return []
  const says = {
    en: `@${second.event.node} is elected for term ${term}, which has already had a leader.`,
    fr: `@${second.event.node} remporte le mandat ${term}, qui a déjà eu un leader.`,
  }
  return [{ event: second.event, says }]
}

export function explainIncompleteLeader(violation: ConsensusViolation): Account {
  const [committer, leader] = citedSightings(violation)
  const from = Math.max(committer.committedBefore, leader.log.compacted)
  const position = findPosition(
    from,
    committer.log.committed,
    (at) => entryAt(leader.log, at) !== entryAt(committer.log, at),
  )
  const [entry, index] = [nameEntry(committer, position), position + 1]
  const loss = findLostEntries(violation, leader.event.t)
  const commit = pointOf(committer, { en: `committed ${entry}`, fr: `a validé ${entry}` })
  const election = pointOf(leader, { en: 'elected without it', fr: 'élection sans l’entrée' }, true)
  const mark = { node: leader.node, label: { en: `lacks ${entry}`, fr: `n’a pas ${entry}` }, isWrong: true }
  return {
    what: {
      en: `@${leader.node} was elected for term ${leader.log.term} without entry ${index} (${entry}), which @${committer.node} committed in term ${committer.log.term}.`,
      fr: `@${leader.node} a remporté le mandat ${leader.log.term} sans l’entrée ${index} (${entry}), que @${committer.node} a validée au mandat ${committer.log.term}.`,
    },
    marks: leader.node === committer.node ? [mark] : [mark, commit],
    steps: [commitStep(committer, position), ...loss.steps, incompleteLeaderStep(leader, committer, position)],
    diagram: { kind: 'lanes', points: [commit, election] },
    limit: loss.limit,
  }
}

function incompleteLeaderStep(leader: Sighting, committer: Sighting, position: number): AccountStep {
  const { event, node, log } = leader
  const entry = nameEntry(committer, position)
  const reason = describeAdvantage(leader, committer)
  const says = {
    en: `@${node} is elected for term ${log.term} without ${entry} at index ${position + 1}.${reason.en}`,
    fr: `@${node} remporte le mandat ${log.term} sans avoir ${entry} à l’index ${position + 1}.${reason.fr}`,
  }
  return { event, says }
}

/** Says how a candidate could get past the servers that have the committed entries, if its state shows it. */
function describeAdvantage(leader: Sighting, { node, log, members }: Sighting): LocalizedText {
  if (leader.members.join() !== members.join())
    return {
      en: ` It counts the votes in a different configuration from that of @${node}.`,
      fr: ` Il compte les voix dans une autre configuration que celle de @${node}.`,
    }
  const lastTerm = termOf(leader.log.log.at(-1))
  if (lastTerm <= termOf(entryAt(log, log.committed - 1))) return { en: '', fr: '' }
  return {
    en: ` Its log looks more up to date, because it ends in term ${lastTerm}.`,
    fr: ` Son journal paraît plus à jour, car il se termine au mandat ${lastTerm}.`,
  }
}

export function explainDivergentStates(violation: ConsensusViolation): Account {
  const [first, second] = citedSightings(violation)
  const from = Math.max(
    ...[first, second].flatMap(({ log, committedBefore }) => [
      log.compacted,
      committedBefore < log.committed ? committedBefore : 0,
    ]),
  )
  const to = Math.min(first.log.committed, second.log.committed)
  const position = findPosition(from, to, (at) => entryAt(first.log, at) !== entryAt(second.log, at))
  const describe = (sighting: Sighting) => {
    const [entry, term] = [nameEntry(sighting, position), termOf(entryAt(sighting.log, position))]
    return { en: `${entry} (term ${term})`, fr: `${entry} (mandat ${term})` }
  }
  const [one, other, index] = [describe(first), describe(second), position + 1]
  const election = listElections(violation).findLast(
    ({ term, event }) => term === second.log.term && event.t <= second.event.t,
  )
  const leader = election && sightingAt(violation, election.event)
  const lacksEntry =
    leader && position >= leader.log.compacted && entryAt(leader.log, position) !== entryAt(first.log, position)
  const loss = findLostEntries(violation, second.event.t)
  const says = {
    en: `@${second.node} commits and applies ${nameEntry(second, position)} at the same index.`,
    fr: `@${second.node} valide et applique ${nameEntry(second, position)} au même index.`,
  }
  return {
    what: {
      en: `@${second.node} applied ${other.en} at index ${index}, where @${first.node} had applied ${one.en}.`,
      fr: `@${second.node} a appliqué ${other.fr} à l’index ${index}, là où @${first.node} avait appliqué ${one.fr}.`,
    },
    ...compare(first, second, position),
    steps: [
      commitStep(first, position),
      ...loss.steps,
      ...(lacksEntry && leader.log.term > first.log.term
        ? [incompleteLeaderStep(leader, first, position)]
        : findRepeatedTerm(violation, second.log.term)),
      { event: second.event, says },
    ],
    limit: loss.limit,
  }
}
