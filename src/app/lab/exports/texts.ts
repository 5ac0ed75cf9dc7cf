import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'

const en = {
  exports: {
    title: 'Export this run',
    section: 'Other formats',
    open: 'Export the trace, charts or an image…',
    openClip: 'Make a video, a GIF or an embed…',
    titles: {
      trace: 'Trace as JSON Lines',
      shiviz: 'ShiViz log',
      perfetto: 'Perfetto trace',
      charts: 'Charts as CSV',
      svg: 'View as SVG',
      png: 'View as PNG',
    },
    help: {
      trace: 'Every event of the run, one per line, in the same format as on the command line.',
      shiviz: 'Each node’s events, with vector clocks. ShiViz can display up to a few thousand events.',
      perfetto: 'Opens in ui.perfetto.dev or chrome://tracing, which show states as slices and messages as arrows.',
      svg: 'The current view as editable shapes and text. A space-time diagram is embedded as a bitmap.',
      png: 'The current view as an image.',
    },
    chartsHelp: (us: number) =>
      `One row per ${enFormat.duration(us)} interval. Counts and percentiles cover the interval; other values are sampled at its end.`,
    openRunOnly: 'Traces and charts cover only the first run. Images show both runs.',
    command: (title: string) => `Export: ${title}`,
    save: 'Save',
    saveFormat: (title: string) => `Save: ${title}`,
    writing: (title: string) => `Exporting: ${title}…`,
    cancel: 'Cancel',
    saved: (name: string) => `Saved: ${name}`,
    seed: (seed: number) => `seed ${seed}`,
    failed: (cause: string) => `The file could not be created. The browser reported: ${cause}`,
    noPng: 'This browser could not create the PNG image. Save an SVG image instead.',
    noView: 'There is no view on screen to export. Show the run, then try again.',
    tooLong: (max: number) =>
      `This run has more than ${enFormat.number(max)} events, which is too many to export. Shorten the run and try again.`,
  },
}

const fr: typeof en = {
  exports: {
    title: 'Exporter cette exécution',
    section: 'Autres formats',
    open: 'Exporter la trace, les graphiques ou une image…',
    openClip: 'Créer une vidéo, un GIF ou un cadre à intégrer…',
    titles: {
      trace: 'Trace en JSON Lines',
      shiviz: 'Journal ShiViz',
      perfetto: 'Trace Perfetto',
      charts: 'Graphiques en CSV',
      svg: 'Vue en SVG',
      png: 'Vue en PNG',
    },
    help: {
      trace: 'Tous les événements de l’exécution, un par ligne, au même format qu’en ligne de commande.',
      shiviz:
        'Les événements de chaque nœud, avec leurs horloges vectorielles. ShiViz affiche au plus quelques milliers d’événements.',
      perfetto:
        'S’ouvre dans ui.perfetto.dev ou chrome://tracing, qui représentent les états par des bandes et les messages par des flèches.',
      svg: 'La vue actuelle, en formes et en textes modifiables. Un diagramme espace-temps y est intégré sous forme d’image.',
      png: 'La vue actuelle sous forme d’image.',
    },
    chartsHelp: (us) =>
      `Une ligne par intervalle de ${frFormat.duration(us)}, au format des tableurs en français. Les totaux et les percentiles portent sur l’intervalle ; les autres valeurs sont relevées à la fin de celui-ci.`,
    openRunOnly:
      'Les traces et les graphiques ne portent que sur la première exécution. Les images montrent les deux exécutions.',
    command: (title) => `Exporter : ${title}`,
    save: 'Enregistrer',
    saveFormat: (title) => `Enregistrer : ${title}`,
    writing: (title) => `Export en cours : ${title}…`,
    cancel: 'Annuler',
    saved: (name) => `Enregistré : ${name}`,
    seed: (seed) => `graine ${seed}`,
    failed: (cause) => `Le fichier n’a pas pu être créé. Le navigateur signale : ${cause}`,
    noPng: 'Ce navigateur n’a pas pu créer l’image PNG. Enregistrez plutôt une image SVG.',
    noView: 'Aucune vue n’est affichée. Affichez l’exécution, puis réessayez.',
    tooLong: (max) =>
      `Cette exécution dépasse la limite d’export de ${frFormat.number(max)} événements. Raccourcissez-la, puis réessayez.`,
  },
}

export const exportTexts = { en, fr }

/** Returns one of these texts in both languages. */
export function exportText(pick: (texts: typeof en.exports) => string): LocalizedText {
  return { en: pick(en.exports), fr: pick(fr.exports) }
}
