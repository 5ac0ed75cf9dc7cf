// The texts of the dialog that exports a clip.
import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'

const en = {
  title: 'Export a clip',
  preview: 'Preview of the clip',
  position: 'Position in the preview',
  preparing: 'Preparing the clip…',
  length: (seconds: number) => `The clip lasts ${enFormat.unit(seconds, 's')}.`,
  captions: 'Captions',
  faults: 'Faults and repairs',
  ends: { fromUs: 'Start', toUs: 'End' },
  stretch: (fromUs: number, toUs: number) => `From ${enFormat.seconds(fromUs)} to ${enFormat.seconds(toUs)} of the run`,
  speed: 'Speed',
  speeds: { short: 'Time to read the main events', auto: 'Time to read every caption' },
  titles: { mp4: 'Video (MP4)', gif: 'Animated GIF' },
  help: {
    mp4: 'H.264 in 1080p, for PowerPoint, Keynote or a course page.',
    gif: '960 × 540 pixels, in a loop, for a chat, a web page or a slide.',
  },
  noVideo:
    'This browser cannot encode H.264, the video format for PowerPoint and Keynote. Save a GIF, which they also play, or try another browser.',
  droppedFrames:
    'This browser’s encoder dropped some frames, so the video was not saved. Save a GIF, which PowerPoint and Keynote also play, or try another browser.',
  insecure:
    'Browsers only encode video on a page that is served over HTTPS. Save a GIF, which PowerPoint and Keynote also play.',
  tooLong: (seconds: number, max: number) =>
    `This clip would last ${enFormat.unit(seconds, 's')}, and the limit is ${enFormat.unit(max, 's')}. Choose a shorter stretch or a higher speed.`,
  tooManyEvents: (endUs: number) =>
    `This run has too many events. A clip of it must end before ${enFormat.seconds(endUs)}.`,
  noPicture: 'A clip shows the Overview, and this run has none.',
}

const fr: typeof en = {
  title: 'Exporter une animation',
  preview: 'Aperçu de l’animation',
  position: 'Position dans l’aperçu',
  preparing: 'Préparation de l’animation…',
  length: (seconds) => `L’animation dure ${frFormat.unit(seconds, 's')}.`,
  captions: 'Légendes',
  faults: 'Pannes et réparations',
  ends: { fromUs: 'Début', toUs: 'Fin' },
  stretch: (fromUs, toUs) => `De ${frFormat.seconds(fromUs)} à ${frFormat.seconds(toUs)} dans l’exécution`,
  speed: 'Vitesse',
  speeds: { short: 'Le temps de lire l’essentiel', auto: 'Le temps de tout lire' },
  titles: { mp4: 'Vidéo (MP4)', gif: 'GIF animé' },
  help: {
    mp4: 'H.264 en 1080p, pour PowerPoint, Keynote ou une page de cours.',
    gif: '960 × 540 pixels, en boucle, pour une messagerie, une page web ou une diapositive.',
  },
  noVideo:
    'Ce navigateur ne sait pas encoder en H.264, le format vidéo de PowerPoint et de Keynote. Enregistrez un GIF, qu’ils lisent aussi, ou essayez un autre navigateur.',
  droppedFrames:
    'L’encodeur de ce navigateur a perdu des images, et la vidéo n’a donc pas été enregistrée. Enregistrez un GIF, que PowerPoint et Keynote lisent aussi, ou essayez un autre navigateur.',
  insecure:
    'Les navigateurs n’encodent de vidéo que sur une page servie en HTTPS. Enregistrez un GIF, que PowerPoint et Keynote lisent aussi.',
  tooLong: (seconds, max) =>
    `Cette animation durerait ${frFormat.unit(seconds, 's')}, alors que la limite est de ${frFormat.unit(max, 's')}. Choisissez un passage plus court ou une vitesse plus élevée.`,
  tooManyEvents: (endUs) =>
    `Cette exécution compte trop d’événements. L’animation doit se terminer avant ${frFormat.seconds(endUs)}.`,
  noPicture: 'Une animation montre la vue d’ensemble, et cette exécution n’en a pas.',
}

export const clipTexts = { en, fr }

/** Returns one of these texts in both languages. */
export function clipText(pick: (texts: typeof en) => string): LocalizedText {
  return { en: pick(en), fr: pick(fr) }
}
