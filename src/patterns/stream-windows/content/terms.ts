import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'stream-windows', situation })

export const terms: readonly Term[] = [
  {
    id: 'event-time',
    name: { en: 'event time', fr: 'temps d’événement (event time)' },
    definition: {
      en: 'The time at which an event happened, as recorded in its timestamp.',
      fr: 'Instant où un événement s’est produit, tel que l’indique son horodatage.',
    },
    example: example('slow-source'),
  },
  {
    id: 'processing-time',
    name: { en: 'processing time (streams)', fr: 'temps de traitement (flux)' },
    definition: {
      en: 'The time at which an event is processed, on the clock of the machine that processes it.',
      fr: 'Instant où un événement est traité, selon l’horloge de la machine qui le traite.',
    },
    example: example('wrong-window'),
  },
  {
    id: 'tumbling-window',
    name: { en: 'tumbling window', fr: 'fenêtre basculante (tumbling window)' },
    forms: ['fenêtres basculantes'],
    definition: {
      en: 'One of a series of equal, consecutive periods that divide a stream, so that each event belongs to exactly one.',
      fr: 'Chacune des périodes égales et consécutives qui découpent un flux, de sorte qu’un événement appartient à une seule d’entre elles.',
    },
    example: example('late-event'),
  },
  {
    id: 'stream-watermark',
    name: { en: 'watermark (streams)', fr: 'watermark (flux)' },
    definition: {
      en: 'A stream processor’s estimate of the event time before which all events have arrived.',
      fr: 'Dans un traitement de flux, estimation de l’instant avant lequel tous les événements sont arrivés.',
    },
    example: example('late-event'),
  },
  {
    id: 'allowed-lateness',
    name: { en: 'allowed lateness', fr: 'retard toléré (allowed lateness)' },
    definition: {
      en: 'How far the watermark may go past the end of a window before the window stops accepting late events.',
      fr: 'Durée dont le watermark peut dépasser la fin d’une fenêtre avant que celle-ci ne refuse les événements en retard.',
    },
    example: example('late-event'),
  },
  {
    id: 'idle-source',
    name: { en: 'idle source', fr: 'source inactive (idle source)' },
    definition: {
      en: 'A source that has been silent for so long that the watermark no longer waits for it.',
      fr: 'Source muette depuis si longtemps que le watermark ne l’attend plus.',
    },
    example: example('left-behind'),
  },
]
