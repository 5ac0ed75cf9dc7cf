// Ready-made runs for the lesson, and the counterexamples of the claims. One second stands for one day.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { SyncSettings } from '../parameters.ts'

/** No background traffic and no jitter. */
export const SCRIPTED = { requestRate: 0, jitter: 0 }

/** The oranges are deleted while the phone is offline. */
const phoneReturnsAfter = (days: number) => [
  'ask laptop put oranges=2 at 100ms',
  `cut phone--server from 500ms to ${days}.6s`,
  'ask laptop delete key=oranges at 600ms',
]

/** The laptop and the phone write the same item while the phone is offline. */
export const CONCURRENT_WRITES = [
  'ask laptop put oranges=2 at 100ms',
  'ask phone put oranges=3 at 1s',
  'cut phone--server from 2500ms to 5s',
  'ask laptop put oranges=4 at 3s',
  'ask phone put oranges=6 at 3500ms',
]

/** The phone's clock is five days ahead. */
const CLOCK_AHEAD = [
  'skew phone +5s at 0s',
  'ask phone put oranges=2 at 500ms',
  'ask laptop delete key=oranges at 2500ms',
]

/** One sync request from the phone arrives after the tombstone has been purged. */
export const LATE_MESSAGE = [
  'ask phone put oranges=2 at 100ms',
  'reorder on phone->server from 0s to 3s',
  'delay +12s on phone->server from 900ms to 1s',
  'ask laptop delete key=oranges at 1700ms',
]

const WITHOUT_FRESH_COPY = { ...SCRIPTED, freshCopy: false }

export const situations: readonly SituationSpec<SyncSettings>[] = [
  {
    id: 'deleted-while-offline',
    title: { en: 'An offline phone misses a deletion', fr: 'Un téléphone hors ligne manque une suppression' },
    summary: {
      en: 'Each device has a copy of a shopping list. The laptop deletes the oranges while the phone is offline. The server keeps a tombstone, a marker of the deletion, and gives it to the phone when it reconnects.',
      fr: 'Chaque appareil a sa copie d’une liste de courses. L’ordinateur supprime les oranges pendant que le téléphone est hors ligne. Le serveur garde un tombstone, le marqueur de la suppression, et le remet au téléphone à son retour.',
    },
    tryThis: {
      en: 'Switch to the “Full sync” variant. The pale items are those that the server already has. How many items are sent now?',
      fr: 'Passez à la variante « Synchronisation complète ». Les articles pâles sont ceux que le serveur a déjà. Combien d’articles sont envoyés ?',
    },
    showMe: {
      variant: 'bidirectional',
      answeredAtMs: 5900,
      answer: {
        en: '31 so far instead of 12, because a full sync also sends the items that have not changed.',
        fr: '31 jusqu’ici au lieu de 12, car une synchronisation complète envoie aussi les articles qui n’ont pas changé.',
      },
    },
    variant: 'incremental',
    parameters: { ...SCRIPTED, latency: 400, syncInterval: 600 },
    untilMs: 12_000,
    interventions: [
      'ask laptop put oranges=2 at 10ms',
      'ask laptop put pizzas=1 at 20ms',
      'cut phone--server from 1300ms to 4500ms',
      'ask laptop delete key=oranges at 2750ms',
    ],
    atMs: 1900,
    point: {
      mainEventMs: 4500,
      madeAtMs: 5900,
      skippedMs: [1300],
      says: {
        en: 'The phone missed the deletion, but the server kept its tombstone. The copies agree again.',
        fr: 'Le téléphone avait manqué la suppression, mais le serveur en a gardé le tombstone. Les copies sont de nouveau identiques.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Three devices edit one shopping list, and exchange their changes through the server.',
      fr: 'Trois appareils modifient une même liste de courses, et échangent leurs modifications par le serveur.',
    },
    tryThis: {
      en: 'Cut the phone’s link for a while, then restore it. Does the phone catch up?',
      fr: 'Coupez un moment le lien du téléphone, puis rétablissez-le. Le téléphone rattrape-t-il son retard ?',
    },
    yourTurn: { speed: 0.7 },
    variant: 'incremental',
    parameters: { arrivals: 'regular', latency: 250, jitter: 0, syncInterval: 600 },
    untilMs: 42_000,
    atMs: 240,
    interventions: [],
  },
  {
    id: 'phone-catches-up',
    title: { en: 'A full sync sends everything', fr: 'Une synchronisation complète envoie tout' },
    summary: {
      en: 'Each device has a copy of a shopping list. While the phone is offline, the laptop changes the oranges and the phone changes the pizzas. When the phone reconnects, the copies are merged.',
      fr: 'Chaque appareil a sa copie d’une liste de courses. Pendant que le téléphone est hors ligne, on modifie les oranges sur l’ordinateur et les pizzas sur le téléphone. À la reconnexion, les copies sont fusionnées.',
    },
    tryThis: {
      en: 'Switch to incremental sync. How many items are sent now?',
      fr: 'Passez à la synchronisation incrémentale. Combien d’articles sont envoyés ?',
    },
    showMe: {
      variant: 'incremental',
      answeredAtMs: 5400,
      answer: {
        en: '24 instead of 58, for the same result, because an incremental sync only sends the items that have changed.',
        fr: '24 au lieu de 58, pour le même résultat, car une synchronisation incrémentale n’envoie que les articles modifiés.',
      },
    },
    variant: 'bidirectional',
    parameters: { ...SCRIPTED, latency: 400, syncInterval: 600 },
    untilMs: 12_000,
    interventions: [
      'ask laptop put oranges=2 at 10ms',
      'ask laptop put melons=1 at 20ms',
      'ask laptop put biscuits=6 at 30ms',
      'ask laptop put pizzas=1 at 40ms',
      'cut phone--server from 1300ms to 3s',
      'ask laptop put oranges=4 at 1520ms',
      'ask phone put pizzas=3 at 2600ms',
    ],
    atMs: 1470,
    point: {
      mainEventMs: 3651,
      madeAtMs: 5400,
      skippedMs: [1300, 3000],
      says: {
        en: 'The copies agree again, but a full sync sends the whole list even if little has changed.',
        fr: 'Les copies sont de nouveau identiques, mais chaque synchronisation complète envoie toute la liste.',
      },
    },
  },
  {
    id: 'back-on-day-9',
    title: { en: 'Back within the grace period', fr: 'De retour avant la fin du délai de grâce' },
    summary: {
      en: 'The oranges are deleted while the phone is offline. The phone reconnects after 9 days, in time to receive the tombstone, a marker that records the deletion. One second stands for one day.',
      fr: 'Les oranges sont supprimées pendant que le téléphone est hors ligne. Il se reconnecte au bout de 9 jours, à temps pour recevoir le tombstone, le marqueur de la suppression. Une seconde représente un jour.',
    },
    tryThis: {
      en: 'Shorten the grace period to 5 s, or five days. Do the oranges stay deleted?',
      fr: 'Réduisez le délai de grâce à 5 s, soit cinq jours. Les oranges restent-elles supprimées ?',
    },
    showMe: {
      parameters: { graceTime: 5 },
      fromMs: 5000,
      answeredAtMs: 11_800,
      answer: {
        en: 'No. The tombstone is purged before the phone reconnects, so its old copy brings the oranges back on every device.',
        fr: 'Non. Le tombstone est purgé avant le retour du téléphone, dont la vieille copie ramène les oranges sur tous les appareils.',
      },
    },
    variant: 'bidirectional',
    parameters: WITHOUT_FRESH_COPY,
    untilMs: 13_000,
    interventions: phoneReturnsAfter(9),
    atMs: 76,
    point: {
      mainEventMs: 10_137,
      madeAtMs: 11_800,
      skippedMs: [9600],
      says: {
        en: 'The phone came back before the tombstone was purged, so it learned of the deletion.',
        fr: 'Le téléphone est revenu avant la purge du tombstone : il a donc appris la suppression.',
      },
    },
  },
  {
    id: 'one-list',
    title: { en: 'One list on three devices', fr: 'Une liste sur trois appareils' },
    summary: {
      en: 'Three devices edit a shopping list and sync it through a server. One second stands for one day. Cut the phone’s link for a while, and watch it catch up.',
      fr: 'Trois appareils modifient une liste de courses et la synchronisent via un serveur. Une seconde représente un jour. Coupez un moment le lien du téléphone, puis regardez-le rattraper son retard.',
    },
    variant: 'bidirectional',
    untilMs: 30_000,
    interventions: [],
  },
  {
    id: 'back-on-day-11',
    demonstrates: ['freshCopy'],
    title: { en: 'A deleted item comes back', fr: 'Un article supprimé réapparaît' },
    summary: {
      en: 'The phone reconnects after 11 days, when the tombstone has been purged. Its old oranges spread to every device.',
      fr: 'Le téléphone se reconnecte au bout de 11 jours, après la purge du tombstone. Ses anciennes oranges se propagent à tous les appareils.',
    },
    variant: 'bidirectional',
    parameters: WITHOUT_FRESH_COPY,
    untilMs: 14_000,
    interventions: phoneReturnsAfter(11),
  },
  {
    id: 'late-message',
    title: { en: 'A delayed message', fr: 'Un message retardé' },
    summary: {
      en: 'One message from the phone takes 12 days to arrive. It brings back the oranges, which were deleted in the meantime.',
      fr: 'Un message du téléphone met 12 jours à arriver. Il fait réapparaître les oranges, qui avaient été supprimées entre-temps.',
    },
    variant: 'bidirectional',
    parameters: WITHOUT_FRESH_COPY,
    untilMs: 15_000,
    interventions: LATE_MESSAGE,
  },
  {
    id: 'fresh-copy',
    title: { en: 'A fresh copy', fr: 'Recharger toute la liste' },
    summary: {
      en: 'After 11 days offline, the phone replaces its list with the server’s. The oranges stay deleted, and the melons that it added offline are kept.',
      fr: 'Après 11 jours hors ligne, le téléphone remplace sa liste par celle du serveur. Les oranges restent supprimées, et les melons ajoutés hors ligne sont conservés.',
    },
    variant: 'bidirectional',
    parameters: SCRIPTED,
    untilMs: 14_000,
    interventions: [...phoneReturnsAfter(11), 'ask phone put melons=1 at 6s'],
  },
  {
    id: 'only-on-the-phone',
    title: { en: 'Incremental sync misses a deletion', fr: 'La synchronisation incrémentale manque une suppression' },
    summary: {
      en: 'The tombstone is purged before the phone reconnects. Only changes are exchanged, so the phone keeps its oranges forever.',
      fr: 'Le tombstone est purgé avant le retour du téléphone. Comme seules les modifications sont échangées, le téléphone garde ses oranges indéfiniment.',
    },
    variant: 'incremental',
    parameters: WITHOUT_FRESH_COPY,
    untilMs: 17_000,
    interventions: phoneReturnsAfter(11),
  },
  {
    id: 'both-changed',
    title: { en: 'Concurrent writes', fr: 'Des écritures concurrentes' },
    summary: {
      en: 'The laptop and the phone change the same item, each without seeing the other’s write. Both values are kept until the tablet writes a new one.',
      fr: 'L’ordinateur et le téléphone modifient le même article, chacun sans voir l’écriture de l’autre. Les deux valeurs sont conservées jusqu’à ce que la tablette en écrive une nouvelle.',
    },
    variant: 'bidirectional',
    parameters: SCRIPTED,
    untilMs: 12_000,
    interventions: [...CONCURRENT_WRITES, 'ask tablet put oranges=5 at 8s'],
  },
  {
    id: 'swallowed',
    demonstrates: ['versionVectors'],
    title: { en: 'Last write wins loses a write', fr: 'Last write wins fait perdre une écriture' },
    summary: {
      en: 'The laptop and the phone change the same item concurrently. The phone’s timestamp is later, so the laptop’s write is silently lost.',
      fr: 'L’ordinateur et le téléphone modifient le même article de façon concurrente. L’horodatage du téléphone étant plus récent, l’écriture de l’ordinateur est perdue sans avertissement.',
    },
    variant: 'bidirectional',
    parameters: { ...SCRIPTED, versionVectors: false },
    untilMs: 10_000,
    interventions: CONCURRENT_WRITES,
  },
  {
    id: 'clock-ahead',
    title: { en: 'Clock skew undoes a deletion', fr: 'Un décalage d’horloge annule une suppression' },
    summary: {
      en: 'The phone’s clock is five days fast. The write that added the oranges therefore looks newer than their deletion, and they come back.',
      fr: 'L’horloge du téléphone avance de cinq jours. L’ajout des oranges paraît donc plus récent que leur suppression, et elles réapparaissent.',
    },
    variant: 'bidirectional',
    parameters: { ...SCRIPTED, versionVectors: false },
    untilMs: 10_000,
    interventions: CLOCK_AHEAD,
  },
]
