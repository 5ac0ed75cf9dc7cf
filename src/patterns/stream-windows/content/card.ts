import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'stream-windows',
  family: 'messaging',
  title: { en: 'Stream windows (watermarks)', fr: 'Fenêtrage de flux (watermarks)' },
  summary: {
    en: 'Counts events by when they happened, not when they arrived. A watermark guesses when a window is complete, trading delay against loss.',
    fr: 'Compte les événements selon l’heure où ils se sont produits, et non celle de leur arrivée. Un watermark estime quand une fenêtre est complète : c’est un compromis entre attente et pertes.',
  },
  synonyms: ['event time', 'stream processing', 'tumbling window', 'Flink', 'Dataflow', 'traitement de flux'],
  symptoms: [
    {
      says: { en: 'Late events are missing from the totals', fr: 'Les événements en retard manquent dans les totaux' },
      situation: 'no-lateness',
    },
    {
      says: { en: 'A streaming job stops emitting results', fr: 'Un traitement de flux n’émet plus de résultats' },
      situation: 'stalled',
    },
  ],
}
