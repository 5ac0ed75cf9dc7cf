// What went wrong when the store accepted a change based on an outdated version, or when its state differed from a replay.

import { diskDamagesOf, lostRecordStep } from '../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { causesOf, required } from '../../../pattern-parts/accounts/events.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { CqrsSettings } from '../parameters.ts'
import { replay, type State, snapshotRecords } from '../protocol/stream.ts'
import type { CqrsTrace } from '../protocol/trace.ts'
import { EMPTY_DISK, nextStoreDisk, replayUpTo } from './storeDisk.ts'

type Run = Violation<CqrsSettings, CqrsTrace>

const storeDiskFold = { start: EMPTY_DISK, next: nextStoreDisk }

const DISK_MUST_SURVIVE = {
  en: 'The store is the only record of the orders, so it must not lose its disk. A real one is replicated.',
  fr: 'Le stockage est la seule trace des achats : il ne doit donc pas perdre son disque. Un vrai stockage est répliqué.',
}

/** The last restart at which the store had lost one of its records. */
function findAmnesia(violation: Run): AccountStep[] {
  const key = diskDamagesOf(violation).find(({ node, keys }) => node === 'store' && keys.length > 0)?.keys[0]
  return key
    ? lostRecordStep(violation, 'store', key, { en: 'some of its records', fr: 'une partie de ses données' })
    : []
}

export function explainLostUpdate(violation: Run): Account {
  const [previous, write] = [required(violation.evidence[0]), required(violation.evidence[1])]
  const { version, seen } = violation.fold(storeDiskFold).latest
  const latest =
    previous.type === 'disk.written' ? (snapshotRecords.writtenBy(previous)?.at ?? Number(previous.key)) : 0
  const sent = causesOf(violation, write).filter((event) => event.type === 'message.sent')
  const append = sent.find(({ message }) => message.type === 'append')
  const amnesia = findAmnesia(violation)
  const accepted = {
    node: 'store',
    label: { en: `based on version ${seen}`, fr: `d’après la version ${seen}` },
    isWrong: true,
  }
  const check = {
    en: `@commands checks an order against version ${seen}, and asks @store to record it.`,
    fr: `@commands valide un achat d’après la version ${seen}, et demande à @store de l’enregistrer.`,
  }
  return {
    what: {
      en: `@store accepted a change that had been checked against version ${seen}, although the latest version was ${latest}.`,
      fr: `@store a accepté un changement validé d’après la version ${seen}, alors que la dernière était la version ${latest}.`,
    },
    marks: [accepted],
    steps: [
      ...(append ? [{ event: append, says: check }] : []),
      ...(latest > 0
        ? [
            {
              event: previous,
              says: {
                en: `@store records a change, which becomes version ${latest}.`,
                fr: `@store enregistre un changement, qui devient la version ${latest}.`,
              },
            },
          ]
        : []),
      ...amnesia,
      {
        event: write,
        says: {
          en: `@store records the change that is based on version ${seen} as version ${version}, without reporting a conflict.`,
          fr: `@store enregistre comme version ${version} le changement fondé sur la version ${seen}, sans signaler de conflit.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      arrows: append
        ? [arrowOf(violation, append, { label: { en: `based on v${seen}`, fr: `d’après v${seen}` }, isWrong: true })]
        : [],
      points: [
        ...(latest > 0 ? [{ node: 'store', t: previous.t, label: `v${latest}` }] : []),
        { node: 'store', t: write.t, label: `v${version}`, isWrong: true },
      ],
    },
    limit: amnesia.length > 0 ? DISK_MUST_SURVIVE : undefined,
  }
}

export function explainReplayMismatch(violation: Run): Account {
  const end = required(violation.evidence[1])
  const disk = violation.fold(storeDiskFold, end)
  const loaded = end.type === 'message.sent' && end.message.type === 'stream' ? end.message : undefined
  const state = loaded ? replay(loaded.base, loaded.events) : required(disk.snapshot)
  const replayed = replayUpTo(disk, state.at)
  const field = state.pieces === replayed.pieces ? 'orders' : 'pieces'
  const [found, expected] = [state[field], replayed[field]]
  const unit =
    field === 'pieces'
      ? {
          en: pluralize('en', found, 'item sold', 'items sold'),
          fr: pluralize('fr', found, 'article vendu', 'articles vendus'),
        }
      : { en: pluralize('en', found, 'order', 'orders'), fr: pluralize('fr', found, 'achat', 'achats') }
  const source = loaded
    ? { en: 'the state that @store loaded', fr: 'l’état chargé par @store' }
    : { en: 'the snapshot of @store', fr: 'le snapshot de @store' }
  const writes = violation.all('disk.written').filter(({ node }) => node === 'store')
  const snapshot = writes.findLast((event) => snapshotRecords.writtenBy(event))
  const overwrite = writes
    .filter(({ key }) => key === '1')
    .slice(1)
    .findLast(({ cause = -1 }) => disk.corrections.has(cause))
  const amnesia = findAmnesia(violation)
  const points = [
    ...(snapshot
      ? [{ event: snapshot, label: 'snapshot', says: describeSnapshot(required(snapshotRecords.writtenBy(snapshot))) }]
      : []),
    ...(overwrite
      ? [{ event: overwrite, label: { en: 'overwrite', fr: 'écrasement' }, isWrong: true, says: OVERWRITE }]
      : []),
  ]
  return {
    what: {
      en: `At version ${state.at}, ${source.en} counted ${found} ${unit.en}, but the recorded events added up to ${expected}.`,
      fr: `À la version ${state.at}, ${source.fr} comptait ${found} ${unit.fr}, alors que les événements enregistrés en totalisaient ${expected}.`,
    },
    marks: [{ node: 'store', label: `${found} ≠ ${expected}`, isWrong: true }],
    steps: [
      ...points,
      ...amnesia,
      {
        event: end,
        says: {
          en: `Replaying the events up to version ${state.at} now gives ${expected} instead of ${found}.`,
          fr: `Rejouer les événements jusqu’à la version ${state.at} donne maintenant ${expected} au lieu de ${found}.`,
        },
      },
    ],
    diagram: overwrite && {
      kind: 'lanes',
      points: points.map(({ event, says: _, ...look }) => ({ ...look, node: 'store', t: event.t })),
    },
    limit: amnesia.length > 0 ? DISK_MUST_SURVIVE : undefined,
  }
}

const describeSnapshot = ({ at, pieces }: State): LocalizedText => ({
  en: `@store saves a snapshot of version ${at} (items sold: ${pieces}).`,
  fr: `@store enregistre un snapshot de la version ${at} (articles vendus : ${pieces}).`,
})

const OVERWRITE = {
  en: 'A correction overwrites event 1 instead of adding an event, and leaves the snapshot as it is.',
  fr: 'Une correction écrase l’événement 1 au lieu d’en ajouter un, et laisse le snapshot tel quel.',
}
