// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import type { ServerLog } from '../../patterns/consensus/claims/serverLogs.ts'
import { termOf } from '../../patterns/consensus/claims/serverLogs.ts'
import { disksFold } from '../../sim/replay/diskSnapshot.ts'
import { type Breach, did, type Failures, overdue } from '../accounts/failure.ts'
import { quote } from '../accounts/quote.ts'
import { failures as electionFailures } from '../raft-election/failures.ts'
import type { LogSettings } from './cluster.ts'
import { savedTerms } from './monitors/disk.ts'
import { leaderOf, replicasFold, serverOf, sharedLength, termAt } from './monitors/replicas.ts'

/** The servers at the violation: the node itself, the leader of its term, and all those that are running. */
function logsOf({ violation, node }: Breach) {
  const replicas = violation.fold(replicasFold)
  const own = serverOf(replicas, node)
  return { own, leader: leaderOf(replicas, own.term), servers: Object.entries(replicas.servers) }
}

const quoteTerms = ({ log }: ServerLog) => quote(log.map(termOf))

/** Quotes some fields of the call that a response answers. */
function quoteCall({ violation, event }: Breach, ...names: readonly string[]): string {
  const { message } = required(
    violation.all('message.delivered').find((call) => call === violation.trace[event.cause ?? -1]),
  )
  return quote(Object.fromEntries(names.map((name) => [name, message[name] ?? null])))
}

const lastMessageOf = ({ violation }: Breach, server: string) =>
  violation.all('message.sent').findLast(({ from }) => from === server)

export const failures: Failures<LogSettings> = {
  ...electionFailures,
  'describes-last-entry': did((breach) => {
    const { log } = logsOf(breach).own
    const due = quote({ lastLogIndex: log.length, lastLogTerm: termOf(log.at(-1)) })
    return {
      shows: ['lastLogIndex', 'lastLogTerm'],
      en: `although its log called for ${due}`,
      fr: `alors que son journal imposait ${due}`,
    }
  }),
  'refuses-outdated-log': did((breach) => {
    const last = quoteCall(breach, 'lastLogIndex', 'lastLogTerm')
    const terms = quoteTerms(logsOf(breach).own)
    return {
      shows: ['voteGranted'],
      en: `although the candidate’s ${last} was behind its own log, with the terms ${terms}`,
      fr: `alors que le candidat, avec ${last}, était en retard sur son propre journal, de mandats ${terms}`,
    }
  }),
  'handles-requests': overdue(({ fields }) => ({
    en: `it had neither appended it as the leader nor sent a matching \`redirect\`, and had ${fields('state', 'leader')}`,
    fr: `il ne l’avait ni ajouté en tant que leader ni redirigé par le bon \`redirect\`, et avait ${fields('state', 'leader')}`,
  })),
  'responds-after-commit': did(({ fields }) => ({
    en: `although that command was not among its committed entries, with ${fields('commitIndex')}`,
    fr: `alors que cette commande ne figurait pas parmi ses entrées validées, avec ${fields('commitIndex')}`,
  })),
  'responds-in-time': overdue({
    en: 'it had sent no `response`, although that command was committed',
    fr: 'il n’avait pas envoyé `response`, alors que cette commande était validée',
  }),
  'sends-own-log': did((breach) => {
    const terms = quoteTerms(logsOf(breach).own)
    const commit = breach.fields('commitIndex')
    return {
      shows: ['prevLogIndex', 'prevLogTerm', 'leaderCommit'],
      en: `which does not fully describe a part of its log, with the terms ${terms} and ${commit}`,
      fr: `ce qui ne décrit pas entièrement une partie de son journal, de mandats ${terms}, avec ${commit}`,
    }
  }),
  'logs-converge': overdue((breach) => {
    const { own, servers } = logsOf(breach)
    const [id, follower] = required(servers.sort(([, a], [, b]) => sharedLength(own, a) - sharedLength(own, b))[0])
    const index = sharedLength(own, follower) + 1
    return {
      en: `@${id} still lacked its entry ${index}`,
      fr: `@${id} n’avait toujours pas son entrée ${index}`,
      events: [breach.violation.all('message.sent').findLast(({ to }) => to === id), lastMessageOf(breach, id)],
    }
  }),
  'checks-consistency': did((breach) => {
    const call = quoteCall(breach, 'term', 'prevLogIndex', 'prevLogTerm')
    const { own } = logsOf(breach)
    return {
      shows: ['success'],
      en: `in response to ${call}, although it was in term ${own.term} and its log had the terms ${quoteTerms(own)}`,
      fr: `en réponse à ${call}, alors qu’il était au mandat ${own.term}, avec un journal de mandats ${quoteTerms(own)}`,
    }
  }),
  'stores-entries': did((breach) => {
    const call = quoteCall(breach, 'prevLogIndex')
    const terms = quoteTerms(logsOf(breach).own)
    return {
      shows: ['success'],
      en: `although its log, with the terms ${terms}, lacked the new entries right after ${call}`,
      fr: `alors que son journal, de mandats ${terms}, n’avait pas les nouvelles entrées juste après ${call}`,
    }
  }),
  'copies-leader': did((breach) => {
    const { own, leader } = logsOf(breach)
    const index = sharedLength(own, leader) + 1
    return {
      en: `but its entry ${index} was not in the leader’s log, ${quote(leader.log)}`,
      fr: `mais son entrée ${index} ne figurait pas dans le journal du leader, ${quote(leader.log)}`,
    }
  }),
  'keeps-matching-entries': did((breach) => {
    const index = sharedLength(serverOf(breach.before(replicasFold), breach.node), logsOf(breach).own) + 1
    return {
      en: `and so deleted its entry ${index}, which did not conflict with the leader’s log`,
      fr: `et a ainsi supprimé son entrée ${index}, qui n’était pas en conflit avec le journal du leader`,
    }
  }),
  'commits-on-majority': did(({ settings, received }) => ({
    en: `before a majority of the ${settings.nodes} servers had acknowledged that entry in its term`,
    fr: `avant que la majorité des ${settings.nodes} serveurs ait acquitté cette entrée pendant son mandat`,
    events: received('AppendEntriesResponse').slice(-3),
  })),
  'commits-own-term': did((breach) => {
    const { own } = logsOf(breach)
    const term = termAt(own, own.committed)
    if (term === null) return { en: 'which is past the end of its log', fr: 'ce qui dépasse la fin de son journal' }
    return {
      en: `as the leader of term ${own.term}, although entry ${own.committed} is from term ${term}, so a majority of copies does not make it safe (figure 8)`,
      fr: `en tant que leader du mandat ${own.term}, alors que l’entrée ${own.committed} date du mandat ${term} : une majorité de copies ne la protège pas (figure 8)`,
    }
  }),
  'commits-in-time': overdue(({ violation, node, fields }) => ({
    en: `it had only ${fields('commitIndex')}, although a majority had a later entry of its term`,
    fr: `il n’avait que ${fields('commitIndex')}, alors qu’une majorité avait une entrée ultérieure de son mandat`,
    events: [violation.all('message.delivered').findLast(({ to }) => to === node)],
  })),
  'bounds-commit-index': did((breach) => {
    const { own, leader } = logsOf(breach)
    const { committed } = serverOf(breach.before(replicasFold), breach.node)
    if (own.committed < committed)
      return { en: `although it had already reached ${committed}`, fr: `alors qu’il avait déjà atteint ${committed}` }
    const limit = Math.min(leader.committed, sharedLength(own, leader))
    return {
      en: `although its log matched what its leader had committed only up to index ${limit}`,
      fr: `alors que son journal ne correspondait aux entrées validées par son leader que jusqu’à l’index ${limit}`,
    }
  }),
  'followers-learn-commit': overdue((breach) => {
    const { own, servers } = logsOf(breach)
    const [id, { committed }] = required(servers.sort(([, a], [, b]) => a.committed - b.committed)[0])
    return {
      en: `the \`commitIndex\` of @${id} was still ${committed}, while the leader’s was ${own.committed}`,
      fr: `le \`commitIndex\` de @${id} valait encore ${committed}, contre ${own.committed} pour le leader`,
      events: [breach.violation.all('message.delivered').findLast(({ to }) => to === id)],
    }
  }),
  'saves-log-first': did((breach) => {
    const terms = quoteTerms(logsOf(breach).own)
    const saved = quote(savedTerms(breach.before(disksFold), breach.node))
    return {
      en: `while its log had the terms ${terms} in memory, but ${saved} on its disk`,
      fr: `alors que son journal avait les mandats ${terms} en mémoire, mais ${saved} sur son disque`,
    }
  }),
  'reads-log-back': (breach) => {
    const terms = quoteTerms(logsOf(breach).own)
    const saved = quote(savedTerms(breach.before(disksFold), breach.node))
    return {
      en: `@${breach.node} started with the terms ${terms} in its log, although its disk had ${saved}.`,
      fr: `@${breach.node} a démarré avec un journal de mandats ${terms}, alors que son disque contenait ${saved}.`,
    }
  },
  'log-matching': did({
    en: 'which differs, at or before some entry, from a log that had an entry with the same index and term',
    fr: 'ce qui diffère, à une entrée ou avant elle, d’un journal qui avait une entrée de même index et de même mandat',
  }),
  'state-machine-safety': did({
    en: 'although one of its committed entries then differed from one already committed at the same index',
    fr: 'alors que l’une de ses entrées validées différait d’une entrée déjà validée au même index',
  }),
}
