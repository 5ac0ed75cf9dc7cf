import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'physical-clocks', situation })

export const terms: readonly Term[] = [
  {
    id: 'ntp',
    name: { en: 'NTP (Network Time Protocol)', fr: 'NTP (protocole de synchronisation des horloges)' },
    definition: {
      en: 'The protocol by which most computers set their clocks, from four timestamps taken during a round trip to a time server.',
      fr: 'Protocole par lequel la plupart des ordinateurs règlent leur horloge, à partir de quatre horodatages relevés pendant un aller-retour vers un serveur de temps.',
    },
    example: example('sawtooth'),
  },
  {
    id: 'cristians-algorithm',
    name: { en: 'Cristian’s algorithm', fr: 'algorithme de Cristian' },
    definition: {
      en: 'Setting a clock to the time in a server’s reply, plus half of the round trip.',
      fr: 'Réglage d’une horloge sur l’heure contenue dans la réponse d’un serveur, augmentée de la moitié de l’aller-retour.',
    },
    example: example('busy-server'),
  },
  {
    id: 'clock-offset',
    name: { en: 'clock offset', fr: 'écart d’horloge (offset)' },
    definition: {
      en: 'The amount that must be added to a clock to make it agree with a reference clock.',
      fr: 'Durée qu’il faut ajouter à une horloge pour qu’elle concorde avec une horloge de référence.',
    },
    example: example('sawtooth'),
  },
  {
    id: 'error-bound',
    name: { en: 'error bound', fr: 'borne d’erreur' },
    definition: {
      en: 'The furthest that a clock can be from true time, given the delay of the sample that it follows and the drift that is possible since.',
      fr: 'Écart maximal possible entre une horloge et l’heure exacte, compte tenu du délai de la mesure retenue et de la dérive possible depuis.',
    },
    example: example('cut-off'),
  },
  {
    id: 'slewing',
    name: { en: 'slewing', fr: 'correction progressive (slewing)' },
    definition: {
      en: 'Correcting a clock by running it slightly faster or slower for a while, so that it never jumps.',
      fr: 'Correction d’une horloge que l’on accélère ou ralentit légèrement pendant un moment, pour qu’elle ne saute jamais.',
    },
    example: example('sawtooth'),
  },
  {
    id: 'clock-step',
    name: { en: 'clock step', fr: 'saut d’horloge (step)' },
    definition: {
      en: 'A correction that sets a clock to a new time in one jump, which may be backwards.',
      fr: 'Correction qui règle une horloge d’un seul coup sur une nouvelle heure, parfois antérieure.',
    },
    example: example('backward-step'),
  },
  {
    id: 'monotonic-clock',
    name: { en: 'monotonic clock', fr: 'horloge monotone' },
    definition: {
      en: 'A clock that is never set, and so never goes backwards, which measures durations on one machine but does not give the time of day.',
      fr: 'Horloge que l’on ne règle jamais, et qui ne recule donc pas : elle mesure des durées sur une machine, mais ne donne pas l’heure.',
    },
    example: example('backward-step'),
  },
  {
    id: 'clock-filter',
    name: { en: 'clock filter', fr: 'filtre d’horloge' },
    definition: {
      en: 'The part of NTP that keeps the last eight samples and prefers a fast one, since a slow round trip can hide a larger error.',
      fr: 'Partie de NTP qui conserve les huit dernières mesures et en préfère une rapide, car un aller-retour lent peut cacher une erreur plus grande.',
    },
    example: example('slow-reply'),
  },
  {
    id: 'path-asymmetry',
    name: { en: 'path asymmetry', fr: 'asymétrie des trajets' },
    definition: {
      en: 'A difference between the travel times of a request and its reply, which puts a synchronized clock off by half of that difference.',
      fr: 'Différence entre les temps de trajet d’une requête et de sa réponse, qui décale une horloge synchronisée de la moitié de cette différence.',
    },
    example: example('one-way-delay'),
  },
  {
    id: 'cristians-bound',
    name: { en: 'Cristian’s bound', fr: 'borne de Cristian' },
    definition: {
      en: 'The largest possible error of Cristian’s algorithm, which is half of the round trip minus the minimum travel time of a message.',
      fr: 'Erreur maximale de l’algorithme de Cristian, égale à la moitié de l’aller-retour moins le temps de trajet minimal d’un message.',
    },
    example: example('one-way-delay'),
  },
]
